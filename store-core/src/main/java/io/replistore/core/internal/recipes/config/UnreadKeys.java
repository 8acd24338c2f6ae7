package io.replistore.core.internal.recipes.config;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MessageText;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The keys that a view ignores. Warns once of those that all other views ignore too. */
final class UnreadKeys {
  private static final Log log = Slf4jLog.of(UnreadKeys.class);

  /** Lets a starting application open its other views, and bounds the log volume. */
  private static final Duration DELAY = Duration.ofSeconds(30);

  private static final int LOGGED_MAX = 10;

  /** What recipes read, in any namespace. */
  private static final Pattern RECIPE_KEY = Pattern.compile("/coordination(?:-history)?/");

  private final Bytes prefix;
  private final RecipeContext context;
  private final Supplier<Set<String>> names;
  private final Supplier<List<UnreadKeys>> views;
  private final Set<Bytes> warned = ConcurrentHashMap.newKeySet();

  @GuardedBy("this")
  private Ticker.@Nullable Timer timer;

  @GuardedBy("this")
  private boolean isClosed;

  UnreadKeys(
      Bytes prefix,
      RecipeContext context,
      Supplier<Set<String>> names,
      Supplier<List<UnreadKeys>> views) {
    this.prefix = prefix;
    this.context = context;
    this.names = names;
    this.views = views;
  }

  static boolean isRecipeKey(Bytes key) {
    return RECIPE_KEY.matcher(key.utf8()).find();
  }

  private Set<Bytes> own() {
    return names.get().stream()
        .map(name -> prefix.concat(Bytes.utf8(name)))
        .filter(key -> !isRecipeKey(key))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The keys of this view that none of {@code all} may be reading, in order. */
  Set<Bytes> byAll(List<UnreadKeys> all) {
    Set<Bytes> keys = own();
    for (UnreadKeys other : all) {
      if (other.prefix.startsWith(prefix) || prefix.startsWith(other.prefix)) {
        Set<Bytes> ignored = other.own();
        keys.removeIf(key -> key.startsWith(other.prefix) && !ignored.contains(key));
      }
    }
    return keys;
  }

  synchronized void checkLater() {
    if (timer == null && !isClosed) {
      timer =
          context.ticker().schedule(DELAY, () -> Tasks.executeOrRun(context.own(), this::check));
    }
  }

  private void check() {
    synchronized (this) {
      timer = null;
    }
    Set<Bytes> own = own();
    warned.retainAll(own);
    if (warned.containsAll(own)) {
      return;
    }
    List<UnreadKeys> all = views.get();
    Set<Bytes> keys = byAll(all);
    synchronized (UnreadKeys.class) { // views of the same keys check at the same time
      all.forEach(view -> keys.removeAll(view.warned));
      warned.addAll(keys);
    }
    if (!keys.isEmpty()) {
      log.warn(
          "configuration has keys that no view on this instance reads; correct their names or delete them prefix={} count={} names={}",
          prefix,
          keys.size(),
          keys.stream()
              .limit(LOGGED_MAX)
              .map(key -> MessageText.quoted(ConfigContent.name(prefix, key).utf8()))
              .toList());
    }
  }

  synchronized void close() {
    isClosed = true;
    if (timer != null) {
      timer.cancel();
    }
  }
}
