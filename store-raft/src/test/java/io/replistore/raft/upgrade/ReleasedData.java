package io.replistore.raft.upgrade;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.AsyncStore;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.admin.JobSummary;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.ConditionFailedException;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.api.internal.WriteCondition;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.ReleasedRecipes;
import io.replistore.core.internal.recipes.job.Failures;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.job.LastRun;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * Fills a three-member cluster on disk, and lists its content. The main method records the data of
 * a release for the tests of later ones; see CONTRIBUTING.md.
 */
public final class ReleasedData {
  static final LeaseId LEASE = LeaseId.of(4711);
  static final String TYPED = "/typed/";
  static final String TTL_IN_SNAPSHOT = "/ttl/snapshot";
  static final String TTL_IN_LOG = "/ttl/log";
  static final String LOCK = "held";
  static final String CONFIG = "/config/";
  static final String JOB = "election:billing:Billing.settle";

  /** Few enough that members have snapshots and truncated logs. */
  private static final int SNAPSHOT_ENTRIES = 100;

  private static final int CHANGES = 400;
  private static final int COMPACTED_AT = 200;
  private static final int KEYS = 60;
  private static final Duration CENTURY = Duration.ofDays(36_500);

  private ReleasedData() {}

  /** Writes the members' data below {@code args[0]}, and a listing of the content beside it. */
  public static void main(String[] args) throws IOException {
    Path directory = Path.of(args[0]);
    try (TestCluster cluster = open(directory)) {
      ReplicatedStore store = cluster.leader().store();
      store.kv().put(TTL_IN_SNAPSHOT, "expires", o -> o.ttl(CENTURY));
      failDeliveries(store);
      changeConfig(store);
      recordJob(store, "a");
      store.coordination().admin().rerun(JOB, Instant.ofEpochSecond(10));
      new ReleasedRecipes(store, () -> {}).write(Instant.now());
      fill(store);
      writeConditionally(store);
      store.kv().put(TTL_IN_LOG, "expires", o -> o.ttl(CENTURY));
      replaceADisk(cluster);
      TestMember leader = cluster.leader();
      Session session = leader.store().coordination().openSession(o -> o.ttl(CENTURY));
      var _ = session.lock(LOCK).lock(Duration.ofMinutes(1));
      cluster.awaitConverged();
      Files.write(directory.resolve("content.txt"), content(store, revisions(store)));
      crash(leader, session, directory.resolve(leader.name()).resolve("staging/SESSIONS"));
    }
  }

  static TestCluster open(Path directory) {
    return TestCluster.open(o ->
        o.directory(directory)
            .config(c -> c.snapshotEntries(SNAPSHOT_ENTRIES).revokesPredecessorSessions()));
  }

  /** A kill within the JVM empties the file of recorded sessions, which a real crash leaves. */
  private static void crash(TestMember member, Session session, Path file) throws IOException {
    String lease = "%016x".formatted(session.lease().value());
    String recorded = await().until(() -> Files.readString(file), text -> text.contains(lease));
    member.kill();
    Files.writeString(file, recorded);
  }

  /** Leaves a member in its second incarnation, whose data came as a snapshot. */
  private static void replaceADisk(TestCluster cluster) {
    TestMember member = cluster.followers().get(0);
    member.kill();
    member.loseDisk();
    member.restart();
    member.store().cluster().awaitReady(Duration.ofMinutes(1));
  }

  private static void fill(ReplicatedStore store) {
    Random random = new Random(7);
    Lease lease = store.leases().grant(LEASE, CENTURY);
    for (int i = 0; i < CHANGES; i++) {
      String key = "/k/" + random.nextInt(KEYS);
      // Values stored inline with the index, stored separately, and split into several log chunks.
      String value = ("value " + i + " ").repeat(List.of(0, 1, 20, 300, 5000).get(i % 5));
      switch (random.nextInt(8)) {
        case 0 -> store.kv().delete(key);
        case 1 -> store.kv().put(key, value, o -> o.lease(lease.id()));
        case 2 ->
            store
                .txn()
                .when(Compare.version(key).isEqualTo(0))
                .then(Op.put(key, value), Op.put(key + "/x", "x"))
                .orElse(Op.delete(key + "/x"))
                .commit();
        default -> store.kv().put(key, value);
      }
      if (i == COMPACTED_AT) {
        store.kv().compact(store.kv().put("/compacted", "here").revision());
      }
    }
    store.coordination().counter("count").addAndGet(42);
    store.coordination().queue("work").add("first");
    store.coordination().queue("work").add("second");
    store.coordination().keySpace(TYPED, Codec.utf8(), Codec.int64()).put("a", 99L);
    store.coordination().topic("news", Codec.utf8()).publish("hello");
  }

