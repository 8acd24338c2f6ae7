package io.replistore.raft.internal.io.memory;

import static io.replistore.core.internal.store.storage.StorageEntries.entries;
import static io.replistore.core.internal.store.storage.StorageEntries.put;
import static io.replistore.core.internal.store.storage.Table.INDEX;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.raft.internal.common.notes.Note;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftOptions;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.RaftMetaStorage;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an in-memory disk contains after a graceful stop and after a crash. */
class MemoryDiskTest {
  private static final PeerId PEER = new PeerId("a.test", 1);

  @TempDir Path directory;
  private MemoryDisk disk;

  @BeforeEach
  void setUp() {
    disk = new MemoryDisk(directory.resolve("snapshots"));
  }

  private RaftMetaStorage vote(boolean sync) {
    RaftOptions options = new RaftOptions();
    options.setSync(sync);
    options.setSyncMeta(sync);
    return disk.raftStorages(false, 0, failure -> {}).createRaftMetaStorage("memory", options);
  }

  @Test
  void openState_hasWhatWasFlushed() {
    try (OrderedStorage state = disk.openState()) {
      put(state, INDEX, "a", "1");
      state.flush();
      put(state, INDEX, "a", "2");
      assertThat(entries(state, INDEX)).containsExactly("a=2");
    }
    try (OrderedStorage state = disk.openState()) {
      assertThat(entries(state, INDEX)).containsExactly("a=1");
    }
  }

  @Test
  void openState_afterRestore_hasTheCheckpoint() {
    Path checkpoint = directory.resolve("checkpoint");
    try (OrderedStorage state = disk.openState()) {
      put(state, INDEX, "a", "1");
      state.checkpoint(checkpoint);
      put(state, INDEX, "a", "2");
      state.restore(checkpoint);
    }
    try (OrderedStorage state = disk.openState()) {
      assertThat(entries(state, INDEX)).containsExactly("a=1");
    }
  }

  @Test
  void notes_surviveAClose_andIfSyncedACrash_butNotTheLossOfTheDisk() {
    disk.mark(Note.WITNESS, true);
    disk.mark(Note.SHRUNK, true);
    disk.close();
    assertThat(disk.read(Note.SHRUNK)).isPresent();

    disk.loseUnsynced();
    assertThat(disk.read(Note.SHRUNK)).isEmpty();
    assertThat(disk.read(Note.WITNESS)).isPresent();

    disk.clear();
    assertThat(disk.read(Note.WITNESS)).isEmpty();
  }

  @Test
  void vote_synced_survivesACrash() {
    vote(true).setTermAndVotedFor(3, PEER);

    disk.loseUnsynced();

    assertThat(vote(true).getTerm()).isEqualTo(3);
    assertThat(vote(true).getVotedFor()).isEqualTo(PEER);
  }

  @Test
  void vote_notSynced_isLostInACrashOnly() {
    vote(true).setTermAndVotedFor(3, PEER);
    vote(false).setVotedFor(PeerId.emptyPeer());
    vote(false).setTerm(4);
    assertThat(vote(true).getTerm()).isEqualTo(4);
    assertThat(vote(true).getVotedFor().isEmpty()).isTrue();

    disk.loseUnsynced();

    assertThat(vote(true).getTerm()).isEqualTo(3);
    assertThat(vote(true).getVotedFor()).isEqualTo(PEER);
  }
}
