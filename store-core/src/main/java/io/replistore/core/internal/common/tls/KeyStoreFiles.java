package io.replistore.core.internal.common.tls;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/** A private key with its certificate chain, and the trusted certificates, in Java key stores. */
public final class KeyStoreFiles implements ContextFiles {
  private final Path keyStore;
  private final Path trustStore;
  private final Supplier<char[]> password;

  public KeyStoreFiles(Path keyStore, Path trustStore, Supplier<char[]> password) {
    this.keyStore = Objects.requireNonNull(keyStore, "keyStore");
    this.trustStore = Objects.requireNonNull(trustStore, "trustStore");
    this.password = password;
  }

  @Override
  public List<Path> paths() {
    return List.of(keyStore, trustStore);
  }

  @Override
  public SSLContext read(Predicate<X509Certificate> accepted)
      throws IOException, GeneralSecurityException {
    char[] secret = password.get();
    try {
      KeyStore keys = KeyStore.getInstance(keyStore.toFile(), secret);
      KeyStore trusted = KeyStore.getInstance(trustStore.toFile(), secret);
      return Contexts.of(keys, secret, trusted, List.of(), accepted);
    } finally {
      Arrays.fill(secret, '\0');
    }
  }
}
