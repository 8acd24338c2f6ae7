package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CertificateNamesTest {
  /**
   * Of {@code CN=orders}, for {@code db1.example}, {@code *.orders.example}, 10.0.0.1, 127.0.0.1
   * and fd00::1.
   */
  private static X509Certificate certificate() throws IOException, CertificateException {
    try (InputStream file = CertificateNamesTest.class.getResourceAsStream("/names.pem")) {
      return (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(file);
    }
  }

  private static boolean accepts(String flag) throws IOException, CertificateException {
    Flags flags = Flags.of(List.of(flag), Map.of());
    return CertificateNames.of(flags, "peer-cert-allowed").orElseThrow().test(certificate());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cn=orders",
        "cn=carts, orders",
        "hostname=DB1.example",
        "hostname=a.orders.example",
        "hostname=10.0.0.1",
        "hostname=FD00::1",
        "hostname=[fd00:0::1]",
        "hostname=other.example,db1.example"
      })
  void of_nameIsInTheCertificate_accepts(String flag) throws Exception {
    assertThat(accepts("--peer-cert-allowed-" + flag)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "cn=Orders",
        "cn=db1.example",
        "cn=example",
        "hostname=orders",
        "hostname=orders.example",
        "hostname=a.b.orders.example",
        "hostname=*.example",
        "hostname=10.0.0.10",
        "hostname=10.0.0.256",
        "hostname=10.0.0.1:2379"
      })
  void of_nameIsNotInTheCertificate_rejects(String flag) throws Exception {
    assertThat(accepts("--peer-cert-allowed-" + flag)).isFalse();
  }

  @Test
  void of_bothKindsOfNames_isRejected() {
    Flags both =
        Flags.of(List.of("--peer-cert-allowed-cn=a", "--peer-cert-allowed-hostname=b"), Map.of());
    assertThatThrownBy(() -> CertificateNames.of(both, "peer-cert-allowed"))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining("mutually exclusive");
    assertThat(CertificateNames.of(both, "client-cert-allowed")).isEmpty();
  }
}
