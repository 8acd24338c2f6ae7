package io.replistore.simulator.worker;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.simulator.device.Timeline;
import io.replistore.simulator.runtime.Scheduler;
import io.replistore.simulator.runtime.Task;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** Keeps the last lines that a run prints, each with its simulated time and its process. */
final class RunOutput extends OutputStream {
  private static final int LINES_MAX = 200_000;

  private final ArrayDeque<String> lines = new ArrayDeque<>();
  private final ByteArrayOutputStream line = new ByteArrayOutputStream();
  private @Nullable Scheduler scheduler;

  synchronized void begin(Scheduler run) {
    scheduler = run;
    lines.clear();
    line.reset();
  }

  @Override
  public synchronized void write(int b) {
    line.write(b);
    if (b == '\n') {
      Task task = Task.current();
      String origin =
          task == null || scheduler == null
              ? ""
              : Timeline.format(scheduler.now()) + " " + task.group().name() + " | ";
      lines.add(origin + line.toString(UTF_8));
      line.reset();
      if (lines.size() > LINES_MAX) {
        lines.remove();
      }
    }
  }

  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    for (int i = offset; i < offset + length; i++) {
      write(bytes[i]);
    }
  }

  synchronized String text() {
    return String.join("", lines) + line.toString(UTF_8);
  }
}
