package io.replistore.api;

import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Monitoring;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Txn;
import io.replistore.api.lease.Leases;
import io.replistore.api.maintenance.Maintenance;
import io.replistore.api.watch.Watches;
import java.util.Objects;
import java.util.concurrent.Executor;

/**
 * A multi-version key-value store with the data model of etcd v3, inside this JVM.
 *
 * <p>There are two implementations with the same behaviour: {@code InMemoryStore} (in store-core)
 * is for unit tests; {@code RaftStore} (in store-raft) is replicated by Raft and kept on disk.
 *
 * <p><b>Threads.</b> A store and everything obtained from it may be used by any number of threads
 * at once, unless its documentation says otherwise. A call blocks the calling thread until it
 * returns its answer or throws; this is suitable for virtual threads. {@link #async()} offers the
 * same calls with futures. If the thread is interrupted while a call waits, the call throws {@link
 * io.replistore.api.error.IndeterminateException} if the change may have been applied, otherwise
 * {@link io.replistore.api.error.UnavailableException}; the interrupt flag stays set.
 *
 * <p><b>Order.</b> Writes are linearizable, and so are reads unless their options say otherwise.
 *
 * <p><b>Errors.</b> Every failure is a {@link io.replistore.api.error.StoreException}, whose
 * subclass says what is true afterwards: whether the change was certainly not applied, or may have
 * been. Arguments are checked first: a request with an invalid one changes nothing and throws a
 * {@link io.replistore.api.error.RequestException}. After {@link #close()} every call that needs
 * the store throws {@link StoreClosedException}. If the store has stopped itself because of a
 * failure, every such call throws that failure, which {@link #status()} reports as well.
 *
 * <p><b>Null.</b> No parameter may be null ({@link NullPointerException}), and only what is marked
 * {@code @Nullable} can be null in an answer. Collections in answers are unmodifiable.
 *
 * <pre>{@code
 * try (ReplicatedStore store = InMemoryStore.create()) {
 *   Revision written = store.kv().put("/config/rate", "100").revision();
 *   store.txn()
 *       .when(Compare.modRevision("/config/rate").isEqualTo(written))
 *       .then(Op.put("/config/rate", "200"))
 *       .commit();
 * }
 * }</pre>
 */
public interface ReplicatedStore extends AutoCloseable {
  /** Put, get, range, delete and compaction. */
  KeyValueStore kv();

  /**
   * Begins a transaction: {@code when} all its compares hold, it carries out the operations given
   * to {@code then}, otherwise those given to {@code orElse}. Nothing happens before it is
   * committed.
   */
  Txn txn();

  /** Watches on keys and ranges. */
  Watches watch();

  /** Leases, and the keys that live on them. */
  Leases leases();

  /** The members of the cluster, and who leads it. */
  Cluster cluster();

  /** Backups, and checks of the data that this member holds. */
  Maintenance maintenance();

  /**
   * Locks, elections, queues and other recipes by which members and threads agree on who does what.
   */
  Coordination coordination();

  /** The same calls, answered by futures. */
  AsyncStore async();

  /**
   * The same calls, answered by futures that complete on {@code executor}. Answers are read there
   * too, so its threads also do the work of large ranges. What it refuses is done as for {@link
   * #async()}. For a server that has threads of its own. A store that cannot do this returns {@link
   * #async()}.
   *
   * <p>{@code executor} is called on threads that the whole member depends on, such as the one that
   * applies changes, so it must not block. If it runs a task in place, what depends on the future
   * must be short, and never wait, least of all for this store.
   */
  default AsyncStore async(Executor executor) {
    Objects.requireNonNull(executor, "executor");
    return async();
  }

  /**
   * The state of this member, as far as it knows by itself. Does not block, and needs no quorum.
   *
   * @throws StoreClosedException if the store is closed
   */
  StoreStatus status();

  /**
   * Figures about this member for monitoring, as far as it knows by itself. Needs no quorum. This
   * looks at the files of the log, so call it every few seconds, not for every request.
   *
   * @throws StoreClosedException if the store is closed
   */
  StoreMetrics metrics();

  /** How long requests to this member take, and other figures for monitoring; never blocks. */
  default Monitoring monitoring() {
    return new Monitoring() {};
  }

