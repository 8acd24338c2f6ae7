package io.replistore.gateway.http;

import io.replistore.api.Bytes;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.MemberStates;
import io.replistore.api.kv.GetOptions;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.shaded.google.gson.JsonObject;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.translate.ErrorMapping;
import io.replistore.gateway.translate.Outcomes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Health endpoints for probes and load balancers. */
public final class HealthPages {
  private static final Bytes ANY_KEY = Bytes.utf8("health");
  private static final Duration READ_WITHOUT_QUORUM = Duration.ofMillis(200);
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final Pattern CHECKS =
      Pattern.compile("/(?<page>livez|readyz)(/(?<check>[a-z_]+))?");

  private static final String DATA = "data_corruption";
  private static final String LOCAL_READ = "serializable_read";
  private static final String READ = "linearizable_read";
  private static final List<String> ALIVE = List.of(LOCAL_READ);

  /** Always passes: learners serve clients too. */
  private static final String NO_LEARNER = "non_learner";

  private static final List<String> READY = List.of(DATA, LOCAL_READ, NO_LEARNER, READ);

  private final Supplier<Optional<StoreException>> rejection;

  /** Also reports the member as not serving while {@code rejection} returns a reason. */
  public HealthPages(Supplier<Optional<StoreException>> rejection) {
    this.rejection = rejection;
  }

  /** Whether the member is ready, has a leader and no critical alarm, and serves a read. */
  void health(Exchange exchange, Caller caller) {
    Optional<String> reason = reason(exchange, caller);
    if (reason.isPresent() || isSerializable(exchange)) {
      report(exchange, caller, reason.orElse(""));
    } else {
      read(
          caller,
          o -> o,
          failure ->
              report(exchange, caller, failure.map(text -> "RANGE ERROR:" + text).orElse("")));
    }
  }

  private static Optional<String> reason(Exchange exchange, Caller caller) {
    StoreStatus status;
    try {
      status = caller.store().status();
    } catch (StoreException e) {
      return Optional.of(StoreException.describe(e));
    }
    Optional<String> alarm =
        status.alarms().stream()
            .filter(Alarm::isCritical)
            .sorted()
            .map(one -> one == Alarm.NO_SPACE ? "NOSPACE" : one.name())
            .filter(name -> !exchange.parameter("exclude").contains(name))
            .findFirst();
    if (alarm.isPresent()) {
      return Optional.of("ALARM " + alarm.get());
    }
    if (status.failure().isPresent()) {
      return status.failure().map(StoreException::describe);
    }
    if (isSerializable(exchange)) {
      return Optional.empty();
    }
    return status.leader().isEmpty() ? Optional.of("RAFT NO LEADER") : whyNotReady(caller);
  }

  private static Optional<String> whyNotReady(Caller caller) {
    LocalHealth health = caller.store().cluster().localHealth();
    return health.ready() ? Optional.empty() : Optional.of(health.state() + ": " + health.reason());
  }

  private static boolean awaitsVoters(Caller caller) {
    return caller.store().cluster().localHealth().state().equals(MemberStates.AWAITING_VOTERS);
  }

  private static boolean isSerializable(Exchange exchange) {
    return exchange.parameter("serializable").contains("true");
  }

  private void read(
      Caller caller, UnaryOperator<GetOptions> options, Consumer<Optional<String>> next) {
    Optional<StoreException> rejected = rejection.get();
    if (rejected.isPresent()) {
      next.accept(rejected.map(StoreException::describe));
      return;
    }
    Outcomes.of(
        caller.async().kv().get(ANY_KEY, options),
        (result, failure) ->
            next.accept(
                Optional.ofNullable(failure)
                    .map(ErrorMapping::unwrapped)
                    .map(StoreException::describe)));
  }

  private static void report(Exchange exchange, Caller caller, String reason) {
    JsonObject body = new JsonObject();
    body.addProperty("health", Boolean.toString(reason.isEmpty()));
    body.addProperty("reason", reason);
    // Only on request, because scripts compare the whole body with that of etcd.
    if (!exchange.parameter("verbose").isEmpty()) {
      caller
          .store()
          .cluster()
          .rollbackWindow()
          .ifPresent(window -> body.addProperty("rollbackWindow", window.describe()));
    }
    exchange.respond(reason.isEmpty() ? 200 : 503, "application/json", body.toString());
  }

  /**
   * Serves {@code /livez} (liveness) and {@code /readyz} (readiness), optionally followed by a
   * slash and the name of a single check. Returns false for other paths.
   */
  boolean check(Exchange exchange, Caller caller) {
    Matcher page = CHECKS.matcher(exchange.path());
    if (!page.matches()) {
      return false;
    }
    List<String> all = page.group("page").equals("livez") ? ALIVE : READY;
    String only = page.group("check");
    if (only != null && !all.contains(only)) {
      exchange.fail(Status.NOT_FOUND.withDescription("Not Found"));
      return true;
    }
    List<String> wanted = new ArrayList<>(only == null ? all : List.of(only));
    wanted.removeAll(exchange.parameter("exclude"));
    Check local = localRead(caller);
    // A member whose data is damaged has failed.
    List<Check> made =
        Stream.of(new Check(DATA, local.failure()), local, new Check(NO_LEARNER, Optional.empty()))
            .filter(check -> wanted.contains(check.name()))
            .toList();
    Optional<String> notReady = whyNotReady(caller);
    if (wanted.contains(READ) && notReady.isPresent()) {
      // etcd has no check for this, and a probe that excludes the read must not depend on the
      // quorum.
      report(exchange, made, Stream.of(new Check(READ, notReady)));
    } else if (wanted.contains(READ) && awaitsVoters(caller)) {
      // This state counts as ready, but a read would only fail after the caller has given up.
      read(
          caller,
          o -> o.timeout(READ_WITHOUT_QUORUM),
          failure -> {
            Optional<String> reason =
                failure.map(text -> MemberStates.AWAITING_VOTERS + ": " + text);
            report(exchange, made, Stream.of(new Check(READ, reason)));
          });
    } else if (wanted.contains(READ)) {
      read(caller, o -> o, failure -> report(exchange, made, Stream.of(new Check(READ, failure))));
    } else {
      report(exchange, made, Stream.empty());
    }
    return true;
  }

  private static Check localRead(Caller caller) {
    Optional<StoreException> failure;
    try {
      failure = caller.store().status().failure();
    } catch (StoreException e) {
      failure = Optional.of(e);
    }
    return new Check(LOCAL_READ, failure.map(StoreException::describe));
  }

  /** Lists the checks if one has failed, or on request. */
  private static void report(Exchange exchange, List<Check> made, Stream<Check> further) {
    List<Check> checks = Stream.concat(made.stream(), further).toList();
    boolean isHealthy = checks.stream().allMatch(check -> check.failure().isEmpty());
    boolean isShort = isHealthy && exchange.parameter("verbose").isEmpty();
    String details = isShort ? "" : checks.stream().map(Check::line).collect(Collectors.joining());
    exchange.respond(isHealthy ? 200 : 503, TEXT, details + (isHealthy ? "ok\n" : ""));
  }

  private record Check(String name, Optional<String> failure) {
    String line() {
      return failure
          .map(reason -> "[-]" + name + " failed: " + reason + "\n")
          .orElse("[+]" + name + " ok\n");
    }
  }
}
