package io.replistore.simulator.campaign;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewUpdate;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.simulator.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Keeps calls, futures and listeners pending on a store, and checks that closing ends them all. */
final class StoreUser {
  static final String PREFIX = "/written/";

  /** The documented 2 s for a release, and 1 s for the stalls that the simulator adds. */
  private static final Duration RELEASE_TIME = Duration.ofSeconds(3);

  /** Less than the 15 s that the store would wait for a listener, because none of them blocks. */
  private static final Duration CLOSE_TIME = Duration.ofSeconds(10);

  /** More than the pauses of this class, and less than the timeout of a request. */
  private static final Duration SETTLING_TIME = Duration.ofSeconds(3);

  private static final Duration FOREVER = Duration.ofHours(1);

  private static final int STRAGGLER_STEPS_MAX = 50;
  private static final Duration STRAGGLER_STALL = Duration.ofMillis(2_500);

  private static final Duration STALL_SAMPLE = Duration.ofMillis(100);

  private final List<Thread> stragglers = new CopyOnWriteArrayList<>();

  /** How long some straggler was stalled, possibly while it held a lock of the store. */
  private Duration stalled = Duration.ZERO;

  /** Where {@code close()} is called first. */
  private enum Caller {
    THREAD,
    INTERRUPTED_THREAD,
    TWO_THREADS,
    WATCH_LISTENER,
    VIEW_LISTENER,
    LEADERSHIP_LISTENER,
    LOSS_LISTENER,
    DEPENDENT_ACTION
  }

  private final Simulation simulation;
  private final Random random;
  private final ReplicatedStore store;
  private final String member;
  private final Caller caller;
  private final List<String> pending = new ArrayList<>();
  private boolean isDue;
  private boolean isClosing;
  private boolean isClosed;

  /** Starts using {@code store}, and adds the keys that it writes to {@code acknowledged}. */
  StoreUser(
      Simulation simulation, String member, ReplicatedStore store, List<String> acknowledged) {
    this.simulation = simulation;
    this.store = store;
    random = simulation.random();
    this.member = member;
    caller = Caller.values()[random.nextInt(Caller.values().length)];
    repeat("put", 400, () -> put(acknowledged));
    repeat("watch", 800, this::watch);
    repeat("view", 800, this::view);
    repeat("session", 800, this::useSession);
    repeat("take", 800, this::take);
    start(
        "addListener",
        () -> store.cluster().addListener((leader, term) -> on(Caller.LEADERSHIP_LISTENER)));
  }

  private void put(List<String> acknowledged) {
    String key = PREFIX + random.nextLong();
    expect(
        "the future of a put",
        store
            .async()
            .kv()
            .put(key, "")
            .thenRun(() -> {
              acknowledged.add(key);
              on(Caller.DEPENDENT_ACTION);
            }));
    if (random.nextInt(4) == 0) {
      var _ = store.kv().get(key);
    }
  }

  private void watch() {
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    Watcher watcher =
        store
            .watch()
            .prefix(
                PREFIX,
                signal -> {
                  check(!ended.isDone(), signal + " follows the last signal");
                  if (signal instanceof WatchSignal.Closed
                      || signal instanceof WatchSignal.Compacted) {
                    ended.complete(true);
                  }
                  on(Caller.WATCH_LISTENER);
                });
    expect("the last signal of a watcher", ended);
    closeLater("Watcher.close", watcher::close);
  }

  private void view() {
    LiveView view = store.watch().view(KeyRange.prefix(PREFIX));
    CompletableFuture<Boolean> ended = new CompletableFuture<>();
    expect("LiveView.ready", view.ready());
    expect("LiveView.await", view.await(Revision.of(Long.MAX_VALUE / 2)));
    var _ =
        view.addListener(
            new ViewListener() {
              @Override
              public void onChanged(ViewUpdate update) {
                check(!ended.isDone(), "onChanged follows onClosed");
                on(Caller.VIEW_LISTENER);
                if (random.nextInt(8) == 0) {
                  view.close();
                }
              }

              @Override
              public void onClosed(@Nullable StoreException failure) {
                check(ended.complete(true), "onClosed was called twice");
              }
            });
    expect("ViewListener.onClosed", ended);
    closeLater("LiveView.close", view::close);
  }

  private void useSession() {
    Session session = store.coordination().openSession();
    CompletableFuture<LossReason> lost = new CompletableFuture<>();
    var _ =
        session.onLost(reason -> {
          check(lost.complete(reason), "onLost was called twice");
          on(Caller.LOSS_LISTENER);
        });
    expect("Session.onLost", lost);
    start("lock", () -> session.lock("contended").lock(FOREVER));
    closeLater("Session.close", session::close);
  }

