package io.replistore.raft.internal.io;

import io.replistore.api.StoreLimits;
import io.replistore.core.internal.common.tls.UsageCheck;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.TlsConfig;
import io.replistore.raft.internal.common.context.PauseGate;
import io.replistore.raft.internal.io.disk.DirectoryDisk;
import io.replistore.raft.internal.io.jraft.MemberDisk;
import io.replistore.raft.internal.io.transport.Network;
import io.replistore.raft.internal.io.transport.tcp.ContextTls;
import io.replistore.raft.internal.io.transport.tcp.TcpLimits;
import io.replistore.raft.internal.io.transport.tcp.TcpNetwork;
import io.replistore.raft.internal.io.transport.tcp.Tls;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A member's disk, network and pause gate, which tests replace.
 *
 * @param disks opens the member's disk; throws the exceptions of {@code RaftStore.open}
 * @param network connects the member to its peers
 * @param gate can pause the member or simulate a crash
 * @param listens whether an empty member listens for an existing cluster before it bootstraps;
 *     false if none can exist on its network
 * @param minimumVersion {@link ClusterVersion#MINIMUM}. Tests lower it to get a rollback window,
 *     which otherwise exists only in a release with a new format
 */
public record MemberEnvironment(
    Function<RaftStoreConfig, MemberDisk> disks,
    Network network,
    PauseGate gate,
    boolean listens,
    ClusterVersion minimumVersion) {
  /** Headroom in a frame above the largest request or response, for other entries and headers. */
  private static final long FRAME_BYTES_MARGIN = 8L << 20;

  /** The disk and the network of this machine, and a gate that is always open. */
  public static MemberEnvironment real(RaftStoreConfig config) {
    return real(config, List::of);
  }

  /** As above, with further addresses to listen on. A simulated network does not look them up. */
  public static MemberEnvironment real(RaftStoreConfig config, Supplier<List<String>> alsoBind) {
    Network network = tcp(config);
    if (network instanceof TcpNetwork tcp) {
      network = tcp.alsoListeningOn(alsoBind.get());
    }
    return onDisk(network, new PauseGate()).listening();
  }

  /** The disk of this machine, with the given network and gate. */
  public static MemberEnvironment onDisk(Network network, PauseGate gate) {
    return new MemberEnvironment(DirectoryDisk::open, network, gate, false, ClusterVersion.MINIMUM);
  }

  /** The given disk, network and gate. */
  public static MemberEnvironment on(MemberDisk disk, Network network, PauseGate gate) {
    return new MemberEnvironment(config -> disk, network, gate, false, ClusterVersion.MINIMUM);
  }

  /** A copy for a network on which a cluster may already exist. */
  public MemberEnvironment listening() {
    return new MemberEnvironment(disks, network, gate, true, minimumVersion);
  }

  /** The network of this machine. Throws if the certificates are invalid. */
  private static Network tcp(RaftStoreConfig config) {
    TcpLimits limits = TcpLimits.withFrames(frameBytesMax(config.limits()));
    return new TcpNetwork(limits, config.tls().map(MemberEnvironment::tls))
        .alsoListeningOn(config.alsoBind());
  }

  private static Tls tls(TlsConfig config) {
    UsageCheck accepting = UsageCheck.ofServer(config::sslContext);
    UsageCheck connecting = UsageCheck.ofClient(config.outgoing().orElse(config)::sslContext);
    // Check the certificates now, so that opening the store fails. Later, a bad one would only
    // prevent connections.
    accepting.get();
    connecting.get();
    return new ContextTls(accepting, connecting);
  }

  private static int frameBytesMax(StoreLimits limits) {
    long largest = Math.max(limits.requestBytesMax(), limits.responseBytesMax());
    return (int) Math.min(Integer.MAX_VALUE / 2, 2 * largest + FRAME_BYTES_MARGIN);
  }
}
