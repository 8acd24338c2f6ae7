package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Membership;
import io.replistore.api.cluster.Role;
import io.replistore.api.codec.Codec;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicStart;
import io.replistore.api.view.LiveView;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.codec.LatestCodec;
import io.replistore.core.storage.DurableFiles;
import io.replistore.core.storage.OrderedStorage;
import io.replistore.core.storage.StorageBatch;
import io.replistore.core.storage.Table;
import io.replistore.core.storage.rocksdb.RocksDbOptions;
import io.replistore.core.storage.rocksdb.RocksDbStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Member c has damaged data, and replaces it without an operator. */
class SelfRepairTest {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Bytes LARGE = Bytes.utf8("/large");

  @TempDir Path root;

  private final List<ReplicatedStore> opened = new ArrayList<>();
  private TcpCluster cluster;

  /** Leaves c closed, with one value that fills most of its data file. */
  private void open(UnaryOperator<RaftStoreConfig.Builder> options) {
    cluster =
        TcpCluster.open(root, 3, o -> options.apply(o.electionTimeout(Duration.ofMillis(400))));
    byte[] value = new byte[100_000];
    new Random(1).nextBytes(value);
    cluster.get("c").kv().put("price", "1000");
    cluster.get("c").kv().put(LARGE, Bytes.of(value));
    cluster.stop("c");
  }

  private ReplicatedStore start(RaftStoreConfig.Builder config) {
    ReplicatedStore store = RaftStore.open(config.build());
    opened.add(store);
    return store;
  }

  @AfterEach
  void close() {
    opened.forEach(ReplicatedStore::close);
    cluster.close();
  }