  /**
   * Leaves the commands of format 3 in the log: one that is committed, and one that is rejected.
   */
  private static void writeConditionally(ReplicatedStore store) {
    WriteCondition absent =
        new WriteCondition(List.of(Compare.notExists("/once")), List.of(), List.of());
    AsyncStore once =
        await()
            .until(() -> MemberExtensions.of(store.async()).when(absent), Optional::isPresent)
            .get();
    once.kv().put("/once", "committed").join();
    assertThatThrownBy(once.kv().put("/once", "rejected")::join)
        .hasCauseInstanceOf(ConditionFailedException.class);
  }

  /** Leaves a dead letter, and an item that was delivered once. */
  private static void failDeliveries(ReplicatedStore store) {
    try (Session session = store.coordination().openSession()) {
      SharedQueue queue = session.queue("failing", o -> o.deliveriesMax(2));
      List.of("dead", "retried").forEach(queue::add);
      try (QueueConsumer consumer = queue.consumer()) {
        consumer.poll().orElseThrow().release();
        consumer.poll().orElseThrow().release();
        consumer.poll().orElseThrow().release();
      }
    }
  }

  /** Leaves two versions, which only the configuration's history has after the compaction. */
  private static void changeConfig(ReplicatedStore store) {
    try (ConfigView<Integer> view = config(store)) {
      view.change(edit -> edit.put("limit", "1"));
      view.change(edit -> edit.put("limit", "2"));
    }
  }

  static ConfigView<Integer> config(ReplicatedStore store) {
    ConfigView<Integer> view =
        store.coordination().config(CONFIG, values -> values.integer("limit", 0));
    view.ready().join();
    return view;
  }

  /** Stores what the Spring starter does for a job that has missed two runs and then succeeded. */
  static void recordJob(ReplicatedStore store, String instance) {
    List<Instant> missed = List.of(Instant.ofEpochSecond(10), Instant.ofEpochSecond(20));
    Instant due = Instant.ofEpochSecond(30);
    Instant end = due.plusSeconds(2);
    JobRecord record =
        JobRecord.first(Instant.EPOCH)
            .adopted(7, 1, due)
            .withFailures(Failures.NONE.withMissed(missed, instance))
            .withLast(
                new LastRun(due, due.plusSeconds(1), end, JobSummary.Outcome.SUCCEEDED, instance))
            .withSuccess(end)
            .withNext(due.plusSeconds(10), end);
    store.kv().put(JobKeys.record(RecipeKind.JOB.keys(JOB), 0), record.encode());
  }

  /** The newest revision, and two historical ones. */
  private static List<Long> revisions(ReplicatedStore store) {
    long now = store.kv().range(KeyRange.all(), o -> o.countOnly()).revision().value();
    return List.of(now, now - 5, now - 100);
  }

  /** Each entry at these revisions, and the hash of all at the first of them. */
  static List<String> content(ReplicatedStore store, List<Long> revisions) {
    List<String> lines =
        revisions.stream()
            .flatMap(at ->
                store
                    .kv()
                    .range(KeyRange.all(), o -> o.atRevision(Revision.of(at)))
                    .keyValues()
                    .stream()
                    .map(entry -> line(at, entry)))
            .collect(Collectors.toList());
    long newest = revisions.get(0);
    lines.add(newest + " hash " + store.maintenance().hash(Revision.of(newest)).hash());
    return lines;
  }

  private static String line(long revision, KeyValue entry) {
    return String.join(
        " ",
        Long.toString(revision),
        entry.keyUtf8(),
        Integer.toString(Arrays.hashCode(entry.value().toByteArray())),
        "create=" + entry.createRevision().value(),
        "mod=" + entry.modRevision().value(),
        "version=" + entry.version(),
        "lease=" + entry.lease().value());
  }
}
