package io.replistore.core.internal.recipes.queue;

import static io.replistore.core.internal.recipes.RecipeContract.eventually;

import io.replistore.api.coordination.DeadLetter;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.QueueHandler;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.coordination.WorkerOptions;
import io.replistore.core.internal.recipes.ScriptedFixture;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;

/** Workers of one queue on a manual clock, with requests that a test can fail. */
abstract class WorkerFixture extends ScriptedFixture {
  static final Duration SECOND = Duration.ofSeconds(1);

  final SharedQueue queue = store.coordination().queue("work");
  final List<String> begun = new CopyOnWriteArrayList<>();
  final List<QueueWorker> workers = new ArrayList<>();

  /** Joining it ignores interrupts. */
  final CompletableFuture<Boolean> gate = new CompletableFuture<>();

  @AfterEach
  void closeWorkers() {
    gate.complete(true);
    workers.forEach(QueueWorker::close);
    eventually(() -> threads() == 0);
  }

  static long threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> thread.getName().startsWith("replistore-worker-work-"))
        .count();
  }

  static long slots() {
    return Thread.getAllStackTraces().values().stream()
        .flatMap(Stream::of)
        .filter(frame -> frame.getClassName().endsWith("StoreWorker$Slot"))
        .filter(frame -> frame.getMethodName().equals("run"))
        .count();
  }

  QueueWorker start(
      long deliveriesMax, UnaryOperator<WorkerOptions> options, QueueHandler handler) {
    QueueWorker worker =
        recipes
            .queue("work", o -> o.deliveriesMax(deliveriesMax))
            .worker(
                claim -> {
                  begun.add(claim.utf8());
                  handler.handle(claim);
                },
                options);
    workers.add(worker);
    return worker;
  }

  void add(String... values) {
    List.of(values).forEach(queue::add);
  }

  void advanceUntil(Callable<Boolean> condition) {
    eventually(() -> {
      boolean isMet = condition.call();
      if (!isMet) {
        clock.advance(BACKOFF);
      }
      return isMet;
    });
  }

  void awaitIdle() {
    awaitIdle(1);
  }

  void awaitIdle(int places) {
    eventually(() ->
        keys("queue/work/line").size() == places
            && keys("queue/work/claim").isEmpty()
            && Thread.getAllStackTraces().values().stream()
                .anyMatch(WorkerFixture::waitsForAnItem));
  }

  static boolean waitsForAnItem(StackTraceElement[] stack) {
    return Stream.of(stack)
        .anyMatch(frame ->
            frame.getMethodName().equals("sleep")
                && frame.getClassName().equals(QueueState.class.getName()));
  }

  /** A worker's first write is its place in the line. */
  void passPlace() {
    script.pass("txn.commit");
  }

  DeadLetter deadLetter() {
    try (QueueConsumer dead = queue.deadLetters().consumer()) {
      return dead.peek().orElseThrow().deadLetter().orElseThrow();
    }
  }

  static List<String> numbered(String prefix, int count) {
    return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
  }

  /** The place of a worker on another instance that never claims anything. */
  void addBusyWorker(String instance) {
    store.kv().put("/coordination/queue/work/line/" + instance, instance);
  }
}
