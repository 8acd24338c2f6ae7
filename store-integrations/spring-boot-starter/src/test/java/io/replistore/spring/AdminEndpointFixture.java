package io.replistore.spring;

import static io.replistore.spring.ReplistoreAutoConfigurationTest.MEMORY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SharedQueue;
import java.security.Principal;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.WebOperation;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** Calls the routes as Spring Boot discovers them. The example service tests them over HTTP. */
final class AdminEndpointFixture {
  static final String OPERATIONS = "management.endpoint.replistore.admin-operations=true";
  static final String CHANGES = "management.endpoint.replistore.config-changes=true";
  static final String SHOW = "management.endpoint.replistore.show-values=";
  static final String NAME = "eu/a b%&é";
  static final Duration WAIT = Duration.ofMinutes(1);
  static final Map<String, Object> LIMITS = Map.of("prefix", "/limits/");
  static final ApplicationContextRunner EXPOSED =
      MEMORY.withPropertyValues("management.endpoints.web.exposure.include=replistore");
  static final ApplicationContextRunner ENABLED = EXPOSED.withPropertyValues(OPERATIONS);

  private AdminEndpointFixture() {}

  record Limits(int rate) {}

  record Alice() implements SecurityContext {
    @Override
    public Principal getPrincipal() {
      return () -> "alice";
    }

    @Override
    public boolean isUserInRole(String role) {
      return role.equals("OPS");
    }
  }

  static JsonNode get(ApplicationContext context, int status, String view, Map<String, ?> query) {
    Map<String, Object> arguments = new HashMap<>(query);
    arguments.put("view", view);
    return call(context, status, "replistore/{view}", arguments);
  }

  static JsonNode post(ApplicationContext context, int status, String path, Map<String, ?> body) {
    Map<String, Object> arguments = new HashMap<>(body);
    arguments.put("subject", path.split("/", 2)[0]);
    arguments.put("action", path.split("/", 2)[1]);
    return call(context, status, "replistore/{subject}/{action}", arguments);
  }

  private static JsonNode call(
      ApplicationContext context, int status, String path, Map<String, Object> arguments) {
    WebOperation route =
        ReplistoreEndpointTest.routes(context).stream()
            .filter(one -> one.getRequestPredicate().getPath().equals(path))
            .max(Comparator.comparingInt(one -> one.getRequestPredicate().getConsumes().size()))
            .orElseThrow();
    var response =
        (WebEndpointResponse<?>) route.invoke(new InvocationContext(new Alice(), arguments));
    JsonNode body = new ObjectMapper().valueToTree(response.getBody());
    assertThat(response.getStatus()).as("%s", body).isEqualTo(status);
    return body;
  }

  static String attention(ApplicationContext context) {
    return context.getBean(ReplistoreEndpoint.class).health().get("attention").toString();
  }

  static void plantDeadLetters(ApplicationContext context, int count) {
    SharedQueue queue = context.getBean(Coordination.class).queue(NAME, o -> o.deliveriesMax(1));
    try (QueueConsumer consumer = queue.consumer()) {
      for (int i = 0; i < count; i++) {
        queue.add("hunter2");
        consumer.take(WAIT).orElseThrow().release(Duration.ZERO, "cannot send hunter2");
      }
    }
  }

  static ConfigView<Limits> plantLimits(ApplicationContext context) {
    context.getBean(ReplicatedStore.class).kv().put("/limits/rate", "1");
    ConfigView<Limits> view =
        context.getBean(LiveConfigurations.class).view("/limits/", Limits.class);
    Admin admin = context.getBean(Coordination.class).admin();
    await().until(() -> !admin.history(view.prefix()).isEmpty());
    return view;
  }

  static Map<String, Object> limits(Object seen, String name, Object value) {
    return Map.of("prefix", "/limits/", "seen", seen, name, value);
  }
}
