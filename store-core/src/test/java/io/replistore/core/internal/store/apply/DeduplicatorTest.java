package io.replistore.core.internal.store.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.core.internal.store.mvcc.FailingStorage;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A command that appears in the log several times is executed once. */
class DeduplicatorTest {
  private static final long MIB = 1 << 20;
  private static final long SESSION = -9;
  private static final int OUTCOMES_MAX = 4;

  @TempDir Path directory;

  private static RequestId requestId(long sequence, long afterIndex) {
    return new RequestId(SESSION, sequence, afterIndex);
  }

  private static Command put(String key, String value) {
    return new Command.Put((Op.Put) Op.put(key, value), 0);
  }

  private static Outcome apply(OneMember member, Command command, RequestId requestId) {
    return apply(member, command, requestId, true);
  }

  private static Outcome apply(
      OneMember member, Command command, RequestId requestId, boolean awaited) {
    long index = member.machine.appliedIndex() + 1;
    // Each entry has its own term, so a response's term identifies the entry.
    return member
        .machine
        .apply(List.of(new LogEntry(index, index, command, requestId, awaited)))
        .get(0);
  }

  static Stream<Command> commandsReturningKeys() {
    Op.Put withPrevious =
        new Op.Put(Bytes.utf8("a"), Bytes.utf8("2"), PutOptions.DEFAULT.withPrevious());
    Op.Delete delete = new Op.Delete(KeyRange.all(), DeleteOptions.DEFAULT.withPrevious());
    Op all = Op.range(KeyRange.all());
    TxnRequest txn =
        TxnRequest.when(Compare.value("a").isEqualTo("1"))
            .then(all, withPrevious, Op.put("new", "x"), all)
            .orElse(Op.put("else", "x"));
    return Stream.of(
        new Command.Put(withPrevious, 0),
        new Command.Put(new Op.Put(Bytes.utf8("a"), null, PutOptions.DEFAULT.withPrevious()), 0),
        new Command.Delete(delete, MIB),
        new Command.Delete(new Op.Delete(KeyRange.all(), DeleteOptions.DEFAULT), MIB),
        new Command.Delete(new Op.Delete(KeyRange.single("none"), DeleteOptions.DEFAULT), MIB),
        new Command.Txn(txn, MIB, 0),
        new Command.Txn(
            TxnRequest.when().then(Op.nested(txn), Op.delete(KeyRange.single("b"), o -> o)),
            MIB,
            0),
        new Command.Txn(
            TxnRequest.when(Compare.version("z").isEqualTo(9)).then(Op.put("z", "z")), MIB, 0));
  }

  static Stream<Command> commandsReturningNoKeys() {
    return Stream.of(
        put("a", "2"),
        new Command.Compact(2),
        new Command.LeaseGrant(LeaseId.of(7), 5_000, 0),
        new Command.LeaseRevoke(LeaseId.of(5)));
  }

  /** Commands that a store with the keys a and b and the lease 5 rejects. */
  static Stream<Command> rejectedCommands() {
    Op.Put keeps = new Op.Put(Bytes.utf8("none"), null, PutOptions.DEFAULT);
    Op.Delete delete = new Op.Delete(KeyRange.all(), DeleteOptions.DEFAULT.withPrevious());
    return Stream.of(
        new Command.Put(keeps, 0),
        new Command.Txn(TxnRequest.when().then(Op.put("c", "c"), keeps), MIB, 0),
        new Command.Put(
            new Op.Put(Bytes.utf8("a"), Bytes.utf8("2"), PutOptions.DEFAULT.lease(LeaseId.of(6))),
            0),
        new Command.Put((Op.Put) Op.put("a", "2"), 10),
        new Command.LeaseGrant(LeaseId.of(5), 5_000, 0),
        new Command.LeaseRevoke(LeaseId.of(6)),
        new Command.Compact(100),
        new Command.Compact(0),
        new Command.Delete(delete, 1));
  }

  @ParameterizedTest
  @MethodSource({"commandsReturningKeys", "commandsReturningNoKeys", "rejectedCommands"})
  void apply_secondCopyLater_changesNothingAndHasTheFirstOutcome(Command command) {
    try (OneMember member = new OneMember(new InMemoryStorage())) {
      fill(member);
      Outcome first = apply(member, command, requestId(3, 1));
      changeEverything(member);
      var before = member.meta();

      Outcome second = apply(member, command, requestId(3, 1));

      assertThat(second).hasSameClassAs(first).hasToString(first.toString());
      assertThat(member.meta()).isEqualTo(before);
    }
  }

