package io.replistore.api;

import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Monitoring;
import io.replistore.api.cluster.StoreMetrics;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.internal.TextPrefix;
import io.replistore.api.kv.KeyValueStore;
import io.replistore.api.kv.Txn;
import io.replistore.api.lease.Leases;
import io.replistore.api.maintenance.Maintenance;
import io.replistore.api.watch.Watches;
import java.util.concurrent.Executor;

/**
 * A multi-version key-value store with the data model of etcd v3. The {@linkplain io.replistore.api
 * package overview} shows where to start for embedding, leader election, replicated configuration
 * and unit tests.
 *
 * <p>Three kinds of store implement this interface:
 *
 * <ul>
 *   <li>{@code RaftStore.open} (in store-raft) embeds a member of a cluster in this JVM. The data
 *       is replicated by Raft and persisted on disk.
 *   <li>{@code RemoteStore.open} (in store-client) opens a client, which holds no data and sends
 *       its requests to a cluster.
 *   <li>{@code InMemoryStore.create} (in store-core) creates a store for unit tests, which needs
 *       neither a disk nor a network.
 * </ul>
 *
 * <p>In this API, "this member" is the store on which a method is called. A client is not a member;
 * the Javadoc of {@code RemoteStore} describes how a client reports the cluster.
 *
 * <p><b>Threads.</b> A store and everything obtained from it is thread-safe, unless documented
 * otherwise. A call blocks the calling thread until it returns or throws; this is suitable for
 * virtual threads. {@link #async()} offers the same calls with futures. If the thread is
 * interrupted while a call waits, the call throws {@link
 * io.replistore.api.error.IndeterminateException} if the write may have been applied, otherwise
 * {@link io.replistore.api.error.UnavailableException}; the interrupt flag stays set.
 *
 * <p><b>Consistency.</b> Writes are linearizable, and so are reads unless their options specify
 * otherwise.
 *
 * <p><b>Errors.</b> Every failure is a {@link io.replistore.api.error.StoreException}, whose
 * subclass indicates whether the write was definitely not applied, or may have been. Arguments are
 * validated first: an invalid request changes nothing and throws a {@link
 * io.replistore.api.error.RequestException}. After {@link #close()} every call that needs the store
 * throws {@link StoreClosedException}. If the store has stopped itself because of a failure, every
 * such call throws that failure, which {@link #status()} reports as well.
 *
 * <p><b>Null.</b> No parameter may be null ({@link NullPointerException}), and only what is marked
 * {@code @Nullable} can be null in a result. Collections in results are unmodifiable.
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
  /** Returns the calls that put, read and delete keys, and compact their history. */
  KeyValueStore kv();

  /**
   * Begins a transaction: {@code when} all its compares hold, it executes the operations given to
   * {@code then}, otherwise those given to {@code orElse}. Nothing happens before it is committed.
   */
  Txn txn();

  /** Returns the calls that watch keys and ranges for changes. */
  Watches watch();

  /** Returns the calls that grant, renew and revoke leases. */
  Leases leases();

  /**
   * Returns the cluster's membership, Raft leadership and health. To elect a leader among the
   * instances of an application, use {@link #coordination()} instead.
   */
  Cluster cluster();

  /**
   * Returns the calls that back up and check the data of this member. A client rejects these calls
   * with {@link NotPermittedException}.
   */
  Maintenance maintenance();

  /** Returns the recipes: locks, elections, configurations, jobs, queues and others. */
  Coordination coordination();

  /** Returns the asynchronous API: the same calls, returning futures. */
  AsyncStore async();

  /**
   * Returns the asynchronous API with futures that complete on {@code executor}, for servers that
   * have their own threads. Reads are executed there too, so its threads also do the work of large
   * ranges. Tasks that the executor rejects run as they do for {@link #async()}.
   *
   * <p>Tasks are submitted to {@code executor} from threads that the whole member depends on, such
   * as the apply thread, so submitting must not block. If the executor runs a task on the
   * submitting thread, the dependent actions of the future must be short and must never wait,
   * especially not for this store.
   */
  AsyncStore async(Executor executor);

  /**
   * Returns the status of this member, from its local state. Does not block, and needs no quorum.
   *
   * @throws StoreClosedException if the store is closed
   */
  StoreStatus status();

  /**
   * Returns the metrics of this member, from its local state. Needs no quorum. This inspects the
   * log files, so call it every few seconds, not for every request.
   *
   * @throws StoreClosedException if the store is closed
   */
  StoreMetrics metrics();

  /** Returns request latencies and other monitoring data of this member; never blocks. */
  Monitoring monitoring();

  /**
   * Returns a namespace: the keys of this store that begin with {@code prefix}, as a store of their
   * own. In every request, response, event, view and error of the namespace, keys appear without
   * the prefix. No call on it reads, counts, compares, watches or modifies a key outside of it,
   * whatever range it is given: {@link KeyRange#all()} means all keys of the namespace, and {@link
   * KeyRange#atLeast} ends where the namespace ends. The key that equals the prefix is not part of
   * the namespace, because it would be empty there. The guards and operations that a recipe
   * supplies are the exception: they keep the keys of their recipe, in every namespace.
   *
   * <p><b>Shared state.</b> Revisions, history, leases, limits, the quota, {@link #status()} and
   * {@link #metrics()} are those of the whole store. So the revision also grows with writes outside
   * of the namespace, and a compaction of the store compacts the namespace as well. Limits, and the
   * sizes in errors, count the whole key including the prefix. Leases do not belong to a namespace:
   * {@code grant} needs an ID that is unused in the whole store, {@code list} returns all IDs, and
   * every lease can be kept alive and have keys attached to it. Of the keys that are attached to a
   * lease, only those in the namespace are returned.
   *
   * <p><b>Rejected calls.</b> Calls that affect the whole store throw {@link
   * NotPermittedException}: {@code compact}, {@code transferLeadership}, {@code membership}
   * changes, {@code hash}, {@code backup}, and {@code revoke} of a lease that has a key outside of
   * the namespace at that moment. (Such a lease can still expire, which deletes all its keys,
   * inside and outside.)
   *
   * <p><b>Not a security boundary.</b> A namespace keeps a part of the application from touching
   * other keys by mistake. It does not protect against malicious code, which can obtain the
   * underlying store within the same JVM.
   *
   * <p>A namespace costs nothing to create or to keep. Namespaces can be nested. Calling {@code
   * close()} on a namespace does nothing: it ends when this store is closed.
   *
   * <pre>{@code
   * ReplicatedStore team = store.namespace("/team-a/");
   * team.kv().put("rate", "100"); // the store has /team-a/rate
   * }</pre>
   *
   * @throws InvalidArgumentException if {@code prefix} is empty
   */
  ReplicatedStore namespace(Bytes prefix);

  /**
   * Works like {@link #namespace(Bytes)}, for the UTF-8 encoding of {@code prefix}.
   *
   * @throws InvalidArgumentException if {@code prefix} ends in a letter or a digit, because
   *     "/tenants/1" would include the keys of tenant 10. The other overload accepts such a prefix
   */
  default ReplicatedStore namespace(String prefix) {
    return namespace(TextPrefix.checked(prefix));
  }

  /**
   * Returns a view of this store that rejects every write. Reads, {@link
   * io.replistore.api.kv.TxnRequest#onlyReads read-only} transactions, watches, views, {@code
   * timeToLive}, {@code hash} and {@code backup} work as usual. {@code put}, {@code touch}, {@code
   * delete}, transactions that have a put or a delete in any branch at any depth, {@code compact},
   * {@code grant}, {@code revoke}, {@code keepAlive}, {@code transferLeadership} and {@code
   * membership} changes throw {@link NotPermittedException} before anything is sent, regardless of
   * their other arguments; the calls of {@link #async()} return a future that has failed with it.
   *
   * <p>As with {@link #namespace(Bytes)}, this does not protect against malicious code, and {@code
   * close()} on the view does nothing. The two can be combined in either order:
   *
   * <pre>{@code
   * ReplicatedStore report = store.namespace("/team-a/").readOnly();
   * }</pre>
   */
  ReplicatedStore readOnly();

  /**
   * Closes this member, and releases its threads, files, sockets and native memory before it
   * returns. Acknowledged writes are kept: a replicated store can be reopened from its data
   * directory.
   *
   * <p>First, all workers, jobs, candidates and participants of {@link #coordination()} stop
   * together, as if each were closed, while the store still serves their handlers. This waits for
   * them for at most 20 seconds. A queue's handler or a job's run is interrupted after its {@code
   * drainTimeout}, or 2 seconds before that limit. A {@code drainTimeout} above 20 seconds applies
   * in full, followed by those 2 seconds. This does not wait on a store that has failed or has a
   * manual clock, nor for a handler that closes the store, has called {@code System.exit}, or waits
   * for a lock that the caller holds.
   *
   * <p>Next, the sessions are closed. Their leases are revoked if that succeeds within two seconds,
   * so that other members need not wait for what this member held. Other leases are left as they
   * are. Then pending calls fail: with {@link io.replistore.api.error.IndeterminateException} if
   * their write may still be applied, otherwise with {@link StoreClosedException}. Watchers receive
   * {@link io.replistore.api.watch.WatchSignal.Closed}. A second call has no further effect, but
   * also returns only when the store is closed.
   *
   * <p>This waits up to 15 seconds for running listeners and dependent actions. A callback that is
   * still running then is interrupted, and its thread ends when it returns. A callback that has
   * called {@code System.exit} is not waited for, so a shutdown hook can close the store. If a
   * listener or dependent action calls this method, the call does not wait for that listener or
   * action, nor, after the drain, for another thread that is closing the store. An interrupt does
   * not abort the shutdown; the interrupt flag stays set.
   *
   * <p>Under autopilot, a voter whose shutdown could be part of a scale-down that costs the quorum
   * also waits up to 5 seconds to hand over its vote.
   *
   * <p>If the disk hangs, this returns after about 15 seconds. Closing continues in the background,
   * and the data directory stays locked until it completes.
   */
  @Override
  void close();
}
