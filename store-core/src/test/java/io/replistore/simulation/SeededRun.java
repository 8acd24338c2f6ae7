package io.replistore.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/** One run, fully determined by its seed. */
final class SeededRun {
  /** One in this many seeds runs on real files, with fewer steps. */
  private static final int ON_FILES_EVERY = 25;

  private static final int STEPS = 500;
  private static final int STEPS_ON_FILES = 150;

  private SeededRun() {}

  static void run(long seed, Path directory, Coverage coverage) {
    if (seed % ON_FILES_EVERY == 0) {
      run(seed, directory, RocksDisk::new, new Sabotage(), coverage, STEPS_ON_FILES);
    } else {
      inMemory(seed, directory, new Sabotage(), coverage);
    }
  }

  static void inMemory(long seed, Path directory, Sabotage sabotage, Coverage coverage) {
    run(seed, directory, own -> new MemoryDisk(), sabotage, coverage, STEPS);
  }

  private static void run(
      long seed,
      Path directory,
      Function<Path, Disk> disks,
      Sabotage sabotage,
      Coverage coverage,
      int steps) {
    try {
      Files.createDirectories(directory);
      new Simulation(seed, directory, disks, sabotage, coverage).run(steps);
    } catch (AssertionError e) {
      throw new AssertionError(
          "run it again with -Dreplistore.simulation.seed=" + seed + ": " + e.getMessage(), e);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
