package io.replistore.raft.internal.io.disk;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.DataDirectoryInUseException;
import io.replistore.core.Jdk;
import io.replistore.core.NeedsProcesses;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(
    value = OS.LINUX,
    architectures = {"amd64", "aarch64"})
class DirectoryLockTest {
  @TempDir Path root;

  /** Release 0.8.0 takes this lock. */
  private static boolean locksWholeFile(FileChannel file) throws IOException {
    return file.tryLock() != null;
  }

  private static FileChannel open(Path root) throws IOException {
    return FileChannel.open(root.resolve(DirectoryLock.PROCESSES), CREATE, WRITE);
  }

  /** Locks a directory, reads its lock file, and waits for the end of its input. */
  static final class Holder {
    static void main(String[] arguments) throws IOException {
      Path root = Path.of(arguments[0]);
      try (Closeable _ = take(root, arguments[1].equals("previous"))) {
        System.out.println("locked");
        System.in.read();
      }
    }

    private static Closeable take(Path root, boolean isPrevious) throws IOException {
      if (isPrevious) {
        FileChannel file = open(root);
        file.lock();
        return file;
      }
      DirectoryLock lock = DirectoryLock.take(root);
      Files.readAllBytes(root.resolve(DirectoryLock.PROCESSES));
      return lock::close;
    }
  }

  private Process holder(String release) throws IOException {
    List<String> command =
        Jdk.java("-cp", System.getProperty("java.class.path"), Holder.class.getName());
    command.addAll(List.of(root.toString(), release));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    assertThat(process.inputReader().readLine()).isEqualTo("locked");
    return process;
  }

  @Test
  @NeedsProcesses
  void holderThatHasReadTheFile_excludesBothReleasesUntilItIsKilled() throws Exception {
    Process holder = holder("current");
    try (FileChannel file = open(root)) {
      assertThat(locksWholeFile(file)).isFalse();
      assertThatThrownBy(() -> DirectoryLock.take(root))
          .isInstanceOf(DataDirectoryInUseException.class);
    } finally {
      holder.destroyForcibly().waitFor();
    }

    DirectoryLock.take(root).close();
  }

  @Test
  @NeedsProcesses
  void holderOfThePreviousRelease_excludesThisOne() throws Exception {
    Process holder = holder("previous");
    try {
      assertThatThrownBy(() -> DirectoryLock.take(root))
          .isInstanceOf(DataDirectoryInUseException.class);
    } finally {
      holder.destroyForcibly().waitFor();
    }
  }

  @Test
  @NeedsProcesses
  void childProcess_doesNotInheritTheDescriptor() throws IOException {
    try (DirectoryLock _ = DirectoryLock.take(root)) {
      Process child = new ProcessBuilder("ls", "-l", "/proc/self/fd").start();

      assertThat(child.inputReader().readAllAsString()).contains("pipe").doesNotContain("LOCK");
    }
  }

  @Test
  void unusualName_isLockedAndReleased() throws IOException {
    Path directory = Files.createDirectory(root.resolve("a b+c%41"));
    Path file = directory.resolve(DirectoryLock.PROCESSES);
    try (DescriptorLock other = new DescriptorLock();
        DescriptorLock next = new DescriptorLock()) {
      DirectoryLock lock = DirectoryLock.take(directory);
      Files.readAllBytes(file);
      assertThat(other.tryLock(file, 0)).isFalse();

      lock.close();
      assertThat(next.tryLock(file, 0)).isTrue();
      lock.close(); // The number of its descriptor has been reused.
      assertThatThrownBy(() -> DirectoryLock.take(directory))
          .isInstanceOf(DataDirectoryInUseException.class);
    }
  }
}
