package io.replistore.gateway.translate;

import io.replistore.api.error.CompactedException;
import io.replistore.api.error.ConditionFailedException;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.DuplicateKeyException;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.InvalidDurationException;
import io.replistore.api.error.KeyNotFoundException;
import io.replistore.api.error.LearnerException;
import io.replistore.api.error.LearnerNotReadyException;
import io.replistore.api.error.LeaseExistsException;
import io.replistore.api.error.LeaseKeysOutsideException;
import io.replistore.api.error.LeaseNotFoundException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.MemberExistsException;
import io.replistore.api.error.MemberNotFoundException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.NotLearnerException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.QuorumAtRiskException;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.error.UnsupportedFormatException;
import io.replistore.api.internal.Log;
import io.replistore.gateway.log.Slf4jLog;
import io.replistore.gateway.shaded.etcd.KvPb.DeleteRangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.PutRequest;
import io.replistore.gateway.shaded.etcd.KvPb.TxnRequest;
import io.replistore.gateway.shaded.google.protobuf.Message;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** Maps the store's exceptions to client errors. */
public final class ErrorMapping {
  private static final Log log = Slf4jLog.of(ErrorMapping.class);

  /** Most specific first. */
  private static final Map<Class<? extends Throwable>, EtcdStatus> REJECTIONS =
      new LinkedHashMap<>();

  static {
    REJECTIONS.put(EmptyKeyException.class, EtcdStatus.KEY_EMPTY);
    REJECTIONS.put(KeyNotFoundException.class, EtcdStatus.KEY_NOT_FOUND);
    REJECTIONS.put(DuplicateKeyException.class, EtcdStatus.KEY_TWICE);
    REJECTIONS.put(CompactedException.class, EtcdStatus.COMPACTED);
    REJECTIONS.put(FutureRevisionException.class, EtcdStatus.FUTURE_REVISION);
    REJECTIONS.put(LeaseNotFoundException.class, EtcdStatus.LEASE_NOT_FOUND);
    REJECTIONS.put(LeaseExistsException.class, EtcdStatus.LEASE_EXISTS);
    REJECTIONS.put(InvalidDurationException.class, EtcdStatus.LEASE_TOO_LONG);
    REJECTIONS.put(NoSpaceException.class, EtcdStatus.NO_SPACE);
    REJECTIONS.put(OverloadedException.class, EtcdStatus.TOO_MANY_REQUESTS);
    REJECTIONS.put(ResponseTooLargeException.class, EtcdStatus.RESPONSE_TOO_LARGE);
    REJECTIONS.put(NotPermittedException.class, EtcdStatus.NOT_PERMITTED);
    REJECTIONS.put(LeaseKeysOutsideException.class, EtcdStatus.NOT_PERMITTED);
    REJECTIONS.put(LearnerException.class, EtcdStatus.LEARNER);
    REJECTIONS.put(MemberNotFoundException.class, EtcdStatus.MEMBER_NOT_FOUND);
    REJECTIONS.put(MemberExistsException.class, EtcdStatus.MEMBER_URLS_TAKEN);
    REJECTIONS.put(NotLearnerException.class, EtcdStatus.NOT_LEARNER);
    REJECTIONS.put(LearnerNotReadyException.class, EtcdStatus.LEARNER_BEHIND);
    REJECTIONS.put(InvalidConfigException.class, EtcdStatus.BAD_LEADER);
    REJECTIONS.put(NoLeaderException.class, EtcdStatus.NO_LEADER);
    REJECTIONS.put(UnavailableException.class, EtcdStatus.TIMED_OUT);
    REJECTIONS.put(ConditionFailedException.class, EtcdStatus.TIMED_OUT);
    REJECTIONS.put(IndeterminateException.class, EtcdStatus.TIMED_OUT);
    REJECTIONS.put(StoreClosedException.class, EtcdStatus.STOPPED);
    REJECTIONS.put(StorageException.class, EtcdStatus.STOPPED);
    REJECTIONS.put(CorruptionException.class, EtcdStatus.STOPPED);
    REJECTIONS.put(UnsupportedFormatException.class, EtcdStatus.STOPPED);
    REJECTIONS.put(MemberRemovedException.class, EtcdStatus.STOPPED);
  }

