package io.replistore.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import org.junit.jupiter.api.Test;

class GatewayConfigTest {
  @Test
  void toString_namesEachOption_butNoFunction() {
    String text =
        GatewayConfig.builder()
            .listen("127.0.0.1:1")
            .tls(new GatewayTls(() -> null, true))
            .build()
            .toString();

    assertThat(text)
        .startsWith("GatewayConfig[addresses=[127.0.0.1:1], ")
        .contains("tls=Optional[GatewayTls[needsClientCertificate=true]]")
        .doesNotContain("@");
    for (Field field : GatewayConfig.class.getDeclaredFields()) {
      if (!field.getName().equals("views")) {
        assertThat(text).contains(field.getName() + "=");
      }
    }
  }
}
