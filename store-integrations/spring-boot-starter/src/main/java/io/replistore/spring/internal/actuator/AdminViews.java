package io.replistore.spring.internal.actuator;

import io.replistore.api.Bytes;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.admin.ConfigSetting;
import io.replistore.api.admin.ConfigStatus;
import io.replistore.api.admin.DeadItem;
import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.LockStatus;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The views of {@link Admin}. They mask no recipe's name, because scripts read those. */
final class AdminViews {
  static final List<LockKind> LOCKS =
      List.of(LockKind.LOCK, LockKind.READ_WRITE_LOCK, LockKind.SEMAPHORE);
  static final List<LockKind> ELECTIONS = List.of(LockKind.ELECTION);

  private static final String PAGED = "prefix, after, limit";
  private static final String NAMED = "name, kind, " + PAGED;

  static final List<Route> ROUTES =
      List.of(
          new Route(
              "locks", NAMED, "?name=invoices", (caller, request) -> locks(caller, request, LOCKS)),
          new Route(
              "elections",
              NAMED,
              "?name=billing",
              (caller, request) -> locks(caller, request, ELECTIONS)),
          new Route("jobs", PAGED, "?limit=10", AdminViews::jobs),
          new Route("partitions", PAGED, "?prefix=outbox", AdminViews::partitions),
          new Route("queues", "kind, " + PAGED, "?prefix=mail", AdminViews::queues),
          new Route("claims", NAMED, "?name=mail", AdminViews::claims),
          new Route("dead-letters", NAMED, "?name=mail", AdminViews::deadLetters),
          new Route("configurations", PAGED, "?prefix=/flags/", AdminViews::configurations),
          new Route("history", "prefix", "?prefix=/flags/", AdminViews::history),
          new Route("values", "prefix, revision", "?prefix=/flags/", AdminViews::values),
          new Route("usage", "prefix", "?prefix=/orders/", AdminViews::usage),
          new Route("problems", "namespace", "?namespace=/team-a/", AdminViews::problems));

  private AdminViews() {}

  private static Map<String, Object> problems(Caller caller, Parameters request) {
    return Map.of(
        "items",
        caller.admin().problems().stream()
            .map(one -> Attention.json(one, caller.mask().isShown()))
            .toList());
  }

  private static Map<String, Object> locks(Caller caller, Parameters request, List<LockKind> all) {
    List<LockKind> kinds = request.kinds(all);
    Page<LockStatus> page =
        request.optional("name").isPresent()
            ? new Page<>(named(caller.admin(), kinds, request.text("name")), Optional.empty())
            : Pages.read(request, kinds, caller.admin()::locks);
    return withValues(caller, page, RecipeJson::lock);
  }

  static List<LockStatus> named(Admin admin, List<LockKind> kinds, String name) {
    return kinds.stream().flatMap(kind -> admin.lock(kind, name).stream()).toList();
  }

  private static Map<String, Object> jobs(Caller caller, Parameters request) {
    return json(Pages.read(request, caller.admin()::jobs), RecipeJson::job);
  }

  private static Map<String, Object> partitions(Caller caller, Parameters request) {
    return withValues(
        caller, Pages.read(request, caller.admin()::partitionGroups), RecipeJson::group);
  }

  private static Map<String, Object> queues(Caller caller, Parameters request) {
    List<QueueKind> kinds = request.kinds(List.of(QueueKind.values()));
    return withValues(
        caller, Pages.read(request, kinds, caller.admin()::queues), RecipeJson::queue);
  }

  private static Map<String, Object> claims(Caller caller, Parameters request) {
    String name = request.text("name");
    QueueKind kind = request.queueKind(caller.admin());
    return json(Pages.read(request, o -> caller.admin().claims(kind, name, o)), RecipeJson::claim);
  }

  private static Map<String, Object> deadLetters(Caller caller, Parameters request) {
    String name = request.text("name");
    QueueKind kind = request.queueKind(caller.admin());
    Page<DeadItem> page = Pages.read(request, o -> caller.admin().deadLetters(kind, name, o));
    return withValues(caller, page, item -> RecipeJson.deadLetter(item, name, caller.mask()));
  }

  private static Map<String, Object> configurations(Caller caller, Parameters request) {
    Page<ConfigStatus> page =
        caller.mask().isShown()
            ? Pages.read(request, caller.admin()::configurations)
            : maskedConfigurations(caller.admin(), request);
    return withValues(
        caller, page, status -> RecipeJson.configuration(status, caller, names(caller, request)));
  }

