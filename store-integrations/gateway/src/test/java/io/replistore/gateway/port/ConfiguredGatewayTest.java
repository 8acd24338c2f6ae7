package io.replistore.gateway.port;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsSockets;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@NeedsSockets
class ConfiguredGatewayTest {
  private static final String PUT = "{'key':'aw==','value':'aw=='}";

  private String address = "";

  @Test
  void rootPassword_leavesNoGap_andDoesNotReplaceAStoredOne() throws IOException {
    try (ReplicatedStore store = InMemoryStore.create()) {
      try (ConfiguredGateway gateway = open(store, Optional.empty())) {
        assertThat(gateway.describe()).endsWith("authentication=off");
      }
      try (ConfiguredGateway gateway = open(store, Optional.of("first"))) {
        assertThat(post("kv/put", PUT)).contains("\"error\"");
        assertThat(store.kv().get("k").find()).isEmpty();
        assertThat(post("auth/authenticate", "{'name':'root','password':'first'}"))
            .contains("\"code\":14"); // UNAVAILABLE, which clients retry
        assertThat(readiness()).isEqualTo(503);
        assertThat(gateway.tryEnableAuthentication()).isTrue();
        assertThat(readiness()).isEqualTo(200);
        assertThat(post("kv/put", PUT)).contains("user name is empty");
      }
      try (ConfiguredGateway gateway = open(store, Optional.of("second"))) {
        assertThat(gateway.tryEnableAuthentication()).isTrue();
        assertThat(post("auth/authenticate", "{'name':'root','password':'first'}"))
            .contains("\"token\"");
      }
      try (ConfiguredGateway gateway = open(store, Optional.empty())) {
        assertThat(gateway.describe()).endsWith("authentication=on");
      }
    }
  }

  private ConfiguredGateway open(ReplicatedStore store, Optional<String> password) {
    address = "127.0.0.1:" + LoopbackPorts.free();
    return new ConfiguredGateway(
        store, Map.of("replistore.gateway.listen", address), Optional.empty(), password, false);
  }

  private int readiness() throws IOException {
    URI uri = URI.create("http://" + address + "/readyz");
    return ((HttpURLConnection) uri.toURL().openConnection()).getResponseCode();
  }

  private String post(String call, String json) throws IOException {
    URI uri = URI.create("http://" + address + "/v3/" + call);
    HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection();
    http.setDoOutput(true);
    http.getOutputStream().write(json.replace('\'', '"').getBytes(UTF_8));
    try (InputStream body =
        http.getResponseCode() < 400 ? http.getInputStream() : http.getErrorStream()) {
      return new String(body.readAllBytes(), UTF_8);
    }
  }
}
