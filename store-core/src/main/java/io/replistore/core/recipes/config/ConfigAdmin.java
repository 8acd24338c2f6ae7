package io.replistore.core.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.admin.AdminOptions;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.admin.ConfigStatus;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.RangeResult;
import io.replistore.core.recipes.admin.AdminScope;
import io.replistore.core.recipes.session.RecipeKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Lists configurations and their versions. Access to a history is that to the values. */
public record ConfigAdmin(AdminScope scope) {
  private static final int UNREAD_MAX = 100;

  public Page<ConfigStatus> configurations(PageOptions page) {
    List<StoreConfig<?>> views = views();
    String start = new HistoryKeys(Bytes.utf8(page.prefix())).name();
    Bytes after = page.after().isEmpty() ? Bytes.empty() : HistoryKeys.named(page.after()).head();
    Page<HistoryKeys> recorded = recorded(page.prefix(start));
    NavigableMap<Bytes, HistoryKeys> found = new TreeMap<>();
    Stream.concat(
            recorded.items().stream(), views.stream().map(view -> new HistoryKeys(view.prefix())))
        .filter(keys -> keys.name().startsWith(start) && scope.mayRead(keys.values()))
        .forEach(keys -> found.put(keys.head(), keys));
    Collection<HistoryKeys> rest = found.tailMap(after, false).values();
    List<HistoryKeys> shown = rest.stream().limit(page.limit()).toList();
    boolean hasMore = recorded.next().isPresent() || rest.size() > shown.size();
    return new Page<>(
        shown.stream().flatMap(keys -> status(keys, views).stream()).toList(),
        hasMore ? Optional.of(shown.get(shown.size() - 1).name()) : Optional.empty());
  }

  private Page<HistoryKeys> recorded(PageOptions page) {
    try {
      return new AdminScope(scope.sessions(), AdminOptions.DEFAULT)
          .page(
              RecipeKind.CONFIG_HISTORY,
              page,
              name ->
                  Optional.of(HistoryKeys.named(name))
                      .filter(keys -> keys.name().equals(name) && scope.mayRead(keys.values())));
    } catch (NotPermittedException e) {
      return new Page<>(List.of(), Optional.empty()); // this client still has its open views
    }
  }

  private Optional<ConfigStatus> status(HistoryKeys keys, List<StoreConfig<?>> all) {
    ConfigHistory history;
    try {
      history = read(keys, storedIfPermitted(keys));
    } catch (NotPermittedException e) {
      return Optional.empty();
    } catch (ResponseTooLargeException e) {
      history = new ConfigHistory(StoredValues.NONE, List.of()); // its views report the size
    }
    List<StoreConfig<?>> views = withPrefix(all, keys.prefix());
    List<ValidContent<?>> valid = new ArrayList<>();
    views.forEach(view -> view.valid().ifPresent(valid::add));
    return Optional.of(
        new ConfigStatus(
            keys.prefix(),
            history.latest(),
            valid.size() < views.size()
                ? Optional.empty()
                : valid.stream().map(history::versionOf).min(Comparator.naturalOrder()),
            views.stream()
                .flatMap(view -> view.rejected().stream())
                .map(why -> RejectionText.of(why.cause()))
                .findFirst(),
            views.stream()
                .limit(1)
                .flatMap(
                    view ->
                        view
                            .unread()
                            .byAll(all.stream().map(StoreConfig::unread).toList())
                            .stream())
                .limit(UNREAD_MAX)
                .map(key -> ConfigContent.name(keys.prefix(), key).utf8())
                .toList()));
  }

  public List<ConfigChange> history(Bytes prefix) {
    HistoryKeys keys = keysOf(prefix);
    scope.checkRead("history", keys.values());
    return read(keys, stored(keys)).steps().stream().map(ConfigHistory.Step::describe).toList();
  }

  public Revision revert(Bytes prefix, Revision revision) {
    HistoryKeys keys = keysOf(prefix);
    return scope.logged(
        "revert",
        "prefix=" + MessageText.quoted(prefix.utf8()) + " revision=" + revision.value(),
        () -> {
          scope.checkWrite("revert", keys.values());
          return new ConfigReverter(scope, keys, withPrefix(views(), prefix)).revert(revision);
        });
  }

  private static HistoryKeys keysOf(Bytes prefix) {
    StoreConfig.checkPrefix(prefix);
    return new HistoryKeys(prefix);
  }

  private List<KeyValue> stored(HistoryKeys keys) {
    return keys.read(scope.store().kv(), "history", o -> o.serializable());
  }

  private List<KeyValue> storedIfPermitted(HistoryKeys keys) {
    try {
      return stored(keys);
    } catch (NotPermittedException e) {
      return List.of();
    }
  }

  private ConfigHistory read(HistoryKeys keys, List<KeyValue> stored) {
    KeyValueStore kv = scope.store().kv();
    RangeResult now = kv.range(keys.values(), o -> o.serializable());
    return ConfigHistory.of(
        kv, keys, stored, StoredValues.of(keys.prefix(), now.revision(), now.keyValues()));
  }

  private List<StoreConfig<?>> views() {
    return RejectedConfigs.of(scope.sessions()).viewsIn(scope.store());
  }

  private static List<StoreConfig<?>> withPrefix(List<StoreConfig<?>> views, Bytes prefix) {
    return views.stream().filter(view -> view.prefix().equals(prefix)).toList();
  }
}
