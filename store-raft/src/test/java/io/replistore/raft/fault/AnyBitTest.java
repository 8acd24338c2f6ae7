package io.replistore.raft.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.DataDirectoryMismatchException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnsupportedFormatException;
import io.replistore.core.NeedsManySeeds;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Flips one bit anywhere in the directory of a closed member. When it is reopened, it either
 * reports corruption or has the correct data. Runs a few seeds by default, and thousands with
 * {@code -Dreplistore.full=true}. A failure prints its seed, which {@code -Dreplistore.seed=42}
 * repeats.
 */
class AnyBitTest {
  private static final int SEEDS = Boolean.getBoolean("replistore.full") ? 5_000 : 20;

  @TempDir Path directory;

  @Test
  @NeedsManySeeds
  void open_anyBitIsFlipped_isDetectedOrHarmless() throws IOException {
    Long one = Long.getLong("replistore.seed");
    try (TestCluster cluster =
        TestCluster.open(o ->
            o.directory(directory.resolve("live"))
                .awaitTimeout(Duration.ofMinutes(1))
                .config(c -> c.snapshotEntries(25)))) {
      TestMember member = fill(cluster);
      List<KeyValue> expected = content(cluster.leader());
      Path files = directory.resolve("live").resolve(member.name());
      copy(files, directory.resolve("kept"));
      for (long seed = one == null ? 1 : one; seed <= (one == null ? SEEDS : one); seed++) {
        DurableFiles.deleteTree(files);
        copy(directory.resolve("kept"), files);
        String damage = Damage.flipAnyBit(files, new Random(seed));
        try {
          member.restart();
          assertThat(content(member)).as("seed %s: %s", seed, damage).isEqualTo(expected);
        } catch (StoreException e) {
          assertThat(e).as("seed %s: %s", seed, damage).matches(AnyBitTest::reportsOfDamage);
        }
        if (member.isUp()) {
          member.stop();
        }
      }
      assertThat(content(cluster.leader())).isEqualTo(expected);
    }
  }

  /** Leaves a closed member with every kind of file in its directory. */
  private static TestMember fill(TestCluster cluster) {
    for (int i = 0; i < 60; i++) {
      cluster.leader().store().kv().put("/key-" + i % 7, "value " + i);
    }
    cluster.awaitConverged();
    TestMember leader = cluster.leader();
    TestMember member =
        cluster.members().stream().filter(m -> !m.equals(leader)).findFirst().orElseThrow();
    member.stop();
    member.restart();
    cluster.awaitConverged();
    member.stop();
    return member;
  }

  private static List<KeyValue> content(TestMember member) {
    return member.store().kv().range(KeyRange.all()).keyValues();
  }

  private static boolean reportsOfDamage(Throwable e) {
    return e instanceof CorruptionException
        || e.getClass() == StorageException.class
        || e instanceof DataDirectoryMismatchException
        || e instanceof UnsupportedFormatException;
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> walk = Files.walk(from)) {
      for (Path path : walk.toList()) {
        Files.copy(path, to.resolve(from.relativize(path).toString()));
      }
    }
  }
}
