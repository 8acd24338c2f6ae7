package io.replistore.simulator.campaign;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.engine.state.LocalState;
import io.replistore.core.internal.recipes.session.SessionLease;
import io.replistore.core.internal.store.codec.RevisionCodec;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.storage.OrderedStorage;
import io.replistore.core.internal.store.storage.StorageIterator;
import io.replistore.core.internal.store.storage.StorageSnapshot;
import io.replistore.core.internal.store.storage.Table;
import io.replistore.core.time.Ticker;
import io.replistore.raft.internal.io.jraft.node.JRaftNode;
import io.replistore.raft.internal.io.jraft.node.MemberNode;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** What the checkers need from inside a member, which has no code for tests. */
public final class StoreInternals {
  private StoreInternals() {}

  public static LocalState state(ReplicatedStore store) {
    return (LocalState) get(store, "state");
  }

  /** Null until the Raft node has started. */
  public static JRaftNode node(ReplicatedStore store) {
    return ((MemberNode) get(get(get(state(store), "host"), "assembly"), "node")).get();
  }

  /** The last committed entry that the member's own log has stored; 0 without a Raft node. */
  public static long durableIndex(ReplicatedStore store) {
    JRaftNode node = node(store);
    return node == null ? 0 : node.progress().durableIndex();
  }

  /** Whether the storage has changes of a batch that is not committed yet. */
  public static boolean hasPartialBatch(ReplicatedStore store) {
    MvccStore data = state(store).store();
    try (StorageSnapshot snapshot = ((OrderedStorage) get(data, "storage")).snapshot();
        StorageIterator later =
            snapshot.iterator(Table.REVISIONS, RevisionCodec.lowest(data.revision() + 1), null)) {
      return later.isValid();
    }
  }

  /** The lease of the session that recipes share; it lasts until the store is closed. */
  public static Optional<LeaseId> defaultSession(ReplicatedStore store) {
    Object shared =
        ((AtomicReference<?>) get(get(get(store, "frontend"), "sessions"), "shared")).get();
    return Optional.ofNullable((CompletableFuture<?>) shared)
        .map(opening -> (SessionLease) opening.exceptionally(failure -> null).getNow(null))
        .filter(SessionLease::isAlive)
        .map(lease -> (LeaseId) get(lease, "id"));
  }

  /** Makes all later timers of {@code store} pass through a wrapper of its clock. */
  public static <T extends Ticker> T wrapClock(ReplicatedStore store, Function<Ticker, T> wrapper) {
    Ticker scoped = state(store).ticker();
    T wrapped = wrapper.apply((Ticker) get(scoped, "clock"));
    try {
      field(scoped, "clock").set(scoped, wrapped);
      return wrapped;
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.toString(), e);
    }
  }

  /** Runs {@code listener} for each entry that a later scan of {@code store} reads. */
  static void onScannedEntry(ReplicatedStore store, Runnable listener) {
    MvccStore data = state(store).store();
    UnaryOperator<Object> iterators =
        iterator ->
            intercept(
                StorageIterator.class,
                iterator,
                "next",
                nothing -> {
                  listener.run();
                  return nothing;
                });
    UnaryOperator<Object> snapshots =
        snapshot -> intercept(StorageSnapshot.class, snapshot, "scan", iterators);
    try {
      field(data, "storage")
          .set(data, intercept(OrderedStorage.class, get(data, "storage"), "snapshot", snapshots));
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.toString(), e);
    }
  }

  /** A proxy of {@code target} that passes the results of one method through {@code after}. */
  private static Object intercept(
      Class<?> type, Object target, String name, UnaryOperator<Object> after) {
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (proxy, method, arguments) -> {
          try {
            Object result = method.invoke(target, arguments);
            return method.getName().equals(name) ? after.apply(result) : result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        });
  }

  private static Object get(Object owner, String name) {
    try {
      return field(owner, name).get(owner);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(e.toString(), e);
    }
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  /** The newest revision that a suspended member had applied; 0 while it serves. */
  public static long revisionBeforeReopen(ReplicatedStore store) {
    return (Long) get(get(state(store).hub(), "registry"), "newestBeforeHold");
  }
}
