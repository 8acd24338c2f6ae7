package io.replistore.raft.internal.io.memory;

import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.raft.internal.common.notes.Note;
import io.replistore.raft.internal.common.notes.Notes;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.io.jraft.AppliedEntry;
import io.replistore.raft.internal.io.jraft.CommitMarks;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import io.replistore.raft.internal.io.jraft.Volume;
import io.replistore.raft.shaded.alipay.sofa.jraft.JRaftServiceFactory;
import io.replistore.raft.shaded.alipay.sofa.jraft.core.DefaultJRaftServiceFactory;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.LogStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.RaftMetaStorage;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Simulates the disk of one member on the heap. It still exists when the member has been closed,
 * and the next member that is opened on it finds its data. Snapshots are real files, because
 * members send them to each other as files.
 */
public final class MemoryDisk implements MemberDisk, Notes {
  private final Path snapshots;
  private final HeapVolume volume;
  private final Map<Note, String> notes = new ConcurrentHashMap<>();
  private volatile MemoryLog log = new MemoryLog();
  private volatile MemoryVote vote = new MemoryVote();
  private volatile InMemoryStorage state = new InMemoryStorage();
  private volatile ClusterId clusterId = ClusterId.NONE;
  private volatile int incarnation;
  private volatile List<AppliedEntry> marks = List.of();

  /** An empty disk that keeps snapshots in {@code snapshots}, which the caller removes. */
  public MemoryDisk(Path snapshots) {
    this(snapshots, 0);
  }

  /** As above, with a limit for {@link Volume#heapBytes}. */
  public MemoryDisk(Path snapshots, long heapBytes) {
    this.snapshots = snapshots;
    volume = new HeapVolume(heapBytes);
  }

  @Override
  public Volume volume() {
    return volume;
  }

  @Override
  public OrderedStorage openState() {
    return new FlushedStorage(state, flushed -> state = flushed);
  }

  @Override
  public RaftPaths raftPaths() {
    return new RaftPaths("memory", "memory", snapshots.toString());
  }

  @Override
  public JRaftServiceFactory raftStorages(
      boolean isOnlyVoter, long appliedIndex, LogListener listener) {
    return new Storages();
  }

  /**
   * Simulates a crash: drops everything that was not synced. Called when the member has ended
   * without closing its data.
   */
  public void loseUnsynced() {
    log.loseUnsynced();
    vote.loseUnsynced();
    notes.keySet().removeIf(note -> note.durability() == Note.Durability.UNSYNCED);
  }

  /** Clears everything except snapshots. Called while no member has the disk open. */
  public void clear() {
    log = new MemoryLog();
    vote = new MemoryVote();
    state = new InMemoryStorage();
    clusterId = ClusterId.NONE;
    incarnation = 0;
    marks = List.of();
    notes.clear();
  }

  /** Always 0: after a restart, counting begins again. */
  @Override
  public long newestSnapshotIndex() {
    return 0;
  }

  /** Does nothing, because no part of this disk can get lost. */
  @Override
  public void record(long index) {}

  @Override
  public CommitMarks.Storage commitMarks() {
    return new CommitMarks.Storage() {
      @Override
      public List<AppliedEntry> load() {
        return marks;
      }

      @Override
      public void save(List<AppliedEntry> saved) {
        marks = List.copyOf(saved);
      }

      @Override
      public void syncIfDue() {}
    };
  }

  @Override
  public ClusterId clusterId() {
    return clusterId;
  }

  /** Always 0: backups are restored into directories. */
  @Override
  public long base() {
    return 0;
  }

  @Override
  public void record(ClusterId belongsTo) {
    clusterId = belongsTo;
  }

  @Override
  public int incarnation() {
    return incarnation;
  }

  @Override
  public void recordIncarnation(int number) {
    incarnation = number;
  }

  /** No other release can open this disk. */
  @Override
  public ClusterVersion version() {
    return ClusterVersion.CURRENT;
  }

  @Override
  public void recordVersion(ClusterVersion version) {}

  @Override
  public Notes notes() {
    return this;
  }

  @Override
  public Optional<String> read(Note note) {
    return Optional.ofNullable(notes.get(note));
  }

  @Override
  public void write(Note note, String text) {
    notes.put(note, text);
  }

  @Override
  public void delete(Note note) {
    notes.remove(note);
  }

  @Override
  public void close() {
    // Keep everything for the next member.
  }

  private final class Storages extends DefaultJRaftServiceFactory {
    @Override
    public LogStorage createLogStorage(String uri, RaftOptions options) {
      return new MemoryLogStorage(log, options.isSync(), volume::onAppend);
    }

    @Override
    public RaftMetaStorage createRaftMetaStorage(String uri, RaftOptions options) {
      return vote.storage(options.isSyncMeta());
    }
  }
}
