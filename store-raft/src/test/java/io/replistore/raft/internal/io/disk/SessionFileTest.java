package io.replistore.raft.internal.io.disk;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.lease.LeaseId;
import io.replistore.raft.internal.common.notes.Note;
import io.replistore.raft.internal.common.wire.ClusterId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class SessionFileTest {
  private static final LockIdentity FIRST = new LockIdentity("lock", "first");
  private static final LockIdentity NEXT = new LockIdentity("lock", "next");
  private static final Map<LeaseId, Duration> SESSIONS =
      Map.of(LeaseId.of(7), Duration.ZERO, LeaseId.of(Long.MAX_VALUE), Duration.ofMillis(1_500));

  @TempDir Path root;
  private DataDirectory directory;
  private Path path;

  @BeforeEach
  void open() {
    directory = DataDirectory.open(root, "c", MemberId.of("a"));
    path = root.resolve(Note.SESSIONS.path());
  }

  @AfterEach
  void close() {
    directory.close();
  }

  /** Leaves the file as a killed process does. */
  private void crashWith(Map<LeaseId, Duration> sessions) throws IOException {
    SessionFile file = new SessionFile(directory, any -> FIRST);
    file.open();
    file.save(sessions);
    byte[] content = Files.readAllBytes(path);
    file.close();
    Files.write(path, content);
  }

  private Map<LeaseId, Duration> inheritedBy(LockIdentity identity) throws IOException {
    SessionFile file = new SessionFile(directory, any -> identity);
    try {
      return file.open();
    } finally {
      file.close();
    }
  }

  @Test
  void crash_theNextHolderOfTheLockInheritsTheSessions() throws IOException {
    crashWith(SESSIONS);
    close();
    open();
    assertThat(inheritedBy(NEXT)).isEqualTo(SESSIONS);
  }

  @Test
  void save_writesTheBytesThatOtherReleasesRead() throws IOException {
    directory.record(new ClusterId(3, true));
    crashWith(Map.of(LeaseId.of(7), Duration.ofMillis(1_500)));

    assertThat(new NoteFiles(root).read(Note.SESSIONS))
        .contains("lock 0000000000000003\nfirst\n0000000000000007 PT1.5S\n");
  }

  @Test
  void anotherLockOrTheSameProcess_inheritsNothing() throws IOException {
    crashWith(SESSIONS);
    assertThat(inheritedBy(new LockIdentity("another", "next"))).isEmpty();
    crashWith(SESSIONS);
    assertThat(inheritedBy(FIRST)).isEmpty();
  }

  @Test
  void anotherCluster_inheritsNothing() throws IOException {
    crashWith(SESSIONS);
    directory.record(new ClusterId(3, true));
    assertThat(inheritedBy(NEXT)).isEmpty();
  }

  @Test
  void liveProcessReleasesTheLock_leavesNothing() throws IOException {
    SessionFile file = new SessionFile(directory, any -> FIRST);
    file.open();
    file.save(SESSIONS);
    file.close();
    file.save(SESSIONS);
    assertThat(inheritedBy(NEXT)).isEmpty();
  }

  @Test
  void tornFile_isIgnored_butTheEndOfAnOlderTextDoesNoHarm() throws IOException {
    crashWith(SESSIONS);
    byte[] whole = Files.readAllBytes(path);
    Files.writeString(path, "08 PT0S\nchecksum=older\n", APPEND);
    assertThat(inheritedBy(NEXT)).isEqualTo(SESSIONS);
    for (int length = 0; length < whole.length; length++) {
      Files.write(path, Arrays.copyOf(whole, length));
      assertThat(inheritedBy(NEXT)).isEmpty();
    }
  }

  @Test
  void tooManySessions_theRestExpires() throws IOException {
    crashWith(
        LongStream.rangeClosed(0, SessionFile.SESSIONS_MAX)
            .mapToObj(number -> LeaseId.of(number + 1))
            .collect(Collectors.toMap(id -> id, id -> Duration.ofDays(1_000).minusNanos(1))));
    assertThat(inheritedBy(NEXT)).hasSize(SessionFile.SESSIONS_MAX);
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void lockIdentity_survivesAReopen_butNotACopy(@TempDir Path copy) throws IOException {
    LockIdentity original = LockIdentity.of(root);
    close();
    Files.copy(root.resolve(DirectoryLock.PROCESSES), copy.resolve(DirectoryLock.PROCESSES));
    open();
    assertThat(LockIdentity.of(root)).isEqualTo(original);
    assertThat(LockIdentity.of(copy).lock()).isNotEqualTo(original.lock());
  }
}
