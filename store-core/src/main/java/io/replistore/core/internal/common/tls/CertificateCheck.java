package io.replistore.core.internal.common.tls;

import java.net.Socket;
import java.security.cert.CRL;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Predicate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Adds two checks to a trust manager: no certificate in the chain is revoked by a CA, and the
 * application accepts the peer's certificate.
 */
final class CertificateCheck extends X509ExtendedTrustManager {
  private final X509ExtendedTrustManager delegate;
  private final List<CRL> revoked;
  private final Predicate<X509Certificate> accepted;

  CertificateCheck(
      X509ExtendedTrustManager delegate, List<CRL> revoked, Predicate<X509Certificate> accepted) {
    this.delegate = delegate;
    this.revoked = revoked;
    this.accepted = accepted;
  }

  private void check(X509Certificate[] chain) throws CertificateException {
    for (X509Certificate certificate : chain) {
      if (revoked.stream().anyMatch(list -> list.isRevoked(certificate))) {
        throw new CertificateException(
            "the certificate of " + certificate.getSubjectX500Principal() + " is revoked");
      }
    }
    if (!isAccepted(chain[0])) {
      throw new CertificateException(
          "the certificate of "
              + chain[0].getSubjectX500Principal()
              + " is not accepted by the application");
    }
  }

  /** An exception from the application's check rejects the certificate too. */
  private boolean isAccepted(X509Certificate shown) throws CertificateException {
    try {
      return accepted.test(shown);
    } catch (Throwable e) {
      throw new CertificateException("the application's certificate check threw an exception", e);
    }
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String kind) throws CertificateException {
    delegate.checkClientTrusted(chain, kind);
    check(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String kind, Socket socket)
      throws CertificateException {
    delegate.checkClientTrusted(chain, kind, socket);
    check(chain);
  }

  @Override
  public void checkClientTrusted(X509Certificate[] chain, String kind, SSLEngine engine)
      throws CertificateException {
    delegate.checkClientTrusted(chain, kind, engine);
    check(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String kind) throws CertificateException {
    delegate.checkServerTrusted(chain, kind);
    check(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String kind, Socket socket)
      throws CertificateException {
    delegate.checkServerTrusted(chain, kind, socket);
    check(chain);
  }

  @Override
  public void checkServerTrusted(X509Certificate[] chain, String kind, SSLEngine engine)
      throws CertificateException {
    try {
      delegate.checkServerTrusted(chain, kind, engine);
    } catch (CertificateException e) {
      if (!UnderscoreNames.isCause(engine.getPeerHost(), e)) {
        throw e;
      }
      // Do not rely on the JDK having validated the chain before it looked at the name.
      delegate.checkServerTrusted(chain, kind);
      UnderscoreNames.requireMatch(engine.getPeerHost(), chain[0]);
    }
    check(chain);
  }

  @Override
  public X509Certificate[] getAcceptedIssuers() {
    return delegate.getAcceptedIssuers();
  }
}
