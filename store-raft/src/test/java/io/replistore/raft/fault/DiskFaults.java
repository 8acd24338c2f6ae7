package io.replistore.raft.fault;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Injects disk faults into this process, for writes of both the JDK and native code. The process
 * must have been started by {@link #launch}, which preloads a library that intercepts system calls.
 * Its source is disk-faults.c.
 */
final class DiskFaults {
  private static final String SOURCE = "disk-faults.c";
  private static final String CONTROL = "REPLISTORE_DISK_FAULTS";
  private static final int PATH_BYTES = 4096;
  private static final int PATH_AT = 2 * Integer.BYTES;

  /** In the order of the enum in the source. */
  enum Kind {
    NONE,
    /** Every fsync fails. */
    SYNC_FAILS,
    /** Every fsync reports success, but does nothing. */
    SYNC_LIES,
    /** Every fsync is slow. */
    SYNC_IS_SLOW,
    /** Nothing more can be written. */
    FULL
  }

  private final MappedByteBuffer control;

  private DiskFaults(MappedByteBuffer control) {
    this.control = control;
  }

  /** Why faults cannot be injected on this machine; empty if they can. */
  static String obstacle() {
    if (!System.getProperty("os.name").toLowerCase(Locale.ROOT).contains("linux")) {
      return "only Linux preloads libraries like this";
    }
    try {
      return new ProcessBuilder("cc", "--version")
                  .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                  .start()
                  .waitFor()
              == 0
          ? ""
          : "cc does not work";
    } catch (IOException e) {
      return "needs a C compiler, cc";
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
  }

  /** Runs {@code program} in a JVM with fault injection, with its output in {@code log}. */
  static Process launch(Class<?> program, List<String> arguments, Path directory, Path log)
      throws IOException, InterruptedException {
    Path control = Files.write(directory.resolve("control"), new byte[PATH_AT + PATH_BYTES]);
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx1g",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=error",
                "-cp",
                System.getProperty("java.class.path"),
                program.getName()));
    command.addAll(arguments);
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile());
    builder.environment().put("LD_PRELOAD", compile(directory).toString());
    builder.environment().put(CONTROL, control.toString());
    return builder.start();
  }

  private static Path compile(Path directory) throws IOException, InterruptedException {
    Path source = directory.resolve(SOURCE);
    Path library = directory.resolve("disk-faults.so");
    try (InputStream in = DiskFaults.class.getResourceAsStream(SOURCE)) {
      Files.copy(Objects.requireNonNull(in, SOURCE), source);
    }
    Process compiler =
        new ProcessBuilder("cc", "-shared", "-fPIC", "-O1", "-o", "" + library, "" + source, "-ldl")
            .inheritIO()
            .start();
    if (compiler.waitFor() != 0) {
      throw new AssertionError(SOURCE + " cannot be compiled");
    }
    return library;
  }

  static DiskFaults ofThisProcess() throws IOException {
    Path file = Path.of(System.getenv(CONTROL));
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      MappedByteBuffer mapped = channel.map(FileChannel.MapMode.READ_WRITE, 0, channel.size());
      mapped.order(ByteOrder.nativeOrder());
      return new DiskFaults(mapped);
    }
  }

  /** Applies this fault to the files below {@code directory}, replacing any earlier fault. */
  void begin(Kind kind, Path directory, Duration delay) {
    end();
    byte[] path = (directory.toAbsolutePath() + "\0").getBytes(StandardCharsets.UTF_8);
    control.put(PATH_AT, path);
    control.putInt(Integer.BYTES, (int) delay.toMillis());
    control.putInt(0, kind.ordinal());
  }

  void begin(Kind kind, Path directory) {
    begin(kind, directory, Duration.ZERO);
  }

  /** Removes the fault. */
  void end() {
    control.putInt(0, Kind.NONE.ordinal());
  }
}
