package io.replistore.client;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.ApplicationFailures;
import io.replistore.core.internal.common.tls.PemFiles;
import io.replistore.core.internal.common.tls.WatchedFiles;
import java.nio.file.Path;
import java.security.NoSuchAlgorithmException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Whom a client trusts, and the certificate that it presents, if any. A server's certificate must
 * contain the host of its endpoint. Files are checked for changes at each new connection, so they
 * can be renewed without a restart. Immutable.
 */
public final class ClientTls {
  private final Supplier<SSLContext> contexts;

  private ClientTls(Supplier<SSLContext> contexts) {
    this.contexts = contexts;
  }

  /** Trusts the CAs in a PEM file, and presents no certificate. */
  public static ClientTls trusting(Path trustedCa) {
    return new ClientTls(new WatchedFiles(PemFiles.trusting(trustedCa)));
  }

  /**
   * Reads PEM files. The order is that of {@code TlsConfig.pemFiles}.
   *
   * @param certificates the client's certificate, and its intermediate certificates
   * @param privateKey its private key, without a password
   * @param trustedCa the CAs that issue the servers' certificates
   */
  public static ClientTls pemFiles(Path certificates, Path privateKey, Path trustedCa) {
    return new ClientTls(
        new WatchedFiles(new PemFiles(certificates, privateKey, trustedCa, Optional.empty())));
  }

  /**
   * Uses the application's contexts. {@code contexts} is called for each connection, and may block.
   */
  public static ClientTls contexts(Supplier<SSLContext> contexts) {
    Objects.requireNonNull(contexts, "contexts");
    return new ClientTls(() -> {
      try {
        return contexts.get();
      } catch (Throwable e) {
        throw ApplicationFailures.unchecked(e);
      }
    });
  }

  /** Trusts the JVM's default CAs. */
  static ClientTls ofJvm() {
    return new ClientTls(() -> {
      try {
        return SSLContext.getDefault();
      } catch (NoSuchAlgorithmException e) {
        throw new InvalidConfigException(
            "tls", StoreException.describe(e), "has no default in this JVM");
      }
    });
  }

  Supplier<SSLContext> supplier() {
    return contexts;
  }
}
