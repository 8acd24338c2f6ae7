package io.replistore.spring.internal.actuator;

import io.replistore.api.admin.Admin;
import io.replistore.api.admin.DeadItem;
import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.LockStatus;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.internal.AdminOutcome;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The operations of {@link Admin}. One that changes nothing is rejected. */
final class AdminOperations {
  private static final String HOLDER = "name, token, kind";
  private static final String HOLDER_EXAMPLE = "{\"name\": \"invoices\", \"token\": 42}";
  private static final String IDS_EXAMPLE = "{\"name\": \"mail\", \"ids\": \"ID1,ID2\"}";
  private static final String SERIES_EXAMPLE =
      "{\"id\": \"ID\", \"first\": \"2026-01-23T03:00:00Z\", \"last\": \"2026-01-31T03:00:00Z\"}";

  static final List<Route> REPAIRS =
      List.of(
          new Route(
              "locks/release",
              HOLDER,
              HOLDER_EXAMPLE,
              (caller, request) -> release(caller.admin(), request, AdminViews.LOCKS)),
          new Route(
              "elections/release",
              HOLDER,
              HOLDER_EXAMPLE,
              (caller, request) -> release(caller.admin(), request, AdminViews.ELECTIONS)),
          new Route(
              "jobs/rerun",
              "id, due, first, last",
              "{\"id\": \"ID\", \"due\": \"2026-01-31T03:00:00Z\"}, or for a series "
                  + SERIES_EXAMPLE,
              AdminOperations::rerun),
          new Route("jobs/dismiss", "id, first, last", SERIES_EXAMPLE, AdminOperations::dismiss),
          new Route("jobs/dismiss-job", "id", "{\"id\": \"ID\"}", AdminOperations::dismissJob),
          new Route(
              "dead-letters/redrive",
              "name, kind, ids, limit, prefix, after",
              IDS_EXAMPLE + ", or for a page {\"name\": \"mail\", \"limit\": 100}",
              AdminOperations::redrive),
          new Route(
              "dead-letters/discard", "name, kind, ids", IDS_EXAMPLE, AdminOperations::discard),
          ConfigOperations.REVERT);

  static final List<Route> ROUTES =
      Stream.concat(REPAIRS.stream(), ConfigOperations.ROUTES.stream()).distinct().toList();

  private AdminOperations() {}

  private static Map<String, Object> release(Admin admin, Parameters request, List<LockKind> all) {
    String name = request.text("name");
    FencingToken token = new FencingToken(request.number("token", Long.MAX_VALUE));
    List<LockKind> kinds = request.kinds(all);
    // Each attempt is logged, so the kinds without that name are skipped.
    List<LockKind> held =
        AdminViews.named(admin, kinds, name).stream().map(LockStatus::kind).toList();
    for (LockKind kind : held.isEmpty() ? kinds.subList(0, 1) : held) {
      if (admin.release(kind, name, token)) {
        return Map.of("released", true);
      }
    }
    List<String> holders =
        AdminViews.named(admin, kinds, name).stream()
            .flatMap(lock -> lock.holders().stream())
            .map(holder -> holder.instance() + " with token " + holder.token())
            .toList();
    String now =
        holders.isEmpty() ? "it is not held" : "it is held by " + String.join(", ", holders);
    throw unchanged(
        AdminOutcome.ofRelease(false, name, token.value()).unchanged().orElseThrow() + "; " + now);
  }

  private static Map<String, Object> rerun(Caller caller, Parameters request) {
    String id = request.text("id");
    if (request.optional("first").isPresent() || request.optional("last").isPresent()) {
      return rerunSeries(caller.admin(), id, request);
    }
    Instant due = request.time("due");
    changed(
        AdminOutcome.ofRerun(caller.admin().rerun(id, due), id, due),
        "send the id and lastFailure.due of GET jobs");
    return Map.of("requested", true);
  }

  private static Map<String, Object> rerunSeries(Admin admin, String id, Parameters request) {
    if (request.optional("due").isPresent()) {
      throw request.invalid("due cannot be combined with first or last");
    }
    Instant first = request.time("first");
    Instant last = request.time("last");
    int runs =
        changed(
            AdminOutcome.ofRerun(admin.rerun(id, first, last), id, first, last),
            "see failures of GET jobs");
    return new Fields().put("requested", true).put("runs", runs).toMap();
  }

  private static Map<String, Object> dismissJob(Caller caller, Parameters request) {
    String id = request.text("id");
    changed(AdminOutcome.ofDismissJob(caller.admin().dismissJob(id), id), "see GET jobs");
    return Map.of("dismissed", true);
  }

  private static Map<String, Object> dismiss(Caller caller, Parameters request) {
    String id = request.text("id");
    Instant first = request.time("first");
    Instant last = request.time("last");
    changed(
        AdminOutcome.ofDismiss(caller.admin().dismiss(id, first, last), id, first, last),
        "see failures of GET jobs");
    return Map.of("dismissed", true);
  }

  private static Map<String, Object> redrive(Caller caller, Parameters request) {
    Admin admin = caller.admin();
    String name = request.text("name");
    boolean isPage = isPage(request);
    QueueKind kind = request.queueKind(admin);
    Optional<Page<DeadItem>> page =
        isPage
            ? Optional.of(Pages.read(request, o -> admin.deadLetters(kind, name, o)))
            : Optional.empty();
    List<String> ids =
        page.map(one -> one.items().stream().map(DeadItem::id).toList())
            .orElseGet(() -> ids(request));
    return removed("redriven", name, ids, admin.redrive(kind, name, ids))
        .put("next", page.flatMap(Page::next))
        .toMap();
  }

  /** Takes no page, because a retry after an unknown outcome would delete the next one. */
  private static Map<String, Object> discard(Caller caller, Parameters request) {
    String name = request.text("name");
    List<String> ids = ids(request);
    QueueKind kind = request.queueKind(caller.admin());
    return removed("discarded", name, ids, caller.admin().discard(kind, name, ids)).toMap();
  }

  private static List<String> ids(Parameters request) {
    return Stream.of(request.text("ids").split(",", -1))
        .map(String::strip)
        .filter(id -> !id.isEmpty())
        .distinct()
        .toList();
  }

  private static Fields removed(String result, String name, List<String> ids, int count) {
    changed(AdminOutcome.ofDeadLetters(count, name), "see GET dead-letters");
    return new Fields().put(result, count).put("skipped", ids.size() - count);
  }

  /** A page needs an explicit limit, so that a misspelt "ids" cannot redrive one. */
  private static boolean isPage(Parameters request) {
    if (request.optional("ids").isEmpty()) {
      if (request.optional("limit").isEmpty()) {
        throw request.invalid("ids or limit is missing");
      }
      return true;
    }
    if (Stream.of("limit", "prefix", "after")
        .anyMatch(name -> request.optional(name).isPresent())) {
      throw request.invalid("ids cannot be combined with limit, prefix or after");
    }
    return false;
  }

  /** Returns the result, or rejects the request if nothing has changed. */
  static <T> T changed(AdminOutcome<T> outcome, String remedy) {
    if (outcome.unchanged().isPresent()) {
      throw unchanged(outcome.unchanged().get() + "; " + remedy);
    }
    return outcome.result();
  }

  static Rejection unchanged(String reason) {
    return new Rejection(Rejection.CONFLICT, "nothing has changed: " + reason);
  }
}
