package io.replistore.spring;

import static io.replistore.spring.ReplistoreAutoConfigurationTest.MEMORY;
import static io.replistore.spring.ReplistoreAutoConfigurationTest.RUNNER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.HeldLock;
import io.replistore.core.InMemoryStore;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.NeedsSockets;
import io.replistore.core.PreviousRelease;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.raft.RaftStore;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.spring.internal.actuator.MembershipOperations;
import io.replistore.spring.internal.actuator.StoreHealth;
import io.replistore.spring.internal.actuator.WebOperations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.OperationType;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.invoke.convert.ConversionServiceParameterValueMapper;
import org.springframework.boot.actuate.endpoint.web.EndpointMediaTypes;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.WebOperation;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;
import org.springframework.boot.actuate.endpoint.web.annotation.WebEndpointDiscoverer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

@NeedsSockets
class ReplistoreEndpointTest {
  private static final String EXPOSED = "management.endpoints.web.exposure.include=replistore";
  private static final String UNRESTRICTED = "management.endpoint.replistore.access=UNRESTRICTED";
  private static final ApplicationContextRunner ENDPOINT = MEMORY.withPropertyValues(EXPOSED);

  @TempDir Path directory;

  record Limits(int rate) {}

  @Test
  void read_showsLeadersLockHoldersAndRejectedConfigurations() {
    ENDPOINT
        .withPropertyValues("replistore.elections=billing")
        .run(context -> {
          ReplicatedStore store = context.getBean(ReplicatedStore.class);
          ReplistoreEndpoint endpoint = context.getBean(ReplistoreEndpoint.class);
          HeldLock lock = store.coordination().lock("jobs/1%").lock(Duration.ofMinutes(1));
          store.kv().put("/limits/rate", "1");
          context.getBean(LiveConfigurations.class).view("/limits/", Limits.class);
          store.kv().put("/limits/rate", "fast");

          await()
              .untilAsserted(() -> {
                assertThat(endpoint.health().get("elections"))
                    .extracting("billing.leader")
                    .isEqualTo("local");
                assertThat(endpoint.health().get("rejectedConfigurations"))
                    .asInstanceOf(MAP)
                    .containsOnlyKeys("/limits/");
              });
          assertThat(endpoint.health().get("locks"))
              .asInstanceOf(MAP)
              .extractingByKey("jobs/1%", MAP)
              .containsEntry("holder", "local")
              .containsEntry("token", lock.token().value());
          lock.close();
          assertThat(endpoint.health().get("locks")).asInstanceOf(MAP).isEmpty();
        });
  }

  @Test
  void transfer_unknownOrMalformedMember_isABadRequest() {
    ENDPOINT.run(context -> {
      for (String name : List.of("nobody", "no body")) {
        assertThatThrownBy(() -> context.getBean(ReplistoreEndpoint.class).transfer(name))
            .isInstanceOf(InvalidEndpointRequestException.class)
            .hasMessageContaining(name);
      }
    });
  }

  /** The HTTP operations, as Spring Boot discovers them. */
  static List<WebOperation> routes(ApplicationContext context) {
    return new WebEndpointDiscoverer(
            context,
            new ConversionServiceParameterValueMapper(),
            EndpointMediaTypes.DEFAULT,
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of())
        .getEndpoints().stream().flatMap(endpoint -> endpoint.getOperations().stream()).toList();
  }

  private static WebEndpointResponse<?> post(
      ApplicationContext context, String path, Map<String, Object> arguments) {
    List<WebOperation> matching =
        routes(context).stream()
            .filter(route -> route.getType() == OperationType.WRITE)
            .filter(route -> route.getRequestPredicate().getPath().equals(path))
            .filter(route ->
                route.getRequestPredicate().getConsumes().isEmpty()
                    == arguments.containsKey("action"))
            .toList();
    assertThat(matching).hasSize(1);
    return (WebEndpointResponse<?>)
        matching.get(0).invoke(new InvocationContext(SecurityContext.NONE, arguments));
  }

  private static void assertBadRequest(WebEndpointResponse<?> response, String reason) {
    assertThat(response.getStatus()).isEqualTo(400);
    assertThat((Object) response.getBody())
        .asInstanceOf(MAP)
        .containsOnlyKeys("error")
        .extractingByKey("error")
        .asString()
        .contains(reason);
  }

  @Test
  void post_invalidTransfer_returnsTheReason() {
    for (ApplicationContextRunner runner :
        List.of(ENDPOINT, ENDPOINT.withPropertyValues(UNRESTRICTED))) {
      runner.run(context -> {
        assertBadRequest(post(context, "replistore", Map.of("leader", "nope")), "nope");
        assertBadRequest(post(context, "replistore", Map.of()), "\"leader\"");

        var done = post(context, "replistore", Map.of("leader", "local"));
        assertThat(done.getStatus()).isEqualTo(200);
        assertThat((Object) done.getBody()).asInstanceOf(MAP).containsEntry("leader", "local");
      });
    }
  }

  @Test
  void post_memberWithoutAddress_returnsTheReason() {
    ENDPOINT
        .withPropertyValues(UNRESTRICTED)
        .run(context ->
            assertBadRequest(
                post(context, "replistore/{member}", Map.of("member", "b")), "\"address\""));
  }

