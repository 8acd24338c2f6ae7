package io.replistore.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.memory.MemoryBudget;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.raft.internal.common.wire.MemberSettings;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class RaftStoreConfigTest {
  private static RaftStoreConfig.Builder valid() {
    return RaftStoreConfig.builder()
        .clusterName("orders")
        .self("a", "127.0.0.1:7400")
        .peers("a=127.0.0.1:7400", "b=127.0.0.1:7401", "c=127.0.0.1:7402")
        .dataDirectory(Path.of("data/a"));
  }

  private static void assertRejected(String option, UnaryOperator<RaftStoreConfig.Builder> change) {
    assertThatThrownBy(() -> change.apply(valid()).build())
        .isInstanceOfSatisfying(
            InvalidConfigException.class, e -> assertThat(e.option()).isEqualTo(option));
  }

  private static StoreLimits requestsOf(int bytes) {
    return StoreLimits.builder().requestBytesMax(bytes).build();
  }

  @Test
  void memoryBytes_setsTheRowsThatAreNotOverridden() {
    RaftStoreConfig config = valid().cacheBytes(7).memoryBytes(128L << 20).build();

    assertThat(config.cacheBytes()).isEqualTo(7);
    assertThat(config.rocksDbMemoryBytes()).isEqualTo(32L << 20);
  }

  @Test
  void build_onlyRequiredOptions_hasTheDefaults() {
    RaftStoreConfig config = valid().build();

    assertThat(config.clusterName()).isEqualTo("orders");
    assertThat(config.self()).isEqualTo(MemberId.of("a"));
    assertThat(config.peers()).hasSize(3).containsEntry(MemberId.of("b"), "127.0.0.1:7401");
    assertThat(config.bindHost()).isEqualTo("127.0.0.1");
    assertThat(config.bindPort()).isEqualTo(7400);
    assertThat(config.limits()).isEqualTo(StoreLimits.DEFAULT);
    assertThat(config.requestTimeout()).isEqualTo(Duration.ofSeconds(5));
    assertThat(config.electionTimeout()).isEqualTo(Duration.ofMillis(400));
    assertThat(config.snapshotEntries()).isEqualTo(100_000);
    assertThat(config.snapshotLogBytes()).isEqualTo(256L << 20);
    assertThat(config.snapshotBytesPerSecond()).isEqualTo(200L << 20);
    assertThat(config.corruptionCheckInterval()).hasHours(1);
    MemoryBudget memory = MemoryBudget.ofMember(OptionalLong.empty());
    assertThat(config.memoryBytes()).isEqualTo(memory.totalBytes());
    assertThat(config.rocksDbMemoryBytes()).isEqualTo(memory.rocksDbBytes());
    assertThat(config.cacheBytes()).isEqualTo(memory.cacheBytes());
    assertThat(config.leaderLeaseReads()).isFalse();
    assertThat(valid().leaderLeaseReads().build().leaderLeaseReads()).isTrue();
  }

  @Test
  void toString_namesEachOption_butNoSecret() {
    TlsConfig tls =
        TlsConfig.keyStores(Path.of("key.p12"), Path.of("trust.p12"), "secret"::toCharArray);
    String text = valid().tls(tls).build().toString();

    assertThat(text)
        .startsWith("RaftStoreConfig[clusterName=orders, self=a, selfAddress=127.0.0.1:7400, ")
        .contains("tls=Optional[TlsConfig[files=[key.p12, trust.p12]]]")
        .contains("limits=StoreLimits[")
        .doesNotContain("secret", "@");
    for (Method getter : RaftStoreConfig.class.getDeclaredMethods()) {
      if (getter.getModifiers() == Modifier.PUBLIC && !getter.getName().equals("toString")) {
        assertThat(text).contains(getter.getName() + "=");
      }
    }
    assertThat(TlsConfig.contexts(() -> null)).hasToString("TlsConfig[contexts]");
  }

  @Test
  void build_withoutPeers_isAClusterOfOne() {
    assertThat(valid().peers().build().peers())
        .containsOnlyKeys(MemberId.of("a"))
        .containsValue("127.0.0.1:7400");
  }

  /** Otherwise every instance without known peers would bootstrap its own cluster. */
  @Test
  void build_discoveryWithoutPeers_joins() {
    Discovery anybody = Discovery.of("127.0.0.1:7401");

    assertThat(valid().peers().discover(anybody).build().peers()).isEmpty();
    assertThat(valid().discover(anybody).build().peers()).hasSize(3);
  }

  /** The defaults are not stored in the builder, which may be reused for the next member. */
  @Test
  void build_discovery_nameAndAddressDefaultToTheHost() {
    RaftStoreConfig.Builder builder =
        RaftStoreConfig.builder()
            .clusterName("orders")
            .discover(Discovery.of("127.0.0.1:7401"))
            .bindHost("127.0.0.1")
            .dataDirectory(Path.of("data/a"));
    RaftStoreConfig first = builder.build();
    assertThat(first.selfAddress()).endsWith(":7400");
    assertThat(builder.bindPort(7401).build().selfAddress()).endsWith(":7401");

    assertThat(builder.selfAddress("127.0.0.1:7402").build().self()).isEqualTo(first.self());
    assertThat(builder.self("a").build().self()).isEqualTo(MemberId.of("a"));
    assertThat(builder.build().selfAddress()).isEqualTo("127.0.0.1:7402");
  }

  @Test
  void build_autopilot_isOffUntilVotersAreGiven() {
    assertThat(valid().build().voters()).isEmpty();
    assertThat(valid().build().autopilotGracePeriod()).isEqualTo(Duration.ofMinutes(15));
    assertThat(valid().build().learnersMax()).isEqualTo(100);
    assertThat(valid().voters(3).zone("eu/1").neverVotes().build().voters()).hasValue(3);

    assertRejected("voters", o -> o.voters(2));
    assertRejected("voters", o -> o.voters(9));
    assertRejected("voters", o -> o.voters(-1));
    assertRejected("autopilotGracePeriod", o -> o.autopilotGracePeriod(Duration.ofMillis(999)));
    assertRejected("zone", o -> o.zone("Zürich"));
    assertRejected("learnersMax", o -> o.learnersMax(101));
  }

  /** The declarations are in a lower layer than these limits. */
  @Test
  void ranges_endAtTheLimitsOfTheWireAndTheStorage() {
    String zone = "z".repeat(MemberSettings.ZONE_CHARS_MAX);
    RaftStoreConfig config =
        valid()
            .zone(zone)
            .voters(MemberSettings.VOTERS_MAX)
            .rocksDbMemoryBytes(MemoryBudget.ROCKSDB_BYTES_MIN)
            .build();

    assertThat(config.learnersMax()).isEqualTo(MemberTable.LEARNERS_MAX);
    assertRejected("learnersMax", o -> o.learnersMax(MemberTable.LEARNERS_MAX + 1));
    assertRejected("zone", o -> o.zone(zone + "z"));
    assertRejected("voters", o -> o.voters(MemberSettings.VOTERS_MAX + 2));
    assertRejected(
        "rocksDbMemoryBytes", o -> o.rocksDbMemoryBytes(MemoryBudget.ROCKSDB_BYTES_MIN - 1));
  }

  @Test
  void build_requiredOptionIsMissing_isRejected() {
    assertThatThrownBy(() -> RaftStoreConfig.builder().build())
        .isInstanceOf(InvalidConfigException.class)
        .hasMessageContaining("clusterName");
    assertThatThrownBy(() -> RaftStoreConfig.builder().clusterName("a").build())
        .hasMessageContaining("dataDirectory");
    assertThatThrownBy(
            () -> RaftStoreConfig.builder().clusterName("a").dataDirectory(Path.of("x")).build())
        .hasMessageContaining("self");
    assertThatThrownBy(() ->
            RaftStoreConfig.builder()
                .clusterName("a")
                .dataDirectory(Path.of("x"))
                .self("a")
                .build())
        .hasMessageContaining("selfAddress");
  }

  @Test
  void build_badValue_isRejectedWithTheNameOfTheOption() {
    assertRejected("clusterName", o -> o.clusterName("1st"));
    assertRejected("clusterName", o -> o.clusterName("a b"));
    assertRejected("limits.requestBytesMax", o -> o.limits(requestsOf((8 << 20) + 1)));
    assertRejected("clusterName", o -> o.clusterName("a".repeat(65)));
    assertRejected("self", o -> o.self("a", "127.0.0.1"));
    assertRejected("self", o -> o.self("a", "127.0.0.1:0"));
    assertRejected("self", o -> o.self("a", "127.0.0.1:65536"));
    assertRejected("self", o -> o.self("a", ":7400"));
    assertRejected("member name", o -> o.self("a/b", "127.0.0.1:7400"));
    assertRejected("sessionTtl", o -> o.sessionTtl(Duration.ofMillis(1_499)));
    assertRejected("sessionSafetyMargin", o -> o.sessionSafetyMargin(Duration.ofSeconds(8)));
    assertRejected("electionTimeout", o -> o.electionTimeout(Duration.ofMillis(49)));
    assertRejected("electionTimeout", o -> o.electionTimeout(Duration.ofMinutes(2)));
    assertRejected("requestTimeout", o -> o.requestTimeout(Duration.ZERO));
    assertRejected("snapshotEntries", o -> o.snapshotEntries(0));
    assertRejected("snapshotLogBytes", o -> o.snapshotLogBytes(-1));
    assertRejected(
        "corruptionCheckInterval", o -> o.corruptionCheckInterval(Duration.ofMillis(99)));
    assertRejected("snapshotBytesPerSecond", o -> o.snapshotBytesPerSecond((1 << 20) - 1));
    assertRejected("rocksDbMemoryBytes", o -> o.rocksDbMemoryBytes(1));
    assertRejected("memoryBytes", o -> o.memoryBytes(512));
    assertRejected("cacheBytes", o -> o.cacheBytes(-1));
    assertRejected("bindPort", o -> o.bindPort(0));
    assertRejected("bindPort", o -> o.bindPort(65_536));
  }

  @Test
  void build_badPeers_isRejected() {
    assertRejected("peers", o -> o.peers("b=127.0.0.1:7401"));
    assertRejected("peers", o -> o.peers("a=127.0.0.1:7499", "b=127.0.0.1:7401"));
    assertRejected("peers", o -> o.peers("a=127.0.0.1:7400", "a=127.0.0.1:7401"));
    assertRejected("peers", o -> o.peers("a=127.0.0.1:7400", "b=127.0.0.1:7400"));
    assertRejected("peers", o -> o.peers("a=127.0.0.1:7400", "127.0.0.1:7401"));
    assertRejected("peers", o -> o.peers("a=127.0.0.1:7400", "b=127.0.0.1"));
  }

  @Test
  void build_remotelyReachableWithoutTls_requiresOptIn() {
    UnaryOperator<RaftStoreConfig.Builder> everywhere = o -> o.bindHost("0.0.0.0");
    assertRejected("bindHost", everywhere);
    assertRejected("bindHost", o -> o.self("a", "10.0.0.1:7400").peers());

    assertThat(everywhere.apply(valid()).allowPlaintextOutsideLoopback().build().bindHost())
        .isEqualTo("0.0.0.0");
  }

  /** Peers would connect to themselves. */
  @Test
  void build_unreachableAdvertisedAddress_isRejectedWithTheRemedy() {
    for (String host : List.of("0.0.0.0", "0", "[::]", "[0:0::0]", "[::ffff:0.0.0.0]")) {
      String address = host + ":7400";
      UnaryOperator<RaftStoreConfig.Builder> open =
          o -> o.allowPlaintextOutsideLoopback().peers("a=127.0.0.1:7400", "b=" + address);
      assertRejected("self", o -> o.allowPlaintextOutsideLoopback().self("a", address).peers());
      assertRejected("peers", open);
      assertRejected("join", o -> open.apply(o).peers().join("b=" + address));
      assertThatThrownBy(() -> open.apply(valid()).build()).hasMessageContaining("bindHost");
    }
  }

  @Test
  void build_localhost_isLoopback() {
    assertThat(valid().self("a", "localhost:7400").peers().build().bindHost())
        .isEqualTo("localhost");
  }

  @Test
  void build_ipv6_needsBracketsAndIsKeptAsGiven() {
    RaftStoreConfig config =
        valid().self("a", "[::1]:7400").peers("a=[::1]:7400", "b=[::1]:7401").build();

    assertThat(config.peers()).containsEntry(MemberId.of("b"), "[::1]:7401");
    assertThat(config.bindHost()).isEqualTo("[::1]");
    assertRejected("self", o -> o.self("a", "::1:7400").peers());
    assertRejected("self", o -> o.self("a", "[::1]").peers());
    assertRejected("self", o -> o.self("a", "[1:2]:7400").peers());
    assertRejected("self", o -> o.self("a", "[fe80::1%eth0]:7400").peers());
    assertRejected("bindHost", o -> o.self("a", "[2001:db8::1]:7400").peers());
  }

  @Test
  @SuppressWarnings("NullAway") // simulates a caller without null checks
  void option_null_throwsNullPointerExceptionImmediately() {
    List<Runnable> calls =
        List.of(
            () -> valid().clusterName(null),
            () -> valid().self(null, "127.0.0.1:7400"),
            () -> valid().self("a", null),
            () -> valid().peers((String[]) null),
            () -> valid().peers("a=127.0.0.1:7400", null),
            () -> valid().dataDirectory(null),
            () -> valid().bindHost(null),
            () -> valid().limits(null),
            () -> valid().requestTimeout(null),
            () -> valid().electionTimeout(null),
            () -> RaftStore.open(null));
    for (Runnable call : calls) {
      assertThatThrownBy(call::run).isInstanceOf(NullPointerException.class);
    }
  }

  @Test
  void build_join_hasContactsAndDoesNotBootstrap() {
    RaftStoreConfig config =
        RaftStoreConfig.builder()
            .clusterName("c")
            .self("d", "127.0.0.1:4")
            .join("a=127.0.0.1:1", "b=127.0.0.1:2")
            .dataDirectory(Path.of("x"))
            .build();

    assertThat(config.peers()).isEmpty();
    assertThat(config.contacts())
        .containsOnlyKeys(MemberId.of("a"), MemberId.of("b"))
        .containsValue("127.0.0.1:2");
    assertThat(config.selfAddress()).isEqualTo("127.0.0.1:4");
  }

  @Test
  void build_invalidJoin_isRejected() {
    for (UnaryOperator<RaftStoreConfig.Builder> bad :
        List.<UnaryOperator<RaftStoreConfig.Builder>>of(
            o -> o.join("d=127.0.0.1:9"),
            o -> o.join("a=127.0.0.1:4"),
            o -> o.join("a=127.0.0.1"),
            o -> o.join("a"),
            o -> o.join("a=127.0.0.1:1", "a=127.0.0.1:2"),
            o -> o.join("a=127.0.0.1:1").peers("d=127.0.0.1:4"))) {
      RaftStoreConfig.Builder builder =
          bad.apply(
              RaftStoreConfig.builder()
                  .clusterName("c")
                  .self("d", "127.0.0.1:4")
                  .dataDirectory(Path.of("x")));
      assertThatThrownBy(builder::build)
          .isInstanceOfSatisfying(
              InvalidConfigException.class, e -> assertThat(e.option()).isEqualTo("join"));
    }
  }
}
