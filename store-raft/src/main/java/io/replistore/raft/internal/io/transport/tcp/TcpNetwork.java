package io.replistore.raft.internal.io.transport.tcp;

import io.replistore.api.cluster.PeerTraffic;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.util.HostPort;
import io.replistore.raft.internal.io.transport.LocalMember;
import io.replistore.raft.internal.io.transport.Network;
import io.replistore.raft.internal.io.transport.NetworkPort;
import io.replistore.raft.shaded.netty.buffer.ByteBufAllocator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Connects members over TCP. */
public final class TcpNetwork implements Network {
  private static final Log log = Slf4jLog.of(TcpNetwork.class);

  private final TcpLimits limits;
  private final Optional<Tls> tls;
  private final List<String> alsoBind;
  private final Consumer<String> rejections;
  private final ByteCounts counts = new ByteCounts();

  /** Without {@code tls}, nothing is encrypted. */
  public TcpNetwork(TcpLimits limits, Optional<Tls> tls) {
    this(limits, tls, log::warn);
  }

  /** As above; {@code rejections} receives the log lines about rejected connections. */
  TcpNetwork(TcpLimits limits, Optional<Tls> tls, Consumer<String> rejections) {
    this(limits, tls, List.of(), rejections);
  }

  private TcpNetwork(
      TcpLimits limits, Optional<Tls> tls, List<String> alsoBind, Consumer<String> rejections) {
    this.limits = limits;
    this.alsoBind = alsoBind;
    this.tls = tls;
    this.rejections = rejections;
  }

  /** A network like this one whose ports also listen on {@code addresses}. */
  public TcpNetwork alsoListeningOn(List<String> addresses) {
    List<String> all = Stream.concat(alsoBind.stream(), addresses.stream()).toList();
    return new TcpNetwork(limits, tls, all, rejections);
  }

  @Override
  public PeerTraffic traffic() {
    return counts.total();
  }

  @Override
  public NetworkPort open(LocalMember local, Acceptor acceptor) {
    NettySettings.apply();
    TcpPort port = new TcpPort(local, limits, tls, counts, acceptor, rejections);
    try {
      port.listen(local.bindHost(), local.bindPort());
      for (String address : alsoBind) {
        HostPort further = HostPort.of(address);
        port.listen(further.host(), further.port());
      }
      return port;
    } catch (RuntimeException | Error e) {
      port.close();
      throw e;
    }
  }

  /**
   * Sets the system properties that our copy of Netty reads once. Their names are used by no other
   * library.
   */
  private static final class NettySettings {
    private static final String NO_UNSAFE = "io.replistore.raft.shaded.netty.noUnsafe";
    private static final String ALLOCATOR = "io.replistore.raft.shaded.netty.allocator.type";

    static {
      if (System.getProperty(NO_UNSAFE) == null) {
        // Netty works without this, and with it the JVM would print a warning.
        System.setProperty(NO_UNSAFE, "true");
      }
      // Connections have their own allocator, so Netty need not build the pools of its default.
      if (System.getProperty(ALLOCATOR) == null) {
        System.setProperty(ALLOCATOR, "unpooled");
        ByteBufAllocator _ = ByteBufAllocator.DEFAULT;
        System.clearProperty(ALLOCATOR);
      }
    }

    private NettySettings() {}

    /** Must be called before Netty is used. */
    static void apply() {
      // Calling this method initializes the class, which sets the properties.
    }
  }
}
