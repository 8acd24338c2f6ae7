package io.replistore.server.ctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EndpointTlsTest {
  private static Endpoint open(Map<String, String> flags) {
    return Endpoint.open("https://127.0.0.1:1", new Arguments(List.of(), flags));
  }

  @Test
  void pemFile_withTrailingBlanks_isRead(@TempDir Path folder)
      throws GeneralSecurityException, IOException {
    TrustManagerFactory jvm = TrustManagerFactory.getInstance("PKIX");
    jvm.init((KeyStore) null);
    byte[] der =
        ((X509TrustManager) jvm.getTrustManagers()[0]).getAcceptedIssuers()[0].getEncoded();
    String body = Base64.getMimeEncoder().encodeToString(der).replace("\r\n", " \n");
    Path file =
        Files.writeString(
            folder.resolve("ca.pem"),
            "-----BEGIN CERTIFICATE----- \n" + body + " \n-----END CERTIFICATE----- \n");

    try (Endpoint endpoint = open(Map.of("cacert", file.toString()))) {
      assertThat(endpoint.httpClient().sslContext()).isNotNull();
    }
  }

  @Test
  void keyInPlaceOfItsPath_isNotShown() {
    String key = "-----BEGIN PRIVATE KEY-----\nsesame\n-----END PRIVATE KEY-----";

    assertThatThrownBy(() -> open(Map.of("cert", "cert.pem", "key", key)))
        .hasMessageContaining("cannot load the certificates")
        .hasMessageNotContaining("sesame");
  }
}
