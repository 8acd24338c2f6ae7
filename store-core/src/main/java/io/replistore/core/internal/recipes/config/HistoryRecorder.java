package io.replistore.core.internal.recipes.config;

import io.replistore.api.Bytes;
import io.replistore.api.Revision;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.recipes.config.HistoryWriter.Observation;
import io.replistore.core.internal.recipes.config.stored.Authorship;
import io.replistore.core.internal.recipes.config.stored.StoredValues;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.runtime.RequestFailures;
import io.replistore.core.internal.recipes.session.RecipeLoop;
import io.replistore.core.internal.recipes.session.SessionSource;
import io.replistore.core.time.Ticker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Writes what one view observes to the history, in the background. The history is no part of a
 * change's transaction, so it affects neither the limits nor the permissions of the change.
 *
 * <p>All views observe a change, but one should record it: the view that made it, or for a direct
 * put one view on the leader. The others wait for a random time, and then find the change recorded.
 */
final class HistoryRecorder implements RecipeLoop.Recipe {
  private static final Duration STANDBY_MIN = Duration.ofSeconds(1);
  private static final Duration STANDBY_MAX = Duration.ofSeconds(3);

  /** Each holds two snapshots. Further changes are merged into the last one. */
  private static final int PENDING_MAX = 16;

  /** After a burst of this many observations, one is written per {@link #INTERVAL_NANOS}. */
  private static final int BURST = 60;

  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  private record Pending(Observation change, long dueNanos) {}

  /** The view's decision about {@code stored}, with the version that it uses instead if any. */
  private record Verdict(
      StoredValues stored, Optional<ValidContent<?>> substitute, long dueNanos) {}

  private final HistoryWriter writer;
  private final SessionSource sessions;
  private final ConfigHistories histories;
  private final Ticker ticker;
  private final RecipeLoop loop;
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  private volatile CompletableFuture<Void> imported = CompletableFuture.completedFuture(null);

  // The loop owns the fields below.
  private final Deque<Pending> pending = new ArrayDeque<>();
  private final NavigableMap<Revision, Authorship> authors = new TreeMap<>();
  private final List<CompletableFuture<Boolean>> flushes = new ArrayList<>();
  private @Nullable Verdict verdict;
  private Ticker.@Nullable Timer timer;
  private Revision judged = Revision.ZERO;
  private StoredValues last;
  private long epoch;

  /** When the writes so far would have ended at one per interval. */
  private long pacedNanos;

  private boolean isLive;
  private boolean isClosing;

  HistoryRecorder(
      HistoryWriter writer, StoredValues local, SessionSource sessions, ConfigHistories histories) {
    RecipeContext context = sessions.context();
    this.writer = writer;
    this.sessions = sessions;
    this.histories = histories;
    this.ticker = context.ticker();
    this.last = local;
    this.epoch = context.epoch().getAsLong();
    this.pacedNanos = ticker.nanos();
    this.loop =
        new RecipeLoop(
            context, context.blocked().add("the history of configuration", prefix()), this);
  }

  Bytes prefix() {
    return writer.keys().prefix();
  }

  SessionSource sessions() {
    return sessions;
  }

  /** A change that is recorded before a {@link HistoryImport} would prevent that. */
  void recordAfter(CompletableFuture<Void> imported) {
    this.imported = imported;
  }

  /** Notes a state of the configuration, unless a later one is known. */
  void observe(StoredValues now) {
    post(() -> onObserved(now));
  }

  /** Notes that the view uses {@code substitute} instead of {@code stored}, or needs none. */
  void judge(StoredValues stored, Optional<ValidContent<?>> substitute) {
    post(() -> {
      if (!stored.revision().isBefore(judged)) {
        judged = stored.revision();
        long due = dueNanos(true);
        verdict =
            new Verdict(
                stored,
                substitute,
                verdict != null && verdict.dueNanos - due < 0 ? verdict.dueNanos : due);
      }
    });
  }

  /** Names the author of a write, and records the write without delay. */
  void attribute(Revision revision, String user) {
    Authorship author =
        Authorship.of(ticker.epochMillis(), sessions.store().cluster().self().toString(), user);
    post(() -> {
      authors.put(revision, author);
      if (authors.size() > writer.versionsMax()) {
        authors.pollFirstEntry();
      }
      if (authors.containsKey(revision)
          && !last.revision().isBefore(revision)
          && pending.stream().noneMatch(this::isOwn)) {
        // Another view has already recorded the write, without an author.
        pending.add(new Pending(new Observation(last, last, Authorship.UNKNOWN), ticker.nanos()));
      }
    });
  }

  /** Writes what is pending without delay. Completes when that is done or has failed. */
  CompletableFuture<?> flush() {
    CompletableFuture<Boolean> done = new CompletableFuture<>();
    loop.post(() -> {
      flushes.add(done);
      loop.resume();
    });
    return CompletableFuture.anyOf(done, ended);
  }

  /** Tries what is pending once more, and then ends. */
  void close() {
    loop.post(() -> {
      isClosing = true;
      loop.resume();
    });
  }

  /** Posts an event, which is dropped if a repair discards the data that it is about. */
  private void post(Runnable event) {
    long posted = sessions.context().epoch().getAsLong();
    loop.post(() -> {
      forgetRepaired();
      if (epoch == posted) {
        event.run();
      }
    });
  }

  private void forgetRepaired() {
    long now = sessions.context().epoch().getAsLong();
    if (now != epoch) {
      epoch = now;
      pending.clear();
      authors.clear();
      verdict = null;
      judged = Revision.ZERO;
      last = StoredValues.NONE;
      isLive = false;
    }
  }

