package io.replistore.raft.internal.io.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnsupportedFormatException;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VoteFileTest {
  private static final PeerId PEER = PeerId.parsePeer("node-b:1");

  @TempDir Path root;

  private final List<StoreException> failures = new ArrayList<>();
  private DataDirectory directory;

  @BeforeEach
  void openDirectory() {
    directory = DataDirectory.open(root, "orders", MemberId.of("node-a"));
  }

  @AfterEach
  void closeDirectory() {
    directory.close();
  }

  private VoteFile open() {
    return open(0);
  }

  private VoteFile open(long logTerm) {
    VoteFile votes = new VoteFile(directory, logTerm, failures::add);
    assertThat(votes.init(new RaftMetaStorageOptions())).isTrue();
    return votes;
  }

  private Path file() {
    return directory.metaDirectory().resolve(VoteFile.NAME);
  }

  @Test
  void init_first_hasNoVote() {
    VoteFile votes = open();

    assertThat(votes.getTerm()).isZero();
    assertThat(votes.getVotedFor()).isEqualTo(PeerId.emptyPeer());
  }

  @Test
  void setTermAndVotedFor_isPersisted() {
    assertThat(open().setTermAndVotedFor(7, PEER)).isTrue();

    assertThat(open().getTerm()).isEqualTo(7);
    assertThat(open().getVotedFor()).isEqualTo(PEER);
    assertThat(directory.identity().term()).isEqualTo(7);
  }

  @Test
  void setTerm_withoutAVote_isPersisted() {
    assertThat(open().setTermAndVotedFor(8, PeerId.emptyPeer())).isTrue();

    assertThat(open().getVotedFor()).isEqualTo(PeerId.emptyPeer());
  }

  @Test
  void setTermAndVotedFor_requestedVote_writesOnce() throws IOException {
    VoteFile votes = open();
    assertThat(votes.setTermAndVotedFor(7, PeerId.emptyPeer())).isTrue();
    Object identity = written(root.resolve("IDENTITY"));

    votes.beforeVote(8, () -> PEER);
    assertThat(votes.setTermAndVotedFor(8, PeerId.emptyPeer())).isTrue();
    assertThat(open().getVotedFor()).as("the content on disk").isEqualTo(PEER);
    Object vote = written(file());
    assertThat(votes.setTermAndVotedFor(8, PEER)).isTrue();

    assertThat(written(file())).isEqualTo(vote);
    assertThat(written(root.resolve("IDENTITY"))).isNotEqualTo(identity); // by open()
    assertThat(open().getTerm()).isEqualTo(8);
  }

  @Test
  void setTermAndVotedFor_laterTerm_isLeftToTheNextChangeOfIdentity() throws IOException {
    VoteFile votes = open();
    assertThat(votes.setTermAndVotedFor(7, PEER)).isTrue();
    Object identity = written(root.resolve("IDENTITY"));

    assertThat(votes.setTermAndVotedFor(9, PEER)).isTrue();
    assertThat(written(root.resolve("IDENTITY"))).isEqualTo(identity);

    directory.record(0, 5);
    directory.close();
    directory = DataDirectory.open(root, "orders", MemberId.of("node-a"));
    assertThat(directory.identity().term()).isEqualTo(9);
  }

  /** Changes whenever the file is replaced. */
  private static Object written(Path file) throws IOException {
    Object key = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
    assumeThat(key).as("a file system with inode numbers").isNotNull();
    return key;
  }

  @Test
  void init_logIsOfALaterTerm_adoptsThatTermAndGrantsNoOtherVote() {
    assertThat(open().setTermAndVotedFor(7, PEER)).isTrue();

    assertThat(open(7).getVotedFor()).isEqualTo(PEER);
    assertThat(open(8).getTerm()).isEqualTo(8);
    assertThat(open(8).getVotedFor()).isEqualTo(PeerId.parsePeer("node-a:1"));
  }

  @Test
  void init_ofANewerRelease_reportsIt() throws IOException {
    Files.createDirectories(directory.metaDirectory());
    Files.writeString(file(), "format=2\nsomething else\n");

    assertThatThrownBy(this::open).isInstanceOf(UnsupportedFormatException.class);
  }

  @Test
  void init_anyBitIsFlipped_isRejected() throws IOException {
    assertThat(open().setTermAndVotedFor(7, PEER)).isTrue();
    byte[] written = Files.readAllBytes(file());
    for (int bit = 0; bit < written.length * Byte.SIZE; bit++) {
      byte[] flipped = written.clone();
      flipped[bit / Byte.SIZE] ^= (byte) (1 << bit % Byte.SIZE);
      Files.write(file(), flipped);

      assertThatThrownBy(this::open).as("bit %s", bit).isInstanceOf(CorruptionException.class);
    }
  }

  @Test
  void setVotedFor_cannotBeWritten_grantsNoVote() throws IOException {
    VoteFile votes = open();
    assertThat(votes.setTerm(3)).isTrue();
    Files.delete(file());
    Files.delete(directory.metaDirectory());

    assertThat(votes.setVotedFor(PEER)).isFalse();

    assertThat(votes.getVotedFor()).isEqualTo(PeerId.emptyPeer());
    assertThat(failures).singleElement().isInstanceOf(StorageException.class);
  }

  @Test
  void setVotedFor_termWasNotWritten_grantsNoVoteAfterTheDiskRecovers() throws IOException {
    VoteFile votes = open();
    assertThat(votes.setTermAndVotedFor(3, PeerId.emptyPeer())).isTrue();
    Path away = Files.move(directory.metaDirectory(), root.resolve("away"));
    assertThat(votes.setTermAndVotedFor(4, PeerId.emptyPeer())).isFalse();
    Files.move(away, directory.metaDirectory());

    // The node is in term 4 by now. The vote would be persisted for term 3.
    assertThat(votes.setVotedFor(PEER)).isFalse();

    assertThat(open().getVotedFor()).isEqualTo(PeerId.emptyPeer());
  }
}