  private ErrorMapping() {}

  /** The status for {@code failure}; unexpected failures are logged. */
  public static Status status(Throwable failure) {
    Status status = known(failure);
    if (status.equals(EtcdStatus.INTERNAL.status())) {
      log.error("client request failed", unwrapped(failure));
    }
    return status;
  }

  /** The status for {@code failure}, without logging. */
  public static Status known(Throwable failure) {
    Throwable cause = unwrapped(failure);
    if (cause instanceof StatusRuntimeException rejected) {
      return rejected.getStatus();
    }
    return cause instanceof CancellationException ? Status.CANCELLED : rejection(cause).status();
  }

  /**
   * The rejection as etcd reports it from services that make internal requests: only the message.
   * The code is kept if it makes the client retry, possibly on another member or after a new login.
   */
  public static Throwable withoutCode(Throwable failure) {
    Status status = known(failure);
    return switch (status.getCode()) {
      case INVALID_ARGUMENT, NOT_FOUND, PERMISSION_DENIED, FAILED_PRECONDITION ->
          Status.UNKNOWN.withDescription(status.getDescription()).asRuntimeException();
      default -> failure;
    };
  }

  /**
   * The status of a request that was executed, but whose response exceeds the send budget. Clients
   * retry after "too many requests", so a write must report an unknown outcome instead.
   */
  public static Status unsent(Message request) {
    boolean mayHaveWritten =
        request instanceof PutRequest
            || request instanceof DeleteRangeRequest
            || (request instanceof TxnRequest txn && !Transactions.onlyReads(txn));
    return (mayHaveWritten ? EtcdStatus.TIMED_OUT : EtcdStatus.TOO_MANY_REQUESTS).status();
  }

  /** The cause, if a future has wrapped the failure. */
  public static Throwable unwrapped(Throwable failure) {
    Throwable cause = failure;
    while ((cause instanceof CompletionException || cause instanceof ExecutionException)
        && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  private static EtcdStatus rejection(Throwable failure) {
    if (failure instanceof LimitExceededException exceeded) {
      return ofLimit(exceeded.limit());
    }
    if (failure instanceof FutureRevisionException future
        && future.requested().equals(Transactions.BELOW_ALL)) {
      return EtcdStatus.COMPACTED;
    }
    if (failure instanceof QuorumAtRiskException risk) {
      boolean isAnybodyLeft = !risk.answering().isEmpty() || !risk.silent().isEmpty();
      return isAnybodyLeft ? EtcdStatus.UNHEALTHY : EtcdStatus.NOT_ENOUGH_STARTED;
    }
    return REJECTIONS.entrySet().stream()
        .filter(entry -> entry.getKey().isInstance(failure))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(EtcdStatus.INTERNAL);
  }

  private static EtcdStatus ofLimit(String limit) {
    return switch (limit) {
      case "txnOpsMax", "txnDepthMax" -> EtcdStatus.TOO_MANY_OPERATIONS;
      case "learnersMax" -> EtcdStatus.TOO_MANY_LEARNERS;
      default -> EtcdStatus.TOO_LARGE;
    };
  }

  /** The result of {@code call}, or {@code otherwise} if there is no such lease. */
  public static <T> CompletableFuture<T> unlessLeaseUnknown(
      CompletableFuture<T> call, Supplier<CompletableFuture<T>> otherwise) {
    return call.exceptionallyCompose(failure ->
        unwrapped(failure) instanceof LeaseNotFoundException
            ? otherwise.get()
            : CompletableFuture.failedFuture(failure));
  }
}
