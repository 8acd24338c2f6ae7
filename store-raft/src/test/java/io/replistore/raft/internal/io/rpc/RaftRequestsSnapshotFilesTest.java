package io.replistore.raft.internal.io.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LocalFileMetaOutter.LocalFileMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.FileService;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotMetaTable;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.snapshot.local.SnapshotFileReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A peer can read only the files of a snapshot that this member offers. */
class RaftRequestsSnapshotFilesTest extends RaftRequestsFixture {
  @TempDir Path directory;

  @Test
  void getFile_pathOutsideOfTheSnapshot_isRejected() throws Exception {
    requests.connect(new FakeNode());
    Path snapshot = Files.createDirectory(directory.resolve("snapshot"));
    Files.writeString(directory.resolve("secret"), "secret");
    Files.writeString(snapshot.resolve("unlisted"), "secret");
    SnapshotFileReader reader = new SnapshotFileReader(snapshot.toString(), null);
    reader.setMetaTable(new LocalSnapshotMetaTable(new RaftOptions()));
    long id = FileService.getInstance().addReader(reader);
    try {
      // Like a snapshot of another member in this JVM.
      assertThat(handle(getFile(id, "__raft_snapshot_meta", 100)))
          .containsExactly("rejected: another member listens on this address");
      offers.onOffered(
          snapshot(PEER).toBuilder().setUri("remote://127.0.0.1:7400/" + id).build(), () -> {});
      for (String name :
          List.of("../secret", directory.resolve("secret").toString(), "unlisted", "", "\0", ".")) {
        assertThat(handle(getFile(id, name, 100))).as(name).containsExactly("response 0");
      }
      assertThat(handle(getFile(id, "__raft_snapshot_meta", 100))).containsExactly("response 6");
    } finally {
      FileService.getInstance().removeReader(id);
    }
  }

  @Test
  void getFile_snapshotNoLongerOffered_isCancelledAndNotRequestedAgain() throws Exception {
    requests.connect(new FakeNode());
    long id = FileService.getInstance().addReader(new SnapshotFileReader("gone", null));
    offers.onOffered(
        snapshot(PEER).toBuilder().setUri("remote://127.0.0.1:7400/" + id).build(), () -> {});
    FileService.getInstance().removeReader(id);

    Replies replies = new Replies();
    requests.handle(6, getFile(id, "file", 100).toByteArray(), replies);
    assertThat(replies.replies).containsExactly("response 0");
    assertThat(RpcRequests.ErrorResponse.parseFrom(replies.lastBody).getErrorCode())
        .isEqualTo(RaftError.ECANCELED.getNumber());
  }

  /** The requester would take an I/O error for one of its own disk, and stop. */
  @Test
  void getFile_fileIsUnreadable_isNoIoError() throws Exception {
    requests.connect(new FakeNode());
    LocalSnapshotMetaTable files = new LocalSnapshotMetaTable(new RaftOptions());
    files.addFile("deleted", LocalFileMeta.getDefaultInstance());
    SnapshotFileReader reader = new SnapshotFileReader(directory.toString(), null);
    reader.setMetaTable(files);
    long id = FileService.getInstance().addReader(reader);
    offers.onOffered(
        snapshot(PEER).toBuilder().setUri("remote://127.0.0.1:7400/" + id).build(), () -> {});
    Replies replies = new Replies();

    requests.handle(6, getFile(id, "deleted", 100).toByteArray(), replies);

    FileService.getInstance().removeReader(id);
    assertThat(RpcRequests.ErrorResponse.parseFrom(replies.lastBody).getErrorCode())
        .isEqualTo(RaftError.EINTERNAL.getNumber());
  }
}
