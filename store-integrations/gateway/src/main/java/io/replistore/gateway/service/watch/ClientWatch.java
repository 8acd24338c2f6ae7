package io.replistore.gateway.service.watch;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoredList;
import io.replistore.api.cluster.Subscription;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.RelayListener;
import io.replistore.api.watch.WatchHandler;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.service.flow.ResponseQueue;
import io.replistore.gateway.shaded.etcd.HeaderPb.ResponseHeader;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchCreateRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import io.replistore.gateway.translate.ErrorMapping;
import io.replistore.gateway.translate.Outcomes;
import io.replistore.gateway.translate.WatchMessages;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One client watch: converts a watcher's signals into responses. While unread responses leave no
 * budget for its events, it has no watcher. The events then stay in the history, and a new watcher
 * resumes from them later.
 */
final class ClientWatch {
  private static final String TOO_LARGE =
      "a revision has more events than a response can hold; watch fewer keys, or without prev_kv";

  private final GatewayContext context;
  private final ResponseQueue<WatchResponse> responses;
  private final long id;
  private final BooleanSupplier isFull;
  private final Function<Revision, CompletableFuture<Boolean>> authorization;
  private final Consumer<ClientWatch> onEnd;

  // The lock is held while a response is queued, so that none follows the final one.
  @GuardedBy("this")
  private boolean isEnded;

  private volatile boolean wantsProgress;
  private volatile @Nullable WatchSegment current;

  /**
   * Prepares a watch.
   *
   * @param isFull whether the stream currently accepts no more responses
   * @param authorization completes if the client may read the events up to a revision
   * @param onEnd notified when the watch ends for any reason; possibly twice
   */
  ClientWatch(
      GatewayContext context,
      ResponseQueue<WatchResponse> responses,
      long id,
      BooleanSupplier isFull,
      Function<Revision, CompletableFuture<Boolean>> authorization,
      Consumer<ClientWatch> onEnd) {
    this.context = context;
    this.responses = responses;
    this.id = id;
    this.isFull = isFull;
    this.authorization = authorization;
    this.onEnd = onEnd;
  }

  /** Starts sending events. Without a start revision, the first event follows {@code now}. */
  void open(ReplicatedStore store, WatchCreateRequest request, Revision now) {
    follow(
        new WatchSegment(
            store,
            request,
            request.getStartRevision() == 0 ? now.next() : Revision.of(request.getStartRevision()),
            () -> {}));
  }

  private void follow(WatchSegment next) {
    current = next;
    try {
      next.open();
    } catch (StoreException e) {
      next.leave();
      fail(e);
    }
  }

  /** Holds no lock: a store without threads calls listeners while it resumes. */
  void onFlow(boolean full) {
    WatchSegment stretch = current;
    if (stretch != null) {
      stretch.onFlow(full);
    }
  }

  void requestProgress() {
    wantsProgress = true;
    WatchSegment stretch = current;
    if (stretch != null) {
      stretch.requestProgress();
    }
  }

  /** Cancels at the client's request, or by the server, which then reports the {@code reason}. */
  void cancel(ResponseHeader header, String reason) {
    synchronized (this) {
      if (!isEnded) {
        isEnded = true;
        responses.send(
            WatchResponse.newBuilder()
                .setHeader(header)
                .setWatchId(id)
                .setCanceled(true)
                .setCancelReason(reason)
                .build());
      }
    }
    close();
  }

  /** Called when the responses are no longer read. */
  void close() {
    synchronized (this) {
      isEnded = true;
    }
    WatchSegment stretch = current;
    if (stretch != null) {
      stretch.leave();
    }
    onEnd.accept(this);
  }

  /**
   * If the store has stopped serving, the whole stream fails, and clients fail over to another
   * member. An error of this watch alone cancels it, which clients treat as final.
   */
  private void fail(Throwable cause) {
    if (ErrorMapping.known(cause).getCode() == Status.Code.UNAVAILABLE) {
      endStream(cause);
    } else if (ErrorMapping.unwrapped(cause) instanceof StatusRuntimeException rejection) {
      end(
          WatchResponse.newBuilder().setCancelReason(WatchMessages.reason(rejection)),
          Revision.ZERO);
    } else {
      end(
          WatchResponse.newBuilder().setCancelReason(StoreException.describe(cause)),
          Revision.ZERO);
    }
  }

  private void endStream(Throwable cause) {
    synchronized (this) {
      if (isEnded) {
        return;
      }
      isEnded = true;
    }
    responses.fail(cause);
  }

  private void end(WatchResponse.Builder last, Revision revision) {
    synchronized (this) {
      if (!isEnded) {
        isEnded = true;
        responses.send(addressed(last.setCanceled(true), revision));
      }
    }
    onEnd.accept(this);
  }

