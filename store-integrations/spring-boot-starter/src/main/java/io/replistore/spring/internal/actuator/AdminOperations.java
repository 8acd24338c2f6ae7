package io.replistore.spring.internal.actuator;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.DeadItem;
import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.LockStatus;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.StoreException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The operations of {@link Admin}. One that changes nothing is rejected. */
final class AdminOperations {
  private static final String HOLDER = "name, token, kind";
  private static final String HOLDER_EXAMPLE = "{\"name\": \"invoices\", \"token\": 42}";
  private static final String ITEMS = "name, kind, ids, limit, prefix, after";
  private static final String ITEMS_EXAMPLE =
      "{\"name\": \"mail\", \"ids\": \"ID1,ID2\"}, or for a page {\"name\": \"mail\", \"limit\": 100}";

  static final List<Route> ROUTES =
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
              "id, due",
              "{\"id\": \"ID\", \"due\": \"2026-01-31T03:00:00Z\"}",
              AdminOperations::rerun),
          new Route(
              "dead-letters/redrive",
              ITEMS,
              ITEMS_EXAMPLE,
              (caller, request) -> remove(caller.admin(), request, "redriven", Admin::redrive)),
          new Route(
              "dead-letters/discard",
              ITEMS,
              ITEMS_EXAMPLE,
              (caller, request) -> remove(caller.admin(), request, "discarded", Admin::discard)),
          new Route(
              "configurations/revert",
              "prefix, revision",
              "{\"prefix\": \"/flags/\", \"revision\": 42}",
              AdminOperations::revert));

  private interface Removal {
    int apply(Admin admin, QueueKind kind, String queue, List<String> ids);
  }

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
    throw unchanged("no holder of '" + name + "' has the token " + token + "; " + now);
  }

  private static Map<String, Object> rerun(Caller caller, Parameters request) {
    String id = request.text("id");
    Instant due = request.time("due");
    if (!caller.admin().rerun(id, due)) {
      throw unchanged(
          "the job '"
              + id
              + "' has no missed or failed run due at "
              + due
              + ", or is already repeating it; send the id and lastFailure.due of GET jobs");
    }
    return Map.of("requested", true);
  }

  private static Map<String, Object> remove(
      Admin admin, Parameters request, String result, Removal removal) {
    String name = request.text("name");
    boolean isPage = isPage(request);
    QueueKind kind = request.queueKind(admin);
    List<String> ids;
    Optional<String> next = Optional.empty();
    if (isPage) {
      Page<DeadItem> page = Pages.read(request, o -> admin.deadLetters(kind, name, o));
      ids = page.items().stream().map(DeadItem::id).toList();
      next = page.next();
    } else {
      ids =
          Stream.of(request.text("ids").split(",", -1))
              .map(String::strip)
              .filter(id -> !id.isEmpty())
              .distinct()
              .toList();
    }
    int count = removal.apply(admin, kind, name, ids);
    if (count == 0) {
      throw unchanged(
          "the queue '"
              + name
              + "' has no such dead letters, or a consumer has claimed them; see GET dead-letters");
    }
    return new Fields()
        .put(result, count)
        .put("skipped", ids.size() - count)
        .put("next", next)
        .toMap();
  }

  /** A page needs an explicit limit, so that a misspelt "ids" cannot discard one. */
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

  private static Map<String, Object> revert(Caller caller, Parameters request) {
    Bytes prefix = Bytes.utf8(request.text("prefix"));
    Revision version = Revision.of(request.number("revision", Long.MAX_VALUE));
    Revision before = caller.kv().get(prefix).revision();
    try {
      Revision after = caller.admin().revert(prefix, version);
      if (!after.isAfter(before)) {
        throw unchanged("'" + prefix.utf8() + "' already has the values of revision " + version);
      }
      return Map.of("revision", after.value());
    } catch (ConfigRejectedException e) {
      throw unchanged(
          "this instance rejects the values of revision "
              + version
              + "; choose another of GET history. Reason: "
              + caller.maskRejection(prefix, StoreException.describe(e)));
    }
  }

  private static Rejection unchanged(String reason) {
    return new Rejection(Rejection.CONFLICT, "nothing has changed: " + reason);
  }
}
