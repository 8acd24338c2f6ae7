package io.replistore.client.internal.watch;

import io.replistore.client.internal.transport.CallFailure;
import io.replistore.client.internal.transport.Connection;
import io.replistore.client.internal.transport.Rejection;
import io.replistore.client.internal.wire.Requests;
import io.replistore.gateway.shaded.etcd.WatchGrpc;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchRequest;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One gRPC stream, and the watches on it. It is never reopened. Only used on the loop. */
final class WatchStream implements Connection.Listener<WatchResponse> {
  /** The ID of a progress response that concerns all watches, as etcd sends it. */
  private static final long ALL = -1;

  /** After so many progress requests that etcd has dropped, a new stream is cheaper. */
  private static final long DROPPED_MAX = 1_000;

  /** Is notified of what happens on the stream. */
  interface Observer {
    /** The watcher may have advanced. */
    void onAdvanced(RemoteWatcher watcher);

    /** The server has ended or rejected the watch of {@code watcher}. */
    void onCancelled(RemoteWatcher watcher, WatchResponse response, boolean hadStartedEarly);

    /** A progress response did not count for some watchers, so another one is needed. */
    void onProgressUnproven();

    /** The stream has ended, or should. */
    void onEnd(Rejection reason, String text);
  }

  private final Connection connection;
  private final String token;
  private final Observer observer;
  private final Connection.Exchange<WatchRequest> exchange;
  private final Map<Long, ServerWatch> byId = new HashMap<>();
  private final Map<RemoteWatcher, ServerWatch> byWatcher = new HashMap<>();

  /** A rejection has no ID, but creations get their responses in order. */
  private final ArrayDeque<ServerWatch> creating = new ArrayDeque<>();

  private long lastId;
  private long progressRequests;
  private long progressResponses;
  private boolean isClosed;

  private static final class ServerWatch {
    final long id;
    final RemoteWatcher watcher;
    final long start;
    final boolean startsEarly;
    final long progressRequestsBefore;

    /** The server's revision when it created the watch. */
    long createdAt = Long.MAX_VALUE;

    ServerWatch(long id, RemoteWatcher watcher, long start, long progressRequestsBefore) {
      this.id = id;
      this.watcher = watcher;
      this.start = start;
      this.startsEarly = start < watcher.next();
      this.progressRequestsBefore = progressRequestsBefore;
    }
  }

  WatchStream(Connection connection, String token, Observer observer) {
    this.connection = connection;
    this.token = token;
    this.observer = observer;
    this.exchange =
        connection.open(
            WatchGrpc.getWatchMethod(), new Connection.Headers(true, token, null), this);
  }

  boolean isOn(Connection other) {
    return connection.equals(other);
  }

  /** The token that the server checks for each creation. */
  String token() {
    return token;
  }

  boolean contains(RemoteWatcher watcher) {
    return byWatcher.containsKey(watcher);
  }

  void add(RemoteWatcher watcher) {
    add(watcher, watcher.next());
  }

  private void add(RemoteWatcher watcher, long start) {
    ServerWatch watch = new ServerWatch(++lastId, watcher, start, progressRequests);
    byId.put(watch.id, watch);
    byWatcher.put(watcher, watch);
    creating.add(watch);
    watcher.dropPartial();
    exchange.send(Requests.watch(watch.id, watcher.range(), watcher.options(), start));
  }

  void remove(RemoteWatcher watcher) {
    ServerWatch watch = byWatcher.remove(watcher);
    if (watch != null) {
      byId.remove(watch.id);
      watcher.dropPartial();
      exchange.send(Requests.cancelWatch(watch.id));
    }
  }

  void requestProgress() {
    progressRequests++;
    exchange.send(Requests.progress());
  }

  /**
   * etcd drops progress requests while any watch starts after its revision. This restarts those at
   * {@code revision}. That is not the default, because etcd delays such a watch by up to 100 ms.
   */
  void startFutureWatchesAt(long revision) {
    for (ServerWatch watch : List.copyOf(byId.values())) {
      if (watch.start > revision) {
        remove(watch.watcher);
        add(watch.watcher, revision);
      }
    }
  }

  @Override
  public void onResponse(WatchResponse response) {
    if (isClosed) {
      return;
    }
    long revision = response.getHeader().getRevision();
    ServerWatch watch = response.getCreated() ? creating.poll() : byId.get(response.getWatchId());
    if (!response.getCreated() && !response.getCanceled() && response.getWatchId() == ALL) {
      onProgressOfAll(revision);
    } else if (watch == null || !byId.containsKey(watch.id)) {
      return; // It was cancelled here.
    } else if (response.getCanceled() || response.getCompactRevision() != 0) {
      remove(watch.watcher); // etcd remembers a compacted watch until it is cancelled.
      observer.onCancelled(watch.watcher, response, watch.startsEarly);
    } else if (response.getCreated()) {
      watch.createdAt = revision;
    } else {
      if (response.getEventsCount() == 0) {
        watch.watcher.onProgress(revision);
      } else {
        watch.watcher.onEvents(response.getEventsList(), response.getFragment());
      }
      observer.onAdvanced(watch.watcher);
    }
  }

  /**
   * The response only counts for watches that existed when its request arrived, and nothing says
   * which request that was. It must be a later one than the watch's creation if it has a later
   * revision, or if there have been more responses than earlier requests.
   */
  private void onProgressOfAll(long revision) {
    progressResponses++;
    boolean isUnproven = false;
    for (ServerWatch watch : List.copyOf(byId.values())) {
      // Until etcd has confirmed a creation, it holds back the watch's events, but not progress.
      boolean isCreated = watch.createdAt != Long.MAX_VALUE;
      if (isCreated
          && (revision > watch.createdAt || progressResponses > watch.progressRequestsBefore)) {
        watch.watcher.onProgress(revision);
        observer.onAdvanced(watch.watcher);
      } else {
        isUnproven |= revision >= watch.watcher.next();
      }
    }
    if (isUnproven && progressRequests - progressResponses > DROPPED_MAX) {
      observer.onEnd(Rejection.UNKNOWN, "too many progress requests were dropped");
    } else if (isUnproven) {
      observer.onProgressUnproven();
    }
  }

  @Override
  public void onEnd(@Nullable CallFailure failure) {
    if (!isClosed) {
      CallFailure reason = failure == null ? CallFailure.ended() : failure;
      observer.onEnd(reason.rejection(), String.valueOf(reason.getMessage()));
    }
  }

  void close() {
    isClosed = true;
    exchange.cancel();
  }
}
