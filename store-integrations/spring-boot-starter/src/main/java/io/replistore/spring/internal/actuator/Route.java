package io.replistore.spring.internal.actuator;

import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * A view or an operation.
 *
 * @param path below the endpoint
 * @param parameters separated by a comma and a space
 * @param example a query or a body
 */
record Route(
    String path,
    String parameters,
    String example,
    BiFunction<Caller, Parameters, Map<String, Object>> handler) {

  static Route find(List<Route> routes, String path) {
    return routes.stream()
        .filter(route -> route.path.equals(path))
        .findFirst()
        .orElseThrow(() ->
            new Rejection(
                Rejection.NOT_FOUND,
                "unknown path '"
                    + path
                    + "'; use one of "
                    + routes.stream().map(Route::path).toList()));
  }

  boolean accepts(String name) {
    if (name.equals("namespace")) {
      // The totals of arbitrary namespaces would reveal a masked key letter by letter.
      return !path.equals("usage");
    }
    return List.of(parameters.split(", ", -1)).contains(name);
  }

  String usage() {
    return path + " takes " + parameters + ", for example " + example;
  }
}
