package io.replistore.raft.internal.io.jraft.read;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.raft.internal.common.context.RaftPort.ReadListener;
import io.replistore.raft.internal.io.jraft.AppliedEntry;
import io.replistore.raft.internal.io.jraft.NodeProgress;
import io.replistore.raft.internal.io.jraft.commit.HistoryGuard;
import io.replistore.raft.shaded.alipay.sofa.jraft.Status;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.LogEntryCorruptedException;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ReadIndexResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcResponseClosureAdapter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Implements ReadIndex: a quorum confirms the leader, which returns its commit index from before
 * the round. A read may start once this member has applied that index.
 *
 * <p>jraft's own service first batches requests on a dedicated thread. Such batching is unnecessary
 * here, because each request already represents all waiting reads.
 */
public final class ReadIndex {
  private static final long NONE = -1;

  /** Fewer than the rounds that may be in flight, so that a further one can always begin. */
  private static final int WAITING_MAX = 4;

  /** Early commits put a busy follower ahead of its leader all the time. */
  private static final Duration CHECK_PAUSE = Duration.ofSeconds(1);

  private static final Comparator<Confirmed> BY_INDEX = Comparator.comparingLong(Confirmed::index);

  private final ReadingNode node;
  private final NodeProgress progress;
  private final Executor completer;
  private final Executor blocking;
  private final ReadIndexRequest request;
  private final AtomicBoolean isCheckingLeader = new AtomicBoolean();

  private volatile long nextCheckNanos = System.nanoTime();

  /** The rounds that wait for their index to be applied, in the order of that index. */
  @GuardedBy("itself")
  private final List<Confirmed> waiting = new ArrayList<>();

  private record Confirmed(long index, ReadListener listener) {}

  /**
   * Calls listeners on {@code completer} when the current thread must not, and sends requests on
   * {@code blocking} when another thread holds the node's lock.
   */
  public ReadIndex(ReadingNode node, NodeProgress progress, Executor completer, Executor blocking) {
    this.node = node;
    this.progress = progress;
    this.completer = completer;
    this.blocking = blocking;
    request =
        ReadIndexRequest.newBuilder()
            .setGroupId(node.getGroupId())
            .setServerId(node.getServerId().toString())
            .build();
    progress.whenApplied(this::onApplied);
    // jraft does not notify its applied-index listeners of an installed snapshot.
    node.whenSnapshotInstalled(this::onApplied);
    node.history().ifPresent(history -> history.whenLeaderIsBehind(this::checkLeader));
  }

  /** Requests a read index only for {@link HistoryGuard} to check. Never blocks. */
  private void checkLeader() {
    if (System.nanoTime() - nextCheckNanos >= 0 && isCheckingLeader.compareAndSet(false, true)) {
      queryLater(new Question(this::onLeaderChecked));
    }
  }

  private void onLeaderChecked(long index) {
    if (index != NONE) {
      nextCheckNanos = System.nanoTime() + CHECK_PAUSE.toNanos();
    }
    isCheckingLeader.set(false);
  }

  /** See {@link io.replistore.raft.internal.common.context.RaftPort#readIndex}. */
  public void read(ReadListener listener) {
    query(index -> {
      if (index == NONE) {
        listener.onRead(false);
      } else if (!mustWait(index, listener)) {
        listener.onRead(true);
      }
    });
  }

  /**
   * See {@link io.replistore.raft.internal.common.context.RaftPort#confirmLeader}. This node is the
   * leader in {@code term} before and after the round, so the round cannot have confirmed another
   * leader.
   */
  public void confirmLeader(long term, ReadListener listener) {
    if (isLeadingIn(term)) {
      query(index -> listener.onRead(index != NONE && isLeadingIn(term)));
    } else {
      listener.onRead(false);
    }
  }

  private boolean isLeadingIn(long term) {
    return node.currentTerm() == term && node.isLeader(false) && node.currentTerm() == term;
  }

  /** Calls {@code listener} with the read index, or with {@link #NONE}. */
  private void query(LongConsumer listener) {
    Question question = new Question(listener);
    if (!node.handleInline(0, question::query)) {
      queryLater(question);
    }
  }

  private void queryLater(Question question) {
    try {
      blocking.execute(question::query);
    } catch (RejectedExecutionException e) {
      question.listener.accept(NONE);
    }
  }

  private boolean mustWait(long index, ReadListener listener) {
    Confirmed replaced = null;
    synchronized (waiting) {
      if (progress.appliedIndex() >= index) {
        return false;
      }
      // An index that is only promised may never commit, and only a new round can learn that the
      // promise was declined. So the highest one fails, and its reads wait for a later round. The
      // lowest ones stay, or else a follower that lags would never finish a round.
      if (waiting.size() >= WAITING_MAX && waiting.getLast().index() > progress.committedIndex()) {
        replaced = waiting.removeLast();
      }
      waiting.add(new Confirmed(index, listener));
      waiting.sort(BY_INDEX);
    }
    if (replaced != null) {
      replaced.listener().onRead(false);
    }
    return true;
  }

  /** Apply thread only. */
  private void onApplied() {
    List<ReadListener> ready = new ArrayList<>();
    synchronized (waiting) {
      if (waiting.isEmpty()) {
        return;
      }
      while (!waiting.isEmpty() && waiting.getFirst().index() <= progress.appliedIndex()) {
        ready.add(waiting.removeFirst().listener());
      }
    }
    // One task per listener, so that one failure does not affect the others.
    ready.forEach(listener -> Tasks.executeOrRun(completer, () -> listener.onRead(true)));
  }

  /** One ReadIndex request and its response. */
  private final class Question extends RpcResponseClosureAdapter<ReadIndexResponse> {
    private final LongConsumer listener;
    private final Optional<AppliedEntry> before = node.history().map(HistoryGuard::applied);

    /** The thread that is sending the request; null afterwards. */
    private volatile @Nullable Thread querying;

    Question(LongConsumer listener) {
      this.listener = listener;
    }

    void query() {
      querying = Thread.currentThread();
      try {
        node.requestReadIndex(request, this);
      } catch (LogEntryCorruptedException e) {
        // This error also stops the member.
        run(new Status(-1, "the log cannot be read"));
      } catch (RuntimeException | Error e) {
        // Out of memory or stack overflow. The waiting reader must retry.
        run(new Status(-1, "cannot send the ReadIndex request"));
        throw e;
      } finally {
        querying = null;
      }
    }

    private boolean isPlausible(long index) {
      return before.isEmpty() || node.history().orElseThrow().admitsReadIndex(index, before.get());
    }

    @Override
    public void run(Status status) {
      ReadIndexResponse response = getResponse();
      long index =
          status.isOk()
                  && response != null
                  && response.getSuccess()
                  && isPlausible(response.getIndex())
              ? response.getIndex()
              : NONE;
      if (response != null && index != NONE) {
        PairRead.commitIn(response).ifPresent(node.received()::commit);
      }
      if (Thread.currentThread() == querying) {
        // A single member responds synchronously. Starting the next round from here would recurse
        // without bound.
        Tasks.executeOrRun(completer, () -> listener.accept(index));
      } else {
        listener.accept(index);
      }
    }
  }
}
