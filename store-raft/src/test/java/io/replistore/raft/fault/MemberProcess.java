package io.replistore.raft.fault;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.UnavailableException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** A JVM that runs {@link FaultDriver}, and the line protocol to it. */
final class MemberProcess implements AutoCloseable {
  private static final Duration READY_MAX = Duration.ofMinutes(5);
  private static final Duration RESPONSE_SLACK = Duration.ofSeconds(10);
  private static final List<String> JVM_ARGUMENTS =
      List.of(
          "-Xmx192m",
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          "-Xshare:auto",
          "--enable-native-access=ALL-UNNAMED",
          // By default the JVM prints its warnings to stdout, where they would break the protocol.
          "-Xlog:all=off:stdout",
          "-Xlog:all=warning:stderr");

  private static final int LOG_LINES_REPORTED = 40;

  private final ObjectMapper json = new ObjectMapper();
  private final Path log;
  private final Process process;
  private final PrintStream in;
  private final AtomicLong ids = new AtomicLong();
  private final Map<Long, CompletableFuture<JsonNode>> waiting = new ConcurrentHashMap<>();
  private final Map<String, Consumer<JsonNode>> watches = new ConcurrentHashMap<>();
  private final CompletableFuture<Boolean> ready = new CompletableFuture<>();
  private volatile boolean over;
  private volatile IOException unreadable;

  /** Starts the process with {@code classPath}, and its log in {@code log}. */
  MemberProcess(String classPath, ObjectNode config, Path directory, Path log) {
    this.log = log;
    try {
      Files.createDirectories(directory);
      List<String> command =
          new java.util.ArrayList<>(
              List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
      command.addAll(JVM_ARGUMENTS);
      command.addAll(List.of("-cp", classPath, FaultDriver.class.getName()));
      ProcessBuilder builder =
          new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
      process = builder.start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    in = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
    Thread reader = new Thread(this::read, "reader of " + config.path("name").asText());
    reader.setDaemon(true);
    reader.start();
    in.println(json.createObjectNode().set("config", config));
  }

  /** Waits until it accepts requests. */
  void awaitReady() {
    await("a member process").atMost(READY_MAX).until(() -> ready.isDone() || over);
    if (!ready.isDone()) {
      checkRunning();
    }
  }

  /** Throws with the end of the log if the process has exited. */
  void checkRunning() {
    if (over) {
      throw new IllegalStateException(
          "the output of a member has ended: " + process + "\n" + lastLogged(), unreadable);
    }
  }

  private String lastLogged() {
    try {
      List<String> lines = Files.readAllLines(log);
      return String.join(
          "\n", lines.subList(Math.max(0, lines.size() - LOG_LINES_REPORTED), lines.size()));
    } catch (IOException e) {
      return e.toString();
    }
  }

  private void read() {
    try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
      for (String line = out.readLine(); line != null; line = out.readLine()) {
        accept(json.readTree(line));
      }
    } catch (IOException e) {
      unreadable = e; // The last line of a killed process may be truncated.
    } finally {
      over = true;
      waiting.values().forEach(each -> each.completeExceptionally(new IOException("ended")));
    }
  }

  private void accept(JsonNode line) {
    if (line.has("watch")) {
      watches.get(line.get("watch").asText()).accept(line);
    } else if (line.has("id")) {
      CompletableFuture<JsonNode> response = waiting.remove(line.get("id").asLong());
      if (response != null) {
        response.complete(line);
      }
    } else if (line.has("ready")) {
      ready.complete(true);
    }
  }

  /** Routes the signals of a watch to {@code listener}. Call this before requesting the watch. */
  void onSignal(String watch, Consumer<JsonNode> listener) {
    watches.put(watch, listener);
  }

  /**
   * Sends a request, and waits for the response. The requests of one thread run in order.
   *
   * @throws UnavailableException if the process had already exited
   * @throws IndeterminateException if it exited meanwhile, or did not respond in time
   */
  JsonNode query(ObjectNode request, Duration timeout) {
    if (over) {
      throw new UnavailableException("the process has ended");
    }
    long id = ids.incrementAndGet();
    CompletableFuture<JsonNode> response = new CompletableFuture<>();
    waiting.put(id, response);
    request
        .put("id", id)
        .put("c", Thread.currentThread().getName())
        .put("timeout_ms", timeout.toMillis());
    in.println(request);
    try {
      if (over) {
        response.completeExceptionally(new IOException("ended"));
      }
      return response.get(timeout.plus(RESPONSE_SLACK).toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new IndeterminateException("no answer", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IndeterminateException("interrupted", e);
    }
  }

  /** Kills the process as {@code kill -9} does, and waits until it has exited. */
  void kill() {
    process.destroyForcibly();
    boolean interrupted = false;
    while (true) {
      try {
        process.waitFor();
        break;
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    kill();
  }
}
