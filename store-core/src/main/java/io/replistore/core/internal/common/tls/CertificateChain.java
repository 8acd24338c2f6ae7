package io.replistore.core.internal.common.tls;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Orders certificates as a key store requires: each is followed by its issuer. */
public final class CertificateChain {
  private CertificateChain() {}

  /**
   * The certificate of {@code key} and its issuers. Other certificates, such as the rest of a CA
   * bundle, are left out.
   */
  public static List<X509Certificate> of(PrivateKey key, List<X509Certificate> certificates)
      throws GeneralSecurityException {
    List<X509Certificate> chain = new ArrayList<>();
    Optional<X509Certificate> next = Optional.of(leaf(key, certificates));
    while (next.isPresent()) {
      X509Certificate last = next.get();
      chain.add(last);
      next =
          certificates.stream()
              .filter(other -> !chain.contains(other) && hasIssued(other, last))
              // A bundle may still contain the predecessor of a renewed CA certificate.
              .min(Comparator.comparing(CertificateChain::isOutdated));
    }
    return chain;
  }

  private static X509Certificate leaf(PrivateKey key, List<X509Certificate> certificates)
      throws GeneralSecurityException {
    for (X509Certificate certificate : certificates) {
      if (Contexts.isPair(key, certificate)) {
        return certificate;
      }
    }
    throw Contexts.mismatch();
  }

  private static boolean hasIssued(X509Certificate issuer, X509Certificate certificate) {
    if (!issuer.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())) {
      return false;
    }
    try {
      certificate.verify(issuer.getPublicKey());
      return true;
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  private static boolean isOutdated(X509Certificate certificate) {
    try {
      certificate.checkValidity();
      return false;
    } catch (GeneralSecurityException e) {
      return true;
    }
  }
}
