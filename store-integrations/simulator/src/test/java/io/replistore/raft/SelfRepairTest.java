package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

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
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.ClusterExtensions;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicStart;
import io.replistore.api.view.LiveView;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.NeedsProcesses;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.simulator.Simulated;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Member c has damaged data, and replaces it without an operator. */
@Simulated(seeds = 1)
@NeedsProcesses
@ParameterizedClass
@EnumSource(LeftSetOption.class)
class SelfRepairTest extends SelfRepairFixture {
  @Parameter LeftSetOption option;

  @Override
  LeftSetOption leftSet() {
    return option;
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
    ClusterExtensions.of(store.cluster()).setAttribute("url", "here");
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
    assertThat(ClusterExtensions.of(cluster.any().cluster()).attributes(MemberId.of("c")))
        .containsEntry("url", "here");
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

  @ParameterizedTest
  @ValueSource(strings = {"garbage", "a repair is moving this member's files\n"})
  void identityIsUnreadableOrARepairWasKilled_repairsItself(String identity) throws IOException {
    open(o -> o);
    Files.writeString(largest("IDENTITY"), identity);

    ReplicatedStore store = start(cluster.config("c"));

    awaitRepaired(store);
    assertEqualHashes(store);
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
                .initialMembers("a", "b", "c")
                .discover(() -> addresses)
                .voters(3)
                .dataDirectory(cluster.directory("c")));

    awaitRepaired(store);
    assertEqualHashes(store);
  }

  @Test
  void onlyTheIdentityIsLeft_andAllConfiguredPeersAreRetired_repairsThroughTheLeader()
      throws IOException {
    open(o -> o);
    for (String part : List.of("log", "meta", "snapshot", "state")) {
      DurableFiles.deleteTree(cluster.directory("c").resolve(part));
    }

    ReplicatedStore store =
        start(
            RaftStoreConfig.builder()
                .clusterName(cluster.any().cluster().name())
                .self("c", cluster.address("c"))
                .peers("c=" + cluster.address("c"), "x=127.0.0.1:1", "y=127.0.0.1:2")
                .dataDirectory(cluster.directory("c")));

    awaitRepaired(store);
    assertEqualHashes(store);
  }

  @Test
  void memberTableIsLost_andNoPeersAreConfigured_repairsOnceTheyAre() throws IOException {
    open(o -> o);
    flipBit("state/.*CURRENT");
    RaftStoreConfig.Builder alone =
        RaftStoreConfig.builder()
            .clusterName(cluster.any().cluster().name())
            .self("c", cluster.address("c"))
            .peers("c=" + cluster.address("c"))
            .dataDirectory(cluster.directory("c"));

    assertThatThrownBy(() -> start(alone))
        .isInstanceOf(CorruptionException.class)
        .hasMessageContainingAll("all of them in peers", "Do not just empty its data directory")
        .hasMessageNotContaining("with an empty one");
    assertThat(cluster.directory("c").resolve("damaged")).doesNotExist();

    ReplicatedStore store = start(cluster.config("c").selfRepair(true));
    awaitRepaired(store);
    assertEqualHashes(store);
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
  void fourthDamageWithinAnHour_isNotRepaired_despiteRestarts() throws IOException {
    open(o -> o);
    for (int i = 0; i < 3; i++) {
      flipBit("state/.*CURRENT");
      try (ReplicatedStore store = start(cluster.config("c"))) {
        awaitRepaired(store);
        assertThat(store.status().alarms()).isEmpty();
      }
    }
    flipBit("state/.*CURRENT");

    assertThatThrownBy(() -> start(cluster.config("c")))
        .isInstanceOf(CorruptionException.class)
        .hasMessageContainingAll("3 repairs per hour", "REPAIRS");

    Files.delete(largest("REPAIRS"));
    awaitRepaired(start(cluster.config("c")));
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
    assertThat(learner.cluster().localHealth().reason()).contains("1-revision-2 (revision 2)");
  }
}
