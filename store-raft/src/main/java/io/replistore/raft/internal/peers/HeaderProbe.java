package io.replistore.raft.internal.peers;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.wire.MessageHeader;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Exchanges headers with whichever instance of this cluster name is at an address. */
@FunctionalInterface
public interface HeaderProbe {
  /** The target for an address whose member is unknown. Every response starts with the header. */
  MemberId ANY = MemberId.of("any-instance");

  /** The time between two probes of an address; several fit into a listening period. */
  Duration INTERVAL = Duration.ofMillis(500);

  /**
   * Sends a status request. The response is not attributed to any member, because another instance
   * may use the same name. Does not block.
   *
   * @return the header; empty if the instance runs 0.1.0. Fails if there is no response
   */
  CompletableFuture<Optional<MessageHeader>> exchange(String address, MemberId target);
}
