package io.replistore.core.internal.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsManySeeds;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.codec.OutcomesCodec;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Random logs with duplicate commands at any distance, some sharing one entry. Members apply them
 * in different batches, and occasionally revert to their flushed state and reapply the rest.
 */
@NeedsManySeeds
class CopiesInTheLogTest {
  private static final int OUTCOMES_MAX = 40;
  private static final int COMMANDS = 400;
  private static final int BATCH_MAX = 60;

  @TempDir Path directory;

  /** A log as repeated leader changes would produce it. */
  private static List<LogEntry> log(Random random) {
    RandomCommands commands = new RandomCommands(random.nextLong(), 60_000);
    List<LogEntry> log = new ArrayList<>();
    List<LogEntry> seen = new ArrayList<>();
    long index = 0;
    boolean hasOrigin = false;
    // The revision that the commands expect need not be correct.
    for (int sequence = 0; sequence < COMMANDS; ) {
      // Some commands share an entry with their predecessor.
      boolean isJoined = hasOrigin && random.nextInt(3) == 0;
      index += isJoined ? 0 : 1;
      LogEntry entry;
      if (!seen.isEmpty() && random.nextInt(3) == 0) {
        int back = 1 + random.nextInt(random.nextInt(8) == 0 ? 300 : 30);
        LogEntry copy = seen.get(Math.max(0, seen.size() - back));
        entry = new LogEntry(index, 1 + index / 50, copy.command(), copy.requestId(), true);
      } else {
        long after = Math.max(0, index - 1 - random.nextInt(random.nextInt(8) == 0 ? 100 : 10));
        RequestId requestId = new RequestId(random.nextInt(3), sequence, after);
        Command command = commands.next(sequence / 2 + 1);
        entry =
            new LogEntry(
                index,
                1 + index / 50,
                command,
                !isJoined && random.nextInt(10) == 0 ? null : requestId,
                true);
        sequence++;
        if (entry.requestId() != null) {
          seen.add(entry);
        }
      }
      hasOrigin = entry.requestId() != null;
      log.add(entry);
    }
    return log;
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void apply_duplicatesAnywhere_eachIsExecutedOnceAndAllMembersAgree(long seed) {
    List<LogEntry> log = log(new Random(seed));
    List<String> outcomes = new ArrayList<>();
    OrderedStorage storage = new InMemoryStorage();
    try (OneMember single = new OneMember(storage, OUTCOMES_MAX);
        OneMember reference = new OneMember(new InMemoryStorage(), 100_000)) {
      applyOneByOne(single, reference, log, outcomes, "seed " + seed);
      single.machine.saveSnapshot(directory.resolve("snapshot"));
      long hash = single.hash();
      var meta = single.meta();
      List<String> remembered = remembered(storage);
      assertThat(remembered).hasSize(OUTCOMES_MAX);

      for (int member = 0; member < 3; member++) {
        String what = "seed " + seed + " member " + member;
        Random random = new Random(seed * 10 + member);
        OrderedStorage own =
            RocksDbStorage.open(directory.resolve("db" + member), RocksDbOptions.DEFAULT);
        try (OneMember other = new OneMember(own, OUTCOMES_MAX)) {
          applyInBatches(other, log, outcomes, random, what);
          other.machine.saveSnapshot(directory.resolve("snapshot" + member));
          assertThat(other.meta()).as(what).isEqualTo(meta);
          assertThat(other.hash()).as(what).isEqualTo(hash);
          assertThat(remembered(own)).as(what).isEqualTo(remembered);
        }
      }
    }
  }

  /**
   * Checks exactly-once execution against a member that receives only the executed entries, without
   * their origin.
   */
  private static void applyOneByOne(
      OneMember single,
      OneMember reference,
      List<LogEntry> log,
      List<String> outcomes,
      String what) {
    Map<RequestId, String> first = new HashMap<>();
    int retold = 0;
    int forgotten = 0;
    for (LogEntry entry : log) {
      String where = what + " entry " + entry;
      Outcome outcome = single.machine.apply(List.of(entry)).get(0);
      outcomes.add(outcome.toString());
      String original = entry.requestId() == null ? null : first.get(entry.requestId());
      if (outcome instanceof Outcome.Forgotten) {
        forgotten++;
        if (original == null) {
          first.put(entry.requestId(), outcome.toString());
        }
      } else if (original != null) {
        retold++;
        assertThat(original).as(where).doesNotStartWith("Forgotten");
        if (!(outcome instanceof Outcome.ResponseLost)
            && !outcome.toString().contains("no longer known")) {
          assertThat(outcome).as(where).hasToString(original);
        }
      } else {
        Outcome expected =
            reference
                .machine
                .apply(List.of(new LogEntry(entry.index(), entry.term(), entry.command(), true)))
                .get(0);
        assertThat(outcome).as(where).hasToString(expected.toString());
        if (entry.requestId() != null) {
          first.put(entry.requestId(), outcome.toString());
        }
      }
      assertThat(single.store.revision()).as(where).isEqualTo(reference.store.revision());
      assertThat(single.meta().size()).as(where).isEqualTo(reference.meta().size());
    }
    assertThat(single.hash()).as(what).isEqualTo(reference.hash());
    assertThat(retold).as(what).isGreaterThan(30);
    assertThat(forgotten).as(what).isGreaterThan(5);
  }

  private void applyInBatches(
      OneMember member, List<LogEntry> log, List<String> outcomes, Random random, String what) {
    long flushed = 0;
    Path disk = directory.resolve(what + " 0");
    member.store.checkpoint(disk);
    for (int at = 0; at < log.size(); ) {
      long last = log.get(Math.min(log.size() - 1, at + random.nextInt(BATCH_MAX))).index();
      int end = placeAfter(log, last);
      boolean awaited = random.nextBoolean();
      List<LogEntry> batch = new ArrayList<>();
      for (LogEntry e : log.subList(at, end)) {
        batch.add(new LogEntry(e.index(), e.term(), e.command(), e.requestId(), awaited));
      }
      List<Outcome> reported = member.machine.apply(batch);
      for (int i = 0; i < reported.size(); i++) {
        if (awaited) {
          assertThat(reported.get(i))
              .as("%s index %d", what, at + i)
              .hasToString(outcomes.get(at + i));
        }
      }
      at = end;
      if (random.nextInt(6) == 0) {
        member.machine.loadSnapshot(disk);
        assertThat(member.machine.appliedIndex()).as(what).isBetween(flushed, last);
        at = placeAfter(log, member.machine.appliedIndex());
      } else if (random.nextInt(4) == 0) {
        flushed = member.meta().appliedIndex();
        disk = directory.resolve(what + " " + flushed);
        if (!Files.exists(disk)) {
          member.store.checkpoint(disk);
        }
      }
    }
  }

  private static int placeAfter(List<LogEntry> log, long index) {
    return (int) log.stream().takeWhile(entry -> entry.index() <= index).count();
  }

  /** All remembered outcomes, regardless of how they are split into records. */
  private static List<String> remembered(OrderedStorage storage) {
    List<String> all = new ArrayList<>();
    long forgotten = 0;
    try (StorageSnapshot snapshot = storage.snapshot();
        StorageIterator records =
            snapshot.iterator(Table.META, OutcomesCodec.lowest(), OutcomesCodec.end())) {
      for (; records.isValid(); records.next()) {
        OutcomesCodec.Outcomes record = OutcomesCodec.decode(records.value());
        forgotten = record.forgottenIndex();
        record.outcomes().forEach(outcome -> all.add(outcome.toString()));
      }
    }
    assertThat(all.size()).as("on disk").isLessThan(OUTCOMES_MAX + BATCH_MAX);
    return all.subList(all.size() - OUTCOMES_MAX, all.size());
  }
}
