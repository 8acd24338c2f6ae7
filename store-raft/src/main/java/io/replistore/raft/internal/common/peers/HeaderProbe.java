package io.replistore.raft.internal.common.peers;

import io.replistore.api.cluster.MemberId;
import io.replistore.raft.internal.common.wire.MessageHeader;
import java.time.Duration;
import java.util.function.Consumer;

/**
 * Asks the {@link Prober} to exchange headers repeatedly with whichever instance of this cluster
 * name is at an address. The responses are not attributed to any member, because another instance
 * may use the same name.
 *
 * @param onHeader called with each header, on any thread
 */
public record HeaderProbe(
    String address, MemberId target, Duration interval, Consumer<MessageHeader> onHeader) {
  /** The target for an address whose member is unknown. Every response starts with the header. */
  public static final MemberId ANY = MemberId.of("any-instance");

  /** The usual interval; several fit into a listening period. */
  public static final Duration INTERVAL = Duration.ofMillis(500);
}
