package io.replistore.gateway.service;

import io.replistore.api.AsyncStore;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.internal.WriteId;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.TxnOptions;
import io.replistore.gateway.service.flow.ConnectionResources;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A call's client and its options.
 *
 * @param store the client's view of the store
 * @param async the same view, completing on the gateway's threads
 * @param direct the same view, completing on the thread that has the result, which may be the apply
 *     thread: only for responses of a few bytes
 * @param timeout the timeout of the client's requests
 * @param clientTimeout the client's own deadline, for calls that may outlast the request timeout
 * @param needsLeader whether the client wants the call to fail while there is no leader
 * @param token the client's auth token
 * @param certificates the client's certificate chain, its own first
 * @param connection the resources held by the client's connection
 * @param extensions the call's metadata beyond etcd's protocol
 * @param writeId the ID of a write that the client may repeat
 * @param admitted the authorization of a unary request; null until it is admitted, and in streams
 */
public record Caller(
    ReplicatedStore store,
    AsyncStore async,
    AsyncStore direct,
    Duration timeout,
    Duration clientTimeout,
    boolean needsLeader,
    Optional<String> token,
    List<X509Certificate> certificates,
    ConnectionResources connection,
    Extensions extensions,
    @Nullable WriteId writeId,
    @Nullable Permit admitted) {
  /** Copies {@code certificates} if it is mutable. */
  public Caller {
    certificates = List.copyOf(certificates);
  }

  public Caller with(Permit permit) {
    return with(writeId, permit);
  }

  Caller with(WriteId id) {
    return with(id, admitted);
  }

  private Caller with(@Nullable WriteId id, @Nullable Permit permit) {
    return new Caller(
        store,
        async,
        direct,
        timeout,
        clientTimeout,
        needsLeader,
        token,
        certificates,
        connection,
        extensions,
        id,
        permit);
  }

  /** Whether only a login can admit the client, so that it is rejected without authentication. */
  boolean needsLogin() {
    return !connection.isAdmitted();
  }

  public Permit permit() {
    return Objects.requireNonNull(admitted, "the request was not admitted");
  }

  /** The user of an admitted request; empty without authentication. */
  public String user() {
    return Objects.requireNonNullElse(permit().access().name(), "");
  }

  public GetOptions limited(GetOptions options) {
    return options.timeout(timeout);
  }

  public RangeOptions limited(RangeOptions options) {
    return options.timeout(timeout);
  }

  public TxnOptions limited(TxnOptions options) {
    return options.timeout(timeout);
  }
}
