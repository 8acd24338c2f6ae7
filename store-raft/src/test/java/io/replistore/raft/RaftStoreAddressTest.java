package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Member;
import io.replistore.api.error.AddressInUseException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.NeedsSockets;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Listen and advertised addresses. */
@NeedsSockets
class RaftStoreAddressTest {
  @TempDir Path root;

  private RaftStoreConfig.Builder config(String name, String address, String... peers) {
    return RaftStoreConfig.builder()
        .clusterName("addresses")
        .electionTimeout(Duration.ofSeconds(1))
        .self(name, address)
        .peers(peers)
        .dataDirectory(root.resolve(name));
  }

  @Test
  void open_hostCannotBeResolved_throws() {
    RaftStoreConfig config =
        config("a", "no-such-host.invalid:7400").allowPlaintextOutsideLoopback().build();

    for (int i = 0; i < 2; i++) {
      assertThatThrownBy(() -> RaftStore.open(config))
          .isInstanceOfSatisfying(
              InvalidConfigException.class,
              e -> {
                assertThat(e.option()).isEqualTo("bindHost");
                assertThat(e.value()).isEqualTo("no-such-host.invalid");
                assertThat(e.reason()).contains("resolved");
              });
    }
  }

  /** Remote peers may know the member from before a disk loss, so it listens for them first. */
  @Test
  void open_aloneOnAReachableAddress_bootstrapsIfNoPeerCalls() {
    String address = "first.invalid:" + TcpCluster.freePorts(1).get(0);
    RaftStoreConfig.Builder config =
        config("first", address)
            .electionTimeout(Duration.ofMillis(300))
            .bindHost("127.0.0.1")
            .allowPlaintextOutsideLoopback();
    try (ReplicatedStore first = RaftStore.open(config.build())) {
      first.kv().put("k", "v", o -> o.timeout(Duration.ofMinutes(1)));
      assertThat(first.cluster().members()).extracting(Member::address).containsExactly(address);
    }
  }

  @Test
  void open_anotherMemberCannotBeResolved_works() {
    List<Integer> ports = TcpCluster.freePorts(3);
    String a = "127.0.0.1:" + ports.get(0);
    String b = "127.0.0.1:" + ports.get(1);
    String c = "127.0.0.1:" + ports.get(2);
    String[] peers = {"a=" + a, "b=" + b, "c=" + c};
    try (ReplicatedStore first = RaftStore.open(config("a", a, peers).build());
        ReplicatedStore second = RaftStore.open(config("b", b, peers).build());
        ReplicatedStore third = RaftStore.open(config("c", c, peers).build())) {
      await()
          .until(() ->
              Stream.of(first, second, third).allMatch(one -> one.cluster().health().isHealthy()));
    }

    peers[2] = "c=no-such-host.invalid:7400";
    try (ReplicatedStore first = RaftStore.open(config("a", a, peers).build());
        ReplicatedStore second = RaftStore.open(config("b", b, peers).build())) {
      await().ignoreExceptions().until(() -> second.kv().put("k", "v") != null);
      assertThat(first.kv().get("k").utf8()).isEqualTo("v");
    }
  }

  @Test
  void open_ipv6_membersFindEachOther() {
    assumeTrue(hasIpv6Loopback(), "no IPv6 here");
    List<String> addresses = TcpCluster.freePorts(3).stream().map(p -> "[::1]:" + p).toList();
    String[] peers = {"a=" + addresses.get(0), "b=" + addresses.get(1), "c=" + addresses.get(2)};
    List<ReplicatedStore> stores = new ArrayList<>();
    try {
      for (int i = 0; i < 3; i++) {
        String name = peers[i].substring(0, 1);
        stores.add(RaftStore.open(config(name, addresses.get(i), peers).build()));
      }
      stores.get(0).kv().put("k", "v", o -> o.timeout(Duration.ofSeconds(30)));

      for (ReplicatedStore store : stores) {
        assertThat(store.kv().get("k").utf8()).isEqualTo("v");
        assertThat(store.cluster().members().stream().map(Member::address).toList())
            .isEqualTo(addresses);
      }
    } finally {
      stores.forEach(ReplicatedStore::close);
    }
  }

  private static boolean hasIpv6Loopback() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName("::1"))) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  /** Addresses are compared as strings, so only the operating system detects the conflict. */
  @Test
  void open_aliasOfABoundAddress_isInUse() {
    int port = TcpCluster.freePorts(1).get(0);
    String[] peers = {"a=127.0.0.1:" + port, "b=localhost:" + port};
    try (ReplicatedStore first = RaftStore.open(config("a", "127.0.0.1:" + port, peers).build())) {
      assertThat(first.cluster().members()).hasSize(2);
      assertThatThrownBy(() -> RaftStore.open(config("b", "localhost:" + port, peers).build()))
          .isInstanceOf(AddressInUseException.class);
    }
  }
}
