package io.replistore.server.ctl;

import static io.replistore.server.ctl.AdminClient.bytes;
import static io.replistore.server.ctl.AdminClient.parameter;

import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.QueueKind;
import io.replistore.gateway.shaded.google.gson.JsonArray;
import io.replistore.gateway.shaded.google.gson.JsonElement;
import io.replistore.gateway.shaded.google.gson.JsonObject;
import io.replistore.gateway.shaded.google.gson.JsonPrimitive;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The views and operations of the Admin API. An operation that changes nothing fails. */
@Command(name = "store-server ctl")
final class AdminCommands {
  private static final int IDS_PER_REQUEST = 100;
  private static final String KIND = "One of ${COMPLETION-CANDIDATES}, if the name is ambiguous.";
  private static final String SEEN = "The revision that the command values has printed.";
  private static final String FILTER = "The beginning of the names to list.";

  @SuppressWarnings("NullAway.Init") // Set once the flags are parsed.
  private AdminClient client;

  @SuppressWarnings("NullAway.Init")
  private Output output;

  void connect(AdminClient client, Output output) {
    this.client = client;
    this.output = output;
  }

  @Command(description = "Lists what needs attention, worst first.")
  void problems() {
    JsonObject result = client.view("problems", "").getAsJsonObject();
    Set<String> sections = new LinkedHashSet<>();
    for (JsonElement item : result.getAsJsonArray("items")) {
      if (!output.isJson() && item instanceof JsonObject problem) {
        String code = text(problem, "code");
        if (!code.equals(text(problem, "kind"))) {
          problem.addProperty("kind", code);
          problem.addProperty("name", "");
        }
        sections.add("See " + text(problem, "runbook") + " for " + code);
      }
    }
    output.table(result, "items", "severity kind namespace name description");
    sections.forEach(output::note);
  }

  @Command(description = "Lists the holders of locks, semaphores and elections.")
  void locks(
      @Parameters(paramLabel = "NAME", defaultValue = "", description = FILTER) String filter) {
    output.table(
        ofAllKinds("locks", LockKind.values(), filter),
        "kind name heldFor waiters=waiterCount holders=holderCount holders.instance holders.token");
  }

  @Command(description = "Takes a lock, permits or a leadership from its holder.")
  void release(
      @Parameters(paramLabel = "NAME") String name,
      @Parameters(paramLabel = "TOKEN") long token,
      @Option(names = "--kind", paramLabel = "KIND", description = KIND) @Nullable LockKind kind) {
    String lock = named("locks", LockKind.values(), name, kind);
    operate("release", lock + parameter("token", token), "Released");
  }

  @Command(description = "Lists scheduled jobs, with their series of missed and failed runs.")
  void jobs(
      @Parameters(paramLabel = "NAME", defaultValue = "", description = FILTER) String filter) {
    JsonArray jobs = all("jobs", parameter("filter", filter));
    if (jobs.isEmpty() && !filter.isEmpty()) {
      all("jobs", "").asList().stream()
          .filter(job -> names(job).stream().anyMatch(name -> name.startsWith(filter)))
          .forEach(jobs::add);
    }
    output.table(
        jobs,
        "id lastRun=lastRun.outcome nextRun failedOn=lastFailure.instance failures=failures.outcome failures.count failures.first failures.last");
  }

  @Command(description = "Repeats the missed and failed runs between two due times.")
  void rerun(
      @Parameters(paramLabel = "JOB") String job,
      @Parameters(paramLabel = "FIRST") Instant first,
      @Parameters(paramLabel = "LAST", arity = "0..1") @Nullable Instant last) {
    operate("rerun", series(job, first, last), "Runs requested: %s");
  }

  @Command(description = "Gives up the missed and failed runs between two due times.")
  void dismiss(
      @Parameters(paramLabel = "JOB") String job,
      @Parameters(paramLabel = "FIRST") Instant first,
      @Parameters(paramLabel = "LAST", arity = "0..1") @Nullable Instant last) {
    operate("dismiss", series(job, first, last), "Dismissed");
  }