  /**
   * The keys of this store that begin with {@code prefix}, as a store of its own, called a
   * namespace. In every request, answer, event, view and error of the namespace, keys are written
   * without the prefix. No call on it reads, counts, compares, watches or changes a key outside of
   * it, whatever range it is given: {@link KeyRange#all()} means all keys of the namespace, and
   * {@link KeyRange#atLeast} ends where the namespace ends. The key that equals the prefix is not
   * part of the namespace, because it would be empty there.
   *
   * <p><b>What is shared.</b> Revisions, history, leases, limits, the quota, {@link #status()} and
   * {@link #metrics()} are those of the whole store. So the revision also grows with changes
   * outside of the namespace, and a compaction of the store compacts the namespace as well. Limits,
   * and the sizes in errors, count the whole key including the prefix. Leases do not belong to a
   * namespace: {@code grant} needs an id that is unused in the whole store, {@code list} returns
   * all ids, and every lease can be kept alive and have keys attached to it. Of the keys that are
   * attached to a lease, only those in the namespace are returned.
   *
   * <p><b>What is refused.</b> Calls that concern the whole store throw {@link
   * NotPermittedException}: {@code compact}, {@code transferLeadership}, changes of the {@code
   * membership}, {@code hash}, {@code backup}, and {@code revoke} of a lease that has a key outside
   * of the namespace at that moment. (Such a lease can still expire, which deletes all its keys,
   * inside and outside.)
   *
   * <p><b>What it is not.</b> A namespace keeps a part of the application from touching other keys
   * by mistake. It is no protection against malicious code: within one JVM such code can get hold
   * of the store itself.
   *
   * <p>A namespace costs nothing to create or to keep. A {@code namespace} of a namespace lies
   * inside of it. Its {@code close()} does nothing: it ends when this store is closed.
   *
   * <pre>{@code
   * ReplicatedStore team = store.namespace("/team-a/");
   * team.kv().put("rate", "100"); // the store has /team-a/rate
   * }</pre>
   *
   * @throws InvalidArgumentException if {@code prefix} is empty
   */
  ReplicatedStore namespace(Bytes prefix);

  /** The same for the UTF-8 encoding of a text; see {@link #namespace(Bytes)}. */
  default ReplicatedStore namespace(String prefix) {
    return namespace(Bytes.utf8(prefix));
  }

  /**
   * A view of this store that refuses every call that would change something. Reads, transactions
   * that {@link io.replistore.api.kv.TxnRequest#onlyReads only read}, watches, views, {@code
   * timeToLive}, {@code hash} and {@code backup} work as they do here. {@code put}, {@code touch},
   * {@code delete}, transactions that have a put or a delete in any branch at any depth, {@code
   * compact}, {@code grant}, {@code revoke}, {@code keepAlive}, {@code transferLeadership} and
   * changes of the {@code membership} throw {@link NotPermittedException} before anything is sent,
   * whatever their other arguments are; the calls of {@link #async()} return a future that has
   * failed with it.
   *
   * <p>As with {@link #namespace(Bytes)}, this is no protection against malicious code, and {@code
   * close()} on the view does nothing. The two can be combined in either order:
   *
   * <pre>{@code
   * ReplicatedStore report = store.namespace("/team-a/").readOnly();
   * }</pre>
   */
  ReplicatedStore readOnly();

  /**
   * Closes this member, and releases its threads, files, sockets and native memory before it
   * returns. What was acknowledged stays: a replicated store can be opened again from its
   * directory.
   *
   * <p>The sessions of {@link #coordination()} are closed first. Their leases are revoked if that
   * succeeds within two seconds, so that other members need not wait for what was held here. Other
   * leases are left as they are. Then calls that are still waiting fail: with {@link
   * io.replistore.api.error.IndeterminateException} if their change may be applied nevertheless,
   * otherwise with {@link StoreClosedException}. Watchers get {@link
   * io.replistore.api.watch.WatchSignal.Closed}. A second call changes nothing, but also returns
   * only when the store is closed.
   *
   * <p>This waits up to fifteen seconds for listeners and dependent actions that are running. One
   * that still runs then is interrupted, and its thread ends when it returns. One that has called
   * {@code System.exit} is not waited for, so a shutdown hook can close the store. If a listener or
   * dependent action calls this method, the call does not wait for that listener or action, nor for
   * another thread that is closing the store. An interrupt does not stop the closing; the interrupt
   * flag stays set.
   */
  @Override
  void close();
}
