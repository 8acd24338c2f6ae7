package io.replistore.examples.demo;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.watch.Watcher;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Stops the leader while clients write through the followers, and restarts it. */
final class LeaderLoss {
  private static final int WRITES = 100;

  private final DemoCluster cluster;
  private final Narrator narrator;
  private final EventLog log = new EventLog();

  LeaderLoss(DemoCluster cluster, Narrator narrator) {
    this.cluster = cluster;
    this.narrator = narrator;
  }

  /** Returns the outcomes of the writes. */
  Map<String, Fate> show() {
    ReplicatedStore leader = cluster.leader();
    List<ReplicatedStore> survivors = cluster.allBut(leader);
    KeyRange writes = KeyRange.prefix(Writer.PREFIX);
    try (Watcher watcher = survivors.getFirst().watch().watch(writes, log);
        Writer writer = new Writer(survivors)) {
      Revision stoppedAt = stop(leader, writer);
      restart(DemoCluster.nameOf(leader), stoppedAt, writer);
      writer.close();
      watched(survivors.getFirst(), watcher.range());
      return writer.fates();
    }
  }

  private Revision stop(ReplicatedStore leader, Writer writer) {
    String name = DemoCluster.nameOf(leader);
    writer.awaitMore(WRITES);
    // Does nothing, unless the leader has changed since the writer started.
    Waits.untilAccepted(
        name + " to lead", () -> leader.cluster().transferLeadership(leader.cluster().self()));
    writer.beginGap();
    Revision revision = leader.status().revision();
    long begin = System.nanoTime();
    cluster.stop(name);
    long nanos = System.nanoTime() - begin;
    writer.awaitMore(WRITES);
    String successor = DemoCluster.nameOf(cluster.leader());
    narrator.tell(
        "failover",
        nanos,
        "leader %s is closed during writes; %s is the new leader",
        name,
        successor);
    narrator.tell(
        "gap", writer.longestGapNanos(), "the longest interval between two acknowledged writes");
    return revision;
  }

  private void restart(String name, Revision stoppedAt, Writer writer) {
    Timed<Revision> caughtUp =
        Timed.of(() -> {
          ReplicatedStore member = cluster.start(name);
          Revision newest = writer.newest();
          DemoCluster.awaitServing(member);
          return newest;
        });
    long missed = caughtUp.value().value() - stoppedAt.value();
    narrator.tell(
        "restart", caughtUp.nanos(), "%s restarts and catches up on %,d revisions", name, missed);
  }

  /** The watcher must have received every applied write, once and in order. */
  private void watched(ReplicatedStore store, KeyRange writes) {
    List<Change> there;
    try (Stream<KeyValue> stored = store.kv().stream(writes)) {
      there = stored.map(written -> Change.put(written.key(), written.modRevision())).toList();
    }
    Timed<List<Change>> seen =
        Timed.of(() -> Change.of(log.awaitRevision(there.getLast().revision())));
    NotSoException.unless(seen.value().equals(there), "the watcher missed or repeated a write");
    narrator.tell(
        "watch",
        seen.nanos(),
        "a watcher on %s saw all %,d writes across the failover, once and in order",
        DemoCluster.nameOf(store),
        there.size());
  }
}
