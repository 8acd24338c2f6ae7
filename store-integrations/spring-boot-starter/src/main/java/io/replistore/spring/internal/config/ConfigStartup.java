package io.replistore.spring.internal.config;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.config.ConfigOptions;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigRejection;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.Log;
import io.replistore.api.internal.MemberStates;
import io.replistore.api.internal.TextPrefix;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.engine.SnapshotProgress;
import io.replistore.core.internal.recipes.config.RequiredConfigReader;
import io.replistore.core.internal.recipes.config.StoreConfig;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.springframework.core.NestedExceptionUtils;

/**
 * Opens configuration views for beans. Local data is normally good enough to start with. It is not
 * on a new initial member, which would start with the defaults, or if it is invalid, which the
 * cluster may have corrected meanwhile. In these cases this waits for the cluster, but only
 * briefly: the quorum may need this instance and those that are started after it. A member that
 * knows of a cluster waits until it has data. No quorum needs a client, so a client fails instead.
 *
 * <p>Beans copy the values of the property source, so that view always waits, and for longer if
 * there is a quorum.
 */
final class ConfigStartup {
  private static final Log log = Slf4jLog.of(ConfigStartup.class);

  /** The revision of a store that has never been written to. */
  private static final Revision EMPTY_STORE = Revision.of(1);

  private static final int KEYS_SHOWN_MAX = 20;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration LOG_INTERVAL = Duration.ofSeconds(10);

  /** How long a member that has valid data looks for a quorum at most. */
  private static final Duration WITH_DATA_MAX = Duration.ofSeconds(5);

  /** A member may never catch up, and its health is only visible once the application runs. */
  private static final Duration STALLED_MAX = Duration.ofSeconds(30);

  /** Checking and loading a snapshot shows no progress, and can take as long as its transfer. */
  private static final Duration STALLED_AFTER_TRANSFER_MAX = Duration.ofMinutes(5);

  private final ConfigOptions options;
  private final Duration timeout;
  private final boolean failFast;
  private final boolean isClient;

  /** After one timeout, further views wait only as long as a read does. */
  private volatile boolean hasTimedOut;

  ConfigStartup(Duration timeout, boolean failFast, boolean isClient, ConfigOptions options) {
    this.options = options;
    this.timeout = timeout;
    this.isClient = isClient;
    this.failFast = failFast;
  }

