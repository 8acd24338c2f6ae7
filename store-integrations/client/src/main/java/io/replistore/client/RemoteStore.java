package io.replistore.client;

import io.replistore.api.ReplicatedStore;
import io.replistore.client.internal.Client;
import java.util.Objects;

/**
 * Opens a store that holds no data, and sends its requests to a gateway, to {@code store-server},
 * or to etcd 3.5.13 or later. It is no member, so it can come and go freely. All recipes work on
 * it; the guide lists what differs from a member.
 *
 * <pre>{@code
 * try (ReplicatedStore store =
 *     RemoteStore.open(RemoteStoreConfig.builder().endpoints("127.0.0.1:2379").build())) {
 *   store.kv().put("greeting", "hello");
 * }
 * }</pre>
 *
 * <p>A client reports the cluster as follows:
 *
 * <ul>
 *   <li>{@code cluster().self()} is the option {@code name}, and {@code cluster().name()} the
 *       hexadecimal {@code cluster_id} of the responses, which a gateway derives from the cluster's
 *       name.
 *   <li>{@code cluster().leader()} is empty while no endpoint is usable. Its name is {@code
 *       unknown} shortly after an election, and if the user may not read the server's status.
 *   <li>{@code cluster().members()} is up to 10 s old, and omits the client.
 *   <li>{@code cluster().health()} has one entry per endpoint, without reports. One that has no
 *       leader is {@code STALLED}.
 *   <li>{@code status()} and {@code metrics()} have the role {@code CLIENT}, the highest revision
 *       seen, and the client's own requests and watchers. Sizes are 0, and an outage is no {@code
 *       failure()}.
 * </ul>
 *
 * <p>A remaining TTL is rounded down to seconds. A range without keys needs permission for the key
 * {@code 0x01}. etcd does not report its limits, so exceptions show the client's. On etcd, a watch
 * that starts in the past, and a progress signal, can take 100 ms.
 *
 * <p>Some rarely used calls differ from those of a member:
 *
 * <ul>
 *   <li>{@code revoke(id, within)}, and {@code revoke} in a namespace, are not atomic: a key that
 *       is attached during the call is deleted too.
 *   <li>A {@code touch} that renews a TTL needs permission to read the key, rounds the TTL up to
 *       seconds, and counts as a nested transaction against {@code txnOpsMax}. On etcd, it also
 *       renews the TTL of a key that was attached to the lease of another key's TTL.
 *   <li>In a full store, partitions move only to participants whose value is under 900 bytes.
 *   <li>On etcd, a write to a full store fails with {@code IndeterminateException}, because etcd
 *       may apply the write that it rejects. Entries with the same value in the sort field come in
 *       any order. A topic's retention by age counts from when this client saw a revision, so a
 *       short-lived client expires no messages.
 * </ul>
 *
 * <p>A gateway that stops gracefully notifies its busy clients first, so that they can move while
 * it still serves them. A client also leaves a gateway whose member is not ready. It leaves one
 * whose member raises {@code SLOW_DISK} if another of its endpoints does not. An endpoint of
 * another cluster gets no traffic if the other endpoints contradict it.
 *
 * <p>A wrong password causes {@code NotPermittedException}. If the password has worked before,
 * requests throw {@code UnavailableException} instead, so that recipes keep retrying while it is
 * rotated.
 *
 * <p>A watch without {@code from} reads the current revision to know where to start. On a thread
 * that must not block, pass {@code from(store.status().revision().next())} once the client has been
 * ready. The watch then misses no later write, but also gets the earlier ones that the client has
 * not seen yet, normally those of the last second. Without {@code from}, if the read fails, the
 * watch may also get earlier writes. On a client that has never been ready, the watch starts at the
 * first response from a server.
 */
public final class RemoteStore {
  private RemoteStore() {}

  /**
   * Opens a client. Does not wait for a server: requests do, up to their timeout, and so does
   * {@link io.replistore.api.cluster.Cluster#awaitReady}.
   *
   * @throws io.replistore.api.error.InvalidConfigException if the TLS files cannot be used
   */
  public static ReplicatedStore open(RemoteStoreConfig config) {
    Client.Settings settings = config.settings();
    settings.tls().ifPresent(contexts -> Objects.requireNonNull(contexts.get(), "context"));
    return Client.open(settings);
  }
}
