package io.replistore.examples.kubernetes;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.TlsConfig;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** What the manifest says of this pod, in variables of its environment. */
record Pod(UnaryOperator<String> environment) {
  static final String CERTIFICATES = "/certificates";
  private static final int VOTERS = 3;

  static Pod of(Map<String, String> environment) {
    return new Pod(name -> environment.getOrDefault(name, ""));
  }

  RaftStoreConfig config() {
    RaftStoreConfig.Builder builder =
        RaftStoreConfig.builder()
            .clusterName("orders")
            .bindHost(ip()) // the own name may not be in the DNS yet
            .voters(VOTERS)
            .autopilotGracePeriod(
                Duration.parse(text("STORE_GRACE_PERIOD", text("STORE_PATIENCE", "PT15M"))))
            .electionTimeout(Duration.ofSeconds(1)) // containers may get little CPU time
            .dataDirectory(Path.of(text("STORE_DATA", "/data/store")))
            .tls(tls(Path.of(text("STORE_CERTIFICATES", CERTIFICATES))));
    return text("STORE_VOTERS", "").isEmpty() ? voter(builder) : reader(builder);
  }

  /** A pod with a volume: orders-0 to orders-2 found the cluster. */
  private RaftStoreConfig voter(RaftStoreConfig.Builder builder) {
    String forced = text("STORE_FORCE_NEW_CLUSTER", "");
    if (!forced.isEmpty()) {
      builder.forceNewCluster(forced);
    }
    return builder.self(name(), address(name())).build();
  }

  /** A pod without a volume, which joins again after each restart. */
  private RaftStoreConfig reader(RaftStoreConfig.Builder builder) {
    String[] voters =
        Stream.of(required("STORE_VOTERS").split(","))
            .map(voter -> voter + "=" + address(voter))
            .toArray(String[]::new);
    return builder.self(name(), address(name())).join(voters).neverVotes().build();
  }

  private String address(String pod) {
    return pod + "." + required("STORE_SERVICE") + ":" + text("STORE_PORT", "7400");
  }

  private static TlsConfig tls(Path directory) {
    return TlsConfig.pemFiles(
        directory.resolve("tls.crt"), directory.resolve("tls.key"), directory.resolve("ca.crt"));
  }

  String name() {
    return required("POD_NAME");
  }

  String ip() {
    return required("POD_IP");
  }

  int httpPort() {
    return Integer.parseInt(text("HTTP_PORT", "8080"));
  }

  private String required(String name) {
    String value = environment.apply(name);
    if (value.isEmpty()) {
      throw new InvalidConfigException(name, "nothing", "must be set in the environment");
    }
    return value;
  }

  String text(String name, String otherwise) {
    String value = environment.apply(name);
    return value.isEmpty() ? otherwise : value;
  }
}
