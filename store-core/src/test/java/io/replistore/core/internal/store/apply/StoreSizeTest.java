package io.replistore.core.internal.store.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.error.NoSpaceException;
import io.replistore.core.NeedsManySeeds;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The incrementally maintained size equals a full scan of the readable data, on every member,
 * regardless of how it reached its state.
 */
@NeedsManySeeds
class StoreSizeTest {
  private static final long QUOTA = 30_000;
  private static final int BATCHES = 120;

  @TempDir Path directory;
  private int rejected;
  private int raised;
  private int ended;

  @ParameterizedTest
  @ValueSource(longs = 1)
  void size_randomChanges_equalsTheReadableData(long seed) {
    Random random = new Random(seed);
    RandomCommands commands = new RandomCommands(seed, QUOTA);
    OneMember onDisk = openOnDisk();
    OneMember third = new OneMember(new InMemoryStorage());
    try (OneMember inMemory = new OneMember(new InMemoryStorage())) {
      for (int i = 0; i < BATCHES; i++) {
        List<Command> batch = new ArrayList<>();
        for (int size = 1 + random.nextInt(5); size > 0; size--) {
          Command command = commands.next(inMemory.store.revision());
          batch.add(command);
          applyAndCheck(inMemory, command);
        }
        onDisk.apply(batch, false);
        if (random.nextInt(20) == 0) {
          onDisk.machine.flush();
          onDisk.close();
          onDisk = openOnDisk();
          // Rejected commands change nothing, so they might not be persisted until the next write.
          onDisk.machine.skip(inMemory.machine.appliedIndex(), 1);
        }
        if (random.nextInt(20) == 0) {
          Path snapshot = directory.resolve("snapshot" + i);
          onDisk.machine.saveSnapshot(snapshot);
          third.close();
          third =
              new OneMember(
                  RocksDbStorage.open(directory.resolve("third" + i), RocksDbOptions.DEFAULT));
          third.machine.loadSnapshot(snapshot);
        } else {
          third.apply(batch, true);
        }

        assertThat(onDisk.recount()).as("seed %d batch %d", seed, i).isEqualTo(size(onDisk));
        assertSameState(onDisk, inMemory, "seed " + seed + " batch " + i);
        assertSameState(third, inMemory, "third, seed " + seed + " batch " + i);
      }
    } finally {
      onDisk.close();
      third.close();
    }
    assertThat(rejected).isGreaterThan(5);
    assertThat(raised).isPositive();
    assertThat(ended).isPositive();
  }

  private OneMember openOnDisk() {
    return new OneMember(RocksDbStorage.open(directory.resolve("db"), RocksDbOptions.DEFAULT));
  }

  private void applyAndCheck(OneMember member, Command command) {
    boolean before = isFull(member);
    Outcome outcome = member.apply(command);
    if (outcome instanceof Outcome.Rejected no && no.reason() instanceof NoSpaceException) {
      rejected++;
      assertThat(isFull(member)).as("%s", command).isTrue();
    }
    raised += !before && isFull(member) ? 1 : 0;
    ended += before && !isFull(member) ? 1 : 0;
    assertThat(size(member)).as("%s", command).isEqualTo(member.recount());
  }

  private static boolean isFull(OneMember member) {
    return member.meta().alarmQuotaBytes() != 0;
  }

  private static long size(OneMember member) {
    return member.meta().size().liveBytes();
  }

  private static void assertSameState(OneMember actual, OneMember expected, String where) {
    assertThat(actual.meta().size()).as(where).isEqualTo(expected.meta().size());
    assertThat(isFull(actual)).as(where).isEqualTo(isFull(expected));
    assertThat(actual.hash()).as(where).isEqualTo(expected.hash());
  }
}
