package io.replistore.core.internal.engine.state;

import io.replistore.api.error.OverloadedException;
import io.replistore.core.internal.common.memory.ByteBudget;
import io.replistore.core.internal.store.mvcc.read.ResponseSize;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * A memory budget for read responses under construction, per response and in total. The budget
 * keeps reads from exhausting even a small heap.
 */
public final class ResponseBudget {
  /**
   * Budget is reserved in steps of this size. Smaller responses reserve nothing: they cannot fill
   * the heap, and large responses cannot starve them.
   */
  static final int STEP = ByteBudget.SMALL_BYTES;

  private final long responseBytesMax;
  private final ByteBudget total;

  /**
   * Creates a budget.
   *
   * @param responseBytesMax the limit per response, capped at {@code bytesMax}
   * @param bytesMax the limit for all responses together
   */
  ResponseBudget(long responseBytesMax, long bytesMax) {
    this.responseBytesMax = Math.min(responseBytesMax, bytesMax);
    this.total = new ByteBudget(bytesMax);
  }

  /**
   * The size limit of a write's response, which exists in up to four copies on its way to the
   * caller. The same limit applies to the total for writes that are applied together.
   */
  public long changeBytesMax() {
    return Math.min(responseBytesMax, total.bytesMax() / 2);
  }

  /**
   * Runs {@code read}, which meters its growing response.
   *
   * @throws OverloadedException if other responses hold the budget that the read needs
   */
  public <T> T give(Function<ResponseSize, T> read) {
    return give(read, response -> {});
  }

  /** Runs {@code read} and passes its response to {@code use} before releasing the budget. */
  public <T> T give(Function<ResponseSize, T> read, Consumer<? super T> use) {
    Share share = new Share();
    try {
      T response = read.apply(new ResponseSize(responseBytesMax, share::grow));
      use.accept(response);
      return response;
    } finally {
      total.release(share.bytes);
    }
  }

  /** The reservation of one response. Not thread-safe. */
  private final class Share {
    private long bytes;

    /** A sole response always fits, because even a single entry may have any size. */
    void grow(long size) {
      long more = size - bytes;
      if (more <= STEP) {
        return;
      }
      if (!total.tryGrow(bytes, more)) {
        throw new OverloadedException(
            "the share of memoryBytes for responses being built", total.bytesMax());
      }
      bytes += more;
    }
  }
}
