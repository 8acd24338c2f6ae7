package io.replistore.core.internal.common.util;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the addresses that members and clients dial. Each request refreshes its name through {@link
 * HostNames}, and gets the known addresses if that lookup is slow or fails, because DNS may be all
 * that is down. Thread-safe, and never blocks.
 */
public final class Resolver {
  /** A healthy name server responds in this time, which saves a timeout at an outdated address. */
  private static final Duration LOOKUP_WAIT = Duration.ofMillis(100);

  /** Without this, a name server that always misses the wait would never give a current result. */
  private static final Duration CURRENT_FOR = Duration.ofSeconds(5);

  /** More than a cluster's members and discovered addresses together. */
  private static final int NAMES_MAX = 512;

  private static final Pattern LITERAL =
      Pattern.compile("\\p{XDigit}*:.*|((25[0-5]|(2[0-4]|1\\d|[1-9])?\\d)(\\.(?!$)|$)){4}");

  /** Whether a name still has its known addresses. */
  public enum Status {
    CURRENT,
    /** The lookup is still in progress. */
    UNCONFIRMED,
    /** The last lookup has failed. */
    UNRESOLVABLE
  }

  /** The addresses of the last successful lookup; never empty. */
  public record Result(List<InetAddress> addresses, Status status) {}

  private final HostNames source;
  private final LongSupplier nanos;
  private final Executor lookups;
  private final BiConsumer<Duration, Runnable> timer;

  /** The least recently used first. */
  @GuardedBy("this")
  private final Map<String, Name> names = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * Uses the JVM's resolver.
   *
   * @param lookups may be blocked by one task for each name
   * @param timer runs a task after a delay
   */
  public Resolver(Executor lookups, BiConsumer<Duration, Runnable> timer) {
    this(HostNames.SYSTEM, System::nanoTime, lookups, timer);
  }

  Resolver(
      HostNames source,
      LongSupplier nanos,
      Executor lookups,
      BiConsumer<Duration, Runnable> timer) {
    this.source = source;
    this.nanos = nanos;
    this.lookups = lookups;
    this.timer = timer;
  }

  /** Fails only if {@code host} has never resolved. Completes on any thread. */
  public CompletableFuture<Result> resolve(String host) {
    return name(host).resolve();
  }

  private synchronized Name name(String host) {
    Name name = names.computeIfAbsent(host, Name::new);
    if (names.size() > NAMES_MAX) {
      names.remove(names.keySet().iterator().next());
    }
    return name;
  }

  private final class Name {
    private final String host;

    @GuardedBy("this")
    private @Nullable Result last;

    @GuardedBy("this")
    private long resolvedNanos;

    /** Completes when requests stop waiting for the lookup in progress; null without one. */
    @GuardedBy("this")
    private @Nullable CompletableFuture<Void> wait;

    Name(String host) {
      this.host = host;
    }

    CompletableFuture<Result> resolve() {
      CompletableFuture<Void> own = new CompletableFuture<>();
      boolean isKnown;
      synchronized (this) {
        if (wait != null) {
          return wait.thenApply(over -> known());
        }
        wait = own;
        isKnown = last != null;
      }
      try {
        if (LITERAL.matcher(host).matches()) {
          lookUp(own); // Needs no name server, so it must not queue behind lookups that hang.
        } else {
          if (isKnown) {
            timer.accept(LOOKUP_WAIT, () -> own.complete(null));
          }
          lookups.execute(() -> lookUp(own));
        }
      } catch (RuntimeException | OutOfMemoryError e) {
        end(own, e); // The pool is closed, or the system has no thread left.
      }
      return own.thenApply(over -> known());
    }

    private void lookUp(CompletableFuture<Void> own) {
      try {
        List<InetAddress> found = source.resolve(host);
        synchronized (this) {
          last = new Result(found, Status.CURRENT);
          resolvedNanos = nanos.getAsLong();
          wait = null;
        }
        own.complete(null);
      } catch (UnknownHostException | RuntimeException | Error e) {
        end(own, e);
      }
    }

    private void end(CompletableFuture<Void> own, Throwable failure) {
      boolean isKnown;
      synchronized (this) {
        wait = null;
        isKnown = last != null;
        if (last != null && failure instanceof UnknownHostException) {
          last = new Result(last.addresses(), Status.UNRESOLVABLE);
        }
      }
      if (isKnown) {
        own.complete(null);
      } else {
        own.completeExceptionally(failure);
      }
    }

    private synchronized Result known() {
      Result result = Objects.requireNonNull(last);
      return result.status() == Status.CURRENT
              && nanos.getAsLong() - resolvedNanos > CURRENT_FOR.toNanos()
          ? new Result(result.addresses(), Status.UNCONFIRMED)
          : result;
    }
  }
}
