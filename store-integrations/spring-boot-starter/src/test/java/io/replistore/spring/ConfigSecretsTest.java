package io.replistore.spring;

import static io.replistore.spring.AdminEndpointFixture.get;
import static io.replistore.spring.AdminEndpointFixture.post;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.admin.Admin;
import io.replistore.api.config.ConfigReader;
import io.replistore.core.NeedsProcesses;
import io.replistore.gateway.EtcdGateway;
import io.replistore.spring.internal.actuator.StoreHealth;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;

/** A child JVM, which logs at DEBUG, prints everything that must not contain a stored secret. */
@NeedsProcesses
class ConfigSecretsTest {
  private static final String MARK = "MarkedSecret7391";

  private static final Map<String, ConfigReader<?>> READERS =
      Map.of(
          "/c/typed/", values -> values.integer("shop.rate", 0),
          "/c/parser/", values -> values.parse("shop.rate", Integer::valueOf, 0),
          "/c/own/", values -> Integer.valueOf(values.text("shop.rate", "0")),
          "/c/wrapping/",
              values -> {
                try {
                  return values.integer("shop.rate", 0);
                } catch (RuntimeException e) {
                  throw new IllegalStateException(
                      "cannot use " + values.text("shop.password", ""), e);
                }
              });

  @ConfigurationProperties("shop")
  record Shop(int rate, String password) {}

  record Settings(Shop shop) {}

  @EnableConfigurationProperties(Shop.class)
  static class Application {}

