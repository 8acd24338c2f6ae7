package io.replistore.spring.internal.actuator;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.config.ConfigEdit;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.StoreException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The operations on a configuration. */
final class ConfigOperations {
  static final Route REVERT =
      new Route(
          "configurations/revert",
          "prefix, revision, seen",
          "{\"prefix\": \"/flags/\", \"revision\": 42, \"seen\": 57}",
          ConfigOperations::revert);

  static final List<Route> ROUTES =
      List.of(
          REVERT,
          new Route(
              "configurations/change",
              "prefix, seen, put, delete",
              "{\"prefix\": \"/flags/\", \"seen\": 57, \"put\": \"rate=200\\nwait=30s\", \"delete\": \"burst\"}",
              ConfigOperations::change),
          new Route(
              "configurations/erase-history",
              "prefix, seen",
              "{\"prefix\": \"/flags/\", \"seen\": 57}",
              ConfigOperations::eraseHistory));

  private ConfigOperations() {}

  private static Map<String, Object> revert(Caller caller, Parameters request) {
    Bytes prefix = Bytes.utf8(request.text("prefix"));
    Revision version = request.revision("revision");
    return write(
        caller,
        prefix,
        "the values of revision " + version,
        "choose another of GET history",
        () ->
            request.optional("seen").isPresent()
                ? caller.admin().revert(prefix, version, request.revision("seen"))
                : caller.admin().revert(prefix, version));
  }

  private static Map<String, Object> change(Caller caller, Parameters request) {
    Bytes prefix = Bytes.utf8(request.text("prefix"));
    Revision seen = request.revision("seen");
    return write(
        caller,
        prefix,
        "these values",
        "correct them",
        () -> caller.admin().change(prefix, seen, edit -> edit(edit, request)));
  }

  /** Takes lines, because Spring Boot passes no JSON objects or arrays to an endpoint. */
  private static void edit(ConfigEdit edit, Parameters request) {
    List<String> puts = request.optional("put").orElse("").lines().toList();
    List<String> deletes = request.optional("delete").orElse("").lines().toList();
    if (puts.isEmpty() && deletes.isEmpty()) {
      throw request.invalid("put or delete is missing");
    }
    deletes.stream().filter(name -> !name.isBlank()).map(String::strip).forEach(edit::delete);
    for (int i = 0; i < puts.size(); i++) {
      String[] parts = puts.get(i).split("=", 2);
      if (parts.length == 2 && !parts[0].isBlank()) {
        edit.put(parts[0].strip(), parts[1]);
      } else if (!puts.get(i).isBlank()) {
        // The line may be a secret.
        throw request.invalid(
            "nothing has changed: line " + (i + 1) + " of put must be name=value");
      }
    }
  }

  private static Map<String, Object> write(
      Caller caller, Bytes prefix, String values, String remedy, Supplier<Revision> write) {
    Revision before = caller.kv().get(prefix).revision();
    try {
      Revision after = write.get();
      if (!after.isAfter(before)) {
        throw AdminOperations.unchanged("'" + prefix.utf8() + "' already has " + values);
      }
      return Map.of("revision", after.value());
    } catch (ConfigRejectedException e) {
      throw AdminOperations.unchanged(
          "this instance rejects "
              + values
              + "; "
              + remedy
              + ". Reason: "
              + caller.maskRejection(prefix, StoreException.describe(e)));
    }
  }

  private static Map<String, Object> eraseHistory(Caller caller, Parameters request) {
    caller.admin().eraseHistory(request.configuration(caller.admin()), request.revision("seen"));
    return Map.of("erased", true);
  }
}
