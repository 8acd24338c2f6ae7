package io.replistore.raft.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.KeyRange;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.LockKind;
import io.replistore.api.coordination.Candidacy;
import io.replistore.api.coordination.CandidateListener;
import io.replistore.api.coordination.DoubleBarrier;
import io.replistore.api.coordination.FencedReadWriteLock;
import io.replistore.api.coordination.FencedSemaphore;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.Leadership;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.coordination.SharedCounter;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.KeyExistsException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.registry.ServiceInstance;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * Everything that a running process holds. One member holds it while another changes its release
 * and then contends for it. The holder then releases it for the next turn.
 *
 * <p>Add a constant for each such feature; see {@link StoredState} on newer API.
 */
enum HeldState {
  LOCK {
    @Override
    void hold(Turn turn) {
      turn.keep(turn.session().lock("l").lock(Turn.TIMEOUT)::close);
    }

    @Override
    void contend(Turn turn) {
      assertThat(turn.session().lock("l").tryLock()).isEmpty();
    }
  },
  READ_WRITE_LOCK {
    @Override
    void hold(Turn turn) {
      turn.keep(turn.session().readWriteLock("read").readLock().lock(Turn.TIMEOUT)::close);
      turn.keep(turn.session().readWriteLock("written").writeLock().lock(Turn.TIMEOUT)::close);
    }

    @Override
    void contend(Turn turn) {
      assertThat(turn.session().readWriteLock("written").readLock().tryLock()).isEmpty();
      FencedReadWriteLock read = turn.session().readWriteLock("read");
      assertThat(read.writeLock().tryLock()).isEmpty();
      read.readLock().lock(Turn.TIMEOUT).close();
    }
  },
  SEMAPHORE {
    @Override
    void hold(Turn turn) {
      turn.keep(turn.session().semaphore("s", 3).acquire(2, Turn.TIMEOUT)::close);
    }

    @Override
    void contend(Turn turn) {
      FencedSemaphore semaphore = turn.session().semaphore("s", 3);
      assertThat(semaphore.tryAcquire(2)).isEmpty();
      semaphore.acquire(Turn.TIMEOUT).close();
    }
  },
  ELECTION {
    @Override
    void hold(Turn turn) {
      Candidacy candidacy = turn.session().election("e").join(turn.value(), new Idle());
      turn.keep(candidacy::close);
      await().until(() -> candidacy.leadership().isPresent());
    }

    @Override
    void contend(Turn turn) {
      assertThat(turn.session().election("e").leader().map(leader -> leader.value().utf8()))
          .contains(turn.value());
    }
  },
  PARTITIONS {
    @Override
    void hold(Turn turn) {
      Participation holder = turn.session().partitions("p", 4).join("holder", new Idle());
      turn.keep(holder::close);
      await().until(() -> holder.partitions().size() == 4);
    }

    @Override
    void contend(Turn turn) {
      PartitionGroup group = turn.session().partitions("p", 4);
      turn.keep(group.join("joiner", new Idle())::close);
      await()
          .untilAsserted(() ->
              assertThat(group.owners().values())
                  .extracting(owner -> owner.value().utf8())
                  .containsExactlyInAnyOrder("holder", "holder", "joiner", "joiner"));
    }
  },
  DOUBLE_BARRIER {
    @Override
    void hold(Turn turn) {
      CompletableFuture<Void> passed = CompletableFuture.runAsync(() -> pass(turn, Turn.NEVER));
      turn.keep(passed::join);
      await().until(() -> turn.store().kv().range(KeyRange.all()).count() > 0);
    }

    @Override
    void contend(Turn turn) {
      pass(turn, Turn.TIMEOUT);
    }

    private void pass(Turn turn, Duration timeout) {
      DoubleBarrier barrier = turn.session().doubleBarrier("b", 2);
      assertThat(barrier.enter(timeout)).as("entered").isTrue();
      assertThat(barrier.leave(timeout)).as("left").isTrue();
    }
  },
  CLAIM {
    @Override
    void hold(Turn turn) {
      SharedQueue queue = turn.session().queue("q");
      queue.add(turn.value());
      QueueConsumer consumer = queue.consumer();
      turn.keep(consumer::close);
      turn.keep(consumer.take(Turn.TIMEOUT).orElseThrow()::complete);
    }

    @Override
    void contend(Turn turn) {
      SharedQueue queue = turn.session().queue("q");
      try (QueueConsumer consumer = queue.consumer()) {
        assertThat(queue.size()).isEqualTo(1);
        assertThat(consumer.poll()).isEmpty();
      }
    }
  },
  /** Workers of both releases share the items, and must get each once. */
  WORKER {
    private static final int ITEMS = 12;

    @Override
    void hold(Turn turn) {
      work(turn);
    }

    @Override
    void contend(Turn turn) {
      addAndAwait(turn, "for-the-holder");
      work(turn);
      addAndAwait(turn, "for-both");
    }

    private void work(Turn turn) {
      KeyValueStore kv = turn.store().kv();
      turn.keep(turn.session().queue("q").worker(claim -> kv.put(claim.utf8(), "done"))::close);
    }

    private void addAndAwait(Turn turn, String batch) {
      SharedQueue queue = turn.session().queue("q");
      String prefix = batch + "/" + UUID.randomUUID() + "/";
      IntStream.range(0, ITEMS).forEach(item -> queue.add(prefix + item));
      await().until(() -> queue.size() == 0);
      assertThat(turn.store().kv().range(KeyRange.prefix(prefix)).keyValues())
          .hasSize(ITEMS)
          .allMatch(done -> done.version() == 1, "was delivered once");
    }
  },
  /** The holder owns the job until the contender requests it, and then hands it over. */
  JOB {
    @Override
    void hold(Turn turn) {
      CompletableFuture<ScheduledJob> job = new CompletableFuture<>();
      job.complete(
          schedule(
              turn,
              run -> {
                runs(turn, "holder").incrementAndGet();
                if (turn.store().kv().get("requested/" + turn.value()).exists()) {
                  job.join().close();
                }
              }));
      await().until(() -> runs(turn, "holder").get().value() > 0);
    }

    @Override
    void contend(Turn turn) {
      SharedCounter holder = runs(turn, "holder");
      SharedCounter contender = runs(turn, "contender");
      Admin admin = turn.recipes().admin();
      schedule(turn, run -> contender.incrementAndGet());
      await().until(() -> admin.lock(LockKind.ELECTION, "job:j").orElseThrow().waiterCount() == 1);
      long before = holder.get().value();
      await().until(() -> holder.get().value() >= before + 2);
      assertThat(contender.get().value()).as("runs beside the owner").isZero();

      turn.store().kv().put("requested/" + turn.value(), "");

      await().until(() -> contender.get().value() > 0);
    }

    private ScheduledJob schedule(Turn turn, JobHandler handler) {
      ScheduledJob job = turn.session().schedule("j", Schedule.every(Turn.OFTEN), handler);
      turn.keep(job::close);
      return job;
    }

    private SharedCounter runs(Turn turn, String side) {
      return turn.recipes().counter(side + "-" + turn.value());
    }
  },
  REGISTRATION {
    @Override
    void hold(Turn turn) {
      ServiceInstance instance = ServiceInstance.of("orders", turn.value());
      turn.keep(turn.recipes().registry("r").register(instance, o -> o.ttl(Turn.NEVER))::close);
    }

    @Override
    void contend(Turn turn) {
      assertThat(turn.recipes().registry("r").discover("orders"))
          .extracting(ServiceInstance::address)
          .containsExactly(turn.value());
    }
  },
  EPHEMERAL_KEY {
    @Override
    void hold(Turn turn) {
      turn.keep(turn.recipes().ephemeralKey("key", "holder", o -> o.ttl(Turn.NEVER))::close);
    }

    @Override
    void contend(Turn turn) {
      assertThatThrownBy(() -> turn.recipes().ephemeralKey("key", "other"))
          .isInstanceOf(KeyExistsException.class);
    }
  };

  abstract void hold(Turn turn);

  /** Runs on another member, with the same turn number. */
  abstract void contend(Turn turn);

  /** A candidate or participant that has no work to start or stop. */
  private static final class Idle implements CandidateListener, PartitionListener {
    @Override
    public void onElected(Leadership leadership) {}

    @Override
    public void onAssigned(HeldPartition held) {}

    @Override
    public void onRevoked(LossReason reason) {}

    @Override
    public CompletionStage<?> onRevoked(HeldPartition held) {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onLost(HeldPartition held, LossReason reason) {}

    @Override
    public void onJoinRejected(StoreException cause) {}
  }
}