  private static void fill(OneMember member) {
    member.apply(put("a", "1"));
    member.apply(put("b", "x".repeat(3_000)));
    member.apply(new Command.LeaseGrant(LeaseId.of(5), 5_000, 0));
    member.apply(new Command.Compact(1));
  }

  private static void changeEverything(OneMember member) {
    member.apply(put("a", "3"));
    member.apply(put("none", "n"));
    member.apply(new Command.LeaseGrant(LeaseId.of(6), 5_000, 0));
    member.apply(new Command.LeaseRevoke(LeaseId.of(5)));
    member.apply(put("b", "3"));
  }

  @Test
  void apply_bothCopiesInOneBatch_theSecondSeesTheFirst() {
    try (OneMember member = new OneMember(new InMemoryStorage())) {
      Command put =
          new Command.Put(
              new Op.Put(Bytes.utf8("a"), Bytes.utf8("1"), PutOptions.DEFAULT.withPrevious()), 0);
      List<Outcome> outcomes =
          member.machine.apply(
              List.of(
                  new LogEntry(1, 1, put("a", "0"), requestId(0, 0), true),
                  new LogEntry(2, 1, put, requestId(1, 0), true),
                  new LogEntry(3, 2, put, requestId(1, 0), true),
                  new LogEntry(4, 2, put, requestId(1, 0), false)));

      assertThat(outcomes.get(2)).isEqualTo(outcomes.get(1));
      PutResult result = (PutResult) ((Outcome.Done) outcomes.get(2)).result();
      assertThat(result.previous().valueUtf8()).isEqualTo("0");
      assertThat(outcomes.get(3))
          .isEqualTo(new Outcome.Done(new Outcome.Acknowledged(result.header())));
      assertThat(member.store.revision()).isEqualTo(3);
    }
  }

  @Test
  void apply_firstCopyNotAwaited_theSecondHasTheResponse() {
    try (OneMember member = new OneMember(new InMemoryStorage())) {
      member.apply(put("a", "0"));
      Command delete =
          new Command.Delete(
              new Op.Delete(KeyRange.all(), DeleteOptions.DEFAULT.withPrevious()), MIB);
      apply(member, delete, requestId(1, 1), false);

      assertThat(apply(member, delete, requestId(1, 1)).toString())
          .contains("deleted=1", "revision=3", "term=2", "value=0");
    }
  }

  @Test
  void apply_sameSequenceOfAnotherSession_isAnotherCommand() {
    try (OneMember member = new OneMember(new InMemoryStorage())) {
      apply(member, put("a", "1"), new RequestId(1, 7, 0));
      apply(member, put("a", "1"), new RequestId(2, 7, 0));
      apply(member, put("a", "1"), new RequestId(1, 8, 0));

      assertThat(member.store.revision()).isEqualTo(4);
    }
  }

  @Test
  void apply_responseCompactedSince_reportsThatItWasExecutedAndItsRevision() {
    try (OneMember member = new OneMember(new InMemoryStorage())) {
      member.apply(put("a", "0"));
      Command delete =
          new Command.Delete(new Op.Delete(KeyRange.all(), DeleteOptions.DEFAULT), MIB);
      apply(member, delete, requestId(1, 0));
      member.apply(new Command.Compact(3));

      assertThat(apply(member, delete, requestId(1, 0)))
          .isInstanceOfSatisfying(
              Outcome.ResponseLost.class,
              lost -> assertThat(lost.header().revision().value()).isEqualTo(3));
      assertThat(member.store.revision()).isEqualTo(3);
    }
  }

  @Test
  void apply_reasonCompactedSince_isStillARejection() {
    try (OneMember member = new OneMember(new InMemoryStorage())) {
      Command keeps = new Command.Put(new Op.Put(Bytes.utf8("none"), null, PutOptions.DEFAULT), 0);
      apply(member, keeps, requestId(1, 0));
      member.apply(put("a", "0"));
      member.apply(new Command.Compact(2));

      assertThat(apply(member, keeps, requestId(1, 0)))
          .isInstanceOfSatisfying(
              Outcome.Rejected.class,
              r -> assertThat(r.reason()).isInstanceOf(UnavailableException.class));
    }
  }

