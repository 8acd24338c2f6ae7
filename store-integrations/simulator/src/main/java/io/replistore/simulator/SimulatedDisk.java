package io.replistore.simulator;

import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.simulator.device.Drive;
import io.replistore.simulator.device.World;
import io.replistore.simulator.runtime.CodeHooks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * The disk of a {@link SimulatedProcess}. Its faults affect RocksDB and all writes of the process
 * through {@code java.nio}, and last until {@link #heal}.
 */
public final class SimulatedDisk {
  private final World world;
  private final SimulatedProcess process;
  private final Drive drive;
  private boolean isFaulty;

  SimulatedDisk(World world, SimulatedProcess process) {
    this.world = world;
    this.process = process;
    this.drive = world.drive(process.name());
  }

  Drive drive() {
    return drive;
  }

  /** A real directory for the files of the process. It is deleted after the seed. */
  public Path directory() {
    CodeHooks.beginQuiet(); // It is the mount point, which no power failure removes.
    try {
      return Files.createDirectories(world.directory().resolve(process.name()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      CodeHooks.endQuiet();
    }
  }

  /** Makes each sync take a random time of up to {@code max}. */
  public void slowDown(Duration max) {
    drive.setSyncNanosMax(max.toNanos());
    onFault("takes up to " + max.toMillis() + " ms per sync");
  }

  /** Makes all writes fail with "No space left on device". */
  public void fill() {
    drive.setFailure(Drive.Failure.FULL);
    onFault("is full");
  }

  /** Makes all writes fail with an I/O error. */
  public void fail() {
    drive.setFailure(Drive.Failure.BROKEN);
    onFault("fails");
  }

  /** Makes each lookup in RocksDB take a random time of up to {@code max}. */
  public void slowDownReads(Duration max) {
    drive.setReadNanosMax(max.toNanos());
    onFault("takes up to " + max.toMillis() + " ms per read");
  }

  /** Makes one sync, the current or the next one, hang for {@code stall} and then fail. */
  public void failOneSync(Duration stall) {
    drive.failOneSync(stall.toNanos());
    onFault("fails one sync after " + stall.toMillis() + " ms");
  }

  /** Makes each write to a database take up to {@code max}, also one that needs no sync. */
  void slowDownWrites(Duration max) {
    drive.setWriteNanosMax(max.toNanos());
    onFault("takes up to " + max.toMillis() + " ms per write");
  }

  boolean isFaulty() {
    return isFaulty;
  }

  private void onFault(String event) {
    isFaulty = true;
    note(event);
  }

  /** Makes it fast and writable again. */
  public void heal() {
    if (isFaulty) {
      isFaulty = false;
      drive.setSyncNanosMax(Drive.SYNC_NANOS_MAX);
      drive.setFailure(null);
      drive.setReadNanosMax(0);
      drive.setCacheCold(false);
      drive.setWriteNanosMax(0);
      drive.failOneSync(Drive.NEVER);
      note("works again");
    }
  }

  /**
   * Deletes everything in {@link #directory}.
   *
   * @throws IllegalStateException if the process is up
   */
  public void lose() {
    replace(directory(), world.directory().resolve(".nothing"));
    drive.markDamaged();
    note("is lost");
  }

  /**
   * Takes a volume snapshot of {@link #directory}, in place of an earlier one.
   *
   * @throws IllegalStateException if the process is up
   */
  public void takeSnapshot() {
    replace(snapshot(), directory());
  }

  /**
   * Reverts {@link #directory} to the snapshot.
   *
   * @throws IllegalStateException if the process is up, or if there is no snapshot
   */
  public void rollBack() {
    if (!Files.exists(snapshot())) {
      throw new IllegalStateException(
          "the disk of " + process + " has no snapshot; call takeSnapshot first");
    }
    replace(directory(), snapshot());
    drive.markDamaged();
    note("is rolled back");
  }

  private Path snapshot() {
    return world.directory().resolve("." + process.name() + ".snapshot");
  }

  private void replace(Path target, Path source) {
    if (process.isUp()) {
      throw new IllegalStateException("process " + process + " is up; kill it first");
    }
    try {
      DurableFiles.deleteTree(target);
      if (Files.exists(source)) {
        try (Stream<Path> paths = Files.walk(source)) {
          // Sorted, so that the copy is listed in the same order in every run.
          for (Path path : paths.sorted().toList()) {
            Files.copy(path, target.resolve(source.relativize(path)));
          }
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void note(String event) {
    world.timeline().add("the disk of " + process + " " + event);
  }
}