  @Test
  @Timeout(300)
  void secret_isInNoLog_meter_maskedResponse_orOtherKey(@TempDir Path directory) throws Exception {
    Path output = directory.resolve("output");
    ProcessBuilder command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-Dorg.slf4j.simpleLogger.defaultLogLevel=debug",
            Scenario.class.getName());
    command.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    Process child = command.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      assertThat(child.waitFor(4, TimeUnit.MINUTES)).isTrue();
    } finally {
      child.destroyForcibly();
    }

    String printed = Files.readString(output, ISO_8859_1);
    assertThat(child.exitValue())
        .as("%s", printed.substring(Math.max(0, printed.length() - 4_000)))
        .isZero();
    List<String> forms =
        List.of(
            MARK,
            HexFormat.of().formatHex(MARK.getBytes(UTF_8)),
            // One of these is in the Base64 of any text that contains the mark.
            base64(MARK.substring(0, 12)),
            base64(MARK.substring(1, 13)),
            base64(MARK.substring(2, 14)));
    assertThat(printed.lines().filter(line -> forms.stream().anyMatch(line::contains))).isEmpty();
    assertThat(printed)
        .contains("DEBUG", "admin operation failed", "reason=shop.rate cannot be read");
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  record Scenario(ApplicationContext context, ReplicatedStore store, HttpClient http) {
    public static void main(String[] args) {
      ReplistoreAutoConfigurationTest.MEMORY
          .withUserConfiguration(Application.class)
          .withPropertyValues(
              AdminEndpointFixture.CHANGES,
              "management.endpoints.web.exposure.include=replistore",
              "replistore.config.prefix=/c/source/",
              "replistore.gateway.listen=127.0.0.1:0",
              "replistore.gateway.console-config-changes=true")
          .run(context ->
              new Scenario(
                      context,
                      context.getBean(ReplicatedStore.class),
                      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build())
                  .run());
    }

    private void run() throws Exception {
      SimpleMeterRegistry meters = new SimpleMeterRegistry();
      context.getBeansOfType(MeterBinder.class).values().forEach(one -> one.bindTo(meters));
      READERS.forEach((prefix, reader) -> store.coordination().config(prefix, reader));
      context.getBean(LiveConfigurations.class).view("/c/bean/", Settings.class);
      store.kv().put("/c/tenant/flags/shop.rate", MARK);
      store
          .namespace(Bytes.utf8("/c/tenant"))
          .coordination()
          .config("/flags/", READERS.get("/c/own/"));
      List<String> prefixes = new ArrayList<>(List.of("/c/bean/", "/c/source/"));
      prefixes.addAll(READERS.keySet());
      for (String prefix : prefixes) {
        provokeErrors(prefix);
      }
      System.out.println(meters.getMetersAsString());
      for (long i = store.status().revision().value(); i > 0; i--) {
        Revision revision = Revision.of(i);
        store
            .kv()
            .range(KeyRange.all(), o -> o.atRevision(revision))
            .keyValues()
            .forEach(one -> {
              boolean isProtected =
                  one.key().utf8().matches("(?s)/c/.*|/coordination-history/config/%2Fc%2F.*");
              System.out.println(one.key().utf8() + "=" + (isProtected ? "" : one.value().utf8()));
            });
      }
    }

    private void provokeErrors(String prefix) throws Exception {
      Admin admin = store.coordination().admin();
      Revision stale = admin.values(prefix).revision();
      Revision good =
          admin.change(
              prefix, stale, edit -> edit.put("shop.password", MARK).put("shop.pasword", MARK));
      String query = "?prefix=" + base64(prefix) + "&seen=";
      change(409, prefix, stale, "other=" + MARK);
      change(409, prefix, good, "shop.rate=" + MARK);
      change(400, prefix, good, MARK);
      change(400, prefix, good, "other=" + MARK + (char) 0xd800);
      change(400, prefix, good, "other=" + MARK.repeat(150_000));
      gateway(409, "/console/change" + query + stale, "{'other': '@'}");
      for (String body :
          List.of(
              "{'shop.rate': '@'}",
              "{'a': @}",
              "{'a': ['@']}",
              "{'@",
              "{'': '@'}",
              "{'a': '@\\ud800'}")) {
        gateway(400, "/console/change" + query + good, body);
      }
      printViews(prefix, good);

      gateway(
          200,
          "/v3/kv/put",
          "{'key': '%s', 'value': '%s'}".formatted(base64(prefix + "shop.rate"), base64(MARK)));
      await()
          .until(() -> store.monitoring().rejectedConfigurations().containsKey(Bytes.utf8(prefix)));
      Revision bad = admin.history(prefix).get(0).revision();
      printViews(prefix, good);
      Revision repaired = admin.revert(prefix, good, bad);
      gateway(400, "/console/revert" + query + repaired + "&revision=" + bad, "");
      System.out.println(
          post(
              context,
              409,
              "configurations/revert",
              Map.of("prefix", prefix, "revision", bad.value(), "seen", repaired.value())));
      gateway(200, "/console/erase-history" + query + repaired, "");

      store.kv().put(prefix, "password: " + MARK);
      store
          .kv()
          .put(Bytes.utf8(prefix + "shop.rate"), Bytes.utf8(MARK).concat(Bytes.of((byte) 0xff)));
      await()
          .until(() -> store.monitoring().rejectedConfigurations().containsKey(Bytes.utf8(prefix)));
      printViews(prefix, admin.history(prefix).get(0).revision());
    }

    private void printViews(String prefix, Revision version) throws Exception {
      System.out.println(context.getBean(ReplistoreEndpoint.class).health());
      System.out.println(StoreHealth.overall(store).details());
      String query = "?prefix=" + base64(prefix);
      for (String view : List.of("configurations", "history", "values", "usage")) {
        System.out.println(get(context, 200, view, Map.of("prefix", prefix)));
        gateway(200, "/console/" + view + query, "");
      }
      System.out.println(
          get(context, 200, "values", Map.of("prefix", prefix, "revision", version.value())));
      gateway(200, "/console/values" + query + "&revision=" + version, "");
      for (String path : List.of("/console/application", "/console/state", "/health", "/metrics")) {
        gateway(200, path, "");
      }
    }

    private void change(int status, String prefix, Revision seen, String put) {
      System.out.println(
          post(
              context,
              status,
              "configurations/change",
              Map.of("prefix", prefix, "seen", seen.value(), "put", put)));
    }

    /** In the body, {@code @} stands for the mark. */
    private void gateway(int status, String path, String body) throws Exception {
      URI uri = URI.create(context.getBean(EtcdGateway.class).clientUrls().get(0) + path);
      HttpRequest request =
          HttpRequest.newBuilder(uri)
              .header("Replistore-Console", "1")
              .POST(HttpRequest.BodyPublishers.ofString(body.replace('\'', '"').replace("@", MARK)))
              .build();
      HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
      System.out.println(response.body());
      assertThat(response.statusCode()).as(path).isEqualTo(status);
    }
  }
}
