package io.replistore.spring;

import static io.replistore.spring.ReplistoreAutoConfigurationTest.RUNNER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.search.Search;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.core.InMemoryStore;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsSockets;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayAuth;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.GatewayTls;
import io.replistore.gateway.shaded.etcd.AuthGrpc;
import io.replistore.gateway.shaded.etcd.AuthPb;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.grpc.ManagedChannel;
import io.replistore.gateway.shaded.grpc.netty.NettyChannelBuilder;
import io.replistore.micrometer.ReplistoreMetrics;
import io.replistore.raft.TlsConfig;
import io.replistore.spring.config.StoredPropertiesFixture;
import io.replistore.spring.internal.actuator.ClientEndpoint;
import io.replistore.spring.internal.actuator.WebOperations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.actuate.context.properties.ConfigurationPropertiesReportEndpoint;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.env.EnvironmentEndpoint;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.ConfigurationPropertiesAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

@NeedsSockets
class ClientModeTest {
  private final ReplicatedStore server = InMemoryStore.create();
  private EtcdGateway gateway;

  private void openGateway(GatewayConfig.Builder config) {
    GatewayAuth auth = GatewayAuth.DEFAULT.withPasswordRounds(10);
    // Some tests close the gateway, and expect that nothing else listens there.
    String address = "127.0.0.1:" + LoopbackPorts.free();
    gateway = EtcdGateway.open(server, config.listen(address).auth(auth).build());
  }

  @AfterEach
  void stop() {
    gateway.close();
    server.close();
  }

  private ApplicationContextRunner clientOf(GatewayConfig.Builder config) {
    openGateway(config);
    return RUNNER.withPropertyValues(
        "replistore.mode=client",
        "replistore.client.endpoints=127.0.0.1:" + gateway.addresses().get(0).getPort());
  }

  private ApplicationContextRunner client() {
    return clientOf(GatewayConfig.builder());
  }

  private static ReplicatedStore awaitReady(ApplicationContext context) {
    ReplicatedStore store = context.getBean(ReplicatedStore.class);
    store.cluster().awaitReady(Duration.ofMinutes(1));
    return store;
  }

  private static String status(ApplicationContext context, String indicator) {
    return context
        .getBean("replistore" + indicator + "HealthIndicator", HealthIndicator.class)
        .health()
        .getStatus()
        .getCode();
  }

  @Test
  void plainJob_hasMetersUntilItIsClosed() {
    client()
        .run(context -> {
          MeterRegistry meters = new SimpleMeterRegistry();
          context.getBean(ReplistoreMetrics.class).bindTo(meters);
          Search ran = meters.find("replistore.job.runs").tag("outcome", "ran");
          Schedule hourly = Schedule.every(Duration.ofHours(1));
          try (ScheduledJob job =
              context.getBean(Coordination.class).schedule("settle", hourly, run -> {})) {
            await().until(() -> ran.functionCounter().count() == 1);
          }
          await().until(() -> ran.meters().isEmpty());
        });
  }

  @Test
  void outage_endsReadinessButNotLiveness() {
    client()
        .run(context -> {
          awaitReady(context);
          assertThat(status(context, "Readiness")).isEqualTo("UP");

          gateway.close();

          await().until(() -> status(context, "Readiness").equals("OUT_OF_SERVICE"));
          assertThat(status(context, "")).isEqualTo("DEGRADED");
          assertThat(status(context, "Liveness")).isEqualTo("UP");
        });
  }

  @Test
  void withoutAServer_startsUnlessItNeedsItsConfiguration() {
    ApplicationContextRunner client =
        client()
            .withPropertyValues("replistore.request-timeout=200ms", "replistore.elections=billing");
    gateway.close();

    client.run(context -> assertThat(status(context, "Readiness")).isEqualTo("OUT_OF_SERVICE"));
    ApplicationContextRunner live = client.withPropertyValues("replistore.config.prefix=/config/");
    live.run(context ->
        assertThat(context)
            .getFailure()
            .hasStackTraceContaining("cannot read the configuration under \"/config/\""));
    live.withPropertyValues("replistore.config.fail-fast=false")
        .run(context -> assertThat(context).hasNotFailed());
  }

