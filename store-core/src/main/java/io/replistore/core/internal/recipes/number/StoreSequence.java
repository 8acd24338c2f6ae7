package io.replistore.core.internal.recipes.number;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.Bytes;
import io.replistore.api.UnsafeBytes;
import io.replistore.api.coordination.Sequence;
import io.replistore.api.coordination.SequenceBlock;
import io.replistore.api.coordination.SequenceOptions;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.common.threads.Rethrown;
import io.replistore.core.internal.recipes.number.Additions.Addition;
import io.replistore.core.internal.recipes.number.NumberCell.MarkedNumber;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.internal.recipes.session.SessionSource;
import java.math.BigInteger;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A sequence backed by a cell that holds the last allocated number. */
public final class StoreSequence implements Sequence {
  private static final SequenceBlock NOTHING = new SequenceBlock(1, 0);

  /** The end of a sequence's key, which a namespace may precede. */
  private static final Pattern KEY = Pattern.compile(RecipeKind.SEQUENCE.anyName() + "/value\\z");

  /** A number that was put by hand, or by a sequence with its mark. */
  private static final Pattern VALUE =
      Pattern.compile("([+-]?[0-9]+)( [0-9a-f]{16}-[0-9a-f]{16})?");

  private final NumberCell cell;
  private final SessionSource sessions;
  private final SequenceOptions options;
  private final ReentrantLock lock = new ReentrantLock();

  /** The rest of the last allocated block. */
  @GuardedBy("lock")
  private SequenceBlock block = NOTHING;

  /** The failure of the last allocation; null if it succeeded. Written with lock held. */
  private volatile @Nullable StoreException failure;

  public StoreSequence(SessionSource sessions, String name, SequenceOptions options) {
    this.cell = new NumberCell(sessions, RecipeKind.SEQUENCE, name);
    this.sessions = sessions;
    this.options = options;
  }

  /**
   * The value with which the sequence at {@code key} skips {@code amount} numbers, or all that it
   * has left. Empty if the entry is not that of a sequence.
   */
  public static Optional<Bytes> advanced(Bytes key, Bytes value, long amount) {
    if (!KEY.matcher(new String(UnsafeBytes.array(key), ISO_8859_1)).find()) {
      return Optional.empty();
    }
    Matcher parts = VALUE.matcher(new String(UnsafeBytes.array(value), ISO_8859_1));
    if (!parts.matches() || new BigInteger(parts.group(1)).bitLength() >= Long.SIZE) {
      return Optional.empty();
    }
    long last = Math.min(Long.parseLong(parts.group(1)), Long.MAX_VALUE - amount) + amount;
    return Optional.of(new MarkedNumber(last, "").encoded());
  }

  @Override
  public long next() {
    sessions.checkPermitted("next");
    StoreException known = failure;
    BlockingWaits.lock(lock);
    try {
      if (block.size() == 0) {
        block = takeForAll(known);
      }
      long next = block.first();
      block = next == block.last() ? NOTHING : new SequenceBlock(next + 1, block.last());
      return next;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Allocates a block on behalf of all threads waiting for the lock. If that fails, they all get
   * the same failure; if each retried, the last would wait through all the others' timeouts.
   *
   * @param known the failure that was recorded before the caller began to wait
   */
  @SuppressWarnings("ReferenceEquality")
  private SequenceBlock takeForAll(@Nullable StoreException known) {
    StoreException last = failure;
    if (last != null && last != known) {
      throw Rethrown.here(last);
    }
    try {
      SequenceBlock taken = take(options.blockSize());
      failure = null;
      return taken;
    } catch (StoreException e) {
      if (!Thread.currentThread().isInterrupted()) { // an interrupt concerns only this thread
        failure = e;
      }
      throw e;
    }
  }

  @Override
  public SequenceBlock reserve(int count) {
    sessions.checkPermitted("reserve");
    return take(new SequenceOptions(count).blockSize());
  }

  private SequenceBlock take(int count) {
    long last = Additions.apply(sessions, cell, new Addition(count)).value();
    return new SequenceBlock(last - count + 1, last);
  }
}
