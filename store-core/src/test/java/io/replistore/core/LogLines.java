package io.replistore.core;

import io.replistore.api.internal.Log;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.MessageFormatter;

/** A log at level INFO that records its lines. */
public final class LogLines extends Log {
  private final List<String> lines = new ArrayList<>();

  /** The lines since the last {@link #take}, each with its level. */
  public List<String> all() {
    return List.copyOf(lines);
  }

  /** Like {@link #all}, and forgets the lines. */
  public List<String> take() {
    List<String> taken = all();
    lines.clear();
    return taken;
  }

  @Override
  public boolean isEnabled(Level level) {
    return level != Level.DEBUG;
  }

  @Override
  protected void write(Level level, String format, @Nullable Object[] arguments) {
    String name = level == Level.WARNING ? "WARN" : level.name();
    lines.add(name + " " + MessageFormatter.basicArrayFormat(format, arguments));
  }
}