  @Test
  void endpoint_withUnrestrictedAccess_repairsRecipesButNotTheCluster() {
    client()
        .withPropertyValues(
            "replistore.member=worker-1",
            AdminEndpointFixture.OPERATIONS,
            "management.endpoints.web.exposure.include=replistore",
            "management.endpoint.replistore.access=UNRESTRICTED")
        .run(context -> {
          awaitReady(context);
          assertThat(context).doesNotHaveBean(WebOperations.class);
          AdminEndpointFixture.post(context, 404, "upgrade/finalize", Map.of());
          long token =
              server.coordination().lock("a/b").lock(Duration.ofMinutes(1)).token().value();
          assertThat(
                  AdminEndpointFixture.get(context, 200, "locks", Map.of())
                      .findValuesAsText("name"))
              .containsExactly("a/b");
          AdminEndpointFixture.post(
              context, 200, "locks/release", Map.of("name", "a/b", "token", token));
          assertThat(context.getBean(ClientEndpoint.class).health())
              .containsEntry("self", "worker-1")
              .containsEntry("attention", List.of())
              .containsKey("locks");
        });
  }

  @Test
  void actuator_showingAllValues_hidesThePassword() {
    client()
        .withPropertyValues("replistore.client.user=shop", "replistore.client.password=hunter2")
        .run(context -> {
          List<SanitizingFunction> functions = List.of(context.getBean(SanitizingFunction.class));
          var beans = new ConfigurationPropertiesReportEndpoint(functions, Show.ALWAYS);
          beans.setApplicationContext(context);
          var environment =
              new EnvironmentEndpoint(context.getEnvironment(), functions, Show.ALWAYS);

          for (Object report :
              List.of(
                  beans.configurationPropertiesWithPrefix("replistore"),
                  environment.environment("replistore.*"))) {
            assertThat(new ObjectMapper().writeValueAsString(report))
                .contains("shop")
                .doesNotContain("hunter2");
          }
        });
  }

  @Test
  void configprops_showsValuesAndDefaults_bySection() {
    client()
        .withConfiguration(AutoConfigurations.of(ConfigurationPropertiesAutoConfiguration.class))
        .withPropertyValues("replistore.session-ttl=20s", "replistore.elections=a,b")
        .run(context -> {
          var beans = new ConfigurationPropertiesReportEndpoint(List.of(), Show.ALWAYS);
          beans.setApplicationContext(context);
          Object report = beans.configurationPropertiesWithPrefix("replistore");

          assertThat(new ObjectMapper().writeValueAsString(report))
              .contains("\"sessionTtl\":\"PT20S\"", "\"requestTimeout\":\"PT5S\"")
              .contains("\"elections\":[\"a\",\"b\"]", "\"config\":{\"failFast\":true");
        });
  }

  /** The name that an application's own class {@code ReplistoreSettings} gets. */
  @Test
  void ownBeanNamedReplistoreSettings_isNoConflict() {
    client()
        .withBean("replistoreSettings", String.class, () -> "own")
        .run(context -> assertThat(context).hasSingleBean(ReplicatedStore.class));
  }

  @Test
  void tls_withACertificate_connects() {
    Path files = Path.of("../../store-raft/src/test/resources/tls").toAbsolutePath().normalize();
    Path certificate = files.resolve("member.pem");
    Path key = files.resolve("member.key.pem");
    Path authorities = files.resolve("ca.pem");
    TlsConfig tls = TlsConfig.pemFiles(certificate, key, authorities);

    clientOf(GatewayConfig.builder().tls(new GatewayTls(tls::sslContext, true)))
        .withPropertyValues(
            "replistore.client.tls.certificate=" + certificate,
            "replistore.client.tls.private-key=" + key,
            "replistore.client.tls.trusted-ca=" + authorities)
        .run(context -> awaitReady(context).kv().put("a", "1"));

    assertThat(server.kv().get("a").utf8()).isEqualTo("1");
  }

