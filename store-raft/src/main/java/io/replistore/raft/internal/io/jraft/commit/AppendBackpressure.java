package io.replistore.raft.internal.io.jraft.commit;

import io.replistore.raft.shaded.alipay.sofa.jraft.error.RaftError;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import io.replistore.raft.shaded.alipay.sofa.jraft.storage.impl.LogManagerImpl;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.RpcFactoryHelper;
import io.replistore.raft.shaded.protobuf.Message;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/** Decides when a follower rejects entries as busy, for lack of disk space or memory. */
final class AppendBackpressure {
  private final Supplier<LogManagerImpl> logManager;
  private final Consumer<LogManagerImpl> evictIfNothingToApply;
  private final RejectedAppend rejected = new RejectedAppend();

  private volatile LongPredicate hasSpace = bytes -> true;
  private volatile LongConsumer takeSpace = bytes -> {};

  /** {@code logManager} returns null until the node is initialized. */
  AppendBackpressure(
      Supplier<LogManagerImpl> logManager, Consumer<LogManagerImpl> evictIfNothingToApply) {
    this.logManager = logManager;
    this.evictIfNothingToApply = evictIfNothingToApply;
  }

  /** See {@link GuardedNode#guardSpace}. */
  void guardSpace(LongPredicate fits, LongConsumer take) {
    hasSpace = fits;
    takeSpace = take;
  }

  /** Takes the disk space for the entries of {@code request}; false if they do not fit. */
  boolean admit(AppendEntriesRequest request) {
    long bytes = request.getData().size();
    boolean needsSpace = extendsLog(request);
    boolean lacksSpace = needsSpace && !hasSpace.test(bytes);
    evictEntriesIfStuck(lacksSpace);
    if (lacksSpace) {
      return false;
    }
    if (needsSpace) {
      takeSpace.accept(bytes);
    }
    return true;
  }

  /**
   * After a rejection, the leader's pipeline has requests that leave a gap, and requests that
   * repeat entries. They must not use up the space that the next new entries need.
   */
  private boolean extendsLog(AppendEntriesRequest request) {
    LogManagerImpl log = logManager.get();
    long last = log == null ? 0 : log.getLastLogIndex();
    long previous = request.getPrevLogIndex();
    return previous <= last && last < previous + request.getEntriesCount();
  }

  void onAccepted() {
    rejected.onAccepted();
  }

  void onRejected(AppendEntriesRequest request, Message rejection) {
    if (isBusy(rejection)) {
      rejected.onRejected(request);
    }
  }

  /** See {@link RejectedAppend}. */
  boolean wouldRejectResend(AppendEntriesRequest probe) {
    OptionalLong bytes = rejected.onProbe(probe);
    if (bytes.isEmpty()) {
      return false;
    }
    boolean lacksSpace = !hasSpace.test(bytes.getAsLong());
    evictEntriesIfStuck(lacksSpace);
    return lacksSpace || !logManager.get().hasAvailableCapacityToAppendEntries(1);
  }

  static Message busy() {
    return RpcFactoryHelper.responseFactory()
        .newResponse(
            AppendEntriesResponse.getDefaultInstance(), RaftError.EBUSY, "The log does not fit.");
  }

  private static boolean isBusy(Message reply) {
    return reply instanceof ErrorResponse error
        && error.getErrorCode() == RaftError.EBUSY.getNumber();
  }

  /**
   * A follower rejects appends while its unapplied entries exceed their share of the memory or of
   * the free space. That is backpressure as long as the follower has committed entries to apply.
   * Otherwise only another append can commit or truncate them, so they are evicted and read from
   * disk when needed.
   *
   * @param lacksSpace whether the append is rejected for space; a needless eviction only costs
   *     reads
   */
  private void evictEntriesIfStuck(boolean lacksSpace) {
    LogManagerImpl log = logManager.get();
    if (log != null && (lacksSpace || !log.hasAvailableCapacityToAppendEntries(1))) {
      evictIfNothingToApply.accept(log);
    }
  }
}
