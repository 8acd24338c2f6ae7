package io.replistore.core.internal.recipes.runtime;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.internal.common.time.LogThrottle;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The watches and subscriptions of one store that have ended by themselves. Each counts as a
 * blocked recipe, unless its listener handles the end, or until the application closes it or opens
 * another on the same keys. Keeps no listener and no exception. Thread-safe.
 */
public final class UnhandledEnds {
  /** An application may drop any number of ended watchers, so the oldest are forgotten. */
  static final int KEPT_MAX = 100;

  private final BlockedRecipes blocked;

  /** One compaction or repair can end thousands of watches. */
  private final LogThrottle warnings;

  /** Newest first. */
  @GuardedBy("this")
  private final Deque<End> ends = new ArrayDeque<>();

  @GuardedBy("this")
  private long count;

  private record End(Delivery delivery, long number, BlockedRecipes.Status status) {}

  public UnhandledEnds(BlockedRecipes blocked, Ticker ticker) {
    this.blocked = blocked;
    warnings = new LogThrottle(ticker::nanos, Duration.ofMinutes(1));
  }

  /** Whether {@code listener} has its own {@code method}, in place of that of {@code type}. */
  public static boolean overrides(Object listener, Class<?> type, String method) {
    return Stream.of(listener.getClass().getMethods())
        .noneMatch(m -> m.getName().equals(method) && m.getDeclaringClass() == type);
  }

  /**
   * Registers a watch or subscription that is about to open.
   *
   * @param kind such as "a watch of"
   * @param keys its keys, which with {@code namespace} identify the one that it may replace
   */
  public synchronized Delivery add(String kind, Object namespace, Object keys) {
    return new Delivery(kind, namespace, keys, count);
  }

  /** One watch or subscription. */
  public final class Delivery {
    private final String kind;
    private final Object namespace;
    private final Object keys;
    private final long endsBefore;
    private volatile boolean isClosed;

    private Delivery(String kind, Object namespace, Object keys, long endsBefore) {
      this.kind = kind;
      this.namespace = namespace;
      this.keys = keys;
      this.endsBefore = endsBefore;
    }

    /** It has opened, and replaces the last one on the same keys that had ended before. */
    public void onOpened() {
      forget(end -> end.number() < endsBefore && end.delivery().identity().equals(identity()));
    }

    private List<Object> identity() {
      return List.of(kind, namespace, keys);
    }

    /**
     * Makes the last call of the listener, and reports the end if that leaves it unhandled.
     *
     * @param handles whether the listener has a method for this end
     */
    public void end(String cause, boolean handles, Runnable lastCall) {
      // A listener without such a method may open the replacement during its last call.
      BlockedRecipes.Status status = handles ? null : keep();
      boolean isHandled = false;
      try {
        lastCall.run();
        isHandled = handles;
      } finally {
        if (!isHandled) {
          (status == null ? keep() : status)
              .onBlocked("it has ended, and was neither closed nor reopened: " + cause);
        }
      }
    }

    private BlockedRecipes.Status keep() {
      BlockedRecipes.Status status = blocked.add(kind, keys, warnings);
      End oldest;
      synchronized (UnhandledEnds.this) {
        ends.addFirst(new End(this, count++, status));
        oldest = ends.size() > KEPT_MAX ? ends.removeLast() : null;
      }
      if (oldest != null) {
        oldest.status().close();
      }
      if (isClosed) {
        close();
      }
      return status;
    }

    /** The application has closed it. */
    public void close() {
      isClosed = true;
      forget(end -> end.delivery() == this);
    }
  }

  /** Forgets the newest end that matches. */
  private void forget(Predicate<End> matches) {
    Optional<End> found;
    synchronized (this) {
      found = ends.stream().filter(matches).findFirst();
      found.ifPresent(ends::remove);
    }
    found.ifPresent(end -> end.status().close());
  }
}
