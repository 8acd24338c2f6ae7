package io.replistore.spring.internal.store;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.util.HostPort;
import io.replistore.raft.Discovery;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.TlsConfig;
import io.replistore.spring.RaftStoreCustomizer;
import io.replistore.spring.internal.properties.Options;
import io.replistore.spring.internal.properties.ReplistoreProperties;
import io.replistore.spring.internal.properties.WrittenProperties;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Configures a member. Not a bean, because Spring would load the optional {@code store-raft}. */
public final class MemberFactory {
  private static final Logger log = LoggerFactory.getLogger(MemberFactory.class);

  private final WrittenProperties written;
  private final ReplistoreProperties properties;
  private final String applicationName;
  private final TlsBundles bundles;

  public MemberFactory(WrittenProperties written, String applicationName, TlsBundles bundles) {
    this.written = written;
    this.properties = written.bound();
    this.applicationName = applicationName;
    this.bundles = bundles;
  }

  ReplicatedStore open(RaftStoreConfig config) {
    try {
      return RaftStore.open(config);
    } catch (InvalidConfigException e) {
      throw translate(e);
    }
  }

  /** The configuration of a replicated store. */
  public RaftStoreConfig configure(Stream<RaftStoreCustomizer> customizers) {
    List<RaftStoreCustomizer> all = customizers.toList();
    try {
      return build(all);
    } catch (InvalidConfigException e) {
      return new MemberFactory(written.withoutVariable().apply(e), applicationName, bundles)
          .configure(all.stream());
    }
  }

  private RaftStoreConfig build(List<RaftStoreCustomizer> customizers) {
    written.requireExpanded(Options.ofBuilder(ReplistoreProperties.Mode.RAFT));
    written.requireExpanded("replistore.backup.");
    try {
      RaftStoreConfig.Builder builder = newConfig();
      customizers.forEach(customizer -> customizer.customize(builder));
      RaftStoreConfig config = builder.build();
      requireOthers(config);
      return config;
    } catch (InvalidConfigException e) {
      throw translate(e);
    }
  }

  /** With a variable that was not filled in, each instance would bootstrap its own cluster. */
  private void requireOthers(RaftStoreConfig config) {
    int voters = config.voters().orElse(1);
    for (String property : List.of("replistore.peers", "replistore.discover")) {
      if (voters > 1 && config.peers().size() == 1 && written.isSetButEmpty(property)) {
        throw new InvalidConfigException(
            property,
            "",
            "is set but empty although "
                + voters
                + " voters are wanted, so each instance would bootstrap its own cluster; fill it"
                + " in, or remove it to start alone");
      }
    }
  }

  private InvalidConfigException translate(InvalidConfigException failure) {
    if (failure.option().equals("clusterName")
        && properties.cluster() == null
        && failure.value().equals(applicationName)) {
      return new InvalidConfigException(
          "spring.application.name",
          applicationName,
          "is the cluster name unless replistore.cluster is set, and " + failure.reason());
    }
    return written.translate(failure, "replistore.");
  }

  /** The configured address, or this member's entry in {@code peers}. */
  private @Nullable String address() {
    if (properties.address() != null || properties.member() == null) {
      return properties.address();
    }
    String own = properties.member() + "=";
    Optional<String> entry =
        properties.peers().stream().filter(peer -> peer.startsWith(own)).findFirst();
    if (entry.isEmpty() && !properties.peers().isEmpty()) {
      throw new InvalidConfigException(
          "replistore.peers",
          String.join(",", properties.peers()),
          "must contain this member as " + own + "host:port");
    }
    return entry.map(peer -> peer.substring(own.length())).orElse(null);
  }

  private RaftStoreConfig.Builder newConfig() {
    RaftStoreConfig.Builder config =
        RaftStoreConfig.builder().clusterName(properties.clusterOr(applicationName));
    String discover = properties.discover();

    String address = address();
    // With discovery, the member name and address default to those of the host.
    if (discover == null) {
      required("replistore.member", properties.member());
    }
    if (discover == null || address != null) {
      config.selfAddress(required("replistore.address", address));
    }
    required("replistore.data-directory", properties.dataDirectory());
    if (discover != null) {
      // A port alone means this host.
      HostPort name = parse("discover", discover.matches("\\+?\\d+") ? ":" + discover : discover);
      config.discover(Discovery.dns(name.host(), name.port()));
    }
    for (String text : properties.alsoBind()) {
      HostPort further = parse("also-bind", text);
      config.alsoBind(further.host(), further.port());
    }
    bundles
        .forServer("replistore.", properties.tls())
        .map(TlsConfig::contexts)
        .or(this::tlsFiles)
        .ifPresent(config::tls);
    return Options.apply(properties, RaftStoreConfig.Builder.class, config);
  }

  private Optional<TlsConfig> tlsFiles() {
    ReplistoreProperties.Tls tls = properties.tls();
    if (tls.certificate() != null) {
      Path key = required("replistore.tls.private-key", tls.privateKey());
      Path trustedCa = required("replistore.tls.trusted-ca", tls.trustedCa());
      return Optional.of(TlsConfig.pemFiles(tls.certificate(), key, trustedCa));
    }
    if (tls.hasFiles()) {
      log.warn("replistore.tls.* is ignored because replistore.tls.certificate is not set");
    }
    return Optional.empty();
  }

  private static HostPort parse(String name, String address) {
    try {
      return HostPort.of(address);
    } catch (IllegalArgumentException e) {
      throw new InvalidConfigException("replistore." + name, address, "must be host:port");
    }
  }

  private static <T> T required(String property, @Nullable T value) {
    if (value == null) {
      throw new InvalidConfigException(
          property, "", "must be set, unless replistore.mode is \"memory\"");
    }
    return value;
  }
}
