package io.replistore.core.internal.recipes.runtime;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.DeadlineExceededException;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.core.internal.common.util.Futures;

/** Classifies request failures, for retry decisions and for the application. */
public final class RequestFailures {
  private RequestFailures() {}

  /**
   * Whether retrying an idempotent request may succeed. An unknown outcome implies nothing about
   * this store: it may come from another member that was slow or has stopped.
   */
  public static boolean isRetryable(Throwable cause) {
    return cause instanceof UnavailableException || cause instanceof IndeterminateException;
  }

  /** Whether there was no response, so a retry may help. */
  public static boolean hasNoResponse(StoreException failure) {
    return failure instanceof NoLeaderException
        || failure instanceof DeadlineExceededException
        || failure.getClass() == UnavailableException.class;
  }

  /**
   * Whether a request failed because the store did not respond, as opposed to rejecting it. A
   * member that is not yet a voter counts as not responding.
   */
  public static boolean isUnreached(Throwable cause) {
    return isRetryable(cause)
        && !(cause instanceof NoSpaceException)
        && !(cause instanceof OverloadedException);
  }

  /**
   * Whether a read or a watch that failed may succeed later, if only after an operator's action.
   */
  public static boolean isTemporary(Throwable cause) {
    return cause instanceof UnavailableException || cause instanceof NotPermittedException;
  }

  /** Whether no further request can succeed. */
  public static boolean isFinal(Throwable cause) {
    return cause instanceof StoreClosedException
        || cause instanceof StorageException
        || cause instanceof CorruptionException;
  }

  /** Converts {@code failure} to a StoreException for the application. */
  public static StoreException asStoreException(Throwable failure) {
    return StoreException.unexpected("an internal failure", Futures.cause(failure));
  }
}
