package io.replistore.api.coordination;

import io.replistore.api.error.ContendedException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;

/**
 * A source of unique numbers, starting at 1. No number is ever returned twice, on any member, even
 * after a crash.
 *
 * <p>Numbers are reserved in the store in blocks ({@link SequenceOptions#blockSize}), so most calls
 * of {@link #next} need no request. Therefore numbers are monotonic only within one member: several
 * members use different blocks at the same time. There are also gaps, because the rest of a block
 * is lost when its process ends, and a whole block if a response is lost.
 *
 * <p><b>Errors.</b> After any exception the call is safe to retry: numbers may have been skipped,
 * but none is returned twice. Calls throw {@link UnavailableException} or {@link
 * io.replistore.api.error.IndeterminateException} if no block could be reserved, {@link
 * ContendedException} if other members reserved one during every attempt, {@link
 * StoreClosedException} if the store is closed, {@link NotPermittedException} on a read-only view,
 * {@link ArithmeticException} if the range of {@code long} is exhausted, and {@link
 * InvalidArgumentException} if the key holds a value that is not a number.
 *
 * <p><b>Threads.</b> Thread-safe; while one thread reserves a block, the other threads wait for it.
 * A thread that is interrupted while it waits gets an {@code UnavailableException}, and its
 * interrupt flag stays set.
 *
 * <p><b>Keys.</b> {@code /coordination/sequence/NAME/value} holds the last reserved number, as
 * text. Deleting it restarts the sequence at 1. To start at N, put N - 1 there before the first
 * use. A restore or a forced recovery {@linkplain
 * io.replistore.api.backup.RestoreOptions#sequenceJump(long) adds 100 million} to it. A sequence
 * whose key is not in the restored data starts at 1.
 *
 * <pre>{@code
 * Sequence orders = store.coordination().sequence("orders");
 * long id = orders.next();
 * }</pre>
 */
public interface Sequence {
  /** Returns the next unique number. Blocks only if a new block has to be reserved. */
  long next();

  /**
   * Reserves consecutive unique numbers. This always makes a request, and does not use the block of
   * {@link #next}.
   *
   * @param count how many numbers; 1 to {@link SequenceOptions#BLOCK_SIZE_MAX}
   * @throws InvalidArgumentException if {@code count} is not within its bounds
   */
  SequenceBlock reserve(int count);
}
