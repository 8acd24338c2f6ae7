package io.replistore.raft.internal.io.jraft.commit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.error.CorruptionException;
import io.replistore.raft.internal.io.jraft.AppliedEntry;
import io.replistore.raft.internal.io.jraft.Divergence;
import io.replistore.raft.internal.io.jraft.NodeProgress;
import io.replistore.raft.shaded.alipay.sofa.jraft.FSMCaller;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.BallotBox;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogManager;
import io.replistore.raft.shaded.protobuf.ByteString;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A log is written as its entries, each a term and a payload: "1a 2b". The follower is in term 3,
 * and has applied index 3 with term 3.
 */
class HistoryGuardTest {
  private static final String OWN = "1a 2b 3c 3d";
  private static final AppliedEntry APPLIED = new AppliedEntry(3, 3);

  private final List<CorruptionException> failures = new ArrayList<>();

  private static List<LogEntry> entries(String log) {
    List<LogEntry> entries = new ArrayList<>();
    for (String text : log.split(" ", -1)) {
      LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
      entry.setId(new LogId(entries.size() + 1, text.charAt(0) - '0'));
      entry.setData(ByteBuffer.wrap(text.getBytes(UTF_8)));
      entries.add(entry);
    }
    return entries;
  }

  private static <T> T fake(Class<T> type, InvocationHandler calls) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }

  private HistoryGuard guard(String log, long committed) {
    List<LogEntry> entries = entries(log);
    InvocationHandler reads =
        (proxy, method, args) -> {
          if (method.getName().equals("getLastLogIndex")) {
            return (long) entries.size();
          }
          int index = ((Long) args[0]).intValue();
          LogEntry entry = index < 1 || index > entries.size() ? null : entries.get(index - 1);
          if (method.getName().equals("getEntry")) {
            return entry;
          }
          return entry == null ? 0L : entry.getId().getTerm();
        };
    BallotBox ballots =
        new BallotBox() {
          @Override
          public long getLastCommittedIndex() {
            return committed;
          }
        };
    NodeProgress parts =
        new NodeProgress(ballots, fake(FSMCaller.class, reads), fake(LogManager.class, reads));
    return new HistoryGuard(() -> APPLIED, parts, () -> 3, failures::add);
  }

  /** What a leader with {@code log} sends after {@code previous}: the rest, or else a probe. */
  private AppendEntriesRequest append(long term, String log, int previous) throws IOException {
    List<LogEntry> entries = entries(log);
    AppendEntriesRequest.Builder request =
        AppendEntriesRequest.newBuilder()
            .setGroupId("test")
            .setServerId("a:1")
            .setPeerId("b:1")
            .setTerm(term)
            .setPrevLogIndex(previous)
            .setPrevLogTerm(previous == 0 ? 0 : entries.get(previous - 1).getId().getTerm())
            .setCommittedIndex(entries.size())
            .setData(ByteString.EMPTY);
    for (LogEntry entry : entries.subList(previous, entries.size())) {
      request.addEntries(
          EntryMeta.newBuilder()
              .setType(entry.getType())
              .setTerm(entry.getId().getTerm())
              .setChecksum(entry.checksum()));
    }
    return AppendEntriesRequest.parseFrom(
        guard(log, 0).withChecksum(request.build()).toByteArray());
  }

  @ParameterizedTest
  @CsvSource({
    "3, 1a 2b 3c 3d 3e, 4",
    "3, 1a 2b 3c 3d 3e, 0",
    "3, 1a 2b 3c 3d, 4",
    "4, 1a 2b 3c 4x, 3", // replaces an uncommitted entry
    "2, 1a 2b 2x 2y, 2", // a deposed leader, which the node rejects itself
  })
  void admits_sameHistory_passes(long term, String log, int previous) throws IOException {
    assertThat(guard(OWN, 0).admits(append(term, log, previous))).isTrue();
    assertThat(failures).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "4, 1a 2b 4x, 2, term 4 at index 3",
    "4, 1a 4x, 1, term 4 at index 2",
    "4, 1a 2b 2x 2y, 4, term 2 at index 4",
    "3, 1a 3x, 1, committed entry with term 2",
    "3, 1a 2b 3x, 2, different entry at index 3",
    "3, 1a 2b 3x 3y, 4, different entry at index 4",
  })
  void admits_otherHistory_stopsOnceAndPermanently(
      long term, String log, int previous, String evidence) throws IOException {
    HistoryGuard guard = guard(OWN, 0);

    assertThat(guard.admits(append(term, log, previous))).isFalse();
    assertThat(guard.admits(append(term, log, previous))).isFalse();
    assertThat(guard.admits(append(3, OWN, 4))).isFalse();

    assertThat(failures).singleElement().matches(Divergence::isCauseOf);
    assertThat(failures.get(0)).hasMessageContainingAll(evidence, "with an empty one");
  }

  @Test
  void admits_replacesACommittedEntryThatIsNotAppliedYet_stops() throws IOException {
    assertThat(guard(OWN, 4).admits(append(4, "1a 2b 3c 4x", 3))).isFalse();
  }

  @Test
  void admits_crashLeftReplacedEntriesInTheLog_letsTheLeaderTruncateThem() throws IOException {
    assertThat(guard("1a 1x 1y", 1).admits(append(3, OWN, 1))).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"2,2,true", "3,3,true", "9,4,true", "2,1,false", "2,4,false", "9,2,false"})
  void admits_snapshot_dependsOnItsTerm(long index, long term, boolean isAdmitted) {
    InstallSnapshotRequest request =
        InstallSnapshotRequest.newBuilder()
            .setTerm(4)
            .setMeta(
                SnapshotMeta.newBuilder().setLastIncludedIndex(index).setLastIncludedTerm(term))
            .buildPartial();

    assertThat(guard(OWN, 0).admits(request)).isEqualTo(isAdmitted);
  }

  @Test
  void admits_shorterLog_letsAReadIndexDecide() throws IOException {
    HistoryGuard guard = guard(OWN, 0);
    AtomicInteger requested = new AtomicInteger();
    guard.whenLeaderIsBehind(requested::incrementAndGet);

    assertThat(guard.admits(append(3, "1a 2b", 2))).isTrue();
    assertThat(requested).hasValue(1);
    assertThat(guard.admitsReadIndex(3, APPLIED)).isTrue();
    assertThat(guard.admitsReadIndex(2, APPLIED)).isFalse();
    assertThat(failures.get(0)).hasMessageContaining("commit index is 2");
  }
}
