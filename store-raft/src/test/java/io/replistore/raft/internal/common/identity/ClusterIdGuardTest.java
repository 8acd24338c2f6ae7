package io.replistore.raft.internal.common.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.CorruptionException;
import io.replistore.raft.internal.common.extensions.RaftExtensions;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.io.memory.MemoryDisk;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import io.replistore.raft.shaded.protobuf.InvalidProtocolBufferException;
import io.replistore.raft.shaded.protobuf.Message;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterIdGuardTest {
  private static final long NEW = 0x7c0e_0000_0000_0001L;
  private static final long OTHER = 0x11;
  private static final long UPGRADED = 0x20;

  private final MemoryDisk disk = new MemoryDisk(Path.of("unused"));

  /** The terms of the entries from 1 on. */
  private final List<Long> terms = new ArrayList<>();

  private int handled;

  private final class FakeLog implements ClusterIdGuard.Log {
    @Override
    public long base() {
      return 0;
    }

    @Override
    public long lastIndex() {
      return terms.size();
    }

    @Override
    public long termOf(long index) {
      return index < 1 || index > terms.size() ? 0 : terms.get((int) index - 1);
    }

    @Override
    public long currentTerm() {
      return 3;
    }
  }

  private ClusterIdGuard open(boolean isFounder) {
    ClusterIdGuard guard = new ClusterIdGuard(disk);
    guard.onLoaded(new FakeLog(), isFounder);
    return guard;
  }

  private boolean admits(ClusterIdGuard guard, Message request, long clusterId) {
    int before = handled;
    try {
      byte[] bytes = RaftExtensions.encode(request, clusterId);
      Message received = request.getParserForType().parseFrom(bytes);
      assertThat(guard.admit(received, () -> handled++).isEmpty()).isEqualTo(handled > before);
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
    return handled > before;
  }

  private static Message vote() {
    return RequestVoteRequest.newBuilder()
        .setGroupId("c")
        .setServerId("a:1")
        .setPeerId("b:1")
        .setTerm(3)
        .setLastLogTerm(1)
        .setLastLogIndex(1)
        .setPreVote(true)
        .build();
  }

  private static Message append(long previous, long previousTerm, long... entries) {
    AppendEntriesRequest.Builder request =
        AppendEntriesRequest.newBuilder()
            .setGroupId("c")
            .setServerId("a:1")
            .setPeerId("b:1")
            .setTerm(3)
            .setPrevLogIndex(previous)
            .setPrevLogTerm(previousTerm)
            .setCommittedIndex(0);
    for (long term : entries) {
      request.addEntries(
          EntryMeta.newBuilder().setTerm(term).setType(EntryType.ENTRY_TYPE_DATA).setDataLen(0));
    }
    return request.build();
  }

  @Test
  void certain_admitsOnlyItsOwnClusterId_alsoAfterReopening() {
    open(true).onCommitted(NEW);

    ClusterIdGuard guard = open(true);
    assertThat(guard.own()).isEqualTo(new ClusterId(NEW, true));
    for (Message request : List.of(vote(), append(0, 0, 1))) {
      assertThat(admits(guard, request, NEW)).isTrue();
      assertThat(admits(guard, request, OTHER)).isFalse();
      assertThat(admits(guard, request, 0)).isFalse();
    }
    assertThatThrownBy(() -> guard.onCommitted(OTHER)).isInstanceOf(CorruptionException.class);
  }

  @Test
  void empty_adoptsTheSendersClusterId_beforeStoringEntries() {
    ClusterIdGuard guard = open(true);
    long offered = guard.own().id();
    assertThat(ClusterId.isOfNewCluster(offered)).isTrue();

    assertThat(admits(guard, vote(), NEW)).isTrue();
    assertThat(admits(guard, append(7, 2), NEW)).isTrue();
    assertThat(guard.own().id()).isEqualTo(offered);

    assertThat(guard.admit(tagged(append(0, 0, 1)), () -> assertStored(NEW))).isEmpty();
  }

  private static Message tagged(Message request) {
    try {
      return request.getParserForType().parseFrom(RaftExtensions.encode(request, NEW));
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  private void assertStored(long id) {
    assertThat(disk.clusterId()).isEqualTo(new ClusterId(id, false));
  }

  @Test
  void entriesOfALostFirstLeader_areOverwritten_butNeverMatched() {
    ClusterIdGuard guard = open(true);
    long lost = guard.own().id();
    terms.addAll(List.of(1L, 1L));

    assertThat(admits(guard, append(2, 1, 1), NEW)).isFalse();
    assertThat(admits(guard, append(0, 0, 1, 1, 1), NEW)).isFalse();
    assertThat(guard.own().id()).isEqualTo(lost);

    assertThat(admits(guard, append(0, 0, 2, 2), NEW)).isTrue();
    assertStored(NEW);
  }

  @Test
  void dataOfAnOlderRelease_joinsItsUpgradedCluster_butNotANewOne() {
    terms.addAll(List.of(1L, 1L));
    ClusterIdGuard guard = open(true);
    assertThat(guard.own()).isEqualTo(ClusterId.NONE);

    assertThat(admits(guard, append(2, 1, 3), 0)).isTrue();
    for (Message request : List.of(vote(), append(2, 1, 3), append(0, 0, 3))) {
      assertThat(admits(guard, request, NEW)).isFalse();
    }
    assertThat(admits(guard, append(2, 1, 3), UPGRADED)).isTrue();
    assertStored(UPGRADED);
    assertThat(guard.offer()).isEqualTo(UPGRADED);
  }

  /** The member has stopped before it learned whether the migration was committed. */
  @Test
  void dataOfAnOlderRelease_withAnUncommittedId_stillRejectsANewCluster() {
    terms.addAll(List.of(1L, 1L));
    long offered = open(true).offer();

    ClusterIdGuard guard = open(true);
    for (Message request : List.of(vote(), append(2, 1, 3), append(0, 0, 3))) {
      assertThat(admits(guard, request, NEW)).isFalse();
    }
    assertStored(offered);
    assertThat(admits(guard, append(2, 1, 3), UPGRADED)).as("the next leader's offer").isTrue();
  }

  /** Members of different releases read these bytes: changing them changes the protocol. */
  @Test
  void encode_matchesTheProtocolBytes() {
    byte[] plain = vote().toByteArray();
    assertThat(HexFormat.of().formatHex(RaftExtensions.encode(vote(), NEW)))
        .isEqualTo(HexFormat.of().formatHex(plain) + "c13e" + "0100000000000e7c");
    assertThat(RaftExtensions.encode(vote(), 0)).isEqualTo(plain);

    MessageHeader header = new MessageHeader(new ClusterId(NEW, true), true, 1, 0);
    byte[] bytes = header.before(new byte[] {5});
    assertThat(HexFormat.of().formatHex(bytes))
        .isEqualTo("01c7" + "7c0e000000000001" + "00000001" + "0000000000000000" + "05");
    assertThat(MessageHeader.of(bytes)).isEqualTo(header);
    bytes[0] = 2;
    assertThatThrownBy(() -> MessageHeader.of(bytes)).hasMessageContaining("newer release");
  }

  @Test
  void isOutsider_dependsOnIncompatibleData() {
    MessageHeader bootstrapped = new MessageHeader(new ClusterId(NEW, true), true, 1, 0);
    MessageHeader upgraded = new MessageHeader(new ClusterId(UPGRADED, true), true, 1, 0);
    MessageHeader older = new MessageHeader(ClusterId.NONE, true, 1, 0);
    MessageHeader migrating = new MessageHeader(new ClusterId(UPGRADED + 2, false), true, 1, 0);
    MessageHeader empty = new MessageHeader(new ClusterId(OTHER, false), false, 1, 0);

    assertThat(bootstrapped.isOtherClusterThan(upgraded)).isTrue();
    assertThat(bootstrapped.isOtherClusterThan(older)).isTrue();
    assertThat(older.isOtherClusterThan(bootstrapped)).isTrue();
    assertThat(bootstrapped.isOtherClusterThan(bootstrapped)).isFalse();
    assertThat(bootstrapped.isOtherClusterThan(empty)).isFalse();
    assertThat(upgraded.isOtherClusterThan(older)).isFalse();
    assertThat(bootstrapped.isOtherClusterThan(migrating)).isTrue();
    assertThat(upgraded.isOtherClusterThan(migrating)).isFalse();
  }
}