  private Path largest(String pattern) throws IOException {
    Path directory = cluster.directory("c");
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile)
          .filter(file -> directory.relativize(file).toString().replace('\\', '/').matches(pattern))
          .max(Comparator.comparing(file -> file.toFile().length()))
          .orElseThrow(() -> new AssertionError("no file matches " + pattern));
    }
  }

  private void flipBit(String pattern) throws IOException {
    Path file = largest(pattern);
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 3] ^= 4;
    Files.write(file, bytes);
  }

  private void awaitRepaired(ReplicatedStore store) {
    await().atMost(TIMEOUT).until(() -> store.monitoring().repairs() == 1);
    await()
        .atMost(TIMEOUT)
        .until(
            () ->
                store.cluster().localHealth().healthy()
                    && store.cluster().members().stream().filter(Member::voter).count() == 3
                    && store.cluster().health().isHealthy());
  }

  private void assertEqualHashes(ReplicatedStore repaired) {
    Revision revision = repaired.kv().get("price").header().revision();
    for (ReplicatedStore other : cluster.all()) {
      other.kv().get("price");
      assertThat(repaired.maintenance().hash(revision).hash())
          .isEqualTo(other.maintenance().hash(revision).hash());
    }
  }

  @Test
  void leaderReadsDamagedData_repairsItselfBehindTheSameHandles() throws IOException {
    open(o -> o);
    flipBit("state/.*sst");
    ReplicatedStore store = start(cluster.config("c"));
    store.cluster().awaitReady(TIMEOUT);
    store.cluster().transferLeadership(MemberId.of("c"));
    KeyValueStore namespace = store.namespace("/app/").kv();
    Membership membership = store.cluster().membership();
    store.cluster().setAttribute("url", "here");
    LiveView view = store.watch().view(KeyRange.prefix("/app/"));
    Queue<WatchSignal> signals = new ConcurrentLinkedQueue<>();
    store.watch().prefix("/app/", signals::add);
    Queue<List<Member>> memberLists = new ConcurrentLinkedQueue<>();
    store.cluster().addMembershipListener(memberLists::add);
    Session session = store.coordination().openSession(o -> o.ttl(TIMEOUT));
    HeldLock lock = session.lock("job").lock(TIMEOUT);
    Topic<String> topic = store.coordination().topic("news", Codec.utf8());
    Queue<String> news = new ConcurrentLinkedQueue<>();
    topic.subscribe(TopicStart.oldest(), collecting(news));
    topic.publish("before");
    await().until(() -> !news.isEmpty());
    Revision seen = namespace.put("before", "1").revision();
    await().until(() -> !signals.isEmpty());

    assertThatThrownBy(() -> store.kv().get(LARGE))
        .isInstanceOf(UnavailableException.class)
        .hasCauseInstanceOf(CorruptionException.class);

    awaitRepaired(store);
    assertThat(store.kv().get(LARGE).value().length()).isEqualTo(100_000);
    namespace.put("after", "2");
    await().until(() -> view.snapshot().size() == 2);
    topic.publish("after");
    await().until(() -> List.copyOf(news).equals(List.of("before", "after")));
    assertThat(lock.isHeld()).isTrue();
    await().until(() -> signals.size() == 2);
    assertThat(signals).last().isEqualTo(new WatchSignal.Compacted(seen.next(), seen.next()));
    assertThat(cluster.any().cluster().attributes(MemberId.of("c"))).containsEntry("url", "here");
    membership.addLearner(MemberId.of("d"), "127.0.0.1:" + TcpCluster.freePorts(1).get(0));
    await().until(() -> memberLists.stream().anyMatch(members -> members.size() == 4));
    assertThat(cluster.directory("c").resolve("damaged/state")).isNotEmptyDirectory();
    assertEqualHashes(store);
  }

  private static TopicListener<String> collecting(Queue<String> values) {
    return new TopicListener<>() {
      @Override
      public void onMessages(TopicBatch<String> batch) {
        batch.messages().forEach(message -> values.add(message.value()));
      }

      @Override
      public void onGap(TopicGap gap) {
        values.add("gap");
      }
    };
  }

  @Test
  void anotherVoterIsDown_touchesNothingUntilItReturns() throws IOException {
    open(o -> o);
    cluster.stop("b");
    Files.delete(largest("meta/vote"));
    byte[] identity = Files.readAllBytes(largest("IDENTITY"));

    ReplicatedStore store = start(cluster.config("c").requestTimeout(Duration.ofSeconds(2)));

    assertThat(store.cluster().localHealth().state()).isEqualTo("REPAIRING");
    assertThat(store.cluster().isReady()).isFalse();
    assertThat(store.status().alarms()).contains(Alarm.CORRUPT);
    assertThatThrownBy(() -> store.kv().get("price", o -> o.serializable()))
        .isInstanceOf(UnavailableException.class);
    assertThat(largest("IDENTITY")).hasBinaryContent(identity);
    assertThat(cluster.directory("c").resolve("damaged")).doesNotExist();

    cluster.start("b");

    awaitRepaired(store);
    assertEqualHashes(store);
  }

  @Test
  void memberTableIsLost_findsTheOthersByDiscovery() throws IOException {
    open(o -> o.voters(3));
    flipBit("state/.*CURRENT");
    List<String> addresses = cluster.names().stream().map(cluster::address).toList();

    ReplicatedStore store =
        start(
            RaftStoreConfig.builder()
                .clusterName(cluster.any().cluster().name())
                .self("c", cluster.address("c"))
                .founders("a", "b", "c")
                .discover(() -> addresses)
                .voters(3)
                .dataDirectory(cluster.directory("c")));

    awaitRepaired(store);
    assertEqualHashes(store);
  }

  @Test
  @Tag("slow")
  void memberTableIsLost_andNoPeersAreConfigured_repairsOnceTheyAre() throws IOException {
    open(o -> o);
    flipBit("state/.*CURRENT");
    RaftStoreConfig.Builder alone =
        RaftStoreConfig.builder()
            .clusterName(cluster.any().cluster().name())
            .self("c", cluster.address("c"))
            .peers("c=" + cluster.address("c"))
            .dataDirectory(cluster.directory("c"));

    assertThatThrownBy(() -> start(alone)).isInstanceOf(CorruptionException.class);
    assertThat(cluster.directory("c").resolve("damaged")).doesNotExist();

    ReplicatedStore store = start(cluster.config("c").selfRepair(true));
    awaitRepaired(store);
    assertEqualHashes(store);
  }

  @Test
  void volumeIsRolledBackToAReplacedIncarnation_rejoins() throws IOException {
    open(o -> o);
    Path old = Files.move(cluster.directory("c"), root.resolve("old"));
    ReplicatedStore newer = cluster.start("c");
    await().atMost(TIMEOUT).until(() -> newer.status().role() == Role.FOLLOWER);
    newer.kv().put("price", "2000");
    cluster.stop("c");

    ReplicatedStore store = start(cluster.config("c").dataDirectory(old));

    awaitRepaired(store);
    assertEqualHashes(store);
    assertThat(old.resolve("damaged").resolve("IDENTITY")).exists();
  }

  @Test
  void replacedIncarnationStartsBesideItsSuccessor_staysStopped() throws IOException {
    open(o -> o);
    Path old = Files.move(cluster.directory("c"), root.resolve("old"));
    String elsewhere = "127.0.0.1:" + TcpCluster.freePorts(1).get(0);
    ReplicatedStore newer =
        start(
            cluster
                .config("c")
                .self("c", elsewhere)
                .peers("a=" + cluster.address("a"), "b=" + cluster.address("b"), "c=" + elsewhere));
    await().atMost(TIMEOUT).until(() -> newer.status().role() == Role.FOLLOWER);

    ReplicatedStore obsolete = start(cluster.config("c").dataDirectory(old));

    await().atMost(TIMEOUT).until(() -> obsolete.status().failure().isPresent());
    assertThat(obsolete.status().failure()).containsInstanceOf(MemberRemovedException.class);
    newer.kv().put("price", "2000");
    obsolete.close();
    newer.close();
    assertThatThrownBy(() -> start(cluster.config("c").dataDirectory(old)))
        .isInstanceOf(MemberRemovedException.class)
        .hasMessageContaining("now uses a newer one");
    assertThat(old.resolve("damaged")).doesNotExist();
  }

  @Test
  void selfRepairIsOff_failsToOpenAndNamesTheRemedy() throws IOException {
    open(o -> o);
    flipBit("IDENTITY");

    assertThatThrownBy(() -> start(cluster.config("c").selfRepair(false)))
        .isInstanceOf(CorruptionException.class)
        .hasMessageContainingAll("IDENTITY", "restart it with an empty one");

    assertThat(cluster.directory("c").resolve("damaged")).doesNotExist();
  }

  @Test
  void hashDiffersFromTheMajority_repairsItselfAndCorrectsItsViews() {
    open(o -> o.corruptionCheckInterval(Duration.ofMillis(500)));
    Path state = cluster.directory("c").resolve("state");
    try (OrderedStorage storage = RocksDbStorage.open(state, RocksDbOptions.DEFAULT);
        StorageBatch batch = storage.newBatch()) {
      byte[] key = LatestCodec.key(Bytes.utf8("price"));
      byte[] entry = storage.get(Table.INDEX, key);
      entry[entry.length - 1] = '1';
      batch.put(Table.INDEX, key, entry);
      storage.commit(batch);
      storage.flush();
    }

    ReplicatedStore store = start(cluster.config("c"));
    await()
        .ignoreException(UnavailableException.class)
        .until(() -> store.kv().get("price") != null);
    LiveView view = store.watch().view(KeyRange.single("price"));

    awaitRepaired(store);
    await()
        .ignoreExceptions()
        .until(() -> view.get("price").orElseThrow().value().utf8().equals("1000"));
    assertEqualHashes(store);
  }

  @Test
  @Tag("slow")
  void clusterIsRestored_itsLearnerStartsOver() {
    cluster = TcpCluster.open(root, 1, o -> o.electionTimeout(Duration.ofMillis(400)).voters(1));
    cluster.any().kv().put("price", "1000");
    RaftStoreConfig voter = cluster.config("a").dataDirectory(root.resolve("restored")).build();
    ReplicatedStore learner =
        start(
            RaftStoreConfig.builder()
                .clusterName(voter.clusterName())
                .self("reader", "127.0.0.1:" + TcpCluster.freePorts(1).get(0))
                .join("a=" + cluster.address("a"))
                .electionTimeout(voter.electionTimeout())
                .voters(1)
                .neverVotes()
                .dataDirectory(root.resolve("reader")));
    learner.cluster().awaitReady(TIMEOUT);
    cluster.any().maintenance().backup(root.resolve("backup"));
    cluster.stop("a");
    RaftRecovery.restore(voter, root.resolve("backup"));

    start(cluster.config("a").dataDirectory(voter.dataDirectory())).kv().put("price", "2000");

    await().atMost(TIMEOUT).until(() -> learner.monitoring().repairs() == 1);
    assertThat(learner.kv().get("price").utf8()).isEqualTo("2000");
  }

  @Test
  @Tag("slow")
  void eachKindOfFileIsDamagedUnderLoad_endsHealthyAndLosesNoWrite() throws IOException {
    open(o -> o.snapshotEntries(100).corruptionCheckInterval(Duration.ofSeconds(1)));
    AtomicBoolean isOver = new AtomicBoolean();
    AtomicInteger acknowledged = new AtomicInteger();
    CompletableFuture<Void> load =
        CompletableFuture.runAsync(
            () -> write(acknowledged, isOver), task -> new Thread(task).start());
    ReplicatedStore store = start(cluster.config("c"));
    List<Harm> harms =
        List.of(
            () -> flipBit("IDENTITY"),
            () -> flipBit("meta/vote"),
            () -> flipBit("log/MANIFEST.*"),
            () -> DurableFiles.deleteTree(cluster.directory("c").resolve("log")),
            () -> flipBit("state/.*sst"),
            () -> flipBit("state/.*CURRENT"),
            () -> flipBit("snapshot/snapshot_.*meta"));
    try {
      for (Harm harm : harms) {
        ReplicatedStore running = store;
        await().atMost(TIMEOUT).until(() -> hasSnapshot(running));
        store.close();
        harm.apply();
        store = start(cluster.config("c"));
        awaitRepaired(store);
      }
    } finally {
      isOver.set(true);
      load.join();
    }

    assertThat(store.kv().range(KeyRange.prefix("/load/")).count()).isEqualTo(acknowledged.get());
    assertEqualHashes(store);
  }

  private interface Harm {
    void apply() throws IOException;
  }

  private static boolean hasSnapshot(ReplicatedStore store) {
    return store.metrics().snapshots().made() + store.metrics().snapshots().installed() > 0;
  }

  private void write(AtomicInteger acknowledged, AtomicBoolean isOver) {
    boolean isSettled = true;
    while (!isSettled || !isOver.get()) {
      try {
        cluster.get("a").kv().put("/load/" + acknowledged.get(), "v");
        acknowledged.incrementAndGet();
        isSettled = true;
      } catch (UnavailableException | IndeterminateException e) {
        isSettled = false;
      }
      LockSupport.parkNanos(Duration.ofMillis(2).toNanos());
    }
  }
}
