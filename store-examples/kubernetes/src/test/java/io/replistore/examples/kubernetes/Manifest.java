package io.replistore.examples.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;

/** A node of a manifest: the whole file, one of its objects, or a single value. */
record Manifest(Object yaml) {
  /** The objects in a file of this module. */
  static List<Manifest> read(String file) throws IOException {
    List<Manifest> objects = new ArrayList<>();
    new Yaml()
        .loadAll(Files.readString(Path.of(file)))
        .forEach(yaml -> objects.add(new Manifest(yaml)));
    return objects;
  }

  /** The object of this kind in a file of this module. */
  static Manifest read(String file, String kind) throws IOException {
    return read(file).stream()
        .filter(object -> object.text("kind").equals(kind))
        .findFirst()
        .orElseThrow();
  }

  /** The node at this path of keys. In lists, a key is the name of an entry. */
  Manifest at(String... keys) {
    Object found = yaml;
    for (String key : keys) {
      found = found instanceof List<?> list ? named(list, key) : ((Map<?, ?>) found).get(key);
      if (found == null) {
        throw new AssertionError("no " + key + " in " + String.join("/", keys) + " of " + yaml);
      }
    }
    return new Manifest(found);
  }

  private static Object named(List<?> list, String name) {
    return list.stream()
        .filter(entry -> name.equals(((Map<?, ?>) entry).get("name")))
        .findFirst()
        .orElse(null);
  }

  String text(String... keys) {
    return at(keys).yaml.toString();
  }

  int number(String... keys) {
    return Integer.parseInt(text(keys));
  }

  List<Manifest> list(String... keys) {
    return ((List<?>) at(keys).yaml).stream().map(Manifest::new).toList();
  }

  /** A map of strings, such as the labels of an object. */
  Map<String, String> texts(String... keys) {
    Map<String, String> texts = new LinkedHashMap<>();
    ((Map<?, ?>) at(keys).yaml).forEach((key, value) -> texts.put((String) key, (String) value));
    return texts;
  }

  /** The container of the pods that a StatefulSet starts. */
  Manifest container() {
    return at("spec", "template", "spec", "containers", "orders");
  }

  /** The environment variables of such a pod. */
  Map<String, String> environment(String podName, String podIp) {
    Map<String, String> fields =
        Map.of("metadata.name", podName, "metadata.namespace", "default", "status.podIP", podIp);
    Map<String, String> environment = new LinkedHashMap<>();
    for (Manifest variable : container().list("env")) {
      String value =
          ((Map<?, ?>) variable.yaml()).containsKey("value")
              ? variable.text("value")
              : fields.get(variable.text("valueFrom", "fieldRef", "fieldPath"));
      for (Map.Entry<String, String> before : environment.entrySet()) {
        value = value.replace("$(" + before.getKey() + ")", before.getValue());
      }
      environment.put(variable.text("name"), value);
    }
    return environment;
  }
}
