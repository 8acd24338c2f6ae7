package io.replistore.gateway.auth;

import io.replistore.api.AsyncStore;
import io.replistore.api.Revision;
import io.replistore.api.kv.GetResult;
import io.replistore.api.view.LiveView;
import io.replistore.gateway.translate.EtcdStatus;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Returns users that are provably up to date. The view of the users lags behind its member, and the
 * member behind the cluster. Every auth change rewrites one key, so reading that key shows whether
 * the view has missed one, and only then is there anything to wait for.
 */
public final class CurrentUsers {
  private final UserStore users;
  private final AsyncStore direct;
  private final AsyncStore async;
  private final Duration timeout;
  private final ScheduledExecutorService timer;

  /** The last reading of the state. It spares all requests at that revision another one. */
  private volatile @Nullable Reading last;

  /** The state at {@code at} was that of {@code users}. */
  private record Reading(Users users, Revision at) {}

  CurrentUsers(
      UserStore users,
      AsyncStore direct,
      AsyncStore async,
      Duration timeout,
      ScheduledExecutorService timer) {
    this.users = users;
    this.direct = direct;
    this.async = async;
    this.timeout = timeout;
    this.timer = timer;
  }

  /** With every change that the cluster committed before this call. Needs a leader. */
  public CompletableFuture<Users> committed(Duration wait) {
    return async.kv().get(Users.STATE, o -> o.timeout(wait)).thenCompose(this::matching);
  }

  /** With every change that this member has applied. Complete on return unless one is new. */
  public CompletableFuture<Users> applied() {
    return direct.kv().get(Users.STATE, o -> o.serializable()).thenCompose(this::matching);
  }

  /** With every change up to {@code revision}, which this member has applied. */
  public CompletableFuture<Users> through(Revision revision) {
    boolean isLive = isLive();
    Users known = users.now();
    Reading read = last;
    Revision confirmed = read != null && read.users().equals(known) ? read.at() : known.asOf();
    boolean isCurrent = isLive && !confirmed.isBefore(revision);
    return isCurrent
        ? CompletableFuture.completedFuture(known)
        : direct
            .kv()
            .get(Users.STATE, o -> o.serializable().notOlderThan(revision))
            .thenCompose(this::matching);
  }

  /** A view that is listing again may be from before a repair, with a revision that is too high. */
  private boolean isLive() {
    return users.view().state() == LiveView.State.LIVE;
  }

  private CompletableFuture<Users> matching(GetResult state) {
    Revision at = state.header().revision();
    long written = state.find().map(entry -> entry.modRevision().value()).orElse(0L);
    boolean isLive = isLive();
    Users known = users.now();
    if (isLive && !known.asOf().isBefore(at)) {
      return CompletableFuture.completedFuture(known);
    }
    if (known.stateRevision() == written) {
      last = new Reading(known, at);
      return CompletableFuture.completedFuture(known);
    }
    // The view needs a leader to start, and without auth local reads must work without one.
    return state
        .find()
        .map(entry -> AuthCodec.state(entry.value()))
        .filter(newer -> !newer.isOn())
        .map(newer -> CompletableFuture.completedFuture(known.disabled(newer, written, at)))
        .orElseGet(() -> awaitView(at));
  }

  /** A view that has to read its range again waits for a leader without a timeout. */
  private CompletableFuture<Users> awaitView(Revision revision) {
    CompletableFuture<Users> reached = users.view().await(revision).thenApply(view -> users.now());
    StartupGate.limit(
        reached,
        () -> reached.completeExceptionally(EtcdStatus.NO_LEADER.exception()),
        timeout,
        timer);
    return reached;
  }
}
