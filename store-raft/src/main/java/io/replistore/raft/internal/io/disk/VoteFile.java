package io.replistore.raft.internal.io.disk;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.DataLostException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.UnsupportedFormatException;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.raft.internal.io.jraft.PeerIds;
import io.replistore.raft.internal.io.jraft.RaftStorage;
import io.replistore.raft.internal.io.jraft.VoteStorage;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.option.RaftMetaStorageOptions;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A member's current term and vote, in a file that is replaced atomically:
 *
 * <pre>
 * term=7
 * vote=node-a:1
 * checksum=crc32c:5a1c90de:21
 * </pre>
 *
 * <p>A member that forgets its vote could vote twice in a term, which could elect two leaders. So
 * the file is written before the vote is granted, and rejected if its checksum does not match.
 */
final class VoteFile implements VoteStorage {
  static final String NAME = "vote";

  /** The only format so far; it has no format line. Later formats start with one. */
  private static final int FORMAT = 1;

  private static final Pattern NEWER = Pattern.compile("format=([0-9]{1,9})\n");
  private static final Pattern TEXT =
      Pattern.compile("term=([0-9]{1,18})\nvote=([^\n]{1,256})\nchecksum=[^\n]*\n");

  private final DataDirectory directory;
  private final Path file;
  private final long logTerm;
  private final RaftStorage.LogListener listener;
  private volatile Vote vote = new Vote(0, PeerId.emptyPeer());
  private volatile Ballot ballot = new Ballot(0, PeerId::emptyPeer);

  /**
   * Whether writing a term or vote has failed. The node is then in a term that is not on disk, and
   * its votes in that term would not survive a restart.
   */
  private volatile boolean hasFailed;

  /** A vote request that is being handled. */
  private record Ballot(long term, Supplier<PeerId> choice) {}

  private record Vote(long term, PeerId peer) {
    String text() {
      return Checksums.seal("term=" + term + "\nvote=" + peer + "\n");
    }
  }

  /**
   * The vote file of the member in {@code directory}, which is also notified of each term.
   *
   * @param logTerm the term of the last log entry
   * @param listener notified of each write, and of its failure
   */
  VoteFile(DataDirectory directory, long logTerm, RaftStorage.LogListener listener) {
    this.directory = directory;
    this.logTerm = logTerm;
    this.file = directory.metaDirectory().resolve(NAME);
    this.listener = listener;
  }

  /** Writes the vote file of a closed member that is in {@code term} and has not voted in it. */
  static void seed(DataDirectory directory, long term) throws IOException {
    byte[] text = new Vote(term, PeerId.emptyPeer()).text().getBytes(UTF_8);
    DurableFiles.replace(directory.metaDirectory().resolve(NAME), text);
  }

  @Override
  public boolean init(RaftMetaStorageOptions options) {
    try {
      vote = parse(Files.readString(file));
    } catch (NoSuchFileException e) {
      // The member has never voted; LogCheck has verified that this is plausible.
    } catch (CharacterCodingException e) {
      throw unreadable(e);
    } catch (IOException e) {
      throw new StorageException("cannot read the vote file", e);
    }
    long known = directory.identity().term();
    if (vote.term() < known) {
      throw new DataLostException(
          "this member had reached term " + known + ", but the vote file has term " + vote.term());
    }
    directory.record(vote.term(), 0);
    return vote.term() >= logTerm || catchUpWithLog();
  }

  /**
   * The member followed a leader in a term that it could not persist before it stopped. If it
   * forgot that term, a leader of an earlier term could overwrite committed entries. Recording a
   * vote for itself prevents it from voting for another member in that term.
   */
  private boolean catchUpWithLog() {
    DirectoryIdentity identity = directory.identity();
    Incarnation self = new Incarnation(MemberId.of(identity.member()), identity.incarnation());
    return setTermAndVotedFor(logTerm, PeerIds.of(self));
  }

  private Vote parse(String text) {
    Matcher newer = NEWER.matcher(text);
    if (newer.lookingAt()) {
      throw new UnsupportedFormatException(
          directory.metaDirectory(), Integer.parseInt(newer.group(1)), FORMAT);
    }
    Matcher matcher = TEXT.matcher(text);
    PeerId peer = new PeerId();
    if (matcher.matches() && peer.parse(matcher.group(2))) {
      Vote found = new Vote(Long.parseLong(matcher.group(1)), peer);
      if (found.text().equals(text)) {
        return found;
      }
    }
    throw unreadable(null);
  }

  private CorruptionException unreadable(@Nullable Exception e) {
    return new CorruptionException("the vote file is corrupt: " + file, e);
  }

  @Override
  public void shutdown() {
    // Every update is already on disk.
  }

  @Override
  public void beforeVote(long term, Supplier<PeerId> choice) {
    ballot = new Ballot(term, choice);
  }

  @Override
  public boolean setTerm(long term) {
    return setTermAndVotedFor(term, getVotedFor());
  }

  @Override
  public long getTerm() {
    return vote.term();
  }

  @Override
  public boolean setVotedFor(PeerId peer) {
    return setTermAndVotedFor(getTerm(), peer);
  }

  @Override
  public PeerId getVotedFor() {
    return vote.peer();
  }

  @Override
  public boolean setTermAndVotedFor(long term, PeerId peer) {
    if (hasFailed) {
      return false;
    }
    Ballot requested = ballot;
    boolean isBeforeVote = peer.isEmpty() && term == requested.term();
    // A vote that is persisted but then not granted is harmless, because it is never counted.
    Vote next = new Vote(term, isBeforeVote ? requested.choice().get() : peer.copy());
    if (next.term() == vote.term() && next.peer().equals(vote.peer())) {
      return true;
    }
    listener.onSavingVote(true);
    try {
      DurableFiles.replace(file, next.text().getBytes(UTF_8));
      directory.note(term);
      vote = next;
      return true;
    } catch (IOException e) {
      fail(new StorageException("cannot write the vote file", e));
    } catch (StorageException e) {
      fail(e);
    } finally {
      listener.onSavingVote(false);
    }
    return false;
  }

  private void fail(StorageException cause) {
    hasFailed = true;
    listener.onFailure(cause);
  }
}
