package io.replistore.raft;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.internal.ApplicationFailures;
import io.replistore.core.internal.common.tls.KeyStoreFiles;
import io.replistore.core.internal.common.tls.PemFiles;
import io.replistore.core.internal.common.tls.WatchedFiles;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * The mutual TLS configuration of a member: the certificate with which it authenticates itself to
 * other members, and the CAs by which it verifies them. With a TLS configuration, all connections
 * between members are encrypted, and unauthenticated connections are rejected.
 *
 * <p>Both sides of each connection present a certificate, and reject the other side if its
 * certificate was not issued by a trusted CA. <b>Any holder of a certificate from that CA can read
 * and write the store</b>, so use a CA that issues certificates only for members of this cluster,
 * or restrict the accepted certificates with {@link #trustOnly}. The connecting side also checks
 * that the certificate contains the host of the other member's address as a subject alternative
 * name (SAN): for the address {@code db1.example:7400}, that is {@code db1.example}. The host may
 * be an IP address. If the certificate has an extended key usage, that must contain both {@code
 * serverAuth} and {@code clientAuth}, because every member both accepts and opens connections,
 * unless {@link #connectWith} sets a second certificate. TLS 1.3 and 1.2 are supported.
 *
 * <p>Files are checked for changes whenever a connection is made. So certificates can be rotated
 * without a restart: new connections use the new files, and existing connections stay open. If the
 * new files do not match each other, for example because only one of two has been replaced so far,
 * the previous content stays in use, and a warning is logged.
 *
 * <pre>{@code
 * RaftStoreConfig config = RaftStoreConfig.builder()
 *     .clusterName("orders")
 *     .self("node-a", "db1.example:7400")
 *     .peers("node-a=db1.example:7400", "node-b=db2.example:7400", "node-c=db3.example:7400")
 *     .tls(TlsConfig.pemFiles(
 *         Path.of("tls/node-a.pem"), Path.of("tls/node-a.key.pem"), Path.of("tls/ca.pem")))
 *     .dataDirectory(Path.of("data/a"))
 *     .build();
 * }</pre>
 */
public final class TlsConfig {
  private final Supplier<SSLContext> contexts;

  /** Empty if outgoing connections use {@link #contexts} too. */
  private final Optional<TlsConfig> outgoing;

  private TlsConfig(Supplier<SSLContext> contexts) {
    this(contexts, Optional.empty());
  }

  private TlsConfig(Supplier<SSLContext> contexts, Optional<TlsConfig> outgoing) {
    this.contexts = contexts;
    this.outgoing = outgoing;
  }

  /**
   * Reads keys and certificates from PEM files.
   *
   * @param certificates the certificate of this member and its intermediate certificates, if any,
   *     in any order. Unrelated certificates are ignored, and the file may also contain the key
   * @param privateKey the private key of this member, without a password: RSA, EC or EdDSA
   * @param trustedCa the certificates of the CAs that issue certificates for members
   */
  public static TlsConfig pemFiles(Path certificates, Path privateKey, Path trustedCa) {
    return pemFiles(new PemFiles(certificates, privateKey, trustedCa, Optional.empty()));
  }

  /**
   * As {@link #pemFiles(Path, Path, Path)}, but rejects certificates that a CA has revoked.
   *
   * @param revoked the certificate revocation lists (CRLs) of the CAs. Replace the file when there
   *     is a newer one; existing connections stay open
   */
  public static TlsConfig pemFiles(
      Path certificates, Path privateKey, Path trustedCa, Path revoked) {
    return pemFiles(new PemFiles(certificates, privateKey, trustedCa, Optional.of(revoked)));
  }

  private static TlsConfig pemFiles(PemFiles files) {
    return new TlsConfig(new WatchedFiles(files));
  }

  /**
   * Reads keys and certificates from Java key stores in PKCS#12 or JKS format.
   *
   * @param keyStore contains the private key and the certificates of this member, and no other key
   * @param trustStore contains the certificates of the CAs that issue certificates for members
   * @param password returns the password of both stores and of the key; the array is overwritten
   *     with zeros after use, so return a new one each time
   */
  public static TlsConfig keyStores(Path keyStore, Path trustStore, Supplier<char[]> password) {
    Objects.requireNonNull(password, "password");
    return new TlsConfig(new WatchedFiles(new KeyStoreFiles(keyStore, trustStore, password)));
  }

  /**
   * Uses contexts that the application creates, for example with keys from a vault or a hardware
   * token.
   *
   * @param contexts returns a context with the key of this member and the CAs that it trusts. It is
   *     called by threads of the store for each new connection, so it should return the same
   *     context until something has changed. The store itself sets the protocol versions, and
   *     requires certificates from both sides
   */
  public static TlsConfig contexts(Supplier<SSLContext> contexts) {
    return new TlsConfig(Objects.requireNonNull(contexts, "contexts"));
  }

  /**
   * Returns a copy that trusts only the certificates that {@code accepted} matches. Use it with a
   * CA that also issues certificates outside this cluster.
   *
   * <pre>{@code
   * tls.trustOnly(shown -> members.contains(shown.getSubjectX500Principal()))
   * }</pre>
   *
   * @param accepted tests the peer's certificate, on both sides of each new connection, after its
   *     chain has been validated; may be called by several threads
   * @throws IllegalStateException for {@link #contexts}, whose trust managers make this decision
   */
  public TlsConfig trustOnly(Predicate<X509Certificate> accepted) {
    Objects.requireNonNull(accepted, "accepted");
    if (contexts instanceof WatchedFiles files) {
      return new TlsConfig(files.accepting(accepted), outgoing.map(tls -> tls.trustOnly(accepted)));
    }
    throw new IllegalStateException(
        "trustOnly does not apply to custom contexts; reject certificates in their trust managers");
  }

  /**
   * Returns a copy that opens connections with the certificate and CAs of {@code client}, and uses
   * its own only to accept connections. Use it with a CA that issues certificates for either {@code
   * serverAuth} or {@code clientAuth}, but not both.
   */
  public TlsConfig connectWith(TlsConfig client) {
    return new TlsConfig(contexts, Optional.of(client.outgoing.orElse(client)));
  }

  /** The configuration of outgoing connections, if {@link #connectWith} has set one. */
  public Optional<TlsConfig> outgoing() {
    return outgoing;
  }

  /**
   * The context for a new connection. May read files.
   *
   * @throws InvalidConfigException if the files cannot be used, and there is no previous content to
   *     fall back on
   */
  public SSLContext sslContext() {
    try {
      return Objects.requireNonNull(contexts.get(), "context");
    } catch (Throwable e) {
      throw ApplicationFailures.unchecked(e);
    }
  }

  /** Which files are read, for logs; what the application provides itself is not shown. */
  @Override
  public String toString() {
    return "TlsConfig["
        + (contexts instanceof WatchedFiles ? contexts : "contexts")
        + outgoing.map(tls -> ", outgoing=" + tls).orElse("")
        + "]";
  }
}