  @Command(name = "dismiss-job", description = "Deletes the records of a removed job.")
  void dismissJob(@Parameters(paramLabel = "JOB") String job) {
    operate("dismiss-job", parameter("job", jobId(job)), "Dismissed");
  }

  /** The ID of the job with that ID or name. The operation reports a job that does not exist. */
  private String jobId(String job) {
    if (job.startsWith("election:") || job.startsWith("group:")) {
      return job;
    }
    List<String> ids =
        all("jobs", "").asList().stream()
            .filter(item -> names(item).contains(job))
            .map(item -> text(item, "id"))
            .toList();
    if (ids.size() > 1) {
      throw new CtlException(
          "several jobs are named \""
              + job
              + "\"; pass one of these IDs: "
              + ids.stream().map(Output::shellWord).collect(Collectors.joining(" ")));
    }
    return ids.isEmpty() ? job : ids.getFirst();
  }

  /** A plain job's name is stored without colons, and its scope has the original. */
  private static List<String> names(JsonElement job) {
    String scope = text(job, "scope");
    return scope.startsWith("job:")
        ? List.of(text(job, "name"), scope.substring("job:".length()))
        : List.of(text(job, "name"));
  }

  private String series(String job, Instant first, @Nullable Instant last) {
    return parameter("job", jobId(job))
        + parameter("first", first)
        + parameter("last", last == null ? first : last);
  }

  @Command(description = "Lists partition groups and their owners.")
  void partitions(
      @Parameters(paramLabel = "NAME", defaultValue = "", description = FILTER) String filter) {
    output.table(
        all("partitions", parameter("filter", filter)),
        "name count participants shares.instance shares.partitions");
  }

  @Command(description = "Lists queues.")
  void queues(
      @Parameters(paramLabel = "NAME", defaultValue = "", description = FILTER) String filter) {
    output.table(
        ofAllKinds("queues", QueueKind.values(), filter),
        "kind name depth oldestAge claims waitingConsumers deadLetters");
  }

  @Command(description = "Lists the items of a queue that consumers are working on.")
  void claims(
      @Parameters(paramLabel = "QUEUE") String name,
      @Option(names = "--kind", paramLabel = "KIND", description = KIND) @Nullable QueueKind kind) {
    output.table(all("claims", queue(name, kind)), "id instance age deliveries");
  }

  @Command(name = "dead-letters", description = "Lists the dead letters of a queue.")
  void deadLetters(
      @Parameters(paramLabel = "QUEUE") String name,
      @Option(names = "--kind", paramLabel = "KIND", description = KIND) @Nullable QueueKind kind,
      @Option(
              names = "--first",
              paramLabel = "N",
              defaultValue = "100",
              description = "How many to list; 100 by default.")
          int first) {
    JsonArray items = client.list("dead-letters", queue(name, kind), positive(first) + 1L);
    boolean isTruncated = items.size() > first;
    if (isTruncated) {
      items.remove(first);
    }
    JsonObject result = Output.object("items", items);
    result.addProperty("truncated", isTruncated);
    output.table(result, "items", "id reason.time reason.deliveries value=valueStart reason.error");
    for (JsonElement item : items) {
      if (AdminClient.isCut(item.getAsJsonObject())) {
        output.note(
            "The value of %s is cut; it has %s bytes"
                .formatted(text(item, "id"), text(item, "valueBytes")));
      }
    }
    if (isTruncated) {
      output.note("There are more than " + first + "; raise --first");
    }
  }

