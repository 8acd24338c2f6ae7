package io.replistore.raft.internal.io.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.shaded.alipay.sofa.jraft.conf.ConfigurationManager;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.LogStorageOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The in-memory log, compared with the one on disk, and what it keeps after a crash. */
class MemoryLogStorageTest {
  private static final PeerId PEER = new PeerId("a.test", 1);

  @TempDir Path directory;

  private final MemoryLog log = new MemoryLog();

  private LogStorage synced() {
    return open(new MemoryLogStorage(log, true, bytes -> {}), new ConfigurationManager());
  }

  private static LogStorage open(LogStorage storage, ConfigurationManager configurations) {
    LogStorageOptions options = new LogStorageOptions();
    options.setGroupId("test");
    options.setConfigurationManager(configurations);
    options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
    assertThat(storage.init(options)).isTrue();
    return storage;
  }

  private static LogEntry data(long index, long term) {
    LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_DATA);
    entry.setId(new LogId(index, term));
    String text = index + "/" + term;
    entry.setData(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
    entry.setChecksum(entry.checksum());
    return entry;
  }

  private static LogEntry configuration(long index) {
    LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_CONFIGURATION);
    entry.setId(new LogId(index, 1));
    entry.setPeers(List.of(PEER));
    return entry;
  }

  private static List<LogEntry> range(long first, long last, long term) {
    return LongStream.rangeClosed(first, last).mapToObj(i -> data(i, term)).toList();
  }

  @Test
  void randomSteps_behavesLikeTheLogOnDisk() throws ClassNotFoundException {
    // Otherwise jraft registers its default options, and later tests cannot register ours.
    Class.forName("io.replistore.raft.internal.io.disk.LogOptions");
    long seed = new Random().nextLong();
    Random random = new Random(seed);
    LogStorage memory = synced();
    LogStorage disk =
        open(
            new RocksDBLogStorage(directory.resolve("log").toString(), new RaftOptions()),
            new ConfigurationManager());
    try {
      for (int step = 0; step < 200; step++) {
        change(memory, disk, random, step);
        assertSame(memory, disk, seed);
      }
    } finally {
      disk.shutdown();
    }
  }

  private static void change(LogStorage memory, LogStorage disk, Random random, long term) {
    long first = memory.getFirstLogIndex();
    long last = Math.max(memory.getLastLogIndex(), first - 1);
    int choice = random.nextInt(20);
    if (choice == 0) {
      long next = last + 1 + random.nextInt(3);
      assertThat(memory.reset(next)).isEqualTo(disk.reset(next)).isTrue();
    } else if (choice < 4 && last > first) {
      long kept = first + random.nextInt((int) (last - first + 1));
      assertThat(memory.truncatePrefix(kept)).isEqualTo(disk.truncatePrefix(kept)).isTrue();
    } else if (choice < 8 && last > first) {
      long kept = first + random.nextInt((int) (last - first + 1));
      assertThat(memory.truncateSuffix(kept)).isEqualTo(disk.truncateSuffix(kept)).isTrue();
    } else {
      List<LogEntry> more = range(last + 1, last + 1 + random.nextInt(5), term);
      assertThat(memory.appendEntries(more)).isEqualTo(disk.appendEntries(more));
    }
  }

  private static void assertSame(LogStorage memory, LogStorage disk, long seed) {
    assertThat(memory.getFirstLogIndex()).as("seed %s", seed).isEqualTo(disk.getFirstLogIndex());
    assertThat(memory.getLastLogIndex()).as("seed %s", seed).isEqualTo(disk.getLastLogIndex());
    for (long i = memory.getFirstLogIndex() - 1; i <= memory.getLastLogIndex() + 1; i++) {
      assertThat(memory.getEntry(i)).as("seed %s index %s", seed, i).isEqualTo(disk.getEntry(i));
    }
  }

  @Test
  void init_logWithConfigurations_reportsThem() {
    synced().appendEntries(List.of(data(1, 1), configuration(2), data(3, 1)));
    ConfigurationManager configurations = new ConfigurationManager();

    open(new MemoryLogStorage(log, true, bytes -> {}), configurations);

    assertThat(configurations.getLastConfiguration().getId()).isEqualTo(new LogId(2, 1));
    assertThat(configurations.getLastConfiguration().getConf().getPeers()).containsExactly(PEER);
  }

  @Test
  void getEntry_isACopyOfWhatWasAppended() {
    LogEntry entry = data(1, 1);
    synced().appendEntry(entry);
    entry.getData().put(0, (byte) 'x');

    LogEntry read = synced().getEntry(1);

    assertThat(read).isEqualTo(data(1, 1));
    assertThat(read.isCorrupted()).isFalse();
  }

  @Test
  void crash_synced_losesNothing() {
    synced().appendEntries(range(1, 10, 1));

    log.loseUnsynced();

    assertThat(synced().getLastLogIndex()).isEqualTo(10);
    assertThat(synced().getEntry(10)).isEqualTo(data(10, 1));
  }

  @Test
  void crash_notSynced_losesTheUnsyncedEntries() {
    synced().appendEntries(range(1, 10, 1));
    LogStorage careless =
        open(new MemoryLogStorage(log, false, bytes -> {}), new ConfigurationManager());
    careless.truncateSuffix(7);
    careless.appendEntries(range(8, 12, 2));
    assertThat(careless.getLastLogIndex()).isEqualTo(12);

    log.loseUnsynced();

    assertThat(synced().getLastLogIndex()).isEqualTo(7);
    assertThat(synced().getEntry(8)).isNull();
  }
}
