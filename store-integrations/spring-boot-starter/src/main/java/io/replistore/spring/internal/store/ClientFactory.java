package io.replistore.spring.internal.store;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.MonitoringExtensions;
import io.replistore.client.ClientTls;
import io.replistore.client.RemoteStore;
import io.replistore.client.RemoteStoreConfig;
import io.replistore.client.internal.ClientOptions;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.StoreKind;
import io.replistore.spring.internal.properties.ClientProperties;
import io.replistore.spring.internal.properties.ReplistoreProperties;
import io.replistore.spring.internal.properties.WrittenProperties;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Opens a client. No other class may refer to {@code store-client}, which is optional. */
final class ClientFactory {
  private static final String SECTION = ClientProperties.SECTION;

  private ClientFactory() {}

  static ReplicatedStore open(WrittenProperties written, TlsBundles bundles) {
    written.requireExpanded(Options.ofBuilder(StoreKind.CLIENT));
    written.requireExpanded("replistore.cluster");
    ReplistoreProperties.Tls tls = written.bound().client().tls();
    try {
      Optional<Supplier<SSLContext>> bundle = bundles.forClient(SECTION, tls);
      RemoteStoreConfig.Builder config = newConfig(written);
      bundle.map(ClientTls::contexts).ifPresent(config::tls);
      ReplicatedStore store = RemoteStore.open(written.settings().translating(config::build));
      // By itself, a client only monitors certificates from files.
      bundle.ifPresent(contexts ->
          MonitoringExtensions.of(store.monitoring()).monitorCertificates("client", contexts));
      return store;
    } catch (InvalidConfigException e) {
      throw written.translate(e, SECTION);
    }
  }

  private static RemoteStoreConfig.Builder newConfig(WrittenProperties written) {
    RemoteStoreConfig.Builder config = RemoteStoreConfig.builder();
    new ClientOptions(config::user, config::tls).apply(written.settings());
    return written.settings().applyTo(RemoteStoreConfig.Builder.class, config, StoreLimits.DEFAULT);
  }
}
