package io.replistore.raft.internal.propose;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.core.threads.Tasks;
import io.replistore.core.time.OpenRequests;
import io.replistore.raft.internal.context.Distance;
import io.replistore.raft.internal.context.LeaderCalls;
import io.replistore.raft.internal.context.Timing;
import io.replistore.raft.internal.wire.RpcCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Commands on their way to the leader; those that come together are one message. */
final class ForwardQueue {
  /**
   * If the leader has never carried out commands in less than this lately, it is far away, or its
   * disk is slow. Then a few commands do not wait for those before them.
   */
  private static final Duration FAR = Duration.ofMillis(10);

  /** How long the next batch waits for callers that are not told yet. */
  static final Duration UNTOLD_MAX = Duration.ofMillis(10);

  private final LeaderCalls calls;
  private final Timing timing;
  private final Executor executor;
  private final Distance distance;
  private final OpenRequests<Untold> untold;

  /** One for each leader, so that nobody waits for a former one that is paused or cut off. */
  private final Map<MemberId, Batcher<Forwarded>> batchers = new ConcurrentHashMap<>();

  /** Hears what has become of a command. */
  @FunctionalInterface
  interface Listener {
    /**
     * Hears once what {@link LeaderCalls#call} says of it.
     *
     * @return completes when nobody waits for this answer any more
     */
    CompletableFuture<?> onAnswer(RpcCodec.@Nullable Answer answer, @Nullable Throwable error);
  }

  /**
   * A batch that the leader has answered, while its callers wait until this member has applied it.
   * If that takes long, such as during a snapshot, the next batch does not wait for it.
   */
  private final class Untold implements OpenRequests.Request {
    private final Batcher.Trip trip;
    private final long deadlineNanos = timing.ticker().nanos() + UNTOLD_MAX.toNanos();

    Untold(Batcher.Trip trip) {
      this.trip = trip;
    }

    void end() {
      untold.remove(this);
      // Not on the thread that applies changes, or on that of the clock.
      Tasks.executeOrRun(executor, trip::end);
    }

    @Override
    public long deadlineNanos() {
      return deadlineNanos;
    }

    @Override
    public void expire() {
      trip.expect(0);
      end();
    }
  }

  /** A command for the leader. */
  static final class Forwarded implements Batcher.Item<Forwarded> {
    private final MemberId leader;
    private final byte[] command;
    private final long deadlineNanos;
    private final Listener listener;

    /**
     * Makes one.
     *
     * @param leader who is taken for it
     * @param deadlineNanos until when an answer is of use
     */
    Forwarded(MemberId leader, byte[] command, long deadlineNanos, Listener listener) {
      this.leader = leader;
      this.command = command;
      this.deadlineNanos = deadlineNanos;
      this.listener = listener;
    }

    @Override
    public int length() {
      return command.length;
    }

    @Override
    public boolean goesWith(Forwarded first) {
      return true;
    }
  }

  /** Asks by {@code calls}, on the threads of callers and of {@code executor}, which may refuse. */
  ForwardQueue(LeaderCalls calls, Timing timing, Executor executor) {
    this.calls = calls;
    this.timing = timing;
    this.executor = executor;
    this.distance = new Distance(timing.ticker(), FAR);
    this.untold = new OpenRequests<>(timing.ticker(), Duration.ZERO);
  }

  /** Sends it, perhaps a little later and with others; if {@code alone}, now. */
  void add(Forwarded one, boolean alone) {
    if (alone) {
      send(List.of(one), () -> {});
    } else {
      batchers.computeIfAbsent(one.leader, leader -> newBatcher()).add(one);
    }
  }

  private Batcher<Forwarded> newBatcher() {
    return new Batcher<>(
        () -> Batcher.Room.on(distance), executor, this::send, timing.ticker()::nanos);
  }

  private void send(List<Forwarded> batch, Batcher.Trip trip) {
    long sentAt = timing.ticker().nanos();
    CompletableFuture<?> unused =
        call(batch)
            .whenComplete(
                (answer, error) -> {
                  if (answer instanceof RpcCodec.Answer.Done) {
                    distance.onAnswer(batch.get(0).leader, sentAt);
                    trip.expect(batch.size());
                  }
                  end(trip, () -> told(batch, answer, error));
                });
  }

  /** Has {@code tell} tell the callers, and ends {@code trip} when they know. */
  private void end(Batcher.Trip trip, Supplier<CompletableFuture<?>> tell) {
    if (trip.endIfAlone()) {
      CompletableFuture<?> unused = tell.get();
      return;
    }
    Untold one = new Untold(trip);
    untold.add(one);
    CompletableFuture<?> unused = tell.get().whenComplete((none, failure) -> one.end());
  }

  /** Each command has a deadline of its own here; the leader gets the last of them. */
  private CompletableFuture<RpcCodec.Answer> call(List<Forwarded> batch) {
    long last = batch.get(0).deadlineNanos;
    for (Forwarded one : batch) {
      last = one.deadlineNanos - last > 0 ? one.deadlineNanos : last;
    }
    boolean single = batch.size() == 1;
    return calls.call(
        batch.get(0).leader,
        single ? RpcCodec.Kind.PROPOSE : RpcCodec.Kind.PROPOSE_ALL,
        single
            ? batch.get(0).command
            : RpcCodec.encodeAll(batch.stream().map(one -> one.command).toList()),
        timing.deadlines().left(last));
  }

  /** Tells all listeners; completes when nobody waits for the answer any more. */
  private static CompletableFuture<?> told(
      List<Forwarded> batch, RpcCodec.@Nullable Answer answer, @Nullable Throwable error) {
    if (batch.size() == 1 || !(answer instanceof RpcCodec.Answer.Done done)) {
      // True of all of them: the leader looks at all before it proposes the first.
      return all(batch, i -> batch.get(i).listener.onAnswer(answer, error));
    }
    List<RpcCodec.Answer> answers;
    try {
      answers = RpcCodec.decodeAnswers(done.payload().bytes(), batch.size());
    } catch (CorruptionException e) {
      Throwable unreadable = new LeaderCalls.UnreadableAnswerException(e);
      return all(batch, i -> batch.get(i).listener.onAnswer(null, unreadable));
    }
    return all(batch, i -> batch.get(i).listener.onAnswer(answers.get(i), null));
  }

  private static CompletableFuture<?> all(
      List<Forwarded> batch, IntFunction<CompletableFuture<?>> each) {
    return CompletableFuture.allOf(
        IntStream.range(0, batch.size()).mapToObj(each).toArray(CompletableFuture[]::new));
  }
}
