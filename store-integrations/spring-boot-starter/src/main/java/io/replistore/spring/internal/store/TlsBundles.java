package io.replistore.spring.internal.store;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.settings.ConnectionOptions;
import io.replistore.core.internal.common.settings.Option;
import io.replistore.core.internal.common.settings.PemOptions;
import io.replistore.core.internal.common.settings.Settings;
import io.replistore.core.internal.common.settings.StarterOptions;
import io.replistore.core.internal.common.tls.Contexts;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.SslBundles;

/**
 * Provides TLS contexts from Spring's SSL bundles. A bundle's own context is not used: it hides the
 * CAs from the expiry alarm, and applies the key alias only to incoming connections.
 */
public final class TlsBundles {
  private static final Log log = Slf4jLog.of(TlsBundles.class);

  private final Supplier<@Nullable SslBundles> registry;

  /** Calls {@code registry} only if a property names a bundle. */
  public TlsBundles(Supplier<@Nullable SslBundles> registry) {
    this.registry = registry;
  }

  /** For a port with mutual TLS; empty if {@code bundle} is not set. */
  public Optional<Supplier<SSLContext>> forServer(
      Settings settings, Option<String> bundle, PemOptions files) {
    return settings
        .find(bundle)
        .map(name -> follow(new Use(bundle.property(), name, true), files.isAnySet(settings)));
  }

  /** For a client, which needs no key and may trust the JVM's CAs. */
  Optional<Supplier<SSLContext>> forClient(Settings settings) {
    Option<String> bundle = StarterOptions.CLIENT_TLS_BUNDLE;
    boolean hasFiles = ConnectionOptions.CLIENT_TLS.isAnySet(settings);
    return settings
        .find(bundle)
        .map(name -> follow(new Use(bundle.property(), name, false), hasFiles));
  }

  private Supplier<SSLContext> follow(Use use, boolean hasFiles) {
    if (hasFiles) {
      throw use.invalid(
          "cannot be combined with %s, private-key or trusted-ca; set either the bundle or the files"
              .formatted(use.property().replace("bundle", "certificate")));
    }
    SslBundles bundles = registry.get();
    List<String> names = bundles == null ? List.of() : bundles.getBundleNames();
    if (bundles == null || !names.contains(use.name())) {
      throw use.invalid(
          "is not among the SSL bundles "
              + names
              + "; define it under spring.ssl.bundle.pem or .jks");
    }
    AtomicReference<SSLContext> updated = new AtomicReference<>();
    // Before the first read, so that no update is missed.
    bundles.addBundleUpdateHandler(
        use.name(), bundle -> use.reload(bundle).ifPresent(updated::set));
    SSLContext first = use.load(bundles.getBundle(use.name()));
    return () -> Objects.requireNonNullElse(updated.get(), first);
  }

  private static SSLContext context(SslBundle bundle) throws GeneralSecurityException, IOException {
    char[] password =
        Optional.ofNullable(bundle.getKey().getPassword())
            .or(() -> Optional.ofNullable(bundle.getStores().getKeyStorePassword()))
            .orElse("")
            .toCharArray();
    return Contexts.withTrust(
        ownKey(bundle, password), password, bundle.getManagers().getTrustManagers());
  }

  /** The bundle's key store, reduced to the entry with its alias if it has one. */
  private static KeyStore ownKey(SslBundle bundle, char[] password)
      throws GeneralSecurityException, IOException {
    KeyStore all = bundle.getStores().getKeyStore();
    String alias = bundle.getKey().getAlias();
    if (all != null && (alias == null || alias.isEmpty())) {
      return all;
    }
    KeyStore own = KeyStore.getInstance("PKCS12");
    own.load(null, null);
    if (all != null) {
      bundle.getKey().assertContainsAlias(all);
      own.setKeyEntry(alias, all.getKey(alias, password), password, all.getCertificateChain(alias));
    }
    return own;
  }

  /** The bundle that {@code property} names. */
  private record Use(String property, String name, boolean isServer) {
    SSLContext load(SslBundle bundle) {
      if (bundle.getOptions().isSpecified()) {
        log.warn("the store ignores the ciphers and protocols of an SSL bundle bundle={}", name);
      }
      try {
        if (isServer) {
          requireEntries("keystore", bundle.getStores().getKeyStore());
          // With the JVM's CAs, any certificate from a public CA would grant full access.
          requireEntries("truststore", bundle.getStores().getTrustStore());
        }
        SSLContext context = context(bundle);
        log.info("certificates loaded bundle={}", name);
        return context;
      } catch (GeneralSecurityException | IOException | RuntimeException e) {
        throw invalid("cannot be used, " + StoreException.describe(e));
      }
    }

    Optional<SSLContext> reload(SslBundle bundle) {
      try {
        return Optional.of(load(bundle));
      } catch (InvalidConfigException e) {
        log.warn(
            "cannot reload certificates; keeping the previous ones bundle={} reason={}",
            name,
            e.reason());
        return Optional.empty();
      }
    }

    InvalidConfigException invalid(String reason) {
      return new InvalidConfigException(property, name, reason);
    }

    private static void requireEntries(String kind, @Nullable KeyStore store)
        throws GeneralSecurityException {
      if (store == null || store.size() == 0) {
        throw new GeneralSecurityException("mutual TLS needs a " + kind + " in the bundle");
      }
    }
  }
}
