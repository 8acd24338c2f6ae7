package io.replistore.gateway.service;

import io.replistore.api.AsyncStore;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.kv.CompactOptions;
import io.replistore.api.kv.GetOptions;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.TxnOptions;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Who makes a call, and what they ask of it.
 *
 * @param store the store as this client may use it
 * @param async the same, answering on the threads of the gateway
 * @param direct the same, answering on the thread that has the outcome, which may be the one that
 *     applies all changes: only for what is answered in a few bytes
 * @param timeout how long a request of the client may take
 * @param patience how long the client itself waits, for what may take longer than a request
 * @param needsLeader whether the call has no sense for the client while nobody leads
 * @param token what the client got for its name and password
 * @param certificates those that the client has shown, its own first
 * @param connection what the connection of the client holds
 * @param admitted the authorization of a unary request; null until it is admitted, and in streams
 */
public record Caller(
    ReplicatedStore store,
    AsyncStore async,
    AsyncStore direct,
    Duration timeout,
    Duration patience,
    boolean needsLeader,
    Optional<String> token,
    List<X509Certificate> certificates,
    Connection connection,
    @Nullable Permit admitted) {
  /** Makes a caller; {@code certificates} is copied if it can change. */
  public Caller {
    certificates = List.copyOf(certificates);
  }

  Caller with(Permit permit) {
    return new Caller(
        store,
        async,
        direct,
        timeout,
        patience,
        needsLeader,
        token,
        certificates,
        connection,
        permit);
  }

  Permit permit() {
    return Objects.requireNonNull(admitted, "the request was not admitted");
  }

  GetOptions limited(GetOptions options) {
    return options.timeout(timeout);
  }

  RangeOptions limited(RangeOptions options) {
    return options.timeout(timeout);
  }

  TxnOptions limited(TxnOptions options) {
    return options.timeout(timeout);
  }

  CompactOptions limited(CompactOptions options) {
    return options.timeout(timeout);
  }
}
