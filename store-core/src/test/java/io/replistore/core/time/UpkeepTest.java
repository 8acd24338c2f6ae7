package io.replistore.core.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.Session;
import io.replistore.core.InMemoryStore;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a manual clock omits of a store's renewals and polls, and that a test cannot notice it. */
class UpkeepTest {
  private static final Schedule NIGHTLY = Schedule.daily(LocalTime.of(2, 0), ZoneOffset.UTC);

  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock));

  @AfterEach
  void close() {
    store.close();
  }

  @Test
  void month_withAnOpenSession_takesFewTasks() {
    Session session = store.coordination().openSession();

    clock.advance(Duration.ofDays(30).plusSeconds(1));

    assertThat(clock.scheduledCount()).isLessThan(100);
    assertThat(session.isAlive()).isTrue();
    assertThat(store.leases().timeToLive(session.lease()).remaining()).hasSeconds(14);
  }

  /** After a failure, the job also polls for rerun requests. */
  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void month_withADailyJobThatFailsOnce_takesFewTasksPerRun(int partitions) {
    AtomicInteger calls = new AtomicInteger();
    store
        .coordination()
        .schedule(
            "settle",
            NIGHTLY,
            run -> {
              if (calls.incrementAndGet() == 10) {
                throw new IOException("the bank is down");
              }
            },
            o -> partitions == 0 ? o : o.partitions(partitions));

    clock.advance(Duration.ofDays(30));

    assertThat(calls).hasValue(30 * Math.max(1, partitions));
    assertThat(clock.scheduledCount()).isLessThan(30 * 200);
  }

  @Test
  void timingListener_isNotifiedOfEachRenewal() {
    AtomicInteger requests = new AtomicInteger();
    store.coordination().openSession();
    store
        .monitoring()
        .addTimingListener(
            new TimingListener() {
              @Override
              public void onRequest(Operation operation, @Nullable Throwable failure, long nanos) {
                requests.incrementAndGet();
              }
            });

    clock.advance(Duration.ofHours(1));

    assertThat(requests).hasValue(1_800);
  }

  /** Nothing is omitted behind another ticker. The longest TTL needs checkpoints. */
  @ParameterizedTest
  @ValueSource(longs = {7_001, 15_000, 60_000, 1_200_000})
  void history_isTheSameAsWithEveryRun(long ttlMillis) {
    ManualTicker other = new ManualTicker();
    try (ReplicatedStore plain = InMemoryStore.create(o -> o.ticker(new CountingTicker(other)))) {
      List<String> expected = new History(plain, other, ttlMillis).play();

      assertThat(new History(store, clock, ttlMillis).play()).isEqualTo(expected);
      // A longer TTL saves fewer timers than the store sets to hold an unwrapped clock.
      if (ttlMillis < 1_200_000) {
        assertThat(clock.scheduledCount()).isLessThan(other.scheduledCount());
      }
    }
  }

  private static final class History {
    private final ReplicatedStore store;
    private final ManualTicker clock;
    private final Session session;
    private final List<String> events = new ArrayList<>();

    History(ReplicatedStore store, ManualTicker clock, long ttlMillis) {
      this.store = store;
      this.clock = clock;
      this.session = store.coordination().openSession(o -> o.ttl(Duration.ofMillis(ttlMillis)));
    }

    List<String> play() {
      List<Session> revoked = List.of(open("first"), open("second"));
      schedule("a", 30);
      schedule("b", 10);
      store.watch().prefix("/token", signal -> note("token"));
      store.kv().put("/token", "x", o -> o.ttl(Duration.ofMinutes(60)));
      clock.schedule(Duration.ofMinutes(60), () -> note("task"));
      advance(Duration.ofMinutes(47).plusMillis(1_234));
      schedule("c", 20);
      store.leases().revoke(revoked.get(1).lease());
      store.leases().revoke(revoked.get(0).lease());
      advance(Duration.ofMinutes(38));
      Admin admin = store.coordination().admin();
      admin.jobs().items().forEach(job -> admin.rerun(job.id(), Instant.MIN, Instant.MAX));
      advance(Duration.ofHours(1));
      return events;
    }

    private Session open(String name) {
      Session opened = store.coordination().openSession();
      opened.onLost(reason -> note(name + " " + reason));
      return opened;
    }

    private void schedule(String name, long minutes) {
      long period = minutes * 60;
      AtomicInteger runs = new AtomicInteger();
      store
          .coordination()
          .schedule(
              name,
              Schedule.of(
                  time -> Instant.ofEpochSecond((time.getEpochSecond() / period + 1) * period)),
              run -> {
                note(name + " " + run.dueTime());
                if (runs.incrementAndGet() == 2) {
                  throw new IOException("the bank is down");
                }
              });
    }

    private void advance(Duration time) {
      clock.advance(time);
      note("advanced");
    }

    private void note(String event) {
      Duration left = store.leases().timeToLive(session.lease()).remaining();
      events.add(
          "%s at=%d left=%s index=%d"
              .formatted(event, clock.nanos(), left, store.status().appliedIndex()));
    }
  }
}
