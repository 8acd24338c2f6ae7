package io.replistore.gateway.service.lock;

import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.RelayListener;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.service.Permit;
import io.replistore.gateway.service.flow.ResponseQueue;
import io.replistore.gateway.shaded.etcd.ElectionPb.LeaderRequest;
import io.replistore.gateway.shaded.etcd.ElectionPb.LeaderResponse;
import io.replistore.gateway.translate.Outcomes;
import io.replistore.gateway.translate.Wire;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Streams an election's leader and its proclaimed value on every change. A short-lived leader may
 * be skipped.
 */
final class ObserveStream implements Call.Requests<LeaderRequest> {
  private final GatewayContext context;
  private final ResponseQueue<LeaderResponse> responses;
  private final Caller caller;

  /** Not 0 while the leader is being read; more than 1 if it has to be read once more. */
  private final AtomicInteger checks = new AtomicInteger();

  /** Whether there is no watcher: not yet, or because its events were compacted. */
  private volatile boolean needsWatcher = true;

  private volatile @Nullable Permit permit;
  private volatile @Nullable Watcher watcher;
  private volatile boolean isClosed;
  private Revision reported = Revision.ZERO; // owned by the read in progress

  ObserveStream(GatewayContext context, ResponseQueue<LeaderResponse> responses, Caller caller) {
    this.context = context;
    this.responses = responses;
    this.caller = caller;
  }

  @Override
  public CompletableFuture<?> next(LeaderRequest request) {
    KeyQueue queue = new KeyQueue(Wire.key(request.getName()), caller);
    Permit granted =
        Permit.granted(
            context.authenticator(), caller, access -> access.requireRead(queue.range()));
    permit = granted;
    granted.whenRevoked(responses::fail);
    check(queue);
    return CompletableFuture.completedFuture(null);
  }

  private void on(WatchSignal signal, KeyQueue queue) {
    switch (signal) {
      case WatchSignal.Events _ -> check(queue);
      case WatchSignal.Compacted _ -> {
        needsWatcher = true;
        check(queue);
      }
      case WatchSignal.Closed _ when !isClosed -> responses.fail(new StoreClosedException());
      case WatchSignal.Closed _, WatchSignal.Progress _ -> {}
    }
  }

  private void check(KeyQueue queue) {
    if (checks.getAndIncrement() == 0) {
      read(queue);
    }
  }

  private void read(KeyQueue queue) {
    int wanted = checks.get();
    try {
      watch(queue);
    } catch (StoreException e) {
      responses.fail(e);
      return;
    }
    Outcomes.of(
        Objects.requireNonNull(permit).after(queue.first()),
        (result, failure) -> {
          if (failure != null) {
            responses.fail(failure);
            return;
          }
          report(result);
          if (checks.addAndGet(-wanted) != 0 && !isClosed) {
            read(queue);
          }
        });
  }

  /** Opens a watcher if there is none, so that no change after the read is missed. */
  private void watch(KeyQueue queue) {
    if (needsWatcher) {
      needsWatcher = false;
      RelayListener listener = signal -> on(signal, queue);
      watcher = caller.store().watch().watch(queue.range(), o -> o, listener);
      if (isClosed) {
        onClosed();
      }
    }
  }

  private void report(RangeResult result) {
    KeyValue leader = result.first();
    if (leader != null && !leader.modRevision().equals(reported)) {
      reported = leader.modRevision();
      responses.send(
          LeaderResponse.newBuilder()
              .setHeader(context.header(result.header()))
              .setKv(Wire.keyValue(leader))
              .build());
    }
  }

  @Override
  public void onClosed() {
    isClosed = true;
    Permit granted = permit;
    if (granted != null) {
      granted.close();
    }
    Watcher opened = watcher;
    if (opened != null) {
      opened.close();
    }
  }
}
