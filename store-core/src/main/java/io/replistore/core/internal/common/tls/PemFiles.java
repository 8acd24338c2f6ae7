package io.replistore.core.internal.common.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CRL;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/** A private key, its certificate chain and the trusted CA certificates, in PEM files. */
public final class PemFiles implements ContextFiles {
  private static final long BYTES_MAX = 1 << 20;
  private static final Pattern KEY =
      Pattern.compile(
          "-----BEGIN (?<form>RSA |EC |)PRIVATE KEY-----(?<text>[^-:]*)-----END \\k<form>PRIVATE");

  /** Also matches a truncated block, so that a partly written file is rejected. */
  private static final Pattern CERTIFICATE =
      Pattern.compile(
          "-----BEGIN (?:[A-Z0-9. ]*CERTIFICATE|PKCS7|CMS)-----[^-]*+(?:-----END [^-]*+-----)?");

  private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA");

  private final Path certificates;
  private final Path privateKey;
  private final Path authorities;
  private final Optional<Path> revoked;

  /** Creates the set of files; {@code revoked} is a certificate revocation list. */
  public PemFiles(Path certificates, Path privateKey, Path authorities, Optional<Path> revoked) {
    this.certificates = Objects.requireNonNull(certificates, "certificates");
    this.privateKey = Objects.requireNonNull(privateKey, "privateKey");
    this.authorities = Objects.requireNonNull(authorities, "authorities");
    this.revoked = revoked;
  }

  @Override
  public List<Path> paths() {
    return Stream.concat(Stream.of(certificates, privateKey, authorities), revoked.stream())
        .toList();
  }

  @Override
  public SSLContext read(Predicate<X509Certificate> accepted)
      throws IOException, GeneralSecurityException {
    char[] none = new char[0];
    KeyStore keys = empty();
    List<X509Certificate> own = certificatesIn(certificates);
    PrivateKey key = keyIn(privateKey);
    keys.setKeyEntry(
        "member", key, none, CertificateChain.of(key, own).toArray(Certificate[]::new));
    KeyStore trusted = trustStore(authorities);
    List<CRL> lists = revoked.isEmpty() ? List.of() : listsIn(revoked.get());
    return Contexts.of(keys, none, trusted, lists, accepted);
  }

  /** Only CA certificates, for a client that presents none of its own. */
  public static ContextFiles trusting(Path authorities) {
    List<Path> paths = List.of(authorities);
    return new ContextFiles() {
      @Override
      public List<Path> paths() {
        return paths;
      }

      @Override
      public SSLContext read(Predicate<X509Certificate> accepted)
          throws IOException, GeneralSecurityException {
        return Contexts.create(empty(), new char[0], trustStore(authorities), List.of(), accepted);
      }
    };
  }

  private static KeyStore trustStore(Path authorities)
      throws IOException, GeneralSecurityException {
    KeyStore trusted = empty();
    int number = 0;
    for (Certificate authority : certificatesIn(authorities)) {
      trusted.setCertificateEntry("authority-" + number++, authority);
    }
    return trusted;
  }

  private static List<CRL> listsIn(Path file) throws IOException, GeneralSecurityException {
    Collection<? extends CRL> found =
        CertificateFactory.getInstance("X.509")
            .generateCRLs(new ByteArrayInputStream(bytesOf(file)));
    if (found.isEmpty()) {
      throw unusable(file, "no certificate revocation list (CRL)");
    }
    return List.copyOf(found);
  }

  private static KeyStore empty() throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  /** Skips other PEM blocks, such as a private key, and the text between blocks. */
  public static List<X509Certificate> certificatesIn(Path file)
      throws IOException, GeneralSecurityException {
    String text = new String(bytesOf(file), ISO_8859_1);
    List<String> parts =
        text.contains("-----BEGIN ")
            ? CERTIFICATE.matcher(text).results().map(MatchResult::group).toList()
            : List.of(text); // DER
    CertificateFactory factory = CertificateFactory.getInstance("X.509");
    List<X509Certificate> found = new ArrayList<>();
    try {
      for (String part : parts) {
        factory
            .generateCertificates(new ByteArrayInputStream(part.getBytes(ISO_8859_1)))
            .forEach(certificate -> found.add((X509Certificate) certificate));
      }
    } catch (CertificateException e) {
      throw unusable(file, "a certificate is malformed: " + e.getMessage());
    }
    if (found.isEmpty()) {
      throw unusable(file, "no certificate");
    }
    return found;
  }

  public static PrivateKey keyIn(Path file) throws IOException, GeneralSecurityException {
    Matcher pem = KEY.matcher(new String(bytesOf(file), ISO_8859_1));
    if (!pem.find()) {
      throw unusable(file, "no unencrypted private key; use openssl pkcs8 -topk8 -nocrypt");
    }
    PKCS8EncodedKeySpec key;
    try {
      byte[] bytes = Base64.getMimeDecoder().decode(pem.group("text"));
      key =
          new PKCS8EncodedKeySpec(
              switch (pem.group("form")) {
                case "RSA " -> TraditionalKeys.ofRsa(bytes);
                case "EC " -> TraditionalKeys.ofCurve(bytes);
                default -> bytes;
              });
    } catch (IllegalArgumentException e) {
      throw unusable(file, "the private key is malformed");
    }
    for (String algorithm : ALGORITHMS) {
      try {
        return KeyFactory.getInstance(algorithm).generatePrivate(key);
      } catch (InvalidKeySpecException e) {
        // Try the next algorithm.
      }
    }
    throw unusable(file, "unsupported private key type");
  }

  private static FileSystemException unusable(Path file, String reason) {
    return new FileSystemException(file.toString(), null, reason);
  }

  private static byte[] bytesOf(Path file) throws IOException {
    if (Files.size(file) > BYTES_MAX) {
      throw unusable(file, "the file is too large");
    }
    return Files.readAllBytes(file);
  }
}
