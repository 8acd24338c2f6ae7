package io.replistore.spring.internal.store;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.MonitoringExtensions;
import io.replistore.client.ClientTls;
import io.replistore.client.RemoteStore;
import io.replistore.client.RemoteStoreConfig;
import io.replistore.core.internal.common.settings.Options;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.StoreKind;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** Opens a client. No other class may refer to {@code store-client}, which is optional. */
final class ClientFactory {
  private ClientFactory() {}

  static ReplicatedStore open(Settings settings, TlsBundles bundles) {
    settings.requireExpanded(Options.ofBuilder(StoreKind.CLIENT));
    try {
      Optional<Supplier<SSLContext>> bundle = bundles.forClient(settings);
      RemoteStoreConfig.Builder config = RemoteStoreConfig.builder().settings(settings.asSource());
      bundle.map(ClientTls::contexts).ifPresent(config::tls);
      ReplicatedStore store = RemoteStore.open(config.build());
      // By itself, a client only monitors certificates from files.
      bundle.ifPresent(contexts ->
          MonitoringExtensions.of(store.monitoring()).monitorCertificates("client", contexts));
      return store;
    } catch (InvalidConfigException e) {
      throw settings.translate(e, "replistore.client.");
    }
  }
}
