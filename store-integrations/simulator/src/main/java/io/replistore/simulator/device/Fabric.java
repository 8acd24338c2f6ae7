package io.replistore.simulator.device;

import io.replistore.api.error.AddressInUseException;
import io.replistore.raft.internal.io.transport.Frame;
import io.replistore.raft.internal.io.transport.LocalMember;
import io.replistore.raft.internal.io.transport.Network;
import io.replistore.raft.internal.io.transport.NetworkPort;
import io.replistore.simulator.runtime.Scheduler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The network between machines, which are named after their processes. It behaves like TCP: a
 * connection delivers its frames in order or breaks, and a fault first shows as silence.
 */
public final class Fabric implements Network {
  private static final long LATENCY_NANOS_MIN = 50_000;
  private static final long LATENCY_NANOS_MAX = 400_000;
  private static final long RETRANSMISSION_NANOS = 200_000_000;
  private static final int BLOCK_BYTES = 64 << 10;

  /** The frame type of Raft's {@code GetFile}. */
  private static final int SNAPSHOT_CHUNK = 6;

  /** The faults from one machine to another. */
  public static final class Link {
    private boolean isCut;
    private boolean refuses;
    private double loss;
    private long nanosPerByte = 1;
    private long latencyNanosMin = LATENCY_NANOS_MIN;
    private long latencyNanosMax = LATENCY_NANOS_MAX;

    public void cut() {
      isCut = true;
    }

    /** Refuses new connections in this direction, as a firewall or a proxy does. */
    public void refuse() {
      refuses = true;
    }

    public void lose(double probability) {
      loss = probability;
    }

    /** Each connection gets this bandwidth. */
    public void throttle(long bytesPerSecond) {
      nanosPerByte = 1_000_000_000 / bytesPerSecond;
    }

    public void delay(long nanosMin, long nanosMax) {
      latencyNanosMin = nanosMin;
      latencyNanosMax = nanosMax + 1;
    }
  }

  private final Scheduler scheduler;
  private final Random random;
  private final Map<String, Port> ports = new LinkedHashMap<>();
  private final Map<List<String>, Link> links = new HashMap<>();

  /** The machine that last listened at each address. */
  private final Map<String, String> machines = new HashMap<>();

  private final Set<String> poweredOff = new HashSet<>();
  private final List<Endpoint> endpoints = new ArrayList<>();

  private long frames;

  Fabric(Scheduler scheduler, Random random) {
    this.scheduler = scheduler;
    this.random = random;
  }

  @Override
  public NetworkPort open(LocalMember local, Acceptor acceptor) {
    if (ports.containsKey(local.address())) {
      throw new AddressInUseException(local.address());
    }
    Port port = new Port(this, scheduler.caller().group().name(), local, acceptor);
    ports.put(local.address(), port);
    machines.put(local.address(), port.machine());
    return port;
  }

  public Link link(String from, String to) {
    return links.computeIfAbsent(List.of(from, to), absent -> new Link());
  }

  /** Resets the connections that {@code from} has opened to {@code to}. */
  public void resetConnections(String from, String to) {
    for (Endpoint endpoint : List.copyOf(endpoints)) {
      if (endpoint.connects(from, to)) {
        endpoint.reset();
      }
    }
  }

  /** Ends all faults. A connection that has stalled either continues or is reset. */
  public void heal() {
    links.clear();
    for (Endpoint endpoint : List.copyOf(endpoints)) {
      endpoint.resume(random.nextBoolean());
    }
  }

  /**
   * Closes the ports of a killed process.
   *
   * @param losesPower whether its peers see only silence until {@link #powerOn}
   */
  public void crash(String machine, boolean losesPower) {
    if (losesPower) {
      poweredOff.add(machine);
    }
    for (Port port : List.copyOf(ports.values())) {
      if (port.machine().equals(machine)) {
        port.disconnect();
      }
    }
  }

  public void powerOn(String machine) {
    poweredOff.remove(machine);
    List.copyOf(endpoints).forEach(endpoint -> endpoint.resume(false));
  }

  /** The number of frames that all machines have sent. */
  public long frames() {
    return frames;
  }

  void onFrame() {
    frames++;
  }

  long now() {
    return scheduler.now();
  }

  @Nullable Port at(String address) {
    return ports.get(address);
  }

  /** The machine at {@code address}; the address itself if none has ever listened there. */
  String machineAt(String address) {
    return machines.getOrDefault(address, address);
  }

  boolean isCut(String from, String to) {
    return poweredOff.contains(from) || poweredOff.contains(to) || link(from, to).isCut;
  }

  boolean refuses(String from, String to) {
    return link(from, to).refuses;
  }

  boolean isLossy(String from, String to) {
    return link(from, to).loss > 0;
  }

  /**
   * The size that delays a frame. It must be the same in each run of a seed, but the files of a
   * RocksDB snapshot differ by a few bytes. So each chunk of a file counts as one block, and other
   * frames, which may state the size of a snapshot, count in whole blocks.
   */
  static int nominalBytes(Frame frame) {
    boolean isChunk = frame.kind() == Frame.Kind.RESPONSE && frame.type() == SNAPSHOT_CHUNK;
    return BLOCK_BYTES * (isChunk ? 1 : frame.length() / BLOCK_BYTES);
  }

  /** How long a frame takes, by default at 1 GB/s, and with retransmissions. */
  long transitNanos(String from, String to, int nominalBytes) {
    Link link = link(from, to);
    long nanos = random.nextLong(link.latencyNanosMin, link.latencyNanosMax);
    nanos += nominalBytes * link.nanosPerByte;
    for (int lost = 0; lost < 8 && link.loss > 0 && random.nextDouble() < link.loss; lost++) {
      nanos += RETRANSMISSION_NANOS << lost;
    }
    return nanos;
  }

  /** Whether a lossy link resets the connection instead of retransmitting. */
  boolean resets(String from, String to) {
    double loss = link(from, to).loss;
    return loss > 0 && random.nextDouble() < loss / 8;
  }

  void add(Endpoint endpoint) {
    endpoints.add(endpoint);
  }

  void remove(Endpoint endpoint) {
    endpoints.remove(endpoint);
  }

  void remove(Port port) {
    ports.remove(port.local().address(), port);
    for (Endpoint endpoint : List.copyOf(endpoints)) {
      if (endpoint.port() == port) {
        endpoint.disconnect();
      }
    }
  }
}
