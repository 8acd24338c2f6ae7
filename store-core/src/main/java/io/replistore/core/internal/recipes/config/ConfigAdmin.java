package io.replistore.core.internal.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.admin.AdminOptions;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.admin.ConfigSetting;
import io.replistore.api.admin.ConfigStatus;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.config.ConfigEdit;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.internal.AdminOutcome;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.RangeResult;
import io.replistore.core.internal.recipes.admin.AdminScope;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import io.replistore.core.internal.recipes.config.stored.HistoryKeys;
import io.replistore.core.internal.recipes.config.stored.StoredValues;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lists and changes configurations. Access to a history is that to the values. */
public record ConfigAdmin(AdminScope scope) {
  private static final int UNREAD_MAX = 100;
  private static final long WAIT_MILLIS_MAX = 1_000;

  public Page<ConfigStatus> configurations(PageOptions page) {
    List<StoreConfig<?>> views = views();
    String start = new HistoryKeys(Bytes.utf8(page.prefix())).name();
    Bytes after =
        page.after().isEmpty() ? Bytes.empty() : HistoryKeys.named(page.after()).all().start();
    Page<HistoryKeys> recorded = recorded(page.prefix(start));
    NavigableMap<Bytes, HistoryKeys> found = new TreeMap<>();
    Stream.concat(
            recorded.items().stream(), views.stream().map(view -> new HistoryKeys(view.prefix())))
        .filter(keys -> keys.name().startsWith(start) && scope.mayRead(keys.values()))
        .forEach(keys -> found.put(keys.all().start(), keys));
    Collection<HistoryKeys> rest = found.tailMap(after, false).values();
    List<HistoryKeys> shown = rest.stream().limit(page.limit()).toList();
    boolean hasMore = recorded.next().isPresent() || rest.size() > shown.size();
    return new Page<>(
        shown.stream().flatMap(keys -> status(keys, views).stream()).toList(),
        hasMore ? Optional.of(shown.getLast().name()) : Optional.empty());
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
      history = read(keys, keys.readIfPermitted(scope.store().kv(), o -> o.serializable()));
    } catch (NotPermittedException e) {
      return Optional.empty();
    } catch (ResponseTooLargeException e) {
      history = new ConfigHistory(StoredValues.NONE, List.of()); // its views report the size
    }
    List<StoreConfig<?>> views = withPrefix(all, keys.prefix());
    List<Revision> valid = new ArrayList<>();
    for (StoreConfig<?> view : views) {
      view.status().inEffect(history).ifPresent(valid::add);
    }
    return Optional.of(
        new ConfigStatus(
            keys.prefix(),
            history.latest(),
            valid.size() < views.size()
                ? Optional.empty()
                : valid.stream().min(Comparator.naturalOrder()),
            views.stream()
                .flatMap(view ->
                    view.status().rejections().stream()
                        .map(why -> RejectionText.of(why.cause()))
                        .reduce((first, second) -> first + "; " + second)
                        .stream())
                .findFirst(),
            views.stream()
                .limit(1)
                .flatMap(view ->
                    view.unread().byAll(all.stream().map(StoreConfig::unread).toList()).stream())
                .limit(UNREAD_MAX)
                .map(key -> ConfigContent.name(keys.prefix(), key).utf8())
                .toList()));
  }

  /** Whether a key that no view reads was put at least {@code age} ago. */
  public boolean wasUnread(ConfigStatus status, Duration age) {
    Bytes prefix = status.prefix();
    return scope.store().kv().stream(keysOf(prefix).values(), o -> o.serializable().keysOnly())
        .filter(entry -> status.unread().contains(ConfigContent.name(prefix, entry.key()).utf8()))
        .map(KeyValue::modRevision)
        .min(Comparator.naturalOrder())
        .filter(oldest -> scope.ageOf(oldest).compareTo(age) >= 0)
        .isPresent();
  }

  public List<ConfigChange> history(Bytes prefix) {
    return historyOf(prefix).steps().stream().map(ConfigHistory.Step::describe).toList();
  }

  public ConfigVersion<ConfigValues> values(Bytes prefix) {
    HistoryKeys keys = keysOf(prefix);
    scope.checkRead("values", keys.values());
    StoredValues now = read(keys, List.of()).now();
    return new ConfigVersion<>(now.content(), now.revision());
  }

  public ConfigValues values(Bytes prefix, Revision revision) {
    return historyOf(prefix).revertedTo(revision);
  }

  public List<ConfigSetting> settings(Bytes prefix) {
    HistoryKeys keys = keysOf(prefix);
    scope.checkRead("settings", keys.values());
    List<StoreConfig<?>> views =
        views().stream()
            .filter(view -> view.prefix().startsWith(prefix) || prefix.startsWith(view.prefix()))
            .toList();
    if (views.isEmpty()) {
      return List.of();
    }
    StoredValues now = read(keys, List.of()).now();
    awaitBriefly(
        CompletableFuture.allOf(
            views.stream().map(view -> view.catchUp(now)).toArray(CompletableFuture<?>[]::new)));
    return new ConfigSettings(now).of(views);
  }

  private ConfigHistory historyOf(Bytes prefix) {
    HistoryKeys keys = keysOf(prefix);
    scope.checkRead("history", keys.values());
    flush(prefix);
    return read(keys, keys.read(scope.store().kv(), "history", o -> o.serializable()));
  }

  public AdminOutcome<Revision> change(Bytes prefix, Revision seen, Consumer<ConfigEdit> edit) {
    return operate("change", prefix, "", Optional.of(seen), editor -> editor.change(edit));
  }

  public AdminOutcome<Revision> revert(Bytes prefix, Revision revision, Optional<Revision> seen) {
    return operate(
        "revert", prefix, " revision=" + revision.value(), seen, editor -> editor.revert(revision));
  }

  public void eraseHistory(Bytes prefix, Revision seen) {
    operate("eraseHistory", prefix, "", Optional.of(seen), ConfigEditor::eraseHistory);
  }

  private AdminOutcome<Revision> operate(
      String operation,
      Bytes prefix,
      String arguments,
      Optional<Revision> seen,
      Function<ConfigEditor, AdminOutcome<Revision>> action) {
    HistoryKeys keys = keysOf(prefix);
    return scope.logged(
        operation,
        "prefix="
            + MessageText.quoted(prefix.utf8())
            + arguments
            + seen.map(revision -> " seen=" + revision.value()).orElse(""),
        () -> {
          scope.checkWrite(operation, keys.values());
          flush(prefix);
          return action.apply(new ConfigEditor(scope, keys, withPrefix(views(), prefix), seen));
        });
  }

  /**
   * Lets the views on this instance record what they have seen. They take turns, so that one
   * writes.
   */
  private void flush(Bytes prefix) {
    CompletableFuture<?> flushed = CompletableFuture.completedFuture(true);
    for (HistoryRecorder recorder :
        withPrefix(views(), prefix).stream().flatMap(view -> view.recorder().stream()).toList()) {
      flushed = flushed.thenCompose(done -> recorder.flush());
    }
    awaitBriefly(flushed);
  }

  private static void awaitBriefly(CompletableFuture<?> views) {
    try {
      views.get(WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      // Without a quorum, unrecorded changes show as one version, and unseen ones as pending.
    } catch (InterruptedException e) {
      throw BlockingWaits.interrupted(e);
    }
  }

  private static HistoryKeys keysOf(Bytes prefix) {
    StoreConfig.checkPrefix(prefix);
    return new HistoryKeys(prefix);
  }

  private ConfigHistory read(HistoryKeys keys, List<KeyValue> stored) {
    KeyValueStore kv = scope.store().kv();
    RangeResult now = kv.range(keys.values(), o -> o.serializable());
    return ConfigHistory.of(
        kv, keys, stored, StoredValues.of(keys.prefix(), now.revision(), now.keyValues()));
  }

  private List<StoreConfig<?>> views() {
    return OpenConfigViews.of(scope.sessions()).viewsIn(scope.store());
  }

  private static List<StoreConfig<?>> withPrefix(List<StoreConfig<?>> views, Bytes prefix) {
    return views.stream().filter(view -> view.prefix().equals(prefix)).toList();
  }
}