  private void onObserved(StoredValues now) {
    if (last.revision().equals(Revision.ZERO)) {
      last = now;
    }
    if (writer.versionsMax() == 0
        || now.revision().isBefore(last.revision())
        || (isLive && now.revision().equals(last.revision()))) {
      return;
    }
    // What a view finds when it opens may have been written at any time.
    Authorship seen = isLive ? new Authorship(ticker.epochMillis(), "", "") : Authorship.UNKNOWN;
    if (!isLive || new Observation(last, now, seen).isChange()) {
      boolean hasAuthor = now.modRevision(prefix()).isAfter(last.revision());
      StoredValues before =
          pending.size() < PENDING_MAX ? last : pending.removeLast().change.before();
      pending.add(new Pending(new Observation(before, now, seen), dueNanos(!hasAuthor)));
    }
    last = now;
    isLive = true;
  }

  /**
   * When this view writes. Short waits are exponentially rarer than long ones, so the first view is
   * about 0.3 s ahead of the second, whether there are 2 views or 200.
   */
  private long dueNanos(boolean isForTheLeader) {
    if (isForTheLeader && histories.isFirstOnLeader(this)) {
      return ticker.nanos();
    }
    double share = Math.log1p(ThreadLocalRandom.current().nextDouble(999)) / Math.log(1_000);
    return ticker.nanos()
        + STANDBY_MIN.toNanos()
        + (long) (share * STANDBY_MAX.minus(STANDBY_MIN).toNanos());
  }

  private boolean isOwn(Pending next) {
    return !authors
        .subMap(next.change.before().revision(), false, next.change.after().revision(), true)
        .isEmpty();
  }

  @Override
  public void step() {
    if (loop.isWaiting()) {
      return;
    }
    cancelTimer();
    forgetRepaired();
    boolean isUrgent = isClosing || !flushes.isEmpty();
    long untilVerdict = verdict == null ? Long.MAX_VALUE : verdict.dueNanos - ticker.nanos();
    long untilChange = nanosUntilChange();
    Revision unseen = authors.higherKey(last.revision());
    if (verdict != null && (isUrgent || untilVerdict <= 0)) {
      write(verdict);
    } else if (!pending.isEmpty() && (isUrgent || untilChange <= 0)) {
      write(pending.getFirst());
    } else if (isUrgent && unseen != null) {
      loop.await(
          Futures.of(() -> writer.valuesAt(unseen)),
          this::onObserved,
          failure -> authors.remove(unseen));
    } else if (verdict != null || !pending.isEmpty()) {
      timer = ticker.schedule(Duration.ofNanos(Math.min(untilVerdict, untilChange)), loop::signal);
    } else {
      loop.onWorking();
      endFlush();
    }
  }

  /** Changes are written in order, so one that is due makes the earlier ones due. */
  private long nanosUntilChange() {
    long now = ticker.nanos();
    boolean isCrowded = pending.size() > PENDING_MAX / 2; // Waiting longer would merge versions.
    long due =
        pending.stream()
            .mapToLong(next -> isCrowded || isOwn(next) ? 0 : next.dueNanos - now)
            .min()
            .orElse(Long.MAX_VALUE);
    return Math.max(due, pacedNanos - now - BURST * INTERVAL_NANOS);
  }

  private void write(Verdict next) {
    ValidVersions versions = new ValidVersions(writer.store(), writer.keys());
    verdict = null;
    loop.await(
        Futures.of(() ->
            next.substitute.isPresent()
                ? versions.keep(next.substitute.get(), next.stored)
                : versions.release(next.stored)),
        done -> onWritten(),
        failure -> {
          if (next.substitute.isPresent()) {
            histories.onNotKept(writer.keys(), failure);
          }
          if (retries(failure) && verdict == null && judged.equals(next.stored.revision())) {
            verdict = next;
          }
        });
  }

  private void write(Pending next) {
    Map<Revision, Authorship> known = Map.copyOf(authors);
    loop.await(
        imported.thenCompose(_ -> writer.write(next.change, known)),
        isDone -> {
          onWritten();
          // An author that became known meanwhile needs another attempt.
          if (isDone
              && known
                  .keySet()
                  .containsAll(authors.headMap(next.change.after().revision(), true).keySet())) {
            drop(next);
            if (next.change.isChange()) {
              histories.requestSweep(sessions);
            }
          }
        },
        failure -> {
          if (next.change.isChange()) {
            histories.onNotRecorded(writer.keys(), failure);
          }
          if (!retries(failure)) {
            drop(next);
          }
        });
  }

  private void onWritten() {
    loop.onProgress();
    loop.onWorking();
  }

  private void drop(Pending done) {
    pending.remove(done);
    long now = ticker.nanos();
    pacedNanos = now + Math.clamp(pacedNanos - now, 0, BURST * INTERVAL_NANOS) + INTERVAL_NANOS;
  }

  /** Starts the backoff if a retry can help. A role need not include the history. */
  private boolean retries(StoreException failure) {
    boolean isRetryable = RequestFailures.isRetryable(failure);
    if (isRetryable) {
      loop.retry(failure);
      endFlush();
    }
    return isRetryable;
  }

  private void endFlush() {
    flushes.forEach(done -> done.complete(true));
    flushes.clear();
    if (isClosing) {
      end();
    }
  }

  @Override
  public void onStopped(StoreException cause) {
    end();
  }

  private void end() {
    cancelTimer();
    loop.end();
    ended.complete(true);
  }

  private void cancelTimer() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }
}
