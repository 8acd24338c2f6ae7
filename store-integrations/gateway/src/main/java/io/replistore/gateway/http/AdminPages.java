package io.replistore.gateway.http;

import static java.util.Map.entry;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.admin.Admin;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.GuardFailedException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.RequestException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.AdminOutcome;
import io.replistore.api.internal.AdminOutcome.ConfigWriter;
import io.replistore.api.internal.InvalidChange;
import io.replistore.api.internal.SettingText;
import io.replistore.gateway.console.AdminJson;
import io.replistore.gateway.console.ApplicationOverview;
import io.replistore.gateway.console.ShownValues;
import io.replistore.gateway.service.AdminAccess;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.translate.ErrorMapping;
import io.replistore.gateway.translate.Outcomes;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The console's endpoints for the views and operations of {@link Admin}. */
public final class AdminPages {
  /**
   * Required for operations. A form cannot set it and CORS never allows it, so no other site can
   * use a browser's client certificate or its network access, even if its origin is allowed.
   */
  private static final String OWN_PAGE = "Replistore-Console";

  private static final Map<String, Route> VIEWS =
      Map.ofEntries(
          entry("application", (admin, q) -> ApplicationOverview.of(admin)),
          entry("problems", (admin, q) -> Map.of("items", admin.problems())),
          entry("locks", (admin, q) -> admin.locks(q.lockKind(), q::page)),
          entry("lock", (admin, q) -> admin.lock(q.lockKind(), q.text("name"))),
          entry("jobs", (admin, q) -> admin.jobs(q::page)),
          entry("partitions", (admin, q) -> admin.partitionGroups(q::page)),
          entry("queues", (admin, q) -> admin.queues(q.queueKind(), q::page)),
          entry("claims", (admin, q) -> admin.claims(q.queueKind(), q.text("name"), q::page)),
          entry(
              "dead-letters",
              (admin, q) -> admin.deadLetters(q.queueKind(), q.text("name"), q::page)),
          entry("configurations", (admin, q) -> admin.configurations(q::page)),
          entry("history", (admin, q) -> admin.history(q.bytes("prefix"))),
          entry("values", AdminPages::values),
          entry("usage", (admin, q) -> admin.usage(q.bytes("prefix"))));

  private static final Map<String, Route> OPERATIONS =
      Map.ofEntries(
          entry("release", AdminPages::release),
          entry("rerun", AdminPages::rerun),
          entry("dismiss", AdminPages::dismiss),
          entry(
              "dismiss-job",
              (admin, q) ->
                  AdminOutcome.ofDismissJob(admin.dismissJob(q.text("job")), q.text("job"))),
          entry(
              "redrive",
              (admin, q) ->
                  AdminOutcome.ofDeadLetters(
                      admin.redrive(q.queueKind(), q.text("name"), q.texts("id")), q.text("name"))),
          entry(
              "discard",
              (admin, q) ->
                  AdminOutcome.ofDeadLetters(
                      admin.discard(q.queueKind(), q.text("name"), q.texts("id")), q.text("name"))),
          entry("revert", AdminPages::revert));

  private static final Map<String, Route> CONFIG_CHANGES =
      Map.ofEntries(
          entry("change", AdminPages::change),
          entry(
              "revert",
              (admin, q) ->
                  writer(admin)
                      .revertValues(
                          q.bytes("prefix"),
                          q.revision("revision"),
                          Optional.of(q.revision("seen")))),
          entry("erase-history", AdminPages::eraseHistory));

  private final AdminAccess access;
  private final boolean hasOperations;
  private final boolean hasConfigChanges;

  private interface Route {
    Object call(Admin admin, ConsoleQuery query);
  }

  /** The warnings are a field beside the result, whose form scripts rely on. */
  private record WithWarnings(AdminOutcome<?> outcome, List<String> warnings) {}

  public AdminPages(AdminAccess access, boolean hasOperations, boolean hasConfigChanges) {
    this.access = access;
    this.hasOperations = hasOperations;
    this.hasConfigChanges = hasConfigChanges;
  }

  private static Object release(Admin admin, ConsoleQuery query) {
    String name = query.text("name");
    long token = query.number("token");
    return AdminOutcome.ofRelease(
        admin.release(query.lockKind(), name, new FencingToken(token)), name, token);
  }

  private static Object dismiss(Admin admin, ConsoleQuery query) {
    String job = query.text("job");
    Instant first = query.time("first");
    Instant last = query.time("last");
    return AdminOutcome.ofDismiss(admin.dismiss(job, first, last), job, first, last);
  }

  /** Each success of an application's own {@link Admin} counts as a write. */
  private static ConfigWriter writer(Admin admin) {
    return ConfigWriter.of(admin, () -> Revision.ZERO);
  }

  /** The result is whether one run was requested, or how many runs of a series were. */
  private static Object rerun(Admin admin, ConsoleQuery query) {
    String job = query.text("job");
    if (query.optional("first").isEmpty() || !query.optional("due").isEmpty()) {
      Instant due = query.time("due");
      return AdminOutcome.ofRerun(admin.rerun(job, due), job, due);
    }
    Instant first = query.time("first");
    Instant last = query.time("last");
    return AdminOutcome.ofRerun(admin.rerun(job, first, last), job, first, last);
  }