  @Test
  void apply_copyOfAForgottenCommand_isNotExecuted() {
    try (OneMember member = new OneMember(new InMemoryStorage(), OUTCOMES_MAX)) {
      for (int i = 0; i <= OUTCOMES_MAX; i++) {
        apply(member, put("k" + i, "v"), requestId(i, i));
      }
      long revision = member.store.revision();

      assertThat(apply(member, put("k0", "v"), requestId(0, 0)))
          .isEqualTo(new Outcome.Forgotten(6));
      assertThat(apply(member, put("k1", "v"), requestId(1, 1))).isInstanceOf(Outcome.Done.class);
      assertThat(member.store.revision()).isEqualTo(revision);
    }
  }

  @Test
  void apply_newCommandOlderThanTheWindow_isNotExecutedUntilRecreated() {
    try (OneMember member = new OneMember(new InMemoryStorage(), OUTCOMES_MAX)) {
      for (int i = 0; i <= OUTCOMES_MAX; i++) {
        apply(member, put("k" + i, "v"), requestId(i, i));
      }
      // The outcome of entry 1 is forgotten, so it is unknown whether that entry was a copy.
      assertThat(apply(member, put("n", "v"), requestId(99, 0)))
          .isEqualTo(new Outcome.Forgotten(6));
      assertThat(apply(member, put("n", "v"), requestId(99, 1))).isInstanceOf(Outcome.Done.class);
      assertThat(member.store.revision()).isEqualTo(2 + OUTCOMES_MAX + 1);
    }
  }

  @Test
  void apply_copyThatClaimsToPrecedeItself_isNotExecuted() {
    try (OneMember member = new OneMember(new InMemoryStorage())) {
      assertThat(apply(member, put("a", "1"), requestId(1, 1))).isEqualTo(new Outcome.Forgotten(1));
      assertThat(apply(member, put("a", "1"), requestId(1, Long.MAX_VALUE)))
          .isEqualTo(new Outcome.Forgotten(2));
      assertThat(member.store.revision()).isEqualTo(1);
    }
  }

  @Test
  void restart_remembersWhatWasFlushedWithTheData() {
    OrderedStorage storage = open("db");
    try (OneMember member = new OneMember(storage, OUTCOMES_MAX)) {
      for (int i = 0; i <= OUTCOMES_MAX; i++) {
        apply(member, put("k" + i, "v"), requestId(i, i));
      }
      member.machine.flush();
    }
    try (OneMember member = new OneMember(open("db"), OUTCOMES_MAX)) {
      assertRemembersAllButTheFirst(member);
    }
  }

  @Test
  void restart_rejectedAlone_isRememberedToo() {
    Command rejected =
        new Command.Delete(new Op.Delete(KeyRange.all(), DeleteOptions.DEFAULT.withPrevious()), 1);
    try (OneMember member = new OneMember(open("db"))) {
      member.apply(put("a", "1"));
      member.apply(put("b", "1"));
      apply(member, rejected, requestId(1, 1));
      member.machine.flush();
    }
    try (OneMember member = new OneMember(open("db"))) {
      assertThat(member.machine.appliedIndex()).isEqualTo(3);
      member.apply(
          new Command.Delete(new Op.Delete(KeyRange.single("a"), DeleteOptions.DEFAULT), 1));
      assertThat(apply(member, rejected, requestId(1, 1)))
          .isInstanceOfSatisfying(
              Outcome.Rejected.class,
              r -> assertThat(r.reason()).isInstanceOf(ResponseTooLargeException.class));
    }
  }

  @Test
  void snapshot_loadedByAnotherMember_transfersTheOutcomes() {
    try (OneMember member = new OneMember(new InMemoryStorage(), OUTCOMES_MAX);
        OneMember other = new OneMember(new InMemoryStorage(), OUTCOMES_MAX)) {
      apply(other, put("own", "v"), new RequestId(4, 4, 0));
      for (int i = 0; i <= OUTCOMES_MAX; i++) {
        apply(member, put("k" + i, "v"), requestId(i, i));
      }
      member.machine.saveSnapshot(directory.resolve("snapshot"));
      other.machine.loadSnapshot(directory.resolve("snapshot"));

      assertRemembersAllButTheFirst(other);
      assertThat(apply(other, put("own", "v"), new RequestId(4, 4, 1)))
          .as("what is not in the snapshot was never applied")
          .isInstanceOf(Outcome.Done.class);
      assertThat(other.store.revision()).isEqualTo(7);
    }
  }