  /** A rejection that does not fail the start, because the remedy needs a running application. */
  static final class CorrectableException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    CorrectableException(String context, RuntimeException cause) {
      super(context + ": " + cause.getMessage(), cause);
    }
  }

  /**
   * Opens a view.
   *
   * @param given the prefix as the user has written it
   * @param relax called while no valid configuration is known; true if the reader now accepts more
   * @param needsCurrent whether to wait until this member has caught up, even if its data is valid
   */
  <T> ConfigView<T> open(
      Coordination coordination,
      String given,
      ConfigReader<T> reader,
      BooleanSupplier relax,
      boolean needsCurrent) {
    String prefix = TextPrefix.completed(given);
    ConfigReader<T> explained =
        reader instanceof RequiredConfigReader
            ? (RequiredConfigReader<T>) values -> read(reader, values)
            : values -> read(reader, values);
    // An application's own Coordination need not implement the method with options.
    ConfigView<T> view =
        options.equals(ConfigOptions.DEFAULT)
            ? coordination.config(prefix, explained)
            : coordination.config(prefix, explained, o -> options);
    CompletableFuture<Void> inherited =
        !prefix.equals(given) && view instanceof StoreConfig<T> config
            ? config.inheritHistory(Bytes.utf8(given))
            : CompletableFuture.completedFuture(null);
    boolean isUsable = current(view).filter(now -> now.revision().isAfter(EMPTY_STORE)).isPresent();
    boolean isCurrent = (needsCurrent || !isUsable) && awaitReady(view, isUsable, needsCurrent);
    if (isCurrent) {
      inherited.join();
    }
    if (!prefix.equals(given) && (isCurrent || isUsable) && view instanceof StoreConfig<T> config) {
      try {
        List<Bytes> keys = keysLeftBehind(config.store(), Bytes.utf8(given));
        // They may have been moved while this member was down.
        if (!keys.isEmpty() && !isCurrent && awaitReady(view, true, true)) {
          inherited.join();
          keys = keysLeftBehind(config.store(), Bytes.utf8(given));
        }
        if (!keys.isEmpty()) {
          throw leftBehind(given, keys);
        }
      } catch (IllegalStateException | StoreException e) {
        if (failFast) {
          view.close();
          throw e;
        }
        log.warn("stored values may be ignored prefix={} reason={}", prefix, e.getMessage());
      }
    }
    while (current(view).isEmpty() && view.rejected().isPresent() && relax.getAsBoolean()) {
      reread(view);
    }
    if (!isCurrent || !failFast || current(view).isPresent()) {
      return view;
    }
    RuntimeException cause = view.rejected().map(ConfigRejection::cause).orElse(null);
    if (cause == null || cause instanceof CorrectableException) {
      return view;
    }
    view.close();
    throw new IllegalStateException(
        "the configuration under \""
            + prefix
            + "\" is invalid, and no earlier valid one is known: "
            + cause.getMessage()
            + ". Correct it through a running instance, or start with replistore.config.fail-fast=false",
        cause);
  }

  /**
   * The keys that may have been values under the prefix {@code former}, and that the slash
   * excludes: "/shop.rate", and "/shoprate" if a change may have written it. Reads local data.
   *
   * <p>The history cannot tell who has written a key, because it is bounded and optional. But each
   * change has also put the key that equals the prefix.
   */
  private static List<Bytes> keysLeftBehind(ReplicatedStore store, Bytes former) {
    try {
      Revision changed =
          store
              .kv()
              .get(former, o -> o.serializable())
              .find()
              .map(KeyValue::modRevision)
              .orElse(Revision.ZERO);
      Bytes start = changed.equals(Revision.ZERO) ? former.concat(Bytes.utf8(".")) : former;
      return store
          .kv()
          .range(KeyRange.prefix(start), o -> o.serializable().keysOnly())
          .keyValues()
          .stream()
          .filter(entry -> {
            String name = entry.key().slice(former.length(), entry.key().length()).utf8();
            return name.matches("\\.[^/]+")
                || (name.matches("[\\p{L}\\d\\[].*") && !entry.createRevision().isAfter(changed));
          })
          .map(KeyValue::key)
          .toList();
    } catch (NotPermittedException _) {
      return List.of(); // This role could not use the former prefix either.
    }
  }

  private static IllegalStateException leftBehind(String given, List<Bytes> keys) {
    return new IllegalStateException(
        "the prefix \"%1$s\" now means \"%1$s/\", which ignores %2$d stored keys: %3$s. Put each value below \"%1$s/\" and delete its key; earlier releases read it there too. If no instance runs, start with replistore.config.fail-fast=false to do so. If the keys belong to something else, write the prefix as \"%1$s/\""
            .formatted(given, keys.size(), keys.stream().limit(KEYS_SHOWN_MAX).toList()));
  }

  private static <T> T read(ConfigReader<T> reader, ConfigValues values) {
    try {
      return reader.read(values);
    } catch (RuntimeException e) {
      throw values.names().isEmpty()
          ? new CorrectableException("no values are stored, and the defaults are rejected", e)
          : e;
    }
  }

  /** Evaluates the stored values again, after a change of something else that the reader uses. */
  static void reread(ConfigView<?> view) {
    if (view instanceof StoreConfig<?> config) {
      config.reread();
    }
  }

  /** The configuration in effect; empty if no valid one is known. */
  static <T> Optional<ConfigVersion<T>> current(ConfigView<T> view) {
    try {
      return view instanceof StoreConfig<T> config
          ? config.lastValid()
          : Optional.of(view.current());
    } catch (UnavailableException e) {
      return Optional.empty();
    }
  }

  private IllegalStateException unavailable(String prefix, Exception failure) {
    return new IllegalStateException(
        "cannot read the configuration under \"%s\" within replistore.request-timeout (%d ms). Check replistore.client.* and the servers, or start with replistore.config.fail-fast=false"
            .formatted(prefix, timeout.toMillis()),
        failure instanceof ExecutionException ? failure.getCause() : null);
  }

  /**
   * Waits for {@code limit} without a quorum, and with one until {@code progress} has not changed
   * for {@code stalledMax}, or for as long as it had been changing.
   */
  static void await(
      Future<?> ready, Cluster cluster, LongSupplier progress, Duration limit, Duration stalledMax)
      throws InterruptedException, ExecutionException, TimeoutException {
    long beginNanos = System.nanoTime();
    long quorumNanos = beginNanos;
    long progressNanos = quorumNanos;
    long reached = progress.getAsLong();
    long logNanos = quorumNanos;
    while (true) {
      try {
        ready.get(POLL_INTERVAL.toNanos(), TimeUnit.NANOSECONDS);
        return;
      } catch (TimeoutException e) {
        long now = System.nanoTime();
        String state = cluster.localHealth().state();
        boolean hasQuorum =
            switch (state) {
              case MemberStates.STOPPED, MemberStates.REJECTED, MemberStates.DISCONNECTED -> false;
              case MemberStates.ELECTING, MemberStates.FAILOVER -> true;
              case MemberStates.REPAIRING ->
                  cluster.leader().filter(one -> !one.equals(cluster.self())).isPresent();
              default -> cluster.leader().isPresent();
            };
        long position = progress.getAsLong();
        if (position != reached) {
          reached = position;
          progressNanos = now;
        }
        long transferNanos =
            Math.min(progressNanos - beginNanos, STALLED_AFTER_TRANSFER_MAX.toNanos());
        if (hasQuorum && now - progressNanos < Math.max(stalledMax.toNanos(), transferNanos)) {
          quorumNanos = now;
        } else if (now - quorumNanos >= limit.toNanos()) {
          throw e;
        }
        if (now - logNanos >= LOG_INTERVAL.toNanos()) {
          logNanos = now;
          log.info("the start waits for the cluster's configuration state={}", state);
        }
      }
    }
  }

  /**
   * Changes with each applied write, and when more of a snapshot is stored than ever before.
   * Traffic would prove nothing, because the leader resends what a full member rejects.
   */
  static LongSupplier progressOf(ReplicatedStore member) {
    AtomicLong stored = new AtomicLong();
    return () -> {
      if (member.monitoring() instanceof SnapshotProgress snapshot) {
        stored.accumulateAndGet(snapshot.unfinishedSnapshotBytes(), Math::max);
      }
      return member.status().revision().value() + stored.get();
    };
  }

  private boolean awaitReady(ConfigView<?> view, boolean isUsable, boolean needsCurrent) {
    Duration limit =
        hasTimedOut
            ? Duration.ZERO
            : isUsable ? Collections.min(List.of(timeout, WITH_DATA_MAX)) : timeout;
    try {
      if (needsCurrent && !isClient && view instanceof StoreConfig<?> config) {
        await(
            view.ready(), config.store().cluster(), progressOf(config.store()), limit, STALLED_MAX);
      } else {
        view.ready().get(limit.toNanos(), TimeUnit.NANOSECONDS);
      }
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      if (view instanceof StoreConfig<?> config) {
        return config.awaitLoad(); // fails the start if the values are unknown
      }
    } catch (ExecutionException | TimeoutException e) {
      if (isClient && failFast && !isUsable) {
        view.close();
        throw unavailable(view.prefix().utf8(), e);
      }
      if (!isClient && view instanceof StoreConfig<?> config && config.awaitLoad()) {
        return true;
      }
      hasTimedOut |= e instanceof TimeoutException && !isUsable;
      log.warn(
          "starting without the cluster's configuration; it takes effect once this member has"
              + " caught up prefix={} reason={}",
          view.prefix(),
          e instanceof TimeoutException
              ? "no response within replistore.request-timeout ("
                  + (isUsable ? limit : timeout).toMillis()
                  + " ms)"
              : StoreException.describe(NestedExceptionUtils.getMostSpecificCause(e)));
    }
    return false;
  }
}
