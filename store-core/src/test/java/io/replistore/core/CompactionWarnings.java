package io.replistore.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Collects the warnings about compacted watches until it is closed. */
public final class CompactionWarnings implements AutoCloseable {
  private final PrintStream original = System.err;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final int originalLevel = swapLevel(Level.WARN.toInt());

  public CompactionWarnings() {
    System.setErr(new PrintStream(output, true, UTF_8));
  }

  /** The tests' logging backend has no API to change a level. */
  private static int swapLevel(int level) {
    Object logger =
        LoggerFactory.getLogger("io.replistore.core.internal.frontend.CompactionWarning");
    try {
      Field field = logger.getClass().getDeclaredField("currentLogLevel");
      field.setAccessible(true);
      int before = field.getInt(logger);
      field.setInt(logger, level);
      return before;
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("cannot set the log level", e);
    }
  }

  public List<String> lines() {
    return output.toString(UTF_8).lines().filter(line -> line.contains("watch has ended")).toList();
  }

  @Override
  public void close() {
    System.setErr(original);
    swapLevel(originalLevel);
  }
}