  @Command(description = "Returns dead letters to their queue.")
  void redrive(
      @Parameters(paramLabel = "QUEUE") String name,
      @Parameters(paramLabel = "ID", arity = "0..*") @Nullable List<String> ids,
      @Option(names = "--kind", paramLabel = "KIND", description = KIND) @Nullable QueueKind kind,
      @Option(
              names = "--first",
              paramLabel = "N",
              description = "Takes the first N, instead of IDs.")
          @Nullable Integer first) {
    if (ids != null && first == null) {
      move("redrive", queue(name, kind), ids, "Redriven: ");
    } else if (ids == null && first != null) {
      String queue = queue(name, kind);
      JsonArray items = client.list("dead-letters", queue, positive(first));
      move(
          "redrive",
          queue,
          items.asList().stream().map(item -> text(item, "id")).toList(),
          "Redriven: ");
    } else {
      throw new CtlException("redrive needs either IDs or --first N");
    }
  }

  @Command(description = "Deletes dead letters permanently.")
  void discard(
      @Parameters(paramLabel = "QUEUE") String name,
      @Parameters(paramLabel = "ID", arity = "1..*") List<String> ids,
      @Option(names = "--kind", paramLabel = "KIND", description = KIND) @Nullable QueueKind kind) {
    move("discard", queue(name, kind), ids, "Discarded: ");
  }

  private void move(String route, String queue, List<String> ids, String label) {
    if (ids.isEmpty()) {
      throw new CtlException("the queue has no dead letters; nothing has changed");
    }
    int moved = 0;
    for (int i = 0; i < ids.size(); i += IDS_PER_REQUEST) {
      String batch =
          ids.subList(i, Math.min(ids.size(), i + IDS_PER_REQUEST)).stream()
              .map(id -> parameter("id", id))
              .collect(Collectors.joining());
      moved += client.operate(route, queue + batch, "").getAsInt();
    }
    output.done(new JsonPrimitive(moved), label + moved);
    if (moved < ids.size()) {
      throw new CtlException(
          (ids.size() - moved) + " of " + ids.size() + " dead letters are gone or claimed");
    }
  }

  @Command(description = "Lists configurations, and what is in effect on this member.")
  void configurations(
      @Parameters(paramLabel = "NAME", defaultValue = "", description = FILTER) String filter) {
    output.table(
        all("configurations", parameter("filter", filter)),
        "prefix revision inEffect unread rejection");
  }

  @Command(
      description =
          "Shows the values of a configuration and what this member reads, or the values that a revert to REVISION would leave.")
  void values(
      @Parameters(paramLabel = "PREFIX") String prefix,
      @Parameters(paramLabel = "REVISION", arity = "0..1") @Nullable Long revision) {
    JsonObject values =
        client
            .view("values", bytes("prefix", prefix) + parameter("revision", revision))
            .getAsJsonObject();
    boolean showsSettings =
        !output.isJson() && values.get("settings") instanceof JsonArray all && !all.isEmpty();
    if (!showsSettings || !values.getAsJsonArray("values").isEmpty()) {
      output.table(values, "values", "name value");
    }
    if (showsSettings) {
      // The name is not the first column, so that a script finds each stored name only once.
      output.note(values.getAsJsonArray("values").isEmpty() ? "No values are stored." : "");
      output.table(
          values, "settings", "state name type default=defaultValue inEffect=effectiveValue note");
    }
    if (revision == null) { // A preview does not show the current values that --seen stands for.
      output.note("To change this configuration, pass --seen " + text(values, "revision"));
    }
  }

  @Command(description = "Lists the versions of a configuration, newest first.")
  void history(@Parameters(paramLabel = "PREFIX") String prefix) {
    output.table(
        client.view("history", bytes("prefix", prefix)),
        "revision time instance user edits.name edits.before edits.after");
  }

  @Command(description = "Changes a configuration, if the application accepts the result.")
  void change(
      @Parameters(paramLabel = "PREFIX") String prefix,
      @Option(names = "--put", paramLabel = "NAME=VALUE") @Nullable Map<String, String> puts,
      @Option(names = "--delete", paramLabel = "NAME") @Nullable List<String> deletes,
      @Option(names = "--seen", paramLabel = "N", required = true, description = SEEN) long seen) {
    JsonObject edits = new JsonObject();
    if (deletes != null) {
      deletes.forEach(name -> edits.add(name, null));
    }
    if (puts != null) {
      puts.forEach(edits::addProperty);
    }
    if (edits.isEmpty()) {
      throw new CtlException("change needs --put NAME=VALUE or --delete NAME");
    }
    JsonObject response = client.post("change", version(prefix, seen), edits.toString());
    output.doneWithWarnings(response, "Changed at revision " + text(response, "result"));
  }

