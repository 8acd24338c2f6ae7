package io.replistore.spring;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.AddressInUseException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.internal.common.settings.ConnectionOptions;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.PemOptions;
import io.replistore.core.internal.common.settings.ServiceOptions;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.StarterOptions;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.port.ConfiguredGateway;
import io.replistore.raft.internal.MemberOptions;
import io.replistore.spring.internal.properties.ConditionalOnStore;
import io.replistore.spring.internal.properties.Switch;
import io.replistore.spring.internal.store.StoreFactory;
import io.replistore.spring.internal.store.TlsBundles;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;

/** Opens the etcd gateway. No other class may refer to {@code store-gateway}, which is optional. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnClass(name = GatewayConfiguration.GATEWAY_CLASS)
// A client rejects these properties, and may lack the classes that a gateway needs.
@ConditionalOnStore(with = Switch.GATEWAY, without = Switch.CLIENT)
class GatewayConfiguration {
  static final String GATEWAY_CLASS = "io.replistore.gateway.EtcdGateway";

  private static final String SECTION = "replistore.gateway.";

  @Bean(destroyMethod = "close")
  @Lazy(false)
  @ConditionalOnMissingBean
  EtcdGateway replistoreGateway(
      ReplicatedStore store, Settings settings, StoreFactory replistoreFactory) {
    if (replistoreFactory.isTemporary()) {
      // Clients must not reach it, and the address and certificates may not exist yet.
      return EtcdGateway.open(store, GatewayConfig.builder().listen("127.0.0.1:0").build());
    }
    settings.requireExpanded(Options.all().filter(option -> option.isIn("gateway")));
    try {
      return open(store, config(settings, replistoreFactory.bundles()));
    } catch (InvalidConfigException e) {
      throw settings.translate(e, SECTION);
    }
  }

  private static EtcdGateway open(ReplicatedStore store, GatewayConfig config) {
    try {
      return EtcdGateway.open(store, config);
    } catch (AddressInUseException e) {
      throw new InvalidConfigException(
          SECTION + "listen",
          config.addresses().getFirst(),
          "is in use; give each instance its own port");
    }
  }

  static GatewayConfig config(Settings settings, TlsBundles bundles) {
    PemOptions files = ServiceOptions.GATEWAY_TLS;
    Optional<Supplier<SSLContext>> tls =
        bundles
            .forServer(settings, StarterOptions.GATEWAY_TLS_BUNDLE, files)
            .or(() -> MemberOptions.pemFiles(settings, files).map(pem -> pem::sslContext));
    boolean peersUseTls =
        settings.hasAny(ConnectionOptions.TLS.certificate(), StarterOptions.TLS_BUNDLE);
    return ConfiguredGateway.config(settings.values(), tls, peersUseTls);
  }
}
