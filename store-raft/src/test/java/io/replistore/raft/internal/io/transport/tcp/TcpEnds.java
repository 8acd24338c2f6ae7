package io.replistore.raft.internal.io.transport.tcp;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.LoopbackPorts;
import io.replistore.core.internal.common.time.SystemTicker;
import io.replistore.raft.TlsConfig;
import io.replistore.raft.internal.io.transport.LocalMember;
import io.replistore.raft.internal.io.transport.RemoteMember;
import io.replistore.raft.internal.io.transport.call.AddressBook;
import io.replistore.raft.internal.io.transport.call.CallFailedException;
import io.replistore.raft.internal.io.transport.call.CallListener;
import io.replistore.raft.internal.io.transport.call.Peers;
import io.replistore.raft.internal.io.transport.call.RequestHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/** TCP endpoints without stores, which echo each request. */
final class TcpEnds implements AutoCloseable {
  static final TcpLimits LIMITS =
      new TcpLimits(
          1 << 20,
          64L << 20,
          8,
          16,
          Duration.ofSeconds(20),
          Duration.ofSeconds(20),
          Duration.ofSeconds(40));

  private static final String LOOPBACK = "127.0.0.1";
  private static final AddressBook BY_ADDRESS = there -> Optional.of(new RemoteMember(there, ""));

  /** The log lines about rejected connections. */
  final Queue<String> rejections = new ConcurrentLinkedQueue<>();

  /** The number of requests that the endpoints have received. */
  final AtomicInteger requests = new AtomicInteger();

  private final SystemTicker ticker = new SystemTicker("test-clock");
  private final List<AutoCloseable> opened = new ArrayList<>();

  /** Opens a member of the cluster "test" on a free port, and returns its address. */
  Peers open(String name, String address, Optional<TlsConfig> tls, TcpLimits limits) {
    return open(LOOPBACK, name, address, tls, limits, BY_ADDRESS);
  }

  /** Opens a member that calls the others by their names in {@code addresses}. */
  Peers open(String name, Map<String, String> addresses, Optional<TlsConfig> tls) {
    AddressBook byName = other -> Optional.of(new RemoteMember(addresses.get(other), other));
    return open(LOOPBACK, name, addresses.get(name), tls, LIMITS, byName);
  }

  private Peers open(
      String ip,
      String name,
      String address,
      Optional<TlsConfig> tls,
      TcpLimits limits,
      AddressBook others) {
    Optional<Tls> engines = tls.map(config -> new ContextTls(config::sslContext));
    int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
    LocalMember local = new LocalMember("test", name, address, ip, port);
    TcpNetwork network = new TcpNetwork(limits, engines, rejections::add);
    Peers peers = Peers.open(network, local, others, new Echo(), ticker);
    opened.add(peers);
    return peers;
  }

  Peers open(String name, String address, Optional<TlsConfig> tls) {
    return open(name, address, tls, LIMITS);
  }

  /** Opens a member that listens at {@code ip}. */
  Peers openAt(String ip, String name, String address) {
    return open(ip, name, address, Optional.empty(), LIMITS, BY_ADDRESS);
  }

  static int freePort() {
    return LoopbackPorts.free();
  }

  /** The response, or the message of the failure. */
  static String call(Peers from, String address, String text) {
    return send(from, address, text).join();
  }

  /** Like {@link #call}, but does not wait. */
  static CompletableFuture<String> send(Peers from, String address, String text) {
    CompletableFuture<String> end = new CompletableFuture<>();
    CallListener listener =
        new CallListener() {
          @Override
          public void onResponse(int type, byte[] body) {
            end.complete(new String(body, UTF_8));
          }

          @Override
          public void onFailure(CallFailedException failure) {
            end.complete(failure.getMessage());
          }
        };
    try {
      from.call(address, 1, text.getBytes(UTF_8), Duration.ofSeconds(30), listener);
    } catch (CallFailedException e) {
      listener.onFailure(e);
    }
    return end;
  }

  /** Waits until a rejection that contains {@code text} is logged. */
  void awaitRejection(String text) {
    await()
        .pollInterval(Duration.ofMillis(2))
        .untilAsserted(() -> assertThat(rejections).anyMatch(line -> line.contains(text)));
  }

  @Override
  public void close() {
    for (AutoCloseable one : opened) {
      try {
        one.close();
      } catch (Exception e) {
        throw new AssertionError(e);
      }
    }
    ticker.close();
  }

  private final class Echo implements RequestHandler {
    @Override
    public Executor executorOf(int type, byte[] body) {
      return Runnable::run;
    }

    @Override
    public boolean isOrdered(int type) {
      return false;
    }

    @Override
    public void handle(int type, byte[] body, Reply reply) {
      requests.incrementAndGet();
      reply.respond(type, body);
    }
  }
}
