package io.replistore.gateway.service.flow;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.internal.Log;
import io.replistore.gateway.log.Slf4jLog;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import io.replistore.gateway.translate.EtcdStatus;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Memory that clients make the gateway hold. A connection gets no more than stays free for the
 * others: one greedy client ends up with half, the next with half of the rest, and a modest one
 * still finds space.
 */
public final class ClientMemory {
  private static final Log log = Slf4jLog.of(ClientMemory.class);

  /** Larger reservations leave a quarter of the budget to smaller ones. */
  private static final int SMALL = 64 << 10;

  private final String limit;
  private final long bytesMax;
  private final String remedy;
  private final AtomicLong used = new AtomicLong();
  private final LogThrottle warnings = new LogThrottle();

  /** A budget whose rejections name the option {@code limit} and suggest {@code remedy}. */
  public ClientMemory(String limit, long bytesMax, String remedy) {
    this.limit = limit;
    this.bytesMax = bytesMax;
    this.remedy = remedy;
  }

  /** For a new connection. */
  public Account account() {
    return new Account(SMALL);
  }

  /** For a new connection's waiting requests, which count as large whatever they hold so far. */
  Account backlog() {
    return new Account(0);
  }

  private boolean take(long bytes, long heldByConnection, boolean isLarge) {
    long reserve = Math.max(heldByConnection + bytes, isLarge ? bytesMax / 4 : 0);
    long before;
    do {
      before = used.get();
      if (bytesMax - before - bytes < reserve) {
        return false;
      }
    } while (!used.compareAndSet(before, before + bytes));
    return true;
  }

  private StatusRuntimeException rejection(long bytes, long heldByConnection) {
    String reason =
        String.format(
            Locale.ROOT,
            "%s: %d more bytes exceed this connection's share of %s=%d (it holds %d, all clients"
                + " %d); the request was not executed; %s",
            EtcdStatus.TOO_MANY_REQUESTS.text(),
            bytes,
            limit,
            bytesMax,
            heldByConnection,
            used.get(),
            remedy);
    if (warnings.isDue()) {
      log.warn("rejecting client requests (logged once a minute): {}", reason);
    }
    return Status.RESOURCE_EXHAUSTED.withDescription(reason).asRuntimeException();
  }

  /** What one connection holds of the budget. */
  public final class Account {
    private final int smallBytesMax;

    @GuardedBy("this")
    private long held;

    private Account(int smallBytesMax) {
      this.smallBytesMax = smallBytesMax;
    }

    /** Reserves {@code bytes}, or throws the rejection for the client. */
    public Reservation reserve(long bytes) {
      Reservation made = new Reservation();
      made.resize(bytes);
      return made;
    }

    /** Bytes that are held until it is closed. */
    public final class Reservation implements Subscription {
      private long bytes; // guarded by the account

      private Reservation() {}

      /** Holds {@code wanted} bytes from now on, or throws the rejection and stays as it is. */
      public void resize(long wanted) {
        synchronized (Account.this) {
          long more = wanted - bytes;
          if (more <= 0) {
            used.addAndGet(more);
          } else if (!take(more, held, more > smallBytesMax)) {
            throw rejection(more, held);
          }
          held += more;
          bytes = wanted;
        }
      }

      @Override
      public void close() {
        resize(0);
      }
    }
  }
}
