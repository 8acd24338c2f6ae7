package io.replistore.api.error;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The base class of all exceptions of the store. The subclass indicates whether the request may
 * have been applied:
 *
 * <table>
 * <caption>Exception categories</caption>
 * <tr><th>class</th><th>was the request applied?</th><th>what to do</th></tr>
 * <tr><td>{@link RequestException}</td><td>no</td><td>correct the request</td></tr>
 * <tr><td>{@link UnavailableException}</td><td>no</td><td>retry later</td></tr>
 * <tr><td>{@link IndeterminateException}</td><td>unknown</td><td>read to find out</td></tr>
 * <tr><td>{@link StoreClosedException}</td><td>no</td><td>reopen the store</td></tr>
 * <tr><td>{@link StorageException}</td><td>no</td><td>fix the cause, reopen the store</td></tr>
 * <tr><td>{@link CorruptionException}</td><td>no</td><td>the store has stopped itself</td></tr>
 * </table>
 *
 * <pre>{@code
 * try {
 *   store.kv().put("a", "1");
 * } catch (UnavailableException e) {
 *   // definitely not written: safe to retry
 * } catch (IndeterminateException e) {
 *   // outcome unknown: read before retrying
 * }
 * }</pre>
 */
public abstract sealed class StoreException extends RuntimeException implements Cloneable
    permits RequestException,
        UnavailableException,
        IndeterminateException,
        StoreClosedException,
        StorageException,
        CorruptionException {
  private static final long serialVersionUID = 1L;

  StoreException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }

  /**
   * Converts an unexpected failure to the exception to throw: {@code cause} itself if it is a
   * {@code StoreException}; {@link MemoryExhaustedException}, {@link CorruptionException} or {@link
   * StorageException} if it was caused by a lack of memory, a failed check of data or an I/O error;
   * and otherwise {@link InternalErrorException}.
   *
   * @param what a description of what failed
   */
  public static StoreException unexpected(String what, @Nullable Throwable cause) {
    if (cause instanceof StoreException known) {
      return known;
    }
    if (isCausedBy(OutOfMemoryError.class, cause)) {
      return new MemoryExhaustedException(what, cause);
    }
    if (isCausedBy(CorruptionException.class, cause)) {
      return new CorruptionException(what, cause);
    }
    return isCausedBy(IOException.class, cause)
        ? new StorageException(what, cause)
        : new InternalErrorException(what, cause);
  }

  private static boolean isCausedBy(Class<? extends Throwable> type, @Nullable Throwable failure) {
    return failure != null && (type.isInstance(failure) || isCausedBy(type, failure.getCause()));
  }

  /**
   * Returns a copy of this exception with the same cause and stack trace. A store uses it when
   * several threads wait for one failed operation: each needs its own instance, because a caller
   * may add suppressed exceptions. The original must not be exposed to callers: once it has a
   * suppressed exception, all copies share its list, including what is added to them later.
   */
  public final StoreException copy() {
    try {
      return (StoreException) clone();
    } catch (CloneNotSupportedException e) {
      throw new AssertionError(e);
    }
  }

  /**
   * Returns a human-readable description of any failure: its message, without the class name if the
   * message is clear by itself. {@link #getMessage()} of a {@link StorageException} ends with the
   * description of its cause, such as {@code No space left on device}.
   */
  public static String describe(Throwable failure) {
    return FailureText.of(failure);
  }
}
