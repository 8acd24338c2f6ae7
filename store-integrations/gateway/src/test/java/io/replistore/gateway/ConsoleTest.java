package io.replistore.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.gateway.shaded.etcd.PermissionPb.Permission;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

/** The console's HTTP responses, without a browser. The browser tests check the pages. */
class ConsoleTest {
  private static Served open() {
    return Served.open(
        options -> options.console().auth(GatewayAuth.DEFAULT.withPasswordRounds(10)));
  }

  private static String keys(String prefix) {
    return "/console/keys?prefix=" + base64(prefix);
  }

  private static String base64(String text) {
    return Base64.getEncoder()
        .encodeToString(text.getBytes(StandardCharsets.UTF_8))
        .replace("+", "%2B");
  }

  @Test
  void console_byDefault_isOff() throws Exception {
    try (Served served = Served.open()) {
      for (String path : new String[] {"/", "/console/", "/console/state", "/console/main.js"}) {
        assertThat(served.get(path).statusCode()).isEqualTo(404);
      }
    }
  }

  @Test
  void page_mayConnectOnlyToThisGateway() throws Exception {
    try (Served served = open()) {
      assertThat(served.get("/").headers().firstValue("location")).contains("console/");
      HttpResponse<String> page = served.get("/console/");
      assertThat(page.body()).startsWith("<!doctype html>");
      assertThat(page.headers().firstValue("content-security-policy").orElse(""))
          .matches("default-src 'none'; script-src 'self' 'sha256-[^']+';.*");
      assertThat(served.get("/console/../main.js").statusCode()).isEqualTo(404);
      assertThat(served.get("/console/state", "Origin", "http://evil").statusCode()).isEqualTo(403);
    }
  }

  @Test
  void state_reportsMembersAndMetrics() throws Exception {
    try (Served served = open()) {
      served.put("k", "v");
      assertThat(served.get("/console/state").body())
          .contains("\"condition\":\"healthy\"", "\"revision\":2", "\"figures\":[");
    }
  }

  @Test
  void keys_invalidQuery_reportsTheError() throws Exception {
    try (Served served = open()) {
      served.put("a/b", "");
      assertThat(served.get(keys("")).body()).isEqualTo("{\"nodes\":[\"" + base64("a/") + "\"]}");
      assertThat(served.get("/console/keys?prefix=%25").statusCode()).isEqualTo(400);
      assertThat(served.get(keys("b") + "&from=" + base64("a")).statusCode()).isEqualTo(400);
    }
  }

  @Test
  void userOfAClientCertificate_seesOnlyPermittedKeys() throws Exception {
    SSLContext tls = TestTls.config().sslContext();
    GatewayConfig secured =
        GatewayConfig.builder()
            .listen("127.0.0.1:0")
            .tls(new GatewayTls(() -> tls, true))
            .console()
            .build();
    try (Served served = open()) {
      Login root = Login.enable(served.channel());
      root.addUser("member", "unused"); // The certificate's common name.
      root.grant("member", "team");
      root.permit(Permission.Type.READ, "a/", "a0");
      root.put("a/b");
      root.put("secret");
      try (EtcdGateway gateway = EtcdGateway.open(served.store(), secured);
          HttpClient client = HttpClient.newBuilder().sslContext(tls).build()) {
        URI url =
            URI.create("https://localhost:" + gateway.addresses().getFirst().getPort() + keys(""));
        HttpRequest request = HttpRequest.newBuilder(url).build();
        assertThat(client.send(request, HttpResponse.BodyHandlers.ofString()).body())
            .isEqualTo("{\"nodes\":[\"" + base64("a/") + "\"]}");
      }
    }
  }

  @Test
  void users_seeOnlyPermittedData() throws Exception {
    try (Served served = open()) {
      Login root = Login.enable(served.channel());
      root.permit(Permission.Type.READ, "a/", "a0");
      root.put("a/b");
      root.put("b/secret");
      Login user = Login.of(served.channel(), "u", "p");
      assertThat(served.get("/console/").statusCode()).isEqualTo(200);
      assertThat(served.get("/console/state").body()).contains("user name is empty");
      assertThat(served.get(keys("a/")).body()).contains("user name is empty");
      assertThat(served.get(keys("b/"), "Authorization", user.token()).statusCode()).isEqualTo(403);
      assertThat(served.get(keys(""), "Authorization", user.token()).body())
          .isEqualTo("{\"nodes\":[\"" + base64("a/") + "\"]}");
      assertThat(served.get(keys("a/"), "Authorization", user.token()).body())
          .contains(base64("a/b"));
      assertThat(served.get("/console/state", "Authorization", user.token()).statusCode())
          .isEqualTo(200);
      assertThat(served.get(keys(""), "Authorization", root.token()).statusCode()).isEqualTo(200);
    }
  }
}
