package io.replistore.gateway;

import io.replistore.raft.TlsConfig;
import java.net.URISyntaxException;
import java.nio.file.Path;

/** The certificates that store-raft is tested with. */
final class TestTls {
  private TestTls() {}

  static Path file(String name) {
    try {
      return Path.of(TestTls.class.getResource("/tls/" + name).toURI());
    } catch (URISyntaxException e) {
      throw new AssertionError(e);
    }
  }

  static TlsConfig config() {
    return TlsConfig.pemFiles(file("member.pem"), file("member.key.pem"), file("ca.pem"));
  }
}
