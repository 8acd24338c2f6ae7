package io.replistore.raft.internal.data.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.TimingListener;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.apply.StateMachine;
import io.replistore.raft.internal.common.context.AwaitedWrites;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.data.apply.RaftStateMachine;
import io.replistore.raft.internal.io.disk.Checksums;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.EnumOutter.ErrorType;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftException;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.replistore.raft.shaded.protobuf.Message;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotTransfersTest {
  private static final SnapshotMeta META =
      SnapshotMeta.newBuilder().setLastIncludedIndex(5).setLastIncludedTerm(1).build();

  @TempDir Path directory;

  /** Its disk corrupts a file just after that file was verified. */
  private static final class FailingDisk implements StateMachine {
    private final long applied;

    FailingDisk(long applied) {
      this.applied = applied;
    }

    @Override
    public void saveSnapshot(Path target) {
      write(target, "file", "as it was");
      write(target, "later", "as it was");
    }

    @Override
    public void verifySnapshot(Path target) {
      write(target, "file", "as it is!");
    }

    private static void write(Path target, String name, String content) {
      try {
        Files.createDirectories(target);
        Files.writeString(target.resolve(name), content);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    public long appliedIndex() {
      return applied;
    }

    @Override
    public long appliedTerm() {
      return 1;
    }

    @Override
    public List<Outcome> apply(List<LogEntry> entries) {
      return List.of();
    }

    @Override
    public void skip(long index, long term) {}

    @Override
    public void flush() {}

    @Override
    public void loadSnapshot(Path source) {}
  }

  /** Keeps the metadata of each file. */
  private class Writer extends SnapshotWriter {
    final Map<String, Message> files = new HashMap<>();

    @Override
    public SnapshotMeta getCurrentMeta() {
      return META;
    }

    @Override
    public String getPath() {
      return directory.toString();
    }

    @Override
    public boolean addFile(String name, Message about) {
      return files.put(name, about) == null;
    }

    @Override
    public boolean removeFile(String name) {
      return files.remove(name) != null;
    }

    @Override
    public Set<String> listFiles() {
      return files.keySet();
    }

    @Override
    public Message getFileMeta(String name) {
      return files.get(name);
    }

    @Override
    public boolean saveMeta(SnapshotMeta meta) {
      return true;
    }

    @Override
    public boolean init(Void nothing) {
      return true;
    }

    @Override
    public void shutdown() {}

    @Override
    public void close(boolean isKept) {}

    @Override
    public void close() {}
  }

  /** Reads what a writer has written. */
  private final class Reader extends SnapshotReader {
    private final Writer written;

    Reader(Writer written) {
      this.written = written;
    }

    @Override
    public SnapshotMeta load() {
      return META;
    }

    @Override
    public String getPath() {
      return directory.toString();
    }

    @Override
    public Set<String> listFiles() {
      return written.listFiles();
    }

    @Override
    public Message getFileMeta(String name) {
      return written.getFileMeta(name);
    }

    @Override
    public String generateURIForCopy() {
      return "";
    }

    @Override
    public boolean init(Void nothing) {
      return true;
    }

    @Override
    public void shutdown() {}

    @Override
    public void close() {}
  }

  private final SnapshotReads reads = new SnapshotReads(Runnable::run);
  private final List<StoreException> failures = new ArrayList<>();

  private RaftStateMachine machine(long applied, SnapshotCounts counts) {
    return new RaftStateMachine(
        new FailingDisk(applied),
        new LeaderTracker(MemberId.of("a")),
        new AwaitedWrites(),
        Runnable::run,
        reads,
        counts,
        new TimingListener() {},
        failures::add);
  }

  private Status save(Writer writer) {
    List<Status> reported = new ArrayList<>();
    machine(5, new SnapshotCounts(0)).onSnapshotSave(writer, reported::add);
    assertThat(reported).hasSize(1);
    return reported.get(0);
  }

  @Test
  void save_memberStops_isAborted() {
    Writer writer =
        new Writer() {
          @Override
          public boolean addFile(String name, Message about) {
            reads.close();
            return super.addFile(name, about);
          }
        };

    assertThat(save(writer).getRaftError()).isEqualTo(RaftError.ESHUTDOWN);
    assertThat(writer.files).containsOnlyKeys("state/file");
    assertThat(failures).isEmpty();
    assertThat(Thread.currentThread().isInterrupted()).isFalse();
  }

  @Test
  void load_memberStops_isAborted() {
    Writer writer = new Writer();
    save(writer);
    SnapshotCounts counts =
        new SnapshotCounts(0) {
          @Override
          protected void at(Step step) {
            if (step == Step.VERIFY) {
              reads.close();
            }
          }
        };
    RaftStateMachine behind = machine(0, counts);

    assertThat(behind.onSnapshotLoad(new Reader(writer))).isFalse();
    // As jraft interprets the result.
    behind.onError(new RaftException(ErrorType.ERROR_TYPE_STATE_MACHINE));
    assertThat(failures).isEmpty();
  }

  @Test
  void save_fileIsDamagedMeanwhile_checksumDoesNotMatch() throws IOException {
    Writer writer = new Writer();

    assertThat(save(writer).isOk()).isTrue();
    String checksum = ((LocalFileMeta) writer.getFileMeta("state/file")).getChecksum();
    assertThat(checksum).doesNotStartWith(Checksums.of(directory.resolve("state/file")));
  }
}