  private WatchResponse addressed(WatchResponse.Builder response, Revision revision) {
    // Patroni treats a term below the highest that it has seen as a stale member.
    ResponseHeader header = context.identity().header(revision, context.term().get());
    return response.setWatchId(id).setHeader(header).build();
  }

  private synchronized boolean isEnded() {
    return isEnded;
  }

  /** One of this watch's successive watchers. */
  private final class WatchSegment implements WatchHandler, RelayListener {
    private final ReplicatedStore store;
    private final WatchCreateRequest request;
    private final Revision start;
    private final Subscription space;
    private volatile @Nullable Watcher watcher;
    private volatile boolean isAbandoned;

    /**
     * Prepares a watcher.
     *
     * @param start its start revision
     * @param space the reservation for its first events
     */
    WatchSegment(
        ReplicatedStore store, WatchCreateRequest request, Revision start, Subscription space) {
      this.store = store;
      this.request = request;
      this.start = start;
      this.space = space;
    }

    void open() {
      Watcher opened =
          store
              .watch()
              .watch(
                  WatchMessages.range(request),
                  o -> {
                    WatchOptions options = WatchMessages.options(request, o).from(start);
                    return request.getProgressNotify()
                        ? options.progressEvery(context.progressInterval())
                        : options;
                  },
                  this);
      watcher = opened;
      adjust();
      if (wantsProgress) {
        opened.requestProgress();
      }
      if (isAbandoned || isEnded()) {
        leave();
      }
    }

    /** The stream may have filled or drained before this watcher could be notified. */
    private void adjust() {
      boolean reported = false;
      while (reported != isFull.getAsBoolean()) {
        reported = !reported;
        onFlow(reported);
      }
    }

    void onFlow(boolean full) {
      Watcher opened = watcher;
      if (opened != null && full) {
        opened.suspend();
        space.close(); // A client that does not read must not keep the reservation from others.
      } else if (opened != null) {
        opened.resume();
      }
    }

    void requestProgress() {
      Watcher opened = watcher;
      if (opened != null) {
        opened.requestProgress();
      }
    }

    void leave() {
      isAbandoned = true;
      space.close();
      Watcher opened = watcher;
      if (opened != null) {
        opened.close();
      }
    }

    @Override
    public void onEvents(WatchSignal.Events events) {
      space.close();
      CompletableFuture<Boolean> authorized = authorization.apply(events.revision());
      if (!authorized.isDone() || authorized.isCompletedExceptionally()) {
        resumeWhen(authorized, events.events().getFirst().revision());
      } else if (!send(events)) {
        // While the watcher is open: if it is compacted, the client has yet to be notified.
        Revision first = events.events().getFirst().revision();
        leave();
        responses.awaitBudget(kept -> follow(new WatchSegment(store, request, first, kept)));
      }
    }

    /** The users have changed. The events wait in the history until the watch is checked again. */
    private void resumeWhen(CompletableFuture<Boolean> authorized, Revision first) {
      leave();
      Outcomes.of(
          authorized,
          (granted, failure) -> {
            if (failure == null) {
              follow(new WatchSegment(store, request, first, () -> {}));
            } else {
              fail(failure);
            }
          });
    }

    /** Returns false if the send budget is exhausted. */
    private boolean send(WatchSignal.Events events) {
      boolean fragments = request.getFragment();
      if (!(events.events() instanceof StoredList)) {
        return send(EventFragments.of(events, fragments, Long.MAX_VALUE));
      }
      return responses.makeLarge(bytesMax -> {
        List<EventFragments.Part> parts = EventFragments.of(events, fragments, bytesMax);
        if (!parts.isEmpty()) {
          return send(parts);
        }
        leave();
        end(WatchResponse.newBuilder().setCancelReason(TOO_LARGE), Revision.ZERO);
        return true;
      });
    }

    private boolean send(List<EventFragments.Part> parts) {
      synchronized (ClientWatch.this) {
        // Contiguously: a client reassembles the fragments of a revision, and drops them if
        // anything else arrives in between.
        return isEnded
            || isAbandoned
            || responses.sendAll(
                parts.stream().map(part -> addressed(part.response(), part.revision())).toList());
      }
    }

    @Override
    public void onProgress(WatchSignal.Progress progress) {
      synchronized (ClientWatch.this) {
        if (!isEnded && !isAbandoned) {
          wantsProgress = false;
          responses.send(addressed(WatchResponse.newBuilder(), progress.revision()));
        }
      }
    }

    @Override
    public void onCompacted(WatchSignal.Compacted compacted) {
      space.close();
      end(
          WatchResponse.newBuilder().setCompactRevision(compacted.compactRevision().value()),
          Revision.ZERO);
    }

    @Override
    public void onClosed(WatchSignal.Closed closed) {
      space.close();
      if (!isAbandoned) {
        Throwable cause = closed.cause();
        fail(cause == null ? new StoreClosedException() : cause);
      }
    }
  }
}
