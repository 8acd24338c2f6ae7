package io.replistore.raft.internal.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.core.internal.common.tls.CertificateChain;
import io.replistore.core.internal.common.tls.PemFiles;
import io.replistore.raft.TlsConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** PEM files as deployment tools concatenate them. */
class PemFilesTest {
  @TempDir Path directory;

  private static String text(String names) throws IOException {
    StringBuilder text = new StringBuilder();
    for (String name : List.of(names.split(" "))) {
      text.append(Files.readString(TestCertificates.file(name + ".pem")));
    }
    return text.toString();
  }

  private static X509Certificate certificate(String name) throws Exception {
    try (InputStream in = Files.newInputStream(TestCertificates.file(name + ".pem"))) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
    }
  }

  private List<X509Certificate> chainIn(String text) throws Exception {
    Path file = Files.writeString(directory.resolve("all.pem"), text);
    TlsConfig.pemFiles(file, file, file).sslContext();
    return CertificateChain.of(PemFiles.keyIn(file), PemFiles.certificatesIn(file));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "member.key member ca",
        "member ca member.sec1 renewed.crl",
        "member other-ca rsa ca ca member.key",
        "rsa ca member member.key",
        "member forged-ca ca member.key"
      })
  void read_blocksInAnyOrder_presentsTheLeafAndItsIssuer(String names) throws Exception {
    assertThat(chainIn(text(names))).containsExactly(certificate("member"), certificate("ca"));
  }

  @Test
  void read_savedOnWindowsWithComments_isRead() throws Exception {
    String text = "\uFEFF" + text("member") + "subject=CN = ca\n" + text("ca member.key") + "end\n";

    assertThat(chainIn(text.replace("\n", "\r\n"))).hasSize(2);
  }

  @Test
  void read_truncatedOrWithoutTheLeaf_isRejected() {
    assertThatThrownBy(() -> chainIn(text("member.key member") + text("ca").substring(0, 200)))
        .hasMessageContainingAll("all.pem", "malformed");
    assertThatThrownBy(() -> chainIn(text("member.key rsa ca")))
        .hasMessageContaining("does not match");
    assertThatThrownBy(() -> chainIn(text("member.key"))).hasMessageContaining("no certificate");
  }
}
