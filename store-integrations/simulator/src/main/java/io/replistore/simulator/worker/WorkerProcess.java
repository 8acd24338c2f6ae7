package io.replistore.simulator.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.core.internal.store.storage.DurableFiles;
import io.replistore.simulator.device.Tally;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** A worker JVM, which runs one seed at a time. It exits when this JVM does. */
public final class WorkerProcess implements AutoCloseable {
  /** A file system in memory, on which RocksDB's own syncs cost nothing. */
  private static final Path MEMORY = Path.of("/dev/shm");

  private static final long MEMORY_BYTES_MIN = 1L << 30;
  private static final int EXIT_SECONDS_MAX = 20;

  private final Path directory;
  private final Process process;
  private final Writer requests;
  private final BufferedReader responses;

  /** Starts the JVM. */
  public WorkerProcess() {
    try {
      String prefix = "replistore-simulator-";
      directory =
          Files.isWritable(MEMORY) && MEMORY.toFile().getUsableSpace() > MEMORY_BYTES_MIN
              ? Files.createTempDirectory(MEMORY, prefix)
              : Files.createTempDirectory(prefix);
      ProcessBuilder builder = new ProcessBuilder(WorkerCommand.prepare(directory));
      // The file system in memory may not allow executables.
      builder
          .environment()
          .putIfAbsent("ROCKSDB_SHAREDLIB_DIR", System.getProperty("java.io.tmpdir"));
      process = builder.redirectErrorStream(true).start();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot start a JVM for the simulation", e);
    }
    requests = process.outputWriter(UTF_8);
    responses = process.inputReader(UTF_8);
    if (Coverage.isMeasured()) {
      // The build reads the coverage as soon as this JVM has exited.
      Runtime.getRuntime().addShutdownHook(new Thread(this::awaitCoverage));
    }
  }

  /** Runs the test with the JUnit unique ID {@code test}. */
  public Outcome run(String test, long seed, int minutesMax) {
    return run(test, seed, minutesMax, FaultSelection.ALL);
  }

  Outcome run(String test, long seed, int minutesMax, FaultSelection faults) {
    StringBuilder printed = new StringBuilder();
    try {
      requests.write(seed + " " + minutesMax + " " + faults.text() + " " + test + "\n");
      requests.flush();
      for (String line = responses.readLine(); line != null; line = responses.readLine()) {
        if (line.startsWith(Worker.OUTCOME)) {
          return Outcome.decode(line.substring(Worker.OUTCOME.length()));
        }
        printed.append(line.isEmpty() ? "" : line + "\n");
        if (line.startsWith("Listening for transport")) {
          System.out.println(line); // It waits for a debugger.
        }
      }
    } catch (IOException e) {
      printed.append(e);
    }
    AssertionError crash = new AssertionError("the worker JVM has exited:\n" + printed);
    return new Outcome(seed, 0, 0, 0, 0, crash, List.of(), new TreeMap<>(), new Tally(), "", true);
  }

  /** A worker writes its coverage when its input ends, and then exits. */
  private void awaitCoverage() {
    try {
      requests.close();
      if (!process.waitFor(EXIT_SECONDS_MAX, TimeUnit.SECONDS)) {
        System.err.println("a worker JVM is still busy, so its coverage may be missing");
      }
    } catch (IOException e) {
      // It has already exited.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    if (Coverage.isMeasured()) {
      awaitCoverage();
    }
    process.destroyForcibly().onExit().join();
    try {
      DurableFiles.deleteTree(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
