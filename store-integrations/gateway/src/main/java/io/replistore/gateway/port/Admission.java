package io.replistore.gateway.port;

import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.GatewayTls;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;

/** Decides which connections need no login while authentication is disabled. */
final class Admission {
  private final List<ListenEndpoint> listeners;
  private final boolean trustsEveryAddress;
  private final boolean requiresCertificates;

  Admission(GatewayConfig config, List<ListenEndpoint> listeners) {
    this.listeners = listeners;
    // Plaintext on a private network must not open the TLS address on a public one.
    this.trustsEveryAddress =
        config.isPlaintextAllowed()
            && listeners.stream().noneMatch(one -> isOpen(one) && !isLoopback(one.address()));
    this.requiresCertificates = config.tls().map(GatewayTls::needsClientCertificate).orElse(false);
  }

  /**
   * The local address decides, because a sidecar proxy forwards other hosts from a loopback
   * address.
   *
   * @param chain the client's verified certificates
   */
  boolean admits(SocketAddress local, List<X509Certificate> chain) {
    return isLoopback(local)
        || trustsEveryAddress
        || isOpen(ListenEndpoint.of(listeners, local))
        || (!chain.isEmpty() && (requiresCertificates || !isPublic(chain)));
  }

  private static boolean isOpen(ListenEndpoint listener) {
    return listener.takesCalls() && listener.takesPlaintext();
  }

  private static boolean isLoopback(SocketAddress address) {
    return address instanceof InetSocketAddress inet && inet.getAddress().isLoopbackAddress();
  }

  /**
   * A context that has only the server's certificate trusts the JVM's default CAs, from which
   * anyone can get a certificate.
   */
  private static boolean isPublic(List<X509Certificate> chain) {
    try {
      var defaults = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
      defaults.init((KeyStore) null);
      var trust = (X509TrustManager) defaults.getTrustManagers()[0];
      if (trust.getAcceptedIssuers().length == 0) {
        return false; // The check would fail with an unchecked exception.
      }
      trust.checkClientTrusted(
          chain.toArray(X509Certificate[]::new), chain.getFirst().getPublicKey().getAlgorithm());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }
}
