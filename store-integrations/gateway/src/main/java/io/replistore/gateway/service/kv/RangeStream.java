package io.replistore.gateway.service.kv;

import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.ResponseTooLargeException;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.gateway.auth.Permissions;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.service.Permit;
import io.replistore.gateway.service.flow.ResponseQueue;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb.RangeRequest;
import io.replistore.gateway.shaded.etcd.KvPb.RangeResponse;
import io.replistore.gateway.shaded.etcd.KvPb.RangeStreamResponse;
import io.replistore.gateway.translate.EtcdStatus;
import io.replistore.gateway.translate.Reads;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends a range in parts, as fast as the client reads. All parts are from one revision, and merge
 * to the response of {@code Range}. Only one step runs at a time, each within the send budget.
 */
public final class RangeStream implements Call.Requests<RangeRequest> {
  private final GatewayContext context;
  private final ResponseQueue<RangeStreamResponse> responses;
  private final Caller caller;
  private final @Nullable IntConsumer onSize;

  /** The step that waits for the client to read. */
  private final AtomicReference<@Nullable Runnable> paused = new AtomicReference<>();

  private boolean hasRequest;
  private volatile boolean isFull;
  private volatile boolean isClosed;

  private RangeStream(
      GatewayContext context,
      ResponseQueue<RangeStreamResponse> responses,
      Caller caller,
      @Nullable IntConsumer onSize) {
    this.context = context;
    this.responses = responses;
    this.caller = caller;
    this.onSize = onSize;
  }

  /**
   * The {@code RangeStream} call.
   *
   * @param onSize gets the size of the merged response before the first part is sent, which takes
   *     an additional pass over the range
   */
  public static Call.Streamed<RangeRequest, RangeStreamResponse> call(
      GatewayContext context, @Nullable IntConsumer onSize) {
    return new Call.Streamed<>(
        KVGrpc.getRangeStreamMethod(),
        (responses, caller) -> new RangeStream(context, responses, caller, onSize));
  }

  @Override
  public CompletableFuture<?> next(RangeRequest request) {
    if (hasRequest) {
      throw EtcdStatus.MESSAGE_MALFORMED.exception();
    }
    hasRequest = true;
    KeyRange range = Reads.range(request);
    EtcdStatus unsupported = Reads.streamRejection(request);
    if (unsupported != null) {
      throw unsupported.exception();
    }
    responses.onFlow(full -> {
      isFull = full;
      resume();
    });
    Permit permit =
        Permit.granted(
            context.authenticator(), caller, access -> Permissions.check(request, access));
    return permit
        .after(
            caller
                .async()
                .kv()
                .range(range, o -> caller.limited(Reads.rangeOptions(request).countOnly())))
        .thenAccept(counted -> begin(request, range, counted));
  }

  private void begin(RangeRequest request, KeyRange range, RangeResult counted) {
    RangeOptions options = caller.limited(Reads.rangeOptions(request));
    Revision revision = options.read().atRevision().orElse(counted.header().revision());
    long entries = request.getCountOnly() ? 0 : Math.min(options.limit(), counted.count());
    RangeCursor cursor =
        new RangeCursor(
            caller.store().kv(), range, options.serializable().atRevision(revision), entries);
    RangeResponse summary =
        RangeResponse.newBuilder()
            .setHeader(context.header(counted.header()))
            .setMore(!request.getCountOnly() && entries < counted.count())
            .setCount(counted.count())
            .build();
    if (onSize == null) {
      send(cursor, summary);
    } else {
      measure(
          cursor.copy(),
          summary.getSerializedSize(),
          onSize.andThen(size -> send(cursor, summary)));
    }
  }

  private void measure(RangeCursor cursor, long before, IntConsumer then) {
    schedule(() -> {
      long bytes = before + cursor.next().build().getSerializedSize();
      if (bytes > Integer.MAX_VALUE) {
        throw new ResponseTooLargeException(Integer.MAX_VALUE, bytes); // protobuf's limit
      } else if (cursor.hasNext()) {
        measure(cursor, bytes, then);
      } else {
        then.accept((int) bytes);
      }
    });
  }

  private void send(RangeCursor cursor, RangeResponse summary) {
    schedule(() -> {
      RangeResponse.Builder part = cursor.next();
      responses.send(
          RangeStreamResponse.newBuilder()
              .setRangeResponse(cursor.hasNext() ? part : part.mergeFrom(summary))
              .build());
      if (cursor.hasNext()) {
        send(cursor, summary);
      } else {
        responses.end();
      }
    });
  }

  private void schedule(Runnable step) {
    paused.set(step);
    resume();
  }

  private void resume() {
    Runnable step = isFull ? null : paused.getAndSet(null);
    if (step != null) {
      responses.awaitBudget(reservation -> run(step, reservation));
    }
  }

  private void run(Runnable step, Subscription reservation) {
    try (reservation) {
      if (!isClosed) {
        step.run();
      }
    } catch (RuntimeException | Error e) {
      responses.fail(e);
    }
  }

  @Override
  public void onClosed() {
    isClosed = true;
  }
}
