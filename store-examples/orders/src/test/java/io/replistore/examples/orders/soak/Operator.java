package io.replistore.examples.orders.soak;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Duration;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The steps of the on-call page, over HTTP. */
record Operator(Fleet fleet, Http gateways) {
  private static final String ENDPOINT = "/actuator/replistore";

  /** From the first member, so that a view never goes back in time. */
  JsonNode view(String path) {
    return Http.OPERATOR.get(fleet.all().get(0).url(ENDPOINT + path));
  }

  private void repair(String path, Map<String, ?> body) {
    Http.OPERATOR.post(fleet.any().url(ENDPOINT + path), body);
  }

  /** Jackson writes bytes in Base64, as the gateway expects them. */
  void setFlag(String name, String value) {
    gateways.post(
        fleet.anyMember().gatewayUrl("/v3/kv/put"),
        Map.of("key", ("/flags/" + name).getBytes(UTF_8), "value", (value + "\n").getBytes(UTF_8)));
    Timeline.sleep(Duration.ofSeconds(2)); // until the views have recorded it
  }

  JsonNode flagHistory() {
    return view("/history?prefix=/flags/").required("items");
  }

  void revertLastFlag() {
    JsonNode history = flagHistory();
    repair(
        "/configurations/revert",
        Map.of(
            "prefix",
            "/flags/",
            "revision",
            history.requiredAt("/1/revision").asLong(),
            "seen",
            history.requiredAt("/0/revision").asLong()));
  }

  /** A field of the queue; 0 if it is not listed. */
  long queue(String field) {
    return view("/queues").at("/items/0/" + field).asLong(0);
  }

  void redriveAll() {
    Timeline.eventually(
        "no dead letter is left",
        () -> {
          if (queue("deadLetters") == 0) {
            return true;
          }
          repair("/dead-letters/redrive", Map.of("name", "payments", "limit", 10));
          Timeline.sleep(Duration.ofSeconds(1)); // The view may lag behind the repair.
          return false;
        });
  }

  /** The holder of the first lock whose name starts so; a missing node if there is none. */
  JsonNode holder(String lock) {
    return view("/locks?prefix=" + lock).at("/items/0/holders/0");
  }

  void release(String lock) {
    repair(
        "/locks/release", Map.of("name", lock, "token", holder(lock).required("token").asLong()));
  }

  /** Whether the instance's health shows the alarm of a worker that keeps failing. */
  boolean isBlocked(Instance instance) {
    return Http.VIEWER
        .get(instance.url("/actuator/health/replistore"))
        .requiredAt("/details/alarms")
        .toString()
        .contains("RECIPE_BLOCKED");
  }

  Instance raftLeader() {
    return fleet.named(view("").required("leader").asString());
  }

  Instance settlementLeader() {
    return fleet.named(view("/elections").requiredAt("/items/0/holders/0/instance").asString());
  }
}
