package io.replistore.bench.compare;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The running {@link Host} processes, one per target. An idle one uses almost no CPU. */
final class Hosts implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Map<Target, ChildProcess> running = new EnumMap<>(Target.class);
  private final List<String> jvmOptions;

  /** The hosts get this JVM's options, followed by {@code jvmOptions}. */
  Hosts(List<String> jvmOptions) {
    this.jvmOptions = jvmOptions;
  }

  /** Starts those of these targets that are not running, and stops all others. */
  void keepOnly(List<Target> targets) throws IOException, InterruptedException {
    for (Target target : Target.values()) {
      if (!targets.contains(target)) {
        stop(target);
      } else if (!running.containsKey(target)) {
        List<String> args = List.of(target.name());
        List<String> command = ChildProcess.javaCommand(jvmOptions, Host.class, args);
        running.put(target, ChildProcess.interactive(target.withClassPath(command)));
      }
    }
  }

  /** Empty if the target does not support the order, or has exited. */
  <T> Optional<T> query(Target target, Order order, Class<T> type)
      throws IOException, InterruptedException {
    ChildProcess host = running.get(target);
    if (host == null) {
      return Optional.empty();
    }
    try {
      String response = host.query(JSON.writeValueAsString(order));
      return response.isEmpty() ? Optional.empty() : Optional.of(JSON.readValue(response, type));
    } catch (IOException e) {
      System.err.println(target + " is skipped: " + e.getMessage());
      stop(target);
      return Optional.empty();
    }
  }

  private void stop(Target target) throws IOException, InterruptedException {
    ChildProcess host = running.remove(target);
    if (host != null) {
      host.close();
    }
  }

  @Override
  public void close() throws IOException, InterruptedException {
    keepOnly(List.of());
  }
}
