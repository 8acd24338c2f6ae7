package io.replistore.raft.internal.io.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.raft.internal.io.jraft.SnapshotSizes;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LocalStorageOutter.LocalSnapshotPbMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.NodeOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.SnapshotCopierOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RaftClientService;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.GetFileResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcResponseClosure;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotCopier;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotReader;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import io.replistore.raft.shaded.protobuf.ByteString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportingSnapshotStorageTest {
  @TempDir Path root;

  private final List<StoreException> failures = new ArrayList<>();

  /** Receives a peer's snapshot, in which one file is intact and another has changed. */
  private LocalSnapshotWriter receiveDamaged() throws IOException {
    NodeOptions options = new NodeOptions();
    options.setSnapshotUri(Files.createDirectory(root.resolve("snapshots")).toString());
    ReportingSnapshotStorage storage = new ReportingSnapshotStorage(options, failures::add);
    assertThat(storage.init(null)).isTrue();
    LocalSnapshotWriter writer = (LocalSnapshotWriter) storage.create(true);
    Path file = Files.writeString(Path.of(writer.getPath(), "file"), "as it was");
    LocalFileMeta meta = LocalFileMeta.newBuilder().setChecksum(Checksums.of(file) + ",x").build();

    assertThat(writer.addFile("file", meta) && writer.sync()).isTrue();
    Files.writeString(Path.of(writer.getPath(), "another"), "as it is!");
    assertThat(writer.addFile("another", meta)).isTrue();
    return writer;
  }

  @Test
  void create_forASnapshotOfAnotherMember_rejectsFilesThatHaveChanged() throws IOException {
    LocalSnapshotWriter writer = receiveDamaged();

    assertThatThrownBy(writer::sync)
        .isInstanceOf(IOException.class)
        .hasMessageContaining("checksum mismatch in received snapshot file another");
    assertThat(Path.of(writer.getPath())).as("the space may be needed").doesNotExist();
    assertThat(failures).isEmpty();
  }

  @Test
  void init_anyByteOfTheMetadataIsDamaged_opensOrReportsCorruption() throws IOException {
    NodeOptions options = new NodeOptions();
    options.setSnapshotUri(root.toString());
    ReportingSnapshotStorage storage = new ReportingSnapshotStorage(options, failures::add);
    storage.init(null);
    try (SnapshotWriter writer = storage.create()) {
      writer.saveMeta(
          SnapshotMeta.newBuilder().setLastIncludedIndex(5).setLastIncludedTerm(1).build());
    }
    Path file = root.resolve("snapshot_5/__raft_snapshot_meta");
    byte[] intact = Files.readAllBytes(file);

    for (int at = 0; at < intact.length; at++) {
      byte[] damaged = intact.clone();
      damaged[at] ^= (byte) 0x80;
      Files.write(file, damaged);
      storage = new ReportingSnapshotStorage(options, failures::add);
      try {
        assertThat(storage.init(null)).isTrue();
        assertThat(storage.open().load()).as("byte %d", at).isNotNull();
      } catch (CorruptionException e) {
        assertThat(e).hasMessageContaining(file.toString());
      }
    }
  }

  /** For example, a full disk. The leader's snapshot is not at fault then. */
  @Test
  void create_localDiskTruncatesTheSnapshot_reportsTheDiskError() throws IOException {
    LocalSnapshotWriter writer = receiveDamaged();
    Files.createDirectory(root.resolve("snapshots/probe")); // so no file can be written there

    assertThatThrownBy(writer::sync)
        .isInstanceOf(FileSystemException.class)
        .hasMessageContaining(root.resolve("snapshots/probe").toString());
  }

  /** jraft would then open the existing snapshot, but expect another index. */
  @Test
  void copy_snapshotCannotBeMovedIntoPlace_opensNone() throws Exception {
    NodeOptions options = new NodeOptions();
    Path snapshots = Files.createDirectory(root.resolve("snapshots"));
    options.setSnapshotUri(snapshots.toString());
    AtomicBoolean isFull = new AtomicBoolean();
    ReportingSnapshotStorage storage =
        new ReportingSnapshotStorage(options, failures::add) {
          /** Called just before the new snapshot is moved into place. */
          @Override
          public long getLastSnapshotIndex() {
            if (isFull.getAndSet(false)) {
              delete(snapshots.resolve("temp"));
            }
            return super.getLastSnapshotIndex();
          }
        };
    assertThat(storage.init(null)).isTrue();

    assertThat(copied(storage, 5)).isEqualTo(5);
    isFull.set(true);
    assertThat(copied(storage, 9)).isZero();
    assertThat(copied(storage, 9)).isEqualTo(9);
  }

  /** Without the cause, a full disk would stop the member instead of suspending it. */
  @Test
  void close_metadataCannotBeWritten_reportsTheDiskError() throws IOException {
    NodeOptions options = new NodeOptions();
    options.setSnapshotUri(Files.createDirectory(root.resolve("snapshots")).toString());
    ReportingSnapshotStorage storage = new ReportingSnapshotStorage(options, failures::add);
    assertThat(storage.init(null)).isTrue();
    SnapshotWriter writer = storage.create();
    Files.createDirectory(Path.of(writer.getPath(), "__raft_snapshot_meta.tmp"));

    IOException thrown = assertThrows(IOException.class, writer::close);

    assertThat(failures)
        .singleElement()
        .isInstanceOf(StorageException.class)
        .satisfies(failure -> assertThat(failure).hasCause(thrown));
  }

  /** jraft stops the member if a transfer ends with {@code EIO}. */
  @Test
  void copy_fileCannotBeWritten_failsWithARetryableError() throws Exception {
    NodeOptions options = new NodeOptions();
    Path snapshots = Files.createDirectory(root.resolve("snapshots"));
    options.setSnapshotUri(snapshots.toString());
    ReportingSnapshotStorage storage =
        new ReportingSnapshotStorage(options, failures::add) {
          @Override
          public SnapshotWriter create(boolean fromEmpty) {
            SnapshotWriter writer = super.create(fromEmpty);
            assertDoesNotThrow(() -> Files.createFile(Path.of(writer.getPath(), "state")));
            return writer;
          }
        };
    assertThat(storage.init(null)).isTrue();

    SnapshotCopier copier = copy(storage, 5, "state/db/CURRENT");

    assertThat(copier.getRaftError()).isEqualTo(RaftError.EAGAIN);
    assertThat(failures).isEmpty();
  }

  @Test
  void copy_snapshotDoesNotFit_fetchesNoFileAndBacksOff() throws Exception {
    NodeOptions options = new NodeOptions();
    options.setSnapshotUri(Files.createDirectory(root.resolve("snapshots")).toString());
    AtomicLong seconds = new AtomicLong();
    SnapshotAdmission admission =
        new SnapshotAdmission(
            () -> OptionalLong.of(150), () -> TimeUnit.SECONDS.toNanos(seconds.get()));
    ReportingSnapshotStorage storage =
        new ReportingSnapshotStorage(options, admission, failures::add);
    assertThat(storage.init(null)).isTrue();

    for (int pause : List.of(1, 2, 4, 8, 16, 16)) {
      assertThat(copy(storage, 5, "one", "two").getRaftError()).isEqualTo(RaftError.EAGAIN);
      assertThat(root.resolve("snapshots/temp")).isEmptyDirectory();
      seconds.addAndGet(pause - 1);
      assertThat(storage.startToCopyFrom("remote://b:1/1", new SnapshotCopierOptions())).isNull();
      seconds.incrementAndGet();
    }

    assertThat(admission.rejection().orElseThrow()).contains("200 bytes, and 150 are free");
    assertThat(copied(storage, 5)).isEqualTo(5);
    assertThat(admission.rejection()).isEmpty();
    assertThat(failures).isEmpty();
  }

  /** The entries after such a snapshot would fill the volume before there is a reserve. */
  @Test
  void admits_snapshotLeavesNoSpaceForTheLog_onlyIfTheLeaderSendsNoSmallerOne() {
    AtomicLong seconds = new AtomicLong();
    SnapshotAdmission admission =
        new SnapshotAdmission(
            () -> OptionalLong.of(200), () -> TimeUnit.SECONDS.toNanos(seconds.get()));

    for (int pause : List.of(1, 2, 4, 8, 16)) {
      assertThat(admission.admits(() -> 151)).isFalse();
      assertThat(admission.isTooLarge()).isTrue();
      assertThat(admission.admits(() -> 150)).isTrue();
      seconds.addAndGet(pause);
    }

    assertThat(admission.admits(() -> 200)).isTrue();
    assertThat(admission.admits(() -> 201)).isFalse();
  }

  /** Otherwise jraft would assume that there is no snapshot. */
  @Test
  void init_indexOfTheSnapshotCannotBeRead_throws() throws Exception {
    NodeOptions options = new NodeOptions();
    Path snapshots = Files.createDirectory(root.resolve("snapshots"));
    options.setSnapshotUri(snapshots.toString());
    ReportingSnapshotStorage storage = new ReportingSnapshotStorage(options, failures::add);
    assertThat(storage.init(null)).isTrue();
    assertThat(copied(storage, 5)).isEqualTo(5);
    assertThat(storage.init(null)).isTrue();
    Path index = snapshots.resolve("snapshot_5/__raft_snapshot_meta");

    Files.write(index, new byte[3]);
    assertThatThrownBy(() -> storage.init(null))
        .isInstanceOf(CorruptionException.class)
        .hasMessageContaining("is corrupt");
    Files.delete(index);
    assertThatThrownBy(() -> storage.init(null))
        .isInstanceOf(CorruptionException.class)
        .hasMessageContaining("is missing");
    Files.createDirectory(index); // so reading it fails
    assertThatThrownBy(() -> storage.init(null)).isInstanceOf(StorageException.class);
    assertThat(snapshots.resolve("snapshot_5")).exists();
  }

  private static void delete(Path directory) {
    try {
      DurableFiles.deleteTree(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Fetches a snapshot without files; returns the index of the one that is opened then. */
  private long copied(ReportingSnapshotStorage storage, long index) throws Exception {
    try (SnapshotReader opened = copy(storage, index).getReader()) {
      return opened == null ? 0 : opened.load().getLastIncludedIndex();
    }
  }

  private SnapshotCopier copy(ReportingSnapshotStorage storage, long index, String... files)
      throws Exception {
    SnapshotMeta meta =
        SnapshotMeta.newBuilder().setLastIncludedIndex(index).setLastIncludedTerm(1).build();
    LocalSnapshotPbMeta.Builder listed = LocalSnapshotPbMeta.newBuilder().setMeta(meta);
    for (String file : files) {
      listed.addFiles(
          LocalSnapshotPbMeta.File.newBuilder()
              .setName(file)
              .setMeta(SnapshotSizes.describe(Files.write(root.resolve("sent"), new byte[100]))));
    }
    ByteString table = listed.build().toByteString();
    SnapshotCopierOptions from = new SnapshotCopierOptions();
    from.setGroupId("test");
    from.setNodeOptions(new NodeOptions());
    from.setRaftOptions(new RaftOptions());
    from.setRaftClientService(
        Proxies.of(
            RaftClientService.class,
            null,
            (method, args) -> {
              if (method.getName().equals("getFile")) {
                respond(table, args[3]);
                return null;
              }
              return true;
            }));
    SnapshotCopier copier = storage.startToCopyFrom("remote://b:1/1", from);
    copier.join();
    return copier;
  }

  @SuppressWarnings("unchecked")
  private static void respond(ByteString file, Object requester) {
    RpcResponseClosure<GetFileResponse> done = (RpcResponseClosure<GetFileResponse>) requester;
    done.setResponse(
        GetFileResponse.newBuilder().setEof(true).setReadSize(file.size()).setData(file).build());
    done.run(Status.OK());
  }

  @Test
  void create_directoryCannotBeWritten_reportsTheDiskError() throws IOException {
    Path snapshots = Files.createDirectory(root.resolve("snapshots"));
    NodeOptions options = new NodeOptions();
    options.setSnapshotUri(snapshots.toString());
    ReportingSnapshotStorage storage = new ReportingSnapshotStorage(options, failures::add);
    assertThat(storage.init(null)).isTrue();
    assertThat(storage.create()).isNotNull();
    assertThat(failures).isEmpty();

    Files.delete(snapshots.resolve("temp"));
    Files.delete(snapshots);
    Files.createFile(snapshots);

    assertThat(storage.create()).isNull();
    assertThat(failures)
        .singleElement()
        .isInstanceOf(StorageException.class)
        .satisfies(failure -> assertThat(failure).hasCauseInstanceOf(FileSystemException.class));
  }
}