  /** A match of any other prefix would reveal a key letter by letter. */
  private static Page<ConfigStatus> maskedConfigurations(Admin admin, Parameters request) {
    if (!request.hasPartialPrefix()) {
      return Pages.readMasked(request, admin::configurations);
    }
    String prefix = request.text("prefix");
    ConfigStatus whole =
        configuration(admin, Bytes.utf8(prefix)).orElseThrow(() -> partialPrefix(prefix));
    return new Page<>(List.of(whole), Optional.empty());
  }

  private static Rejection partialPrefix(String prefix) {
    return new Rejection(
        Rejection.FORBIDDEN,
        "the prefix '"
            + prefix
            + "' must end with a slash while keys are masked; add one, or set "
            + AdminAccess.SHOW_VALUES);
  }

  static Optional<ConfigStatus> configuration(Admin admin, Bytes prefix) {
    Optional<ConfigStatus> found = Optional.empty();
    Optional<String> next = Optional.of("");
    while (found.isEmpty() && next.isPresent()) {
      String after = next.get();
      Page<ConfigStatus> page = admin.configurations(o -> o.prefix(prefix.utf8()).after(after));
      found = page.items().stream().filter(one -> one.prefix().equals(prefix)).findFirst();
      next = page.next();
    }
    return found;
  }

  private static Map<String, Object> values(Caller caller, Parameters request) {
    Bytes prefix = request.configuration(caller.admin());
    ConfigVersion<ConfigValues> now = caller.admin().values(prefix);
    ConfigValues values =
        request.optional("revision").isPresent()
            ? caller.admin().values(prefix, request.revision("revision"))
            : now.value();
    List<ConfigSetting> settings =
        request.optional("revision").isPresent() ? List.of() : caller.admin().settings(prefix);
    ValueMask mask = caller.mask();
    Function<String, Map<String, Object>> item =
        name ->
            new Fields()
                .put("name", mask.name(name, request))
                .put("value", values.find(name).map(value -> mask.setting(prefix, name, value)))
                .toMap();
    return marked(
        caller,
        new Fields()
            .put("seen", now.revision())
            .put("items", values.names().stream().map(item).toList())
            .put(
                "settings",
                settings.stream()
                    .map(one -> RecipeJson.setting(one, prefix, mask, names(caller, request)))
                    .toList())
            .toMap());
  }

  private static Map<String, Object> history(Caller caller, Parameters request) {
    // Any prefix of a key has a current version, which would reveal the key letter by letter.
    Bytes prefix =
        !caller.mask().isShown() && request.hasPartialPrefix()
            ? request.configuration(caller.admin())
            : Bytes.utf8(request.text("prefix"));
    Page<ConfigChange> page = new Page<>(caller.admin().history(prefix), Optional.empty());
    if (page.items().isEmpty()) {
      throw new Rejection(
          Rejection.NOT_FOUND,
          "'" + prefix.utf8() + "' has no history; GET configurations lists the exact prefixes");
    }
    return withValues(
        caller,
        page,
        change -> RecipeJson.change(change, prefix, caller.mask(), names(caller, request)));
  }

  private static Map<String, Object> usage(Caller caller, Parameters request) {
    String prefix = request.optional("prefix").orElse("");
    if (!caller.mask().isShown() && request.hasPartialPrefix()) {
      // The totals would reveal a key letter by letter.
      throw partialPrefix(prefix);
    }
    return marked(
        caller, RecipeJson.usage(caller.admin().usage(Bytes.utf8(prefix)), names(caller, request)));
  }

  private static UnaryOperator<String> names(Caller caller, Parameters request) {
    return name -> caller.mask().name(name, request);
  }

  private static <T> Map<String, Object> withValues(
      Caller caller, Page<T> page, Function<T, Map<String, Object>> item) {
    return marked(caller, json(page, item));
  }

  private static Map<String, Object> marked(Caller caller, Map<String, Object> response) {
    if (!caller.mask().isShown()) {
      response.put("maskedBy", AdminAccess.SHOW_VALUES);
    }
    return response;
  }

  private static <T> Map<String, Object> json(Page<T> page, Function<T, Map<String, Object>> item) {
    return new Fields()
        .put("items", page.items().stream().map(item).toList())
        .put("next", page.next())
        .toMap();
  }
}
