package io.replistore.core.internal.common.tls;

import io.replistore.core.internal.common.health.InspectableContext;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.CRL;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Creates TLS contexts from keys and trusted certificates. */
public final class Contexts {
  private static final int SESSION_SECONDS = 1;
  private static final byte[] PROBE = {1, 2, 3};

  private Contexts() {}

  /** A context that trusts the {@code trusted} CAs, except for revoked or rejected certificates. */
  static SSLContext of(
      KeyStore keys,
      char[] password,
      KeyStore trusted,
      List<CRL> revoked,
      Predicate<X509Certificate> accepted)
      throws GeneralSecurityException {
    requireKey(keys, password);
    return create(keys, password, trusted, revoked, accepted);
  }

  /** Like {@link #of}, but {@code keys} may be empty. */
  static SSLContext create(
      KeyStore keys,
      char[] password,
      KeyStore trusted,
      List<CRL> revoked,
      Predicate<X509Certificate> accepted)
      throws GeneralSecurityException {
    if (trusted.size() == 0) {
      throw new GeneralSecurityException("there are no trusted CA certificates");
    }

    TrustManagerFactory trustManagers =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trustManagers.init(trusted);
    return assemble(keys, password, trustManagers.getTrustManagers(), revoked, accepted);
  }

  /** A context with the application's trust managers. {@code keys} is empty or has one key. */
  public static SSLContext withTrust(KeyStore keys, char[] password, TrustManager[] managers)
      throws GeneralSecurityException {
    if (keys.size() > 0) {
      requireKey(keys, password);
    }
    return assemble(keys, password, managers, List.of(), certificate -> true);
  }

  private static SSLContext assemble(
      KeyStore keys,
      char[] password,
      TrustManager[] managers,
      List<CRL> revoked,
      Predicate<X509Certificate> accepted)
      throws GeneralSecurityException {
    KeyManagerFactory keyManagers =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keyManagers.init(keys, password);
    SSLContext context = SSLContext.getInstance("TLS");
    TrustManager[] trust = new TrustManager[managers.length];
    for (int i = 0; i < trust.length; i++) {
      trust[i] = checked(managers[i], revoked, accepted);
    }
    context.init(keyManagers.getKeyManagers(), trust, null);
    // Short, because certificates are not checked again when a session is resumed.
    context.getServerSessionContext().setSessionTimeout(SESSION_SECONDS);
    context.getClientSessionContext().setSessionTimeout(SESSION_SECONDS);
    return new InspectableContext(context, chainIn(keys), trustedBy(managers));
  }

  private static List<X509Certificate> chainIn(KeyStore keys) throws GeneralSecurityException {
    List<X509Certificate> chain = new ArrayList<>();
    for (String alias : Collections.list(keys.aliases())) {
      if (keys.isKeyEntry(alias)) {
        Stream.of(keys.getCertificateChain(alias))
            .map(X509Certificate.class::cast)
            .forEach(chain::add);
      }
    }
    return chain;
  }

  private static List<X509Certificate> trustedBy(TrustManager[] managers) {
    return Stream.of(managers)
        .flatMap(manager -> Stream.of(((X509ExtendedTrustManager) manager).getAcceptedIssuers()))
        .toList();
  }

  private static TrustManager checked(
      TrustManager trust, List<CRL> revoked, Predicate<X509Certificate> accepted)
      throws GeneralSecurityException {
    if (trust instanceof X509ExtendedTrustManager certificates) {
      return new CertificateCheck(certificates, revoked, accepted);
    }
    throw new GeneralSecurityException("this Java runtime cannot check certificates");
  }

  private static void requireKey(KeyStore keys, char[] password) throws GeneralSecurityException {
    int count = 0;
    for (String alias : Collections.list(keys.aliases())) {
      if (keys.isKeyEntry(alias)) {
        requirePair(keys.getKey(alias, password), keys.getCertificate(alias));
        count++;
      }
    }
    if (count != 1) {
      throw new GeneralSecurityException("expected exactly one private key, found " + count);
    }
  }

  /**
   * Throws if the certificate does not belong to the key. Otherwise every connection would fail
   * later.
   */
  private static void requirePair(Key key, Certificate certificate)
      throws GeneralSecurityException {
    if (!(key instanceof PrivateKey privateKey)) {
      throw new GeneralSecurityException("the key entry is not a private key");
    }
    if (!isPair(privateKey, certificate)) {
      throw mismatch();
    }
  }

  static GeneralSecurityException mismatch() {
    return new GeneralSecurityException("the private key does not match the certificate");
  }

  static boolean isPair(PrivateKey key, Certificate certificate) throws GeneralSecurityException {
    Signature signature = Signature.getInstance(algorithmFor(key.getAlgorithm()));
    signature.initSign(key, new SecureRandom());
    signature.update(PROBE);
    byte[] signed = signature.sign();
    try {
      signature.initVerify(certificate.getPublicKey());
      signature.update(PROBE);
      return signature.verify(signed);
    } catch (InvalidKeyException | SignatureException e) {
      return false; // The certificate has a key of another type or size.
    }
  }

  private static String algorithmFor(String key) throws GeneralSecurityException {
    return switch (key) {
      case "RSA" -> "SHA256withRSA";
      case "EC" -> "SHA256withECDSA";
      case "EdDSA", "Ed25519", "Ed448" -> "EdDSA";
      default -> throw new GeneralSecurityException("unsupported key algorithm " + key);
    };
  }
}
