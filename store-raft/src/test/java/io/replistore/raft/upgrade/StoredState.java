package io.replistore.raft.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.admin.JobSummary.FailedRuns;
import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.ItemQueue;
import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.SharedBarrier;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.api.coordination.SharedDelayQueue;
import io.replistore.api.coordination.SharedLatch;
import io.replistore.api.coordination.SharedPriorityQueue;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.QueueFullException;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicStart;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Everything that outlasts the process that stored it. Members of both releases, and stores that
 * were restored from their backups, take turns: each checks what the previous turn left, and leaves
 * something for the next.
 *
 * <p>Add a constant for each feature that stores something new. To call API that the latest release
 * lacks, check {@link Turn#isUpgraded}.
 */
enum StoredState {
  KEY_TTL {
    @Override
    void advance(Turn turn) {
      ReplicatedStore store = turn.store();
      if (!turn.isFirst()) {
        LeaseId lease = store.kv().get("key").find().orElseThrow().lease();
        assertThat(store.leases().timeToLive(lease).granted()).isEqualTo(Turn.NEVER);
        await().until(() -> !store.kv().get("brief").exists());
      }
      store.kv().put("key", turn.value(), o -> o.ttl(Turn.NEVER));
      store.kv().put("brief", turn.value(), o -> o.ttl(Duration.ofMillis(500)));
    }
  },
  COUNTER {
    @Override
    void advance(Turn turn) {
      assertThat(turn.recipes().counter("c").incrementAndGet().value())
          .isEqualTo(turn.number() + 1);
    }
  },
  SEQUENCE {
    @Override
    void advance(Turn turn) {
      long id = turn.recipes().sequence("s").next();
      if (!turn.isFirst()) {
        assertThat(id).isGreaterThan(Long.parseLong(turn.store().kv().get("last").utf8()));
      }
      turn.store().kv().put("last", Long.toString(id));
    }
  },
  LATCH {
    @Override
    void advance(Turn turn) {
      SharedLatch latch = turn.recipes().latch("l");
      assertThat(latch.trySetCount(1_000)).isEqualTo(turn.isFirst());
      assertThat(latch.countDown()).isEqualTo(999 - turn.number());
    }
  },
  BARRIER {
    @Override
    void advance(Turn turn) {
      SharedBarrier barrier = turn.recipes().barrier("b");
      assertThat(barrier.release()).isEqualTo(!turn.isFirst());
      assertThat(barrier.hold()).isTrue();
    }
  },
  QUEUE {
    @Override
    void advance(Turn turn) {
      SharedQueue queue = turn.session().queue("q", o -> o.sizeMax(2));
      queue.add(turn.value());
      if (!turn.isFirst()) {
        assertThatThrownBy(() -> queue.add("third")).isInstanceOf(QueueFullException.class);
      }
      completePrevious(queue, turn);
      assertThat(queue.size()).isEqualTo(1);
    }
  },
  PRIORITY_QUEUE {
    @Override
    void advance(Turn turn) {
      SharedPriorityQueue queue = turn.session().priorityQueue("q");
      queue.add("last", 2);
      queue.add(turn.value(), 1);
      completePrevious(queue, turn);
      assertThat(queue.size()).isEqualTo(turn.number() + 2);
    }
  },
  DELAY_QUEUE {
    @Override
    void advance(Turn turn) {
      SharedDelayQueue queue = turn.session().delayQueue("q");
      completePrevious(queue, turn);
      queue.add("not due", Turn.NEVER);
      queue.add(turn.value(), Duration.ofMillis(1));
      assertThat(queue.size()).isEqualTo(turn.number() + 2);
    }
  },
  DELAYED_RETRY {
    @Override
    void advance(Turn turn) {
      SharedQueue queue = turn.session().queue("q");
      queue.add(turn.value());
      take(queue, turn.value(), claim -> claim.release(Turn.NEVER));
      assertThat(queue.size()).isEqualTo(turn.number() + 1);
    }
  },
  /** Each item fails in two turns. */
  DEAD_LETTERS {
    @Override
    void advance(Turn turn) {
      SharedQueue queue = turn.session().queue("q", o -> o.deliveriesMax(2));
      if (turn.number() >= 2) {
        take(queue.deadLetters(), Integer.toString(turn.number() - 2), Claim::complete);
      }
      if (!turn.isFirst()) {
        take(queue, turn.previousValue(), claim -> assertThat(claim.deliveries()).isEqualTo(2));
      }
      queue.add(turn.value());
      take(queue, turn.value(), Claim::release);
    }
  },
  /** Closing the worker interrupts each item's handler, and the next turn completes the item. */
  INTERRUPTED_DELIVERY {
    @Override
    void advance(Turn turn) {
      KeyValueStore kv = turn.store().kv();
      SharedQueue queue = turn.session().queue("q", o -> o.deliveriesMax(2));
      if (kv.get("last").exists()) {
        take(
            queue,
            kv.get("last").utf8(),
            claim -> {
              assertThat(claim.deliveries()).as("with the forgiven one").isEqualTo(2);
              claim.complete();
            });
      }
      queue.add(turn.value());
      kv.put("last", turn.value());
      Semaphore begun = new Semaphore(0);
      QueueWorker worker =
          queue.worker(
              claim -> {
                begun.release();
                Thread.sleep(Turn.NEVER.toMillis());
              },
              o -> o.drainTimeout(Duration.ZERO));
      try (worker) {
        await().until(() -> begun.availablePermits() == 1);
      }
      assertThat(queue.size()).isOne();
      assertThat(queue.deadLetters().size()).isZero();
    }
  },
  KEY_SPACE_AND_STM {
    @Override
    void advance(Turn turn) {
      KeySpace<String, Long> keys = turn.recipes().keySpace("k/", Codec.utf8(), Codec.int64());
      turn.recipes().stm().run(tx -> tx.put(keys, "turns", tx.get(keys, "turns").orElse(0L) + 1));
      assertThat(keys.get("turns").orElseThrow().value()).isEqualTo(turn.number() + 1);
    }
  },
  /** Writes an invalid value, so that the view stores a copy of the last valid one. */
  CONFIG {
    @Override
    void advance(Turn turn) {
      KeyValueStore kv = turn.store().kv();
      try (ConfigView<Integer> view =
          turn.recipes().config("c/", values -> values.integer("turn", -1))) {
        view.ready().join();
        assertThat(view.value()).isEqualTo(turn.number() - 1);

        long changed = view.change(edit -> edit.put("turn", turn.value())).revision().value();
        kv.put("c/turn", "invalid");
        String copies = "/coordination-history/config/c%2F/valid/";
        await()
            .until(() ->
                kv.range(KeyRange.prefix(copies)).keyValues().stream()
                    .anyMatch(copy -> copy.modRevision().value() > changed));
      }
    }
  },
  /** Leaves 0 as the value, and the turn's number plus 1 and its author only in the history. */
  CONFIG_HISTORY {
    @Override
    void advance(Turn turn) {
      KeyValueStore kv = turn.store().kv();
      String author = "Zoë " + turn.value();
      Admin admin = turn.recipes().admin(o -> o.user(author));
      Bytes prefix = Bytes.utf8(ReleasedData.CONFIG);
      String limit = Integer.toString(turn.number() + 1);
      try (ConfigView<Integer> view = ReleasedData.config(turn.store())) {
        if (kv.get("last").exists()) {
          ConfigChange previous = admin.history(prefix).get(1);
          assertThat(previous.user()).isEqualTo(kv.get("author").utf8());
          admin.revert(prefix, previous.revision());
          assertThat(kv.get(ReleasedData.CONFIG + "limit").utf8()).isEqualTo(kv.get("last").utf8());
        }
        admin.change(prefix, admin.values(prefix).revision(), edit -> edit.put("limit", limit));
        view.change(edit -> edit.put("limit", "0"));
      }
      kv.put("last", limit);
      kv.put("author", author);
      assertThat(kv.get("/coordination-history/config/%2Fconfig%2F/head.txt").exists())
          .as("a text history")
          .isTrue();
    }
  },
  /** Only this version writes, because that takes internal classes. */
  JOB_RECORD {
    @Override
    void advance(Turn turn) {
      KeyValueStore kv = turn.store().kv();
      if (kv.get("last").exists()) {
        JobSummary job = job(turn).orElseThrow();
        assertThat(job.lastFailure().orElseThrow().instance()).isEqualTo(kv.get("last").utf8());
      }
      if (turn.isUpgraded()) {
        ReleasedData.recordJob(turn.store(), turn.value());
        kv.put("last", turn.value());
      }
    }
  },
  /** The job runs only once. Each later owner counts a longer interval from that run. */
  JOB_INTERVAL {
    @Override
    void advance(Turn turn) {
      SharedCounter runs = turn.recipes().counter("runs");
      Duration interval = Turn.NEVER.plusHours(turn.number());
      try (var _ =
          turn.session().schedule("j", Schedule.every(interval), run -> runs.incrementAndGet())) {
        await().untilAsserted(() -> assertThat(recordedInterval(turn)).contains(interval));
      }
      assertThat(runs.get().value()).as("runs").isEqualTo(1);
    }

    private Optional<Duration> recordedInterval(Turn turn) {
      return job(turn)
          .flatMap(job ->
              job.lastRun()
                  .flatMap(JobSummary.Run::end)
                  .map(end -> Duration.between(end, job.nextRun().orElseThrow())));
    }
  },
  /** Each turn dismisses the failed run of the previous turn, and leaves another. */
  JOB_FAILURES {
    @Override
    void advance(Turn turn) {
      KeyValueStore kv = turn.store().kv();
      if (kv.get("last").exists()) {
        Instant due = Instant.parse(kv.get("last").utf8());
        JobSummary job = job(turn).orElseThrow();
        assertThat(job.failures()).containsExactly(new FailedRuns(due, due, 1, Outcome.FAILED));
        assertThat(turn.recipes().admin().dismiss(job.id(), due, due)).isTrue();
      }
      CompletableFuture<Instant> failed = new CompletableFuture<>();
      JobHandler failsOnce =
          run -> {
            if (failed.complete(run.dueTime())) {
              throw new IllegalStateException("fails on purpose");
            }
          };
      try (var _ = turn.session().schedule("j", Schedule.every(Turn.OFTEN), failsOnce)) {
        await().until(failed::isDone);
      }
      kv.put("last", failed.join().toString());
    }
  },
  /** The job runs only in its first turn. Each later turn changes the number of partitions. */
  JOB_PARTITIONS {
    @Override
    void advance(Turn turn) {
      KeyValueStore kv = turn.store().kv();
      SharedCounter calls = turn.recipes().counter("calls");
      long owners = turn.recipes().counter("owners").incrementAndGet().value();
      long begun = kv.put("begun", turn.value()).revision().value();
      int partitions = owners % 2 == 1 ? 2 : 3;
      JobHandler fails =
          run -> {
            calls.incrementAndGet();
            throw new IllegalStateException("fails on purpose");
          };
      try (var _ =
          turn.session()
              .schedule("j", Schedule.every(Turn.NEVER), fails, o -> o.partitions(partitions))) {
        await().until(() -> owners == 1 ? calls.get().value() == 2 : hasOriginAfter(kv, begun));
      }
      assertThat(calls.get().value()).as("calls").isEqualTo(2);
      assertThat(job(turn).orElseThrow().failures()).as("inherited failures").isNotEmpty();
    }

    private boolean hasOriginAfter(KeyValueStore kv, long revision) {
      return kv.range(KeyRange.prefix("/coordination/job/")).keyValues().stream()
          .anyMatch(
              key -> key.keyUtf8().endsWith("/origin") && key.modRevision().value() > revision);
    }
  },
  TOPIC {
    @Override
    void advance(Turn turn) {
      Topic<String> topic = turn.recipes().topic("t", Codec.utf8());
      topic.publish(turn.value());
      List<String> received = new CopyOnWriteArrayList<>();
      TopicListener<String> listener =
          new TopicListener<>() {
            @Override
            public void onMessages(TopicBatch<String> batch) {
              batch.messages().forEach(message -> received.add(message.value()));
            }

            @Override
            public void onGap(TopicGap gap) {
              received.add(gap.toString());
            }
          };
      try (var _ = topic.subscribe(TopicStart.oldest(), listener)) {
        await().until(() -> received.contains(turn.value()));
      }
      assertThat(received)
          .isEqualTo(IntStream.rangeClosed(0, turn.number()).mapToObj(Integer::toString).toList());
    }
  };

  abstract void advance(Turn turn);

  private static Optional<JobSummary> job(Turn turn) {
    return turn.recipes().admin().jobs(o -> o).items().stream().findFirst();
  }

  private static void completePrevious(ItemQueue queue, Turn turn) {
    if (!turn.isFirst()) {
      take(queue, turn.previousValue(), Claim::complete);
    }
  }

  private static void take(ItemQueue queue, String expected, Consumer<Claim> action) {
    try (QueueConsumer consumer = queue.consumer();
        Claim claim = consumer.take(Turn.TIMEOUT).orElseThrow()) {
      assertThat(claim.utf8()).isEqualTo(expected);
      action.accept(claim);
    }
  }
}
