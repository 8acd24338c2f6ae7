package io.replistore.simulator.campaign.fault;

import io.replistore.api.Bytes;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.Backup;
import io.replistore.core.internal.store.codec.LatestCodec;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageBatch;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbOptions;
import io.replistore.core.internal.store.storage.rocksdb.RocksDbStorage;
import io.replistore.raft.RaftRecovery;
import io.replistore.raft.TestFiles;
import io.replistore.simulator.Internals;
import io.replistore.simulator.SimulatedMember;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Dice;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** What bad disks and careless people do to the files of a member that is down. */
public record DataFiles(Simulation simulation, SimulatedMember member) {
  /** The files that a member reads. RocksDB's text logs differ from run to run. */
  private static final String READ =
      "IDENTITY|meta/.*|(log|state|snapshot)/(.*/)?(CURRENT|MANIFEST-.*|.*\\.sst|.*\\.log|.*meta)";

  /** Deletes or truncates one file, or flips a bit in it. */
  void damageAny() {
    Dice dice = new Dice(simulation);
    List<String> names = names().stream().filter(name -> name.matches(READ)).toList();
    if (names.isEmpty()) {
      return;
    }
    String name = dice.pick(names);
    // A shorter write-ahead log is a rollback, which no member can detect by itself.
    int kind = name.endsWith(".log") ? 0 : dice.below(4);
    if (kind == 3) {
      delete(name);
      return;
    }
    onDamage(name, kind == 2 ? "is truncated" : "has a flipped bit");
    try (RandomAccessFile file = new RandomAccessFile(pathOf(name).toFile(), "rw")) {
      long position = (long) (simulation.random().nextDouble() * file.length());
      if (kind == 2) {
        file.setLength(position);
      } else {
        file.seek(position);
        int flipped = file.read() ^ (1 << dice.below(Byte.SIZE));
        file.seek(position);
        file.write(flipped);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void delete(String name) {
    onDamage(name, "is deleted");
    try {
      DurableFiles.deleteTree(pathOf(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Changes the last byte of a short value, and leaves all checksums intact. */
  public void alterValue(String key) {
    onDamage("the value of " + key, "changes silently");
    try (OrderedStorage state = RocksDbStorage.open(pathOf("state"), RocksDbOptions.DEFAULT);
        StorageBatch batch = state.newBatch()) {
      byte[] stored = LatestCodec.key(Bytes.utf8(key));
      byte[] entry = state.get(Table.INDEX, stored);
      entry[entry.length - 1]++;
      batch.put(Table.INDEX, stored, entry);
      state.commit(batch);
      state.flush();
    }
  }

  /** Returns an action that gives these files their present content again. */
  Runnable remember(String... names) {
    Map<String, byte[]> contents = new LinkedHashMap<>();
    try {
      for (String name : names) {
        contents.put(name, Files.readAllBytes(pathOf(name)));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return () -> contents.forEach(this::restore);
  }

  private void restore(String name, byte[] content) {
    onDamage(name, "loses its last update");
    try {
      DurableFiles.replace(pathOf(name), content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** As an operator does to allow more than three repairs within an hour. */
  void resetRepairCount() {
    var _ = pathOf("REPAIRS").toFile().delete();
  }

  /** Whether {@code key} is in the member's data, or in data that it has set aside. */
  boolean hasCopyOf(String key) {
    Path backup = member.disk().directory().resolve("inspected.backup");
    return names().stream()
        .filter(name -> name.matches("((kept/[^/]+|damaged|before-recovery)/)?IDENTITY"))
        .map(name -> pathOf(name).getParent())
        .anyMatch(directory -> {
          try {
            var _ = RaftRecovery.backup(directory, backup, options -> options);
            return Backup.open(backup).get(key).isPresent();
          } catch (InvalidConfigException empty) {
            return false;
          }
        });
  }

  public void copyTo(Path target) {
    try {
      TestFiles.copyAll(member.dataDirectory(), target);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void onDamage(String what, String event) {
    simulation.note(what + " of " + member + " " + event);
    Internals.onDamaged(member);
  }

  private Path pathOf(String name) {
    return member.dataDirectory().resolve(name);
  }

  private List<String> names() {
    Path root = member.dataDirectory();
    if (!Files.exists(root)) {
      return List.of();
    }
    try (Stream<Path> paths = Files.walk(root)) {
      return paths
          .filter(path -> Files.isRegularFile(path) && path.toFile().length() > 0)
          .map(path -> root.relativize(path).toString().replace('\\', '/'))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