  private static Object values(Admin admin, ConsoleQuery query) {
    Bytes prefix = query.bytes("prefix");
    ConfigVersion<ConfigValues> now = admin.values(prefix);
    return query.has("revision")
        ? ShownValues.of(now, admin.values(prefix, query.revision("revision")), List.of())
        : ShownValues.of(now, now.value(), admin.settings(prefix));
  }

  private static Object change(Admin admin, ConsoleQuery query) {
    Bytes prefix = query.bytes("prefix");
    Set<String> names = new HashSet<>();
    AdminOutcome<Revision> made =
        writer(admin)
            .changeValues(prefix, query.revision("seen"), edit -> names.addAll(query.edit(edit)));
    return new WithWarnings(made, SettingText.warnings(admin, prefix, names, name -> name));
  }

  private static Object revert(Admin admin, ConsoleQuery query) {
    Bytes prefix = query.bytes("prefix");
    Revision version = query.revision("revision");
    return writer(admin)
        .revertValues(
            prefix,
            version,
            query.has("seen") ? Optional.of(query.revision("seen")) : Optional.empty());
  }

  private static Object eraseHistory(Admin admin, ConsoleQuery query) {
    admin.eraseHistory(query.bytes("prefix"), query.revision("seen"));
    return true;
  }

  /** Responds, or returns false if there is no endpoint with that name. */
  boolean handle(Exchange exchange, Caller caller, String name) {
    Route view = VIEWS.get(name);
    // Both have a revert. Only that of the operations may omit "seen".
    Route operation =
        hasOperations
            ? OPERATIONS.getOrDefault(name, CONFIG_CHANGES.get(name))
            : CONFIG_CHANGES.getOrDefault(name, OPERATIONS.get(name));
    if (view != null) {
      ConsoleQuery query = new ConsoleQuery(exchange);
      respond(query, access.view(caller, query.namespace(), json(view, query)));
    } else if (operation != null) {
      operate(exchange, caller, name, operation);
    }
    return view != null || operation != null;
  }

  private void operate(Exchange exchange, Caller caller, String name, Route operation) {
    boolean isEnabled =
        (hasOperations && OPERATIONS.containsKey(name))
            || (hasConfigChanges && CONFIG_CHANGES.containsKey(name));
    if (!isEnabled) {
      exchange.fail(
          Status.PERMISSION_DENIED.withDescription(
              OPERATIONS.containsKey(name)
                  ? "console operations are off; enable consoleOperations (--console-operations)"
                  : "configuration changes are off; enable consoleConfigChanges (--console-config-changes)"));
    } else if (!exchange.isPost()) {
      Status status = Status.UNIMPLEMENTED.withDescription("operations require POST");
      exchange.with("Allow", "POST").respond(405, "application/json", ErrorText.of(status));
    } else if (!exchange.hasHeader(OWN_PAGE)) {
      exchange.fail(
          Status.PERMISSION_DENIED.withDescription("operations require the header " + OWN_PAGE));
    } else {
      ConsoleQuery query = new ConsoleQuery(exchange, exchange.body());
      respond(query, access.operate(caller, query.namespace(), json(operation, query)));
    }
  }

  private Function<Admin, String> json(Route route, ConsoleQuery query) {
    boolean reveals = query.revealsValues();
    return admin -> {
      Object result = route.call(admin, query);
      Map<String, Object> body = new HashMap<>();
      if (result instanceof WithWarnings warned) {
        body.put("warnings", warned.warnings());
        result = warned.outcome();
      }
      if (result instanceof AdminOutcome<?> outcome) {
        outcome.unchanged().ifPresent(reason -> body.put("unchanged", reason));
        result = outcome.result();
      }
      body.put("result", result);
      body.put("hasOperations", hasOperations);
      body.put("hasConfigChanges", hasConfigChanges);
      return AdminJson.of(body, reveals);
    };
  }

  private static void respond(ConsoleQuery query, CompletableFuture<String> response) {
    Exchange exchange = query.exchange().with("Cache-Control", "no-store");
    Outcomes.of(
        response,
        (text, failure) -> {
          if (failure == null) {
            exchange.respond(200, "application/json", text);
          } else {
            exchange.fail(status(ErrorMapping.unwrapped(failure), query));
          }
        });
  }

  /** An operator reads these errors, so they keep the store's message instead of etcd's. */
  private static Status status(Throwable failure, ConsoleQuery query) {
    if (failure instanceof ConfigRejectedException && !query.revealsValues()) {
      return Status.INVALID_ARGUMENT.withDescription(
          "the application rejects this version; nothing was changed; reveal values and retry to see why");
    }
    if (failure instanceof ConfigRejectedException
        && failure.getCause() instanceof InvalidChange invalid) {
      return Status.INVALID_ARGUMENT.withDescription(
          "the application rejects this version; nothing was changed: " + invalid.revealed());
    }
    if (failure instanceof GuardFailedException) {
      return Status.ABORTED.withDescription(failure.getMessage());
    }
    boolean isInvalid =
        failure instanceof RequestException && !(failure instanceof NotPermittedException);
    Status status = isInvalid ? Status.INVALID_ARGUMENT : ErrorMapping.status(failure);
    return failure instanceof StoreException
        ? status.withDescription(failure.getMessage())
        : status;
  }
}