  @Command(description = "Restores a version of a configuration.")
  void revert(
      @Parameters(paramLabel = "PREFIX") String prefix,
      @Parameters(paramLabel = "REVISION") long version,
      @Option(names = "--seen", paramLabel = "N", required = true, description = SEEN) long seen) {
    JsonObject response =
        client.post("revert", version(prefix, seen) + parameter("revision", version), "");
    output.doneWithWarnings(response, "Reverted at revision " + text(response, "result"));
  }

  @Command(
      name = "erase-history",
      description = "Erases the old versions of a configuration permanently.")
  void eraseHistory(
      @Parameters(paramLabel = "PREFIX") String prefix,
      @Option(names = "--seen", paramLabel = "N", required = true, description = SEEN) long seen) {
    output.done(client.operate("erase-history", version(prefix, seen), ""), "Erased");
  }

  private static String version(String prefix, long seen) {
    return bytes("prefix", prefix) + parameter("seen", seen);
  }

  @Command(description = "Shows what uses the quota, by prefix.")
  void usage(@Parameters(paramLabel = "PREFIX", defaultValue = "") String prefix) {
    JsonObject usage = client.view("usage", bytes("prefix", prefix)).getAsJsonObject();
    JsonElement total = usage.get("total");
    output.table(usage, "parts", "prefix keys currentBytes historyBytes");
    output.note(
        "%s: %s keys, %s current bytes, %s history bytes"
            .formatted(
                usage.get("isExact").getAsBoolean() ? "Total" : "Estimated total",
                text(total, "keys"),
                text(total, "currentBytes"),
                text(total, "historyBytes")));
  }

  /** Runs an operation that fails if it has changed nothing. */
  private void operate(String route, String query, String done) {
    JsonObject response = client.post(route, query, "");
    JsonElement result = response.get("result");
    if (response.has("unchanged")) {
      throw new CtlException(text(response, "unchanged") + "; nothing has changed");
    }
    output.done(result, done.formatted(result));
  }

  private JsonArray all(String route, String query) {
    return client.list(route, query, Long.MAX_VALUE);
  }

  private JsonArray ofAllKinds(String route, Enum<?>[] kinds, String filter) {
    JsonArray items = new JsonArray();
    for (Enum<?> kind : kinds) {
      items.addAll(all(route, parameter("kind", kind) + parameter("filter", filter)));
    }
    return items;
  }

  private String queue(String name, @Nullable QueueKind kind) {
    return named("queues", QueueKind.values(), name, kind);
  }

  /** The query for one recipe. A default kind would show a recipe of another kind as empty. */
  private String named(String route, Enum<?>[] kinds, String name, @Nullable Enum<?> kind) {
    List<String> found =
        kind != null
            ? List.of(kind.name())
            : ofAllKinds(route, kinds, name).asList().stream()
                .filter(item -> text(item, "name").equals(name))
                .map(item -> text(item, "kind"))
                .toList();
    if (found.isEmpty()) {
      throw new CtlException(
          "\""
              + name
              + "\" is not among the "
              + route
              + " in use that you may read; check the name and --namespace");
    }
    if (found.size() > 1) {
      throw new CtlException("\"" + name + "\" is ambiguous; pass --kind with one of " + found);
    }
    return parameter("kind", found.getFirst()) + parameter("name", name);
  }

  private static int positive(int first) {
    if (first < 1) {
      throw new CtlException("--first must be at least 1, but is " + first);
    }
    return first;
  }

  private static String text(JsonElement object, String field) {
    return object.getAsJsonObject().get(field).getAsString();
  }
}
