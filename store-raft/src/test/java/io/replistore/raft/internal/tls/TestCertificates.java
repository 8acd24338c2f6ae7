package io.replistore.raft.internal.tls;

import io.replistore.raft.TlsConfig;
import java.net.URISyntaxException;
import java.nio.file.Path;

/** The certificates in src/test/resources/tls. */
public final class TestCertificates {
  private TestCertificates() {}

  public static Path file(String name) {
    try {
      return Path.of(TestCertificates.class.getResource("/tls/" + name).toURI());
    } catch (URISyntaxException e) {
      throw new AssertionError(e);
    }
  }

  /** Presents the certificate of {@code name}, and trusts the CA {@code authority}. */
  public static TlsConfig config(String name, String authority) {
    return TlsConfig.pemFiles(
        file(name + ".pem"), file(name + ".key.pem"), file(authority + ".pem"));
  }
}
