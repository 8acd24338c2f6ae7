package io.replistore.spring;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.AddressInUseException;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.GatewayTls;
import io.replistore.raft.TlsConfig;
import io.replistore.raft.internal.MemberOptions;
import io.replistore.spring.internal.properties.ConditionalOnStore;
import io.replistore.spring.internal.properties.ReplistoreProperties;
import io.replistore.spring.internal.properties.Switch;
import io.replistore.spring.internal.properties.WrittenProperties;
import io.replistore.spring.internal.store.StoreFactory;
import io.replistore.spring.internal.store.TlsBundles;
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
      ReplicatedStore store, WrittenProperties written, StoreFactory replistoreFactory) {
    if (replistoreFactory.isTemporary()) {
      // Clients must not reach it, and the address and certificates may not exist yet.
      return EtcdGateway.open(store, GatewayConfig.builder().listen("127.0.0.1:0").build());
    }
    written.requireExpanded(SECTION);
    ReplistoreProperties.Gateway properties = written.bound().gateway();
    try {
      return EtcdGateway.open(store, config(written, replistoreFactory.bundles()));
    } catch (InvalidConfigException e) {
      throw written.translate(e, SECTION);
    } catch (AddressInUseException e) {
      throw new InvalidConfigException(
          SECTION + "listen", properties.listen(), "is in use; give each instance its own port");
    }
  }

  static GatewayConfig config(WrittenProperties written, TlsBundles bundles) {
    ReplistoreProperties all = written.bound();
    ReplistoreProperties.Gateway properties = all.gateway();
    GatewayConfig.Builder config =
        GatewayConfig.builder().listen(properties.listen()).clientUrls(properties.clientUrls());
    if (all.tls().certificate() != null || all.tls().bundle() != null) {
      config.peersUseTls();
    }
    if (properties.consoleConfigChanges()) {
      config.consoleConfigChanges();
    }
    if (properties.consoleOperations()) {
      config.consoleOperations();
    }
    if (properties.console()) {
      config.console();
    }
    if (properties.plaintextAllowed()) {
      config.allowPlaintextOutsideLoopback();
    }
    ReplistoreProperties.Tls tls = properties.tls();
    bundles
        .forServer(SECTION, tls)
        .ifPresent(contexts -> config.tls(new GatewayTls(contexts, true)));
    if (tls.hasFiles()) {
      TlsConfig files = MemberOptions.pemFiles(written.settings(), "gateway.tls.").orElseThrow();
      config.tls(new GatewayTls(files::sslContext, true));
    }
    return config.build();
  }
}
