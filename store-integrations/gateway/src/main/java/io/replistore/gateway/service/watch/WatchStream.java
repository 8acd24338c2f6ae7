package io.replistore.gateway.service.watch;

import io.replistore.api.Header;
import io.replistore.api.KeyRange;
import io.replistore.api.cluster.Subscription;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.service.Permit;
import io.replistore.gateway.service.flow.ResponseQueue;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCreateRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import io.replistore.gateway.translate.EtcdStatus;
import io.replistore.gateway.translate.WatchMessages;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The watches of one client connection. Requests are handled sequentially, because clients match
 * responses by order. While the client reads too slowly, its watches are suspended.
 */
public final class WatchStream implements Call.Requests<WatchRequest> {
  /** The ID in a response about a watch that does not exist. */
  private static final long NO_ID = -1;

  /** The heap that an idle watch takes here and in the store, without its keys, rounded up. */
  private static final int WATCH_BYTES = 1536;

  /** The request, the range of the permit and the range of the watcher, with both of its ends. */
  private static final int KEY_COPIES = 5;

  private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

  private final GatewayContext context;
  private final ResponseQueue<WatchResponse> responses;
  private final Caller caller;
  private final Map<Long, ClientWatch> watches = new ConcurrentHashMap<>();
  private long nextId;
  private volatile boolean isFull;
  private volatile boolean isClosed;

  public WatchStream(
      GatewayContext context, ResponseQueue<WatchResponse> responses, Caller caller) {
    this.context = context;
    this.responses = responses;
    this.caller = caller;
    responses.onFlow(this::onFlow);
  }

  private void onFlow(boolean full) {
    isFull = full;
    watches.values().forEach(watch -> watch.onFlow(full));
  }

  @Override
  public CompletableFuture<?> next(WatchRequest request) {
    return switch (request.getRequestUnionCase()) {
      case CREATE_REQUEST ->
          context
              .position(caller)
              .thenAccept(header -> create(request.getCreateRequest(), header))
              .exceptionally(failure -> {
                responses.fail(failure);
                return null;
              });
      case CANCEL_REQUEST -> {
        cancel(request.getCancelRequest().getWatchId());
        yield DONE;
      }
      case PROGRESS_REQUEST -> {
        watches.values().forEach(ClientWatch::requestProgress);
        yield DONE;
      }
      case REQUESTUNION_NOT_SET -> DONE;
    };
  }

  private void create(WatchCreateRequest request, Header now) {
    WatchResponse.Builder created =
        WatchResponse.newBuilder().setHeader(context.header(now)).setCreated(true);
    if (request.getStartRevision() < 0) {
      reject(created, EtcdStatus.COMPACTED.text());
      return;
    }
    Permit permit;
    try {
      KeyRange range = WatchMessages.range(request);
      if (range.isEmpty()) {
        reject(created, "mvcc: watcher range is empty");
        return;
      }
      permit = Permit.granted(context.authenticator(), caller, access -> access.requireRead(range));
    } catch (StatusRuntimeException e) {
      reject(created, WatchMessages.reason(e));
      return;
    }
    if (request.getWatchId() != 0 && watches.containsKey(request.getWatchId())) {
      reject(created, "mvcc: duplicate watch ID provided on the WatchStream");
      return;
    }
    Subscription memory;
    try {
      long bytes = WATCH_BYTES + (long) KEY_COPIES * request.getSerializedSize();
      memory = caller.connection().watches().reserve(bytes);
    } catch (StatusRuntimeException e) {
      reject(created, WatchMessages.reason(e));
      return;
    }
    open(request, now, created, permit, memory);
  }

  private void reject(WatchResponse.Builder created, String reason) {
    responses.send(created.setWatchId(NO_ID).setCanceled(true).setCancelReason(reason).build());
  }

  private void open(
      WatchCreateRequest request,
      Header now,
      WatchResponse.Builder created,
      Permit permit,
      Subscription memory) {
    long id = request.getWatchId() == 0 ? freeId() : request.getWatchId();
    ClientWatch watch =
        new ClientWatch(
            context,
            responses,
            id,
            () -> isFull,
            permit::confirm,
            ended -> {
              watches.remove(id, ended); // The ID may have been reused by now.
              permit.close();
              memory.close();
            });
    watches.put(id, watch);
    // Before the first event can come.
    responses.send(created.setWatchId(id).build());
    watch.open(caller.store(), request, now.revision());
    permit.whenRevoked(reason -> {
      watches.remove(id, watch);
      watch.cancel(context.header(caller), WatchMessages.reason(reason));
    });
    if (isClosed) {
      watch.close();
    }
  }

  private long freeId() {
    while (watches.containsKey(nextId)) {
      nextId++;
    }
    return nextId++;
  }

  private void cancel(long id) {
    ClientWatch watch = watches.remove(id);
    if (watch != null) {
      watch.cancel(context.header(caller), "");
    }
  }

  @Override
  public void onClosed() {
    isClosed = true;
    watches.values().forEach(ClientWatch::close);
  }
}
