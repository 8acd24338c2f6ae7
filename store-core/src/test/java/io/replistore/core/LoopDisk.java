package io.replistore.core;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * A file system that can lose power: ext4 on a loop device. Its shutdown ioctl fails all further
 * I/O, and does not even flush the journal. Unsynced data is gone after a remount.
 */
public final class LoopDisk implements AutoCloseable {
  private static final long BYTES = 256L << 20;
  private static final long COMMAND_SECONDS_MAX = 60;
  private static final Duration UNMOUNT_MAX = Duration.ofSeconds(20);

  /** EXT4_IOC_SHUTDOWN with the flag that skips flushing the journal. */
  private static final String SHUTDOWN =
      "my $flag = pack('L', 2); open(my $d, '<', $ARGV[0]) or die $!;"
          + " ioctl($d, 0x8004587d, $flag) or die $!;";

  private final Path image;
  private final Path mountPoint;
  private boolean mounted;

  private LoopDisk(Path image, Path mountPoint) {
    this.image = image;
    this.mountPoint = mountPoint;
  }

  /** Why such a disk cannot be created on this machine; empty if it can. */
  public static String obstacle() {
    if (!System.getProperty("os.name").toLowerCase(Locale.ROOT).contains("linux")) {
      return "only Linux has loop devices";
    }
    if (!Files.isWritable(Path.of("/dev/loop-control"))) {
      return "needs to be root, and loop devices";
    }
    for (String command : List.of("mkfs.ext4", "umount", "perl", "unshare", "fallocate")) {
      if (!succeeds("sh", "-c", "command -v " + command)) {
        return "needs " + command;
      }
    }
    // The mount is private to that process, and disappears with it.
    return succeeds("unshare", "--mount", "mount", "-t", "tmpfs", "none", "/mnt")
        ? ""
        : "may not mount";
  }

  /** Creates a disk in {@code directory}, and mounts it there. */
  public static LoopDisk create(Path directory) throws IOException {
    return create(directory.resolve("image"), directory.resolve("disk"));
  }

  /**
   * Creates a disk in the file {@code image}, and mounts it at the new directory {@code
   * mountPoint}.
   */
  public static LoopDisk create(Path image, Path mountPoint) throws IOException {
    return create(image, mountPoint, BYTES);
  }

  public static LoopDisk create(Path image, Path mountPoint, long bytes) throws IOException {
    Files.createDirectories(mountPoint);
    try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
      file.setLength(bytes);
    }
    run("mkfs.ext4", "-q", "-F", image.toString());
    LoopDisk disk = new LoopDisk(image, mountPoint);
    disk.mount();
    return disk;
  }

  public Path root() {
    return mountPoint;
  }

  /** Fills the free space with a file, and returns that file. */
  public Path fill() throws IOException {
    Path ballast = mountPoint.resolve("ballast");
    // At once, so that no member sees the space run out and creates a reserve.
    long length = ballast.toFile().length() + mountPoint.toFile().getUsableSpace();
    run("fallocate", "-l", Long.toString(length), ballast.toString());
    byte[] bytes = new byte[1 << 12];
    try (OutputStream out = Files.newOutputStream(ballast, StandardOpenOption.APPEND)) {
      while (true) {
        out.write(bytes);
      }
    } catch (IOException e) {
      return ballast; // the disk is full, as intended
    }
  }

  /** Makes all further reads and writes fail. */
  public void losePower() {
    run("perl", "-e", SHUTDOWN, mountPoint.toString());
  }

  /** Remounts the disk. All processes that used it must have exited. */
  public void restorePower() {
    unmount();
    // Containers that were started meanwhile keep the old file system in their own mounts. The same
    // file would map to the same device, and bring back the file system that was shut down.
    String copy = image + ".copy";
    run("cp", "--sparse=always", image.toString(), copy);
    run("mv", copy, image.toString());
    mount();
  }

  private void mount() {
    run("mount", "-o", "loop", image.toString(), mountPoint.toString());
    mounted = true;
  }

  /** The kernel may need a moment after the last process that used it has ended. */
  private void unmount() {
    await("umount " + mountPoint)
        .atMost(UNMOUNT_MAX)
        .until(() -> succeeds("umount", mountPoint.toString()));
    mounted = false;
  }

  @Override
  public void close() {
    if (mounted) {
      unmount();
    }
  }

  private static void run(String... command) {
    if (!succeeds(command)) {
      throw new IllegalStateException("failed: " + String.join(" ", command));
    }
  }

  private static boolean succeeds(String... command) {
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      return process.waitFor(COMMAND_SECONDS_MAX, TimeUnit.SECONDS) && process.exitValue() == 0;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
