package io.replistore.simulator.campaign.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.codec.Codec;
import io.replistore.api.coordination.HeldPartition;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.Participation;
import io.replistore.api.coordination.PartitionListener;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicStart;
import io.replistore.api.watch.Watcher;
import io.replistore.simulator.Internals;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.ClusterOperator;
import io.replistore.simulator.campaign.Dice;
import io.replistore.simulator.campaign.StoreInternals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** Loads that are too large or too slow for the workloads, and what the store does about them. */
final class Extremes {
  private static final String PREFIX = "/extreme/";
  private static final KeyRange ALL = KeyRange.prefix(PREFIX);
  private static final Duration TTL = Duration.ofSeconds(3);

  /** Too large to share a log entry. */
  private static final Bytes LARGE = Bytes.of(new byte[128 << 10]);

  private final ClusterOperator operator;
  private final Simulation simulation;
  private final SimulatedCluster cluster;
  private final Dice dice;

  Extremes(ClusterOperator operator) {
    this.operator = operator;
    simulation = operator.simulation;
    cluster = operator.cluster;
    dice = operator.dice;
  }

  private static Op[] puts(int from, int to, Bytes value, UnaryOperator<PutOptions> options) {
    return IntStream.range(from, to)
        .mapToObj(i -> Op.put(Bytes.utf8(PREFIX + i), value, options))
        .toArray(Op[]::new);
  }

  /** A lease expires with more keys than a writer tracks. */
  void expireManyKeys() {
    operator.redeploy(config -> {});
    operator.on(
        cluster.leader(),
        store -> {
          LeaseId lease = store.leases().grant(TTL).id();
          for (int from = 0; from < 300; from += 100) {
            store.txn().then(puts(from, from + 100, Bytes.empty(), o -> o.lease(lease))).commit();
          }
        });
    cluster
        .members()
        .forEach(
            member -> operator.until(member, store -> store.kv().range(ALL).keyValues().isEmpty()));
  }

  /** A touch must not revive a key whose expiry waits behind a backlog. */
  void touchBehindMassExpiry() {
    operator.redeploy(config -> config.limits(StoreLimits.builder().leasesPerExpiryMax(1).build()));
    SimulatedMember leader = cluster.leader();
    Duration delay = Duration.ofMillis(50);
    operator
        .othersThan(List.of(leader))
        .forEach(other -> simulation.network().delay(other, leader, delay, delay));
    operator.on(
        leader, store -> store.txn().then(puts(0, 120, Bytes.empty(), o -> o.ttl(TTL))).commit());
    operator.until(leader, store -> store.kv().range(ALL).keyValues().size() < 100);
    operator.on(
        dice.pick(cluster.members()),
        store -> {
          try {
            store.kv().touch(Bytes.utf8(PREFIX + 119), o -> o.ttl(TTL));
            simulation.fail("a touch has revived an overdue key");
          } catch (KeyNotFoundException expired) {
            simulation.note("a touch finds its key expired");
          }
        });
  }

  /** A follower crashes when its files have a part of a transaction. */
  void crashInLargeBatch() {
    operator.redeploy(config -> {}); // These values would not fit a tiny quota.
    Op[] small = puts(20, 60, Bytes.of(new byte[4 << 10]), o -> o);
    operator.on(cluster.leader(), store -> store.txn().then(small).commit());
    operator.redeploy(
        config -> config.limits(StoreLimits.builder().requestBytesMax(8 << 20).build()));
    SimulatedMember victim = operator.follower();
    victim.disk().slowDownReads(Duration.ofMillis(100));
    // Values of this size are not in the index. Their slow reads keep the transaction open after
    // its first parts are written.
    List<Op> ops = new ArrayList<>(List.of(puts(0, 20, LARGE, o -> o)));
    IntStream.range(20, 60).forEach(i -> ops.add(Op.touch(PREFIX + i, o -> o.lease(LeaseId.NONE))));
    operator.on(
        victim,
        store -> {
          var _ = store.async().txn(TxnRequest.when().then(ops));
        });
    for (int left = 500;
        !victim.call(() -> StoreInternals.hasPartialBatch(victim.store()));
        left--) {
      assertThat(left).as("polls until a part of the batch is written").isPositive();
      simulation.sleep(Duration.ofMillis(10));
    }
    // As when it reclaims space, or when its write buffer is full.
    operator.on(victim, store -> StoreInternals.state(store).store().flush());
    victim.kill();
    victim.disk().heal();
    simulation.network().isolate(victim);
    victim.restart();
    operator.on(
        victim,
        store ->
            assertThat(store.kv().range(ALL, RangeOptions::serializable).keyValues().size())
                .isIn(40, 60));
  }