  @EndpointWebExtension(endpoint = ReplistoreEndpoint.class)
  static class OwnExtension {}

  @Test
  void webOperations_applicationHasItsOwnExtension_backOff() {
    ENDPOINT
        .withBean(OwnExtension.class)
        .run(context -> {
          assertThat(context).doesNotHaveBean(WebOperations.class);
          assertThat(routes(context)).hasSize(2);
        });
  }

  @Test
  void membership_accessNotGranted_hasNoRoutes() {
    ENDPOINT.run(context ->
        assertThat(context)
            .hasSingleBean(ReplistoreEndpoint.class)
            .doesNotHaveBean(MembershipOperations.class));
  }

  @Test
  void membership_accessGranted_addsAndRemoves() {
    List<String> at = LoopbackPorts.free(2).stream().map(port -> "127.0.0.1:" + port).toList();
    RaftStoreConfig joining =
        RaftStoreConfig.builder()
            .clusterName("application")
            .self("b", at.get(1))
            .join("a=" + at.get(0))
            .dataDirectory(directory.resolve("b"))
            .build();
    RUNNER
        .withPropertyValues(
            EXPOSED,
            UNRESTRICTED,
            "replistore.member=a",
            "replistore.peers.a=" + at.get(0),
            "replistore.request-timeout=1m",
            "replistore.data-directory=" + directory.resolve("a"))
        .run(context -> {
          MembershipOperations members = context.getBean(MembershipOperations.class);
          ReplicatedStore store = context.getBean(ReplicatedStore.class);
          try (ReplicatedStore second = RaftStore.open(joining)) {
            assertThat(members.add("b", "nowhere").getStatus()).isEqualTo(400);
            assertThat(members.remove("c").getStatus()).isEqualTo(400);
            assertThat(members.remove("a").getStatus()).isEqualTo(409);

            String name = second.cluster().self().name();
            await().until(() -> members.add(name, at.get(1)).getStatus() == 200);
            assertThat(store.cluster().members()).hasSize(2);
            await().until(() -> members.remove(name).getStatus() == 200);
            assertThat(store.cluster().members()).hasSize(1);
          }
        });
  }

  @Test
  void healthIndicators_followTheDefaultUnlessSetThemselves() {
    ApplicationContextRunner off =
        MEMORY.withPropertyValues("management.health.defaults.enabled=false");
    off.run(context -> assertThat(context).doesNotHaveBean("replistoreHealthIndicator"));
    off.withPropertyValues("management.health.replistore.enabled=true")
        .run(context -> assertThat(context).hasBean("replistoreHealthIndicator"));
  }

  @Test
  void finalizeUpgrade_accessGranted_endsTheRollbackWindow() {
    ENDPOINT
        .withBean(
            ReplicatedStore.class, () -> PreviousRelease.withRollbackWindow(InMemoryStore.create()))
        .withPropertyValues(UNRESTRICTED)
        .run(context -> {
          ReplicatedStore store = context.getBean(ReplicatedStore.class);
          ReplistoreEndpoint endpoint = context.getBean(ReplistoreEndpoint.class);
          String path = "replistore/{subject}/{action}";
          assertThat(endpoint.health()).containsKey("rollbackWindow");

          assertThat(
                  post(context, path, Map.of("subject", "upgrade", "action", "undo")).getStatus())
              .isEqualTo(404);
          assertThat(StoreHealth.overall(store).details()).containsKey("rollbackWindow");
          assertThat(
                  post(context, path, Map.of("subject", "upgrade", "action", "finalize"))
                      .getStatus())
              .isEqualTo(200);
          assertThat(endpoint.health()).doesNotContainKey("rollbackWindow");
          AdminEndpointFixture.post(context, 200, "upgrade/finalize", Map.of());
        });
  }

  @Test
  void read_wrappedCoordination_showsLocksAndElections() {
    ReplicatedStore real = InMemoryStore.create();
    Coordination recipes =
        Proxies.of(
            Coordination.class,
            real.coordination(),
            (method, args) -> Proxies.call(real.coordination(), method, args));
    ReplicatedStore wrapped =
        Proxies.of(
            ReplicatedStore.class,
            real,
            (method, args) ->
                method.getName().equals("coordination")
                    ? recipes
                    : Proxies.call(real, method, args));
    ENDPOINT
        .withBean(ReplicatedStore.class, () -> wrapped)
        .withPropertyValues("replistore.elections=billing")
        .run(context -> {
          ReplistoreEndpoint endpoint = context.getBean(ReplistoreEndpoint.class);
          HeldLock lock = recipes.lock("jobs/1%").lock(Duration.ofMinutes(1));
          assertThat(endpoint.health())
              .doesNotContainKey("error")
              .extractingByKey("locks", MAP)
              .extractingByKey("jobs/1%", MAP)
              .containsEntry("holder", "local")
              .containsEntry("token", lock.token().value());
          await()
              .untilAsserted(() ->
                  assertThat(endpoint.health().get("elections"))
                      .extracting("billing.leader")
                      .isEqualTo("local"));
          AdminEndpointFixture.get(context, 200, "queues", Map.of());
          SimpleMeterRegistry registry = new SimpleMeterRegistry();
          context.getBeansOfType(MeterBinder.class).values().forEach(one -> one.bindTo(registry));
          assertThat(registry.getMetersAsString()).contains("replistore");
        });
  }
}
