package io.replistore.raft.internal.io.memory;

import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.raft.internal.io.memory.MemoryLog.Stored;
import io.replistore.raft.shaded.alipay.sofa.jraft.conf.Configuration;
import io.replistore.raft.shaded.alipay.sofa.jraft.conf.ConfigurationEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.codec.LogEntryDecoder;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.codec.LogEntryEncoder;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.LogStorageOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogStorage;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The log storage of a node on top of a {@link MemoryLog}. Behaves exactly like the one on disk.
 */
final class MemoryLogStorage implements LogStorage {
  private final MemoryLog log;
  private final boolean sync;
  private final LongConsumer onAppend;
  private final LogEntryEncoder encoder = LogEntryV2CodecFactory.getInstance().encoder();
  private final LogEntryDecoder decoder = LogEntryV2CodecFactory.getInstance().decoder();

  /** Opens {@code log}. Appended entries survive a crash only if {@code sync} is set. */
  MemoryLogStorage(MemoryLog log, boolean sync, LongConsumer onAppend) {
    this.onAppend = onAppend;
    this.log = log;
    this.sync = sync;
  }

  @Override
  public boolean init(LogStorageOptions options) {
    for (Stored stored : log.all()) {
      if (stored.isConfiguration()) {
        options.getConfigurationManager().add(configurationOf(decoder.decode(stored.bytes())));
      }
    }
    return true;
  }

  private static ConfigurationEntry configurationOf(LogEntry entry) {
    ConfigurationEntry configuration = new ConfigurationEntry();
    configuration.setId(entry.getId().copy());
    configuration.setConf(new Configuration(entry.getPeers(), entry.getLearners()));
    if (entry.getOldPeers() != null) {
      configuration.setOldConf(new Configuration(entry.getOldPeers(), entry.getOldLearners()));
    }
    return configuration;
  }

  @Override
  public void shutdown() {
    // The log stays.
  }

  @Override
  public long getFirstLogIndex() {
    return log.firstIndex();
  }

  @Override
  public long getLastLogIndex() {
    return log.lastIndex();
  }

  @Override
  public @Nullable LogEntry getEntry(long index) {
    Stored stored = log.get(index);
    return stored == null ? null : decoder.decode(stored.bytes());
  }

  @Override
  @SuppressWarnings("deprecation") // jraft deprecates this method, but requires it.
  public long getTerm(long index) {
    LogEntry entry = getEntry(index);
    return entry == null ? 0 : entry.getId().getTerm();
  }

  @Override
  public boolean appendEntry(LogEntry entry) {
    return appendEntries(List.of(entry)) == 1;
  }

  @Override
  public int appendEntries(List<LogEntry> entries) {
    TreeMap<Long, Stored> encoded = new TreeMap<>();
    for (LogEntry entry : entries) {
      boolean isConfiguration = entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION;
      encoded.put(entry.getId().getIndex(), new Stored(encoder.encode(entry), isConfiguration));
    }
    log.append(encoded, sync);
    onAppend.accept(
        encoded.values().stream()
            .mapToLong(one -> (long) one.bytes().length + MemoryBudget.ENTRY_OVERHEAD_BYTES)
            .sum());
    return entries.size();
  }

  @Override
  public boolean truncatePrefix(long firstIndexKept) {
    log.truncateBefore(firstIndexKept);
    return true;
  }

  @Override
  public boolean truncateSuffix(long lastIndexKept) {
    log.truncateAfter(lastIndexKept);
    return true;
  }

  @Override
  public boolean reset(long nextLogIndex) {
    LogEntry next = getEntry(nextLogIndex);
    log.clear();
    return appendEntry(next == null ? placeholder(nextLogIndex) : next);
  }

  /**
   * An empty entry. A log must not be empty, so it needs one if it begins right after a snapshot.
   */
  private static LogEntry placeholder(long index) {
    LogEntry entry = new LogEntry(EntryType.ENTRY_TYPE_NO_OP);
    entry.setId(new LogId(index, 0));
    return entry;
  }
}