  private static void assertRemembersAllButTheFirst(OneMember member) {
    long revision = member.store.revision();
    for (int i = 1; i <= OUTCOMES_MAX; i++) {
      assertThat(apply(member, put("k" + i, "v"), requestId(i, i)))
          .isInstanceOf(Outcome.Done.class);
    }
    assertThat(apply(member, put("k0", "v"), requestId(0, 0)))
        .isInstanceOf(Outcome.Forgotten.class);
    assertThat(member.store.revision()).isEqualTo(revision);
  }

  /**
   * One entry holds several commands, some of which force a commit of the earlier ones. The member
   * stops between two commits and receives the whole entry again.
   */
  @Test
  void apply_stopsWithinAnEntry_eachCommandOfItIsExecutedOnce() {
    Command.Delete deleteAll =
        new Command.Delete(new Op.Delete(KeyRange.prefix("a"), DeleteOptions.DEFAULT), MIB);
    List<LogEntry> entries =
        List.of(
            new LogEntry(1, 1, put("b", "0"), requestId(0, 0), true),
            new LogEntry(2, 1, put("a", "1"), requestId(1, 0), true),
            new LogEntry(2, 1, new Command.Compact(1), requestId(2, 0), true),
            new LogEntry(2, 1, deleteAll, requestId(3, 0), true),
            new LogEntry(
                2, 1, new Command.LeaseGrant(LeaseId.of(5), 5_000, 0), requestId(4, 0), true),
            new LogEntry(2, 1, new Command.LeaseRevoke(LeaseId.of(5)), requestId(5, 0), true),
            new LogEntry(2, 1, put("a", "2"), requestId(6, 0), true),
            new LogEntry(2, 1, deleteAll, requestId(3, 0), true),
            new LogEntry(3, 1, put("c", "1"), requestId(7, 0), true));
    try (OneMember whole = new OneMember(new InMemoryStorage())) {
      List<Outcome> outcomes = whole.machine.apply(entries);
      assertThat(outcomes.get(7)).isEqualTo(outcomes.get(3));
      for (int commits = 1; commits <= 2; commits++) {
        assertContinuesAfter(commits, entries, outcomes, whole);
      }
    }
  }

  private static void assertContinuesAfter(
      int commits, List<LogEntry> entries, List<Outcome> outcomes, OneMember whole) {
    FailingStorage storage = new FailingStorage(new InMemoryStorage());
    storage.failAfter(commits);
    try (OneMember member = new OneMember(storage)) {
      assertThatThrownBy(() -> member.machine.apply(entries))
          .isInstanceOf(CorruptionException.class);
    }
    storage.failAfter(Integer.MAX_VALUE);
    try (OneMember member = new OneMember(storage)) {
      assertThat(member.machine.appliedIndex()).as("entry 2 is not complete").isEqualTo(1);
      List<Outcome> again = member.machine.apply(entries.subList(1, entries.size()));

      assertThat(again).hasToString(outcomes.subList(1, outcomes.size()).toString());
      assertThat(member.meta()).isEqualTo(whole.meta());
      assertThat(member.hash()).isEqualTo(whole.hash());
    }
    try (OneMember member = new OneMember(storage)) {
      entries.forEach(entry -> apply(member, entry.command(), entry.requestId()));
      assertThat(member.store.revision())
          .as("all are remembered")
          .isEqualTo(whole.store.revision());
    }
  }

  @Test
  void apply_keyNotFound_reportsTheKeyAgain() {
    try (OneMember member = new OneMember(new InMemoryStorage())) {
      Command keeps = new Command.Put(new Op.Put(Bytes.utf8("none"), null, PutOptions.DEFAULT), 0);
      apply(member, keeps, requestId(1, 0));
      member.apply(put("none", "1"));

      Outcome.Rejected again = (Outcome.Rejected) apply(member, keeps, requestId(1, 0));
      assertThat(((KeyNotFoundException) again.reason()).key()).isEqualTo(Bytes.utf8("none"));
    }
  }

  private OrderedStorage open(String name) {
    return RocksDbStorage.open(directory.resolve(name), RocksDbOptions.DEFAULT);
  }
}
