package io.replistore.gateway.auth;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.internal.OwnView;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.watch.Watches;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Keeps users and roles in the store, where all gateways watch them. Each change also writes the
 * state key, so that concurrent changes conflict.
 */
public final class UserStore implements AutoCloseable {
  private final Watches watches;
  private final AsyncStore store;
  private final AuthLimits limits;
  private volatile LiveView view;
  private volatile boolean isClosed;
  private volatile Users newest;

  /** Computes what to write; nothing if no change is needed. */
  @FunctionalInterface
  public interface Edit {
    /** May throw to reject the change. Called again if the users have changed meanwhile. */
    Change of(Users now);

    /** The same edit, made only if {@code check} does not throw for the users that it changes. */
    default Edit after(Consumer<Users> check) {
      return now -> {
        check.accept(now);
        return of(now);
      };
    }
  }

  /**
   * A change to commit.
   *
   * @param state the auth state afterwards
   * @param ops the writes of users and roles
   */
  record Change(AuthState state, List<Op> ops) {}

  UserStore(ReplicatedStore store, AuthLimits limits, Executor executor) {
    this.limits = limits;
    this.watches = store.watch();
    this.store = store.async(executor);
    this.view = watches.view(Users.RANGE, OwnView.OPTIONS);
    this.newest = new Users(view.snapshot(), new AccessCache(limits.cacheEntriesMax()));
  }

  LiveView view() {
    return view;
  }

  /** Reopens the view of the users after it has ended. Throws if the store has stopped too. */
  LiveView reopen() {
    LiveView next = watches.view(Users.RANGE, OwnView.OPTIONS);
    view = next;
    if (isClosed) {
      next.close();
    }
    return next;
  }

  /** The users as this member knows them. */
  public Users now() {
    Users known = newest;
    return known.isAsNewAs(view.snapshot()) ? known : renewed();
  }

  /** One thread at a time, since each state may depend on the one before. */
  private synchronized Users renewed() {
    ViewSnapshot snapshot = view.snapshot();
    if (!newest.isAsNewAs(snapshot)) {
      newest = newest.followedBy(snapshot);
    }
    return newest;
  }

  /** The users including all changes committed before this call, on any member. */
  public CompletableFuture<Users> fresh() {
    return store
        .kv()
        .get(Users.STATE, o -> o)
        .thenCompose(result -> view.await(result.header().revision()))
        .thenApply(snapshot -> now());
  }

  /** Commits a change. Once the future completes, it applies to all later calls on this gateway. */
  public CompletableFuture<Header> change(Edit edit) {
    return fresh().thenCompose(users -> change(edit, edit.of(users), users));
  }

  /** Rewrites the state if it was deleted, so that gateways opened later see it too. */
  CompletableFuture<Header> keepState() {
    return change(users -> new Change(users.state(), List.of()));
  }

  private CompletableFuture<Header> change(Edit edit, Change change, Users before) {
    boolean isSame = change.ops().isEmpty() && change.state().equals(before.state());
    if (isSame && !before.isLost()) {
      return store.kv().get(Users.STATE, o -> o).thenApply(GetResult::header);
    }
    limits.requireSpace(before.entries(), change.ops());
    return store
        .txn(request(change, before))
        .thenCompose(result -> result.succeeded() ? applied(result) : change(edit));
  }

  private static TxnRequest request(Change change, Users before) {
    List<Op> ops = new ArrayList<>(change.ops());
    Bytes state = AuthCodec.of(change.state());
    ops.add(Op.put(Users.STATE, state));
    return TxnRequest.when(before.areUnchanged()).then(ops.toArray(Op[]::new));
  }

  private CompletableFuture<Header> applied(TxnResult result) {
    return view.await(result.header().revision()).thenApply(snapshot -> result.header());
  }

  @Override
  public void close() {
    isClosed = true;
    view.close();
  }
}