  /** A listener blocks while more events arrive than all watchers may queue. It misses none. */
  void blockListener() {
    operator.redeploy(config -> config.memoryBytes(128L << 20));
    SimulatedMember member = dice.pick(cluster.members());
    CompletableFuture<Void> released = new CompletableFuture<>();
    List<Revision> received = new ArrayList<>();
    Watcher watcher =
        member.call(() ->
            member
                .store()
                .watch()
                .prefix(
                    PREFIX,
                    signal -> {
                      released.join();
                      signal.events().forEach(event -> received.add(event.revision()));
                    }));
    // A watcher that keeps up moves the window of recent events.
    Watcher prompt =
        member.call(() -> member.store().watch().prefix(PREFIX + "large", signal -> {}));
    Watcher small =
        member.call(
            () -> member.store().watch().prefix(PREFIX + "small", signal -> released.join()));
    List<Revision> written = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      Bytes key = Bytes.utf8(PREFIX + (i < 3 ? "small" : "large"));
      operator.on(member, store -> written.add(store.kv().put(key, LARGE).revision()));
    }
    released.complete(null);
    operator.until(member, store -> received.containsAll(written));
    assertThat(received).isSorted().doesNotHaveDuplicates();
    operator.on(member, store -> List.of(watcher, prompt, small).forEach(Watcher::close));
  }

  /** A deposed leader has a long uncommitted tail, in the middle of which a snapshot ends. */
  void replaceLongTail() {
    operator.redeploy(config -> config.snapshotEntries(10));
    SimulatedMember deposed = cluster.leader();
    simulation.network().isolate(deposed);
    long tail =
        deposed.call(() -> {
          long last = deposed.store().metrics().log().lastIndex();
          for (int i = 0; i < 60; i++) {
            var _ = deposed.store().async().kv().put(Bytes.utf8(PREFIX + "lost"), LARGE, o -> o);
          }
          return last;
        });
    SimulatedMember other = operator.othersThan(List.of(deposed)).get(0);
    operator.until(
        other,
        store -> {
          store.kv().put(PREFIX, "");
          StoreMetrics.Log log = store.metrics().log();
          return log.lastIndex() - log.entries() > tail + 12;
        });
  }

  /** The leader's links keep stalling, but never for long enough to cause an election. */
  void stallLeadersNetwork() {
    operator.redeploy(config -> {});
    SimulatedMember leader = cluster.leader();
    for (int i = 0; cluster.leader() == leader; i++) {
      assertThat(i).as("stalls before the leadership moves").isLessThan(100);
      Duration delay = Duration.ofMillis(i % 2 * 250L);
      operator
          .othersThan(List.of(leader))
          .forEach(other -> simulation.network().delay(other, leader, delay, delay));
      // With a fixed period, the members' periodic polls can keep falling between the stalls.
      simulation.sleep(Duration.ofMillis(800L + dice.below(2_000)));
    }
  }

  void lowerQuota() {
    operator.redeploy(config -> config.limits(StoreLimits.builder().quotaBytes(3 << 20).build()));
  }

  /** Adds keys until not even a small one fits. */
  void fillWithKeys(SimulatedMember writer) {
    int keys = 0;
    for (int bytes = 256 << 10; bytes > 0; ) {
      Bytes key = Bytes.utf8(PREFIX + keys++);
      Bytes value = Bytes.of(new byte[bytes]);
      if (!operator.attempt(writer, store -> store.kv().put(key, value))) {
        bytes /= 4;
        dice.sleepUpTo(500); // A compaction may free more.
      }
    }
  }

  /** A topic fills the quota. Its expired messages still go, and a participant can still leave. */
  void fillQuota() {
    lowerQuota();
    SimulatedMember member = dice.pick(cluster.members());
    Topic<Bytes> topic =
        member.call(
            () -> member.store().coordination().topic("full", Codec.bytes(), o -> o.keepFor(TTL)));
    AssignmentListener idle = partition -> {};
    Participation participation =
        member.call(() -> member.store().coordination().partitions("full", 2).join("", idle));
    operator.until(member, store -> participation.partitions().size() == 2);
    for (int bytes = 256 << 10; bytes > 0; bytes /= 16) {
      Bytes message = Bytes.of(new byte[bytes]);
      operator.on(
          member,
          store -> {
            while (isStored(topic, message)) {
              dice.sleepUpTo(10);
            }
          });
    }
    operator.on(member, store -> participation.close());
    operator.until(
        member,
        store ->
            store
                .kv()
                .range(KeyRange.prefix("/coordination/partitions/full/owners/"))
                .keyValues()
                .isEmpty());
    operator.until(member, store -> isStored(topic, LARGE));
  }

  private static boolean isStored(Topic<Bytes> topic, Bytes message) {
    try {
      topic.publish(message);
      return true;
    } catch (NoSpaceException full) {
      return false;
    }
  }

  /** A listener that hands over at once. */
  interface AssignmentListener extends PartitionListener {
    @Override
    default CompletionStage<?> onRevoked(HeldPartition partition) {
      return CompletableFuture.completedFuture(null);
    }

    @Override
    default void onLost(HeldPartition partition, LossReason reason) {}
  }

  /** A subscriber's member replaces its data. The subscriber gets each message once. */
  void repairUnderSubscription() {
    operator.redeploy(config -> {});
    SimulatedMember victim = operator.follower();
    new DataFiles(simulation, victim).resetRepairCount();
    List<Long> received = new ArrayList<>();
    Topic<Long> topic =
        victim.call(() -> victim.store().coordination().topic("repair", Codec.int64()));
    Subscription subscription =
        victim.call(() ->
            topic.subscribe(
                TopicStart.from(Revision.of(1)),
                new TopicListener<Long>() {
                  @Override
                  public void onMessages(TopicBatch<Long> batch) {
                    batch.messages().forEach(message -> received.add(message.value()));
                  }

                  @Override
                  public void onGap(TopicGap gap) {
                    simulation.fail(gap + " although no message was removed");
                  }
                }));
    for (long number = 0; number < 2; number++) {
      long message = number;
      operator.on(victim, store -> topic.publish(message));
      operator.until(victim, store -> received.contains(message));
      if (number == 0) {
        Internals.onDamaged(victim);
        operator.on(
            victim,
            store ->
                StoreInternals.state(store).fail(new CorruptionException("a block is damaged")));
        operator.until(
            victim, store -> store.monitoring().repairs() > 0 && store.cluster().isReady());
      }
    }
    assertThat(received).containsExactly(0L, 1L);
    operator.on(victim, store -> subscription.close());
  }

  /** Leaves a store in which the health check is cheap. */
  void cleanUp() {
    cluster.heal();
    var _ = operator.get(store -> store.kv().delete(ALL));
  }
}