  @Test
  void user_logsIn() {
    ApplicationContextRunner client = client();
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(gateway.addresses().get(0)).usePlaintext().build();
    try {
      AuthGrpc.AuthBlockingStub auth = AuthGrpc.newBlockingStub(channel);
      auth.userAdd(
          AuthPb.AuthUserAddRequest.newBuilder().setName("root").setPassword("secret").build());
      auth.userGrantRole(
          AuthPb.AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
      auth.authEnable(AuthPb.AuthEnableRequest.getDefaultInstance());
    } finally {
      channel.shutdownNow();
    }

    client
        .withPropertyValues("replistore.client.user=root", "replistore.client.password=secret")
        .run(context -> awaitReady(context).kv().put("a", "1"));

    assertThat(server.kv().get("a").utf8()).isEqualTo("1");
  }

  @Test
  void roleWithoutTheHistory_startsWithTheStoredProperties() {
    server.kv().put("/app/title", "sales");
    openGateway(GatewayConfig.builder());
    ManagedChannel channel =
        NettyChannelBuilder.forAddress(gateway.addresses().get(0)).usePlaintext().build();
    try {
      AuthGrpc.AuthBlockingStub auth = AuthGrpc.newBlockingStub(channel);
      auth.roleAdd(AuthPb.AuthRoleAddRequest.newBuilder().setName("app").build());
      var read = AuthPb.AuthRoleGrantPermissionRequest.newBuilder().setName("app");
      read.setPerm(
          read.getPerm().toBuilder()
              .setKey(ByteString.copyFromUtf8("/app/"))
              .setRangeEnd(ByteString.copyFromUtf8("/app0")));
      auth.roleGrantPermission(read.build());
      for (String user : List.of("root", "app")) {
        auth.userAdd(
            AuthPb.AuthUserAddRequest.newBuilder().setName(user).setPassword("secret").build());
        auth.userGrantRole(
            AuthPb.AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole(user).build());
      }
      auth.authEnable(AuthPb.AuthEnableRequest.getDefaultInstance());
    } finally {
      channel.shutdownNow();
    }

    try (var context =
        new SpringApplicationBuilder(StoredPropertiesFixture.Starter.class)
            .web(WebApplicationType.NONE)
            .properties(
                "replistore.mode=client",
                "replistore.client.endpoints=127.0.0.1:" + gateway.addresses().get(0).getPort(),
                "replistore.client.user=app",
                "replistore.client.password=secret",
                "replistore.request-timeout=1m",
                "replistore.config.prefix=/app/")
            .run()) {
      assertThat(context.getEnvironment().getProperty("title")).isEqualTo("sales");
      assertThat(context.getBean(ReplicatedStore.class).status().alarms()).isEmpty();
    }
  }

  @Test
  void meters_showTheQueuesOfTheServer() {
    server.coordination().queue("mail").add("a");
    client()
        .run(context -> {
          MeterRegistry registry = new SimpleMeterRegistry();
          context.getBean(ReplistoreMetrics.class).bindTo(registry);
          await()
              .until(() ->
                  registry.get("replistore.queue.depth").gauges().stream()
                      .anyMatch(depth -> depth.value() == 1));
        });
  }

  @Test
  void meters_omitThoseOfAMember() {
    client()
        .run(context -> {
          ReplicatedStore store = awaitReady(context);
          MeterRegistry registry = new SimpleMeterRegistry();
          context.getBean(ReplistoreMetrics.class).bindTo(registry);
          store.kv().put("a", "1");

          assertThat(registry.get("replistore.ready").gauge().value()).isOne();
          assertThat(registry.get("replistore.revision").gauge().value()).isEqualTo(2);
          assertThat(registry.find("replistore.alarm").tag("alarm", "no_space").gauge()).isNull();
          assertThat(registry.get("replistore.certificate.remaining").meters())
              .extracting(meter -> meter.getId().getTag("use"))
              .containsOnly("client");
          await().until(() -> registry.find("replistore.requests").timer() != null);
          assertThat(registry.getMeters())
              .extracting(meter -> meter.getId().getName().substring("replistore.".length()))
              .containsOnly(
                  "alarm",
                  "certificate.remaining",
                  "changes.pending",
                  "config.unread",
                  "healthy",
                  "job.overdue",
                  "job.unrepaired",
                  "queue.claims",
                  "queue.dead.letters",
                  "queue.depth",
                  "queue.oldest.age",
                  "raft.leader.changes",
                  "raft.leader.known",
                  "raft.term",
                  "reads.waiting",
                  "ready",
                  "recipe.events",
                  "requests",
                  "requests.histogram",
                  "revision",
                  "watchers");
        });
  }
}
