package io.replistore.raft.internal.common.peers;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.MessageHeader;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ListedClustersTest {
  private static final MemberId SELF = MemberId.of("a");
  private static final long OURS = 7;
  private static final long OTHER = 9;

  private final Members members =
      new Members(
          "test", SELF, Map.of(SELF, "a:1", MemberId.of("b"), "b:1", MemberId.of("c"), "c:1"));
  private final Map<String, CompletableFuture<Optional<MessageHeader>>> responses = new HashMap<>();
  private MessageHeader own = header(0, false, 42);
  private final ListedClusters listed = listed(members, false);

  private ListedClusters listed(Members configured, boolean discovers) {
    return new ListedClusters(
        configured,
        discovers,
        () -> own,
        address -> responses.getOrDefault(address, failedFuture(new IOException("refused"))),
        new ManualTicker());
  }

  private static MessageHeader header(long id, boolean hasEntries, int incarnation) {
    return new MessageHeader(new ClusterId(id, false), hasEntries, incarnation, 0);
  }

  private void run(String address, MessageHeader header) {
    responses.put(address, completedFuture(Optional.of(header)));
  }

  @Test
  void incarnation_isShownOnlyToAListedCluster_andToEmptyMembers() {
    MessageHeader leader = header(OURS, true, 1);
    assertThat(listed.headerFor(leader).incarnation()).isZero();

    listed.probes().getFirst().onHeader().accept(leader);

    assertThat(listed.headerFor(leader).incarnation()).isEqualTo(42);
    assertThat(listed.headerFor(header(OTHER, true, 1)).incarnation()).isZero();
    assertThat(listed.headerFor(header(0, false, 0)).incarnation()).isEqualTo(42);
  }

  @Test
  void firstElection_findsTheCandidatesId_withoutWaitingForASilentPeer() {
    own = header(3, false, 1);
    responses.put("b:1", new CompletableFuture<>());
    run("c:1", header(OURS, false, 1));

    assertThat(listed.lookFor(OURS)).isCompletedWithValue(true);
  }

  @Test
  void uncommittedEntries_areNotReplacedByAnUnlistedCluster() {
    own = header(3, true, 1);
    run("b:1", header(OURS, true, 1));

    assertThat(listed.lookFor(OTHER)).isCompletedWithValue(false);
    assertThat(listed.accepts(OURS)).isTrue();
  }

  @Test
  void clusterWithoutId_isAcceptedOnceItsDataIsSeen() {
    run("b:1", header(0, false, 1));
    assertThat(listed.lookFor(0)).isCompletedWithValue(false);

    run("b:1", header(0, true, 1));
    assertThat(listed.lookFor(0)).isCompletedWithValue(true);
  }

  @Test
  void rejectedRelease_countsAsNoCluster() {
    responses.put("b:1", completedFuture(Optional.empty()));
    run("c:1", header(0, false, 0));

    assertThat(listed.lookFor(0)).isCompletedWithValue(false);
  }

  @Test
  void dataWithoutId_acceptsTheIdThatItsLeaderAssigns() {
    own = header(0, true, 1);

    assertThat(listed.accepts(8)).isTrue();
  }

  @Test
  void memberThatListsOnlyItself_acceptsAnyCaller_unlessItMayDiscoverOthers() {
    Members sole = new Members("test", SELF, Map.of(SELF, "a:1"));
    assertThat(listed(sole, false).accepts(OTHER)).isTrue();
    assertThat(listed(sole, true).accepts(OTHER)).isFalse();

    sole.addresses().onDiscovered(List.of("a:1"));
    assertThat(listed(sole, true).accepts(OTHER)).isTrue();

    sole.addresses().onDiscovered(List.of("a:1", "d:1"));
    run("d:1", header(OURS, true, 1));
    assertThat(listed(sole, true).lookFor(OTHER)).isCompletedWithValue(false);
    assertThat(listed(sole, true).lookFor(OURS)).isCompletedWithValue(true);
  }
}