  private void take() {
    try (QueueConsumer consumer = store.coordination().queue("empty").consumer()) {
      check(consumer.take(FOREVER).isEmpty(), "an empty queue delivered an item");
    }
  }

  /** Some are left to the store. */
  private void closeLater(String call, Runnable close) {
    pause(2_000);
    if (random.nextInt(4) > 0) {
      within(RELEASE_TIME, call, close);
    }
  }

  private void on(Caller current) {
    if (isDue && current == caller && !isClosing) {
      close();
    }
  }

  /** Returns when the store is closed and nothing is pending. */
  void closeStore() {
    startStragglers();
    isDue = true;
    switch (caller) {
      case THREAD -> {}
      case TWO_THREADS -> start("a concurrent close", this::close);
      case INTERRUPTED_THREAD -> {
        Thread.currentThread().interrupt();
        close();
        check(Thread.interrupted(), "close cleared the interrupt flag");
      }
      default -> {
        for (int i = 0; i < 30 && !isClosing; i++) {
          pause(100);
        }
      }
    }
    close();
    isClosed = true;
    Duration deadline = unstalledTime().plus(SETTLING_TIME);
    while (!pending.isEmpty()) {
      check(unstalledTime().compareTo(deadline) < 0, "still pending after close: " + pending);
      pause(200);
    }
    List<String> threads =
        Thread.getAllStackTraces().keySet().stream()
            .map(Thread::getName)
            .filter(name -> name.startsWith("replistore-" + member + "-"))
            .toList();
    check(threads.isEmpty(), "still running after close: " + threads);
  }

  /** Calls that stall somewhere inside the store, often until it is closed. */
  private void startStragglers() {
    // The latest stall comes first, because an earlier one may hold up the calls that follow it.
    for (int next = STRAGGLER_STEPS_MAX; next > 0; next -= 1 + random.nextInt(8)) {
      int steps = next;
      start(
          "a stalled put",
          () -> {
            stragglers.add(Thread.currentThread());
            simulation.stallAfter(steps, STRAGGLER_STALL);
            var _ = store.kv().put("straggler", "");
          });
      pause(30);
    }
    start("the measurement of stalls", this::measureStalls);
  }

  private void measureStalls() {
    while (stragglers.stream().anyMatch(Thread::isAlive)) {
      // Only one thread runs at a time, so any other runnable one is stalled.
      if (stragglers.stream().anyMatch(thread -> thread.getState() == Thread.State.RUNNABLE)) {
        stalled = stalled.plus(STALL_SAMPLE);
      }
      simulation.sleep(STALL_SAMPLE);
    }
  }

  /** The clock for time limits. Injected stalls add up if they fall inside the same lock. */
  private Duration unstalledTime() {
    return simulation.elapsed().minus(stalled);
  }

  private void close() {
    if (!isClosing) {
      isClosing = true;
      simulation.note(member + " closes its store on " + Thread.currentThread().getName());
    }
    within(CLOSE_TIME, "ReplicatedStore.close", store::close);
  }

  private void within(Duration limit, String call, Runnable close) {
    Duration begin = unstalledTime();
    try {
      close.run();
    } catch (RuntimeException e) {
      fail(call, e);
    }
    Duration time = unstalledTime().minus(begin);
    check(time.compareTo(limit) <= 0, call + " took " + time);
  }

  /** Continues during {@code close()}. */
  private void repeat(String call, int pauseMillisMax, Runnable step) {
    start(
        call,
        () -> {
          while (!isClosed) {
            try {
              step.run();
            } catch (RuntimeException e) {
              requireTyped(call, e);
            }
            pause(pauseMillisMax);
          }
        });
  }

  private void start(String call, Runnable work) {
    expect(call, CompletableFuture.runAsync(work, task -> new Thread(task).start()));
  }

  private void expect(String what, CompletableFuture<?> future) {
    pending.add(what);
    var _ =
        future.whenComplete((result, failure) -> {
          pending.remove(what);
          if (failure != null) {
            requireTyped(what, failure);
          }
        });
  }

  private void requireTyped(String what, Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException
            ? Objects.requireNonNull(failure.getCause())
            : failure;
    if (!(cause instanceof StoreClosedException
        || cause instanceof UnavailableException
        || cause instanceof IndeterminateException
        || cause instanceof StorageException)) {
      fail(what, cause);
    }
  }

  private void fail(String what, Throwable cause) {
    cause.printStackTrace(System.out);
    simulation.fail(member + ": " + what + " threw " + cause);
  }

  private void check(boolean holds, String violation) {
    if (!holds) {
      simulation.fail(member + ": " + violation);
    }
  }

  private void pause(int millisMax) {
    simulation.sleep(Duration.ofMillis(random.nextInt(millisMax)));
  }
}
