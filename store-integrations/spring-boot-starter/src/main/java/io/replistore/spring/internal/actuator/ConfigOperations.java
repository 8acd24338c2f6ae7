package io.replistore.spring.internal.actuator;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.config.ConfigEdit;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.AdminOutcome;
import io.replistore.api.internal.AdminOutcome.ConfigWriter;
import io.replistore.api.internal.SettingText;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;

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
        Map.of(),
        "the values of revision " + version,
        "choose another of GET history",
        writer ->
            writer.revertValues(
                prefix, version, request.optional("seen").map(any -> request.revision("seen"))));
  }

  private static Map<String, Object> change(Caller caller, Parameters request) {
    Bytes prefix = Bytes.utf8(request.text("prefix"));
    Revision seen = request.revision("seen");
    Map<String, String> puts = puts(request);
    List<String> deletes =
        lines(request, "delete").stream()
            .filter(name -> !name.isBlank())
            .map(String::strip)
            .toList();
    Consumer<ConfigEdit> edits =
        edit -> {
          deletes.forEach(edit::delete);
          puts.forEach(edit::put);
        };
    Map<String, Object> response =
        new LinkedHashMap<>(
            write(
                caller,
                prefix,
                puts,
                "these values",
                "correct them",
                writer -> writer.changeValues(prefix, seen, edits)));
    Set<String> sent = new HashSet<>(deletes);
    sent.addAll(puts.keySet());
    List<String> warnings =
        SettingText.warnings(
            caller.admin(),
            prefix,
            sent,
            name -> sent.contains(name) ? name : caller.mask().name(name, request));
    if (!warnings.isEmpty()) {
      response.put("warnings", warnings);
    }
    return response;
  }

  /** Takes lines, because Spring Boot passes no JSON objects or arrays to an endpoint. */
  private static List<String> lines(Parameters request, String name) {
    return request.optional(name).orElse("").lines().toList();
  }

  private static Map<String, String> puts(Parameters request) {
    List<String> lines = lines(request, "put");
    if (lines.isEmpty() && request.optional("delete").isEmpty()) {
      throw request.invalid("put or delete is missing");
    }
    Map<String, String> puts = new LinkedHashMap<>();
    for (int i = 0; i < lines.size(); i++) {
      String[] parts = lines.get(i).split("=", 2);
      if (parts.length == 2 && !parts[0].isBlank()) {
        puts.put(parts[0].strip(), parts[1]);
      } else if (!lines.get(i).isBlank()) {
        // The line may be a secret.
        throw request.invalid(
            "nothing has changed: line " + (i + 1) + " of put must be name=value");
      }
    }
    return puts;
  }

  private static Map<String, Object> write(
      Caller caller,
      Bytes prefix,
      Map<String, String> puts,
      String values,
      String remedy,
      Function<ConfigWriter, AdminOutcome<Revision>> write) {
    ConfigWriter writer = ConfigWriter.of(caller.admin(), () -> caller.kv().get(prefix).revision());
    try {
      return Map.of(
          "revision", AdminOperations.changed(write.apply(writer), "see GET values").value());
    } catch (ConfigRejectedException e) {
      throw AdminOperations.unchanged(
          "this instance rejects "
              + values
              + "; "
              + remedy
              + ". Reason: "
              + caller.maskRejection(prefix, puts, StoreException.describe(e)));
    }
  }

  private static Map<String, Object> eraseHistory(Caller caller, Parameters request) {
    caller.admin().eraseHistory(request.configuration(caller.admin()), request.revision("seen"));
    return Map.of("erased", true);
  }
}
