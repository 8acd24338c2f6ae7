package io.replistore.spring;

import static io.replistore.spring.ReplistoreAutoConfigurationTest.MEMORY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.internal.SensitiveFields;
import io.replistore.core.internal.recipes.job.Failures;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Principal;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.actuate.endpoint.InvocationContext;
import org.springframework.boot.actuate.endpoint.SanitizingFunction;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.WebOperation;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;

/** The routes as Spring Boot discovers them. The example service tests them over HTTP. */
class AdminEndpointTest {
  static final String OPERATIONS = "management.endpoint.replistore.admin-operations=true";
  static final String CHANGES = "management.endpoint.replistore.config-changes=true";
  private static final String SHOW = "management.endpoint.replistore.show-values=";
  private static final String NAME = "eu/a b%&é";
  private static final Duration WAIT = Duration.ofMinutes(1);
  private static final Map<String, Object> LIMITS = Map.of("prefix", "/limits/");
  private static final ApplicationContextRunner EXPOSED =
      MEMORY.withPropertyValues("management.endpoints.web.exposure.include=replistore");
  private static final ApplicationContextRunner ENABLED = EXPOSED.withPropertyValues(OPERATIONS);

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

  private static String attention(ApplicationContext context) {
    return context.getBean(ReplistoreEndpoint.class).health().get("attention").toString();
  }

  private static void plantDeadLetters(ApplicationContext context, int count) {
    SharedQueue queue = context.getBean(Coordination.class).queue(NAME, o -> o.deliveriesMax(1));
    try (QueueConsumer consumer = queue.consumer()) {
      for (int i = 0; i < count; i++) {
        queue.add("hunter2");
        consumer.take(WAIT).orElseThrow().release(Duration.ZERO, "cannot send hunter2");
      }
    }
  }

  private static ConfigView<Limits> plantLimits(ApplicationContext context) {
    context.getBean(ReplicatedStore.class).kv().put("/limits/rate", "1");
    ConfigView<Limits> view =
        context.getBean(LiveConfigurations.class).view("/limits/", Limits.class);
    Admin admin = context.getBean(Coordination.class).admin();
    await().until(() -> !admin.history(view.prefix()).isEmpty());
    return view;
  }

  @Test
  void operations_unrestrictedAccessAlone_nameTheProperty() {
    EXPOSED
        .withPropertyValues("management.endpoint.replistore.access=UNRESTRICTED")
        .run(
            context -> {
              for (String path :
                  List.of(
                      "locks/release",
                      "elections/release",
                      "jobs/rerun",
                      "jobs/dismiss",
                      "jobs/dismiss-job",
                      "dead-letters/redrive",
                      "dead-letters/discard",
                      "configurations/revert")) {
                assertThat(post(context, 403, path, Map.of()).toString()).contains(OPERATIONS);
              }
            });
  }

  @ParameterizedTest
  @CsvSource({"always", "never"})
  void locks_pagesSpanAllKinds(String show) {
    EXPOSED
        .withPropertyValues(SHOW + show)
        .run(
            context -> {
              Coordination recipes = context.getBean(Coordination.class);
              recipes.lock(NAME).lock(WAIT);
              recipes.lock("z").lock(WAIT);
              recipes.readWriteLock("a").readLock().lock(WAIT);
              for (int limit = 1; limit <= 3; limit++) {
                List<String> names = new ArrayList<>();
                String after = "";
                do {
                  JsonNode page =
                      get(context, 200, "locks", Map.of("limit", limit, "after", after));
                  assertThat(page.get("items").size()).isBetween(1, limit);
                  names.addAll(page.findValuesAsText("name"));
                  after = page.path("next").asText();
                } while (!after.isEmpty());
                assertThat(names).containsExactly(NAME, "z", "a");
              }
            });
  }

  @Test
  void release_needsTheHoldersToken() {
    ENABLED.run(
        context -> {
          long token =
              context
                  .getBean(Coordination.class)
                  .readWriteLock(NAME)
                  .writeLock()
                  .lock(WAIT)
                  .token()
                  .value();
          assertThat(
                  post(context, 409, "locks/release", Map.of("name", NAME, "token", token + 1))
                      .toString())
              .contains("local with token " + token);
          post(context, 200, "locks/release", Map.of("name", NAME, "token", token));
          post(context, 409, "locks/release", Map.of("name", NAME, "token", token));
        });
  }

  @Test
  void missedRuns_areRerunOrDismissedAsASeries() {
    ENABLED.run(
        context -> {
          Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
          List<Instant> due =
              IntStream.range(-9, 0).mapToObj(i -> now.plusSeconds(60L * i)).toList();
          String id = plantMissedRuns(context, now, due);

          assertThat(attention(context))
              .contains("MISSED; 9 missed runs, from " + due.get(0) + " to " + due.get(8));
          JsonNode shown = get(context, 200, "jobs", Map.of()).at("/items/0/failures/0");
          assertThat(shown.get("count").asInt()).isEqualTo(9);
          String first = shown.get("first").asText();
          String last = shown.get("last").asText();
          Map<String, String> series = Map.of("id", id, "first", first, "last", last);

          post(context, 400, "jobs/rerun", Map.of("id", id, "first", first));
          post(
              context,
              400,
              "jobs/rerun",
              Map.of("id", id, "due", last, "first", first, "last", last));
          post(context, 400, "jobs/dismiss", Map.of("id", id, "first", last, "last", first));
          post(context, 200, "jobs/rerun", Map.of("id", id, "due", last));
          assertThat(post(context, 200, "jobs/rerun", series).get("runs").asInt()).isEqualTo(8);
          post(context, 409, "jobs/rerun", series);
          post(context, 200, "jobs/dismiss", series);
          post(context, 409, "jobs/dismiss", series);
          assertThat(attention(context)).doesNotContain("settle");

          post(context, 400, "jobs/dismiss", Map.of("id", id, "first", first));
          post(context, 400, "jobs/dismiss", Map.of("id", id));
          post(context, 200, "jobs/dismiss-job", Map.of("id", id));
          post(context, 409, "jobs/dismiss-job", Map.of("id", id));
          assertThat(get(context, 200, "jobs", Map.of()).get("items")).isEmpty();
        });
  }

  /** {@code CtlAdminTest} checks the other column of the table. */
  @Test
  void repeatedRepairs_haveTheStatusesOfTheRunbook() throws IOException {
    List<MatchResult> rows =
        Pattern.compile("(?m)^\\| `[a-z-]+` \\| \\d \\| `([a-z/-]+)` \\| (\\d+) \\|")
            .matcher(Files.readString(Path.of("../../docs/reference/admin.md")))
            .results()
            .toList();
    assertThat(rows).hasSize(9);
    ENABLED
        .withPropertyValues(CHANGES)
        .run(
            context -> {
              plantDeadLetters(context, 3);
              plantLimits(context);
              for (MatchResult row : rows) {
                Map<String, ?> body = prepareRepair(context, row.group(1));
                post(context, 200, row.group(1), body);
                post(context, Integer.parseInt(row.group(2)), row.group(1), body);
              }
            });
  }

  private static Map<String, ?> prepareRepair(ApplicationContext context, String path) {
    long seen = get(context, 200, "values", LIMITS).get("seen").asLong();
    return switch (path) {
      case "locks/release" ->
          Map.of(
              "name",
              NAME,
              "token",
              context.getBean(Coordination.class).lock(NAME).lock(WAIT).token().value());
      case "jobs/rerun", "jobs/dismiss", "jobs/dismiss-job" -> {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        Instant due = now.minusSeconds(60);
        String id = plantMissedRuns(context, now, List.of(due));
        yield path.endsWith("-job")
            ? Map.of("id", id)
            : Map.of("id", id, "first", due.toString(), "last", due.toString());
      }
      case "dead-letters/redrive", "dead-letters/discard" ->
          Map.of(
              "name",
              NAME,
              "ids",
              get(context, 200, "dead-letters", Map.of("name", NAME)).findValue("id").asText());
      case "configurations/change" -> limits(seen, "put", "rate=2");
      case "configurations/revert" ->
          limits(
              seen,
              "revision",
              get(context, 200, "history", LIMITS).at("/items/1/revision").asLong());
      default -> Map.of("prefix", "/limits/", "seen", seen);
    };
  }

  private static String plantMissedRuns(
      ApplicationContext context, Instant now, List<Instant> due) {
    String id = JobKeys.id(false, "billing", "settle");
    JobRecord missed =
        JobRecord.first(now)
            .withNext(now.plusSeconds(3_600), now)
            .withFailures(Failures.NONE.withMissed(due, "a"));
    context
        .getBean(ReplicatedStore.class)
        .kv()
        .put(JobKeys.record(RecipeKind.JOB.keys(id), 0), missed.encode());
    return id;
  }

  @Test
  void plainJob_isInTheOverview_andHasMeters() {
    EXPOSED.run(
        context -> {
          MeterRegistry meters = new SimpleMeterRegistry();
          context.getBeansOfType(MeterBinder.class).values().forEach(all -> all.bindTo(meters));
          Schedule hourly = Schedule.every(Duration.ofHours(1));
          try (ScheduledJob job =
              context
                  .getBean(Coordination.class)
                  .schedule("drain", hourly, run -> {}, o -> o.partitions(2))) {
            Map<String, Object> overview = context.getBean(ReplistoreEndpoint.class).health();
            assertThat(overview.get("jobs").toString()).startsWith("{drain=");
            assertThat(overview.get("partitions").toString()).startsWith("{job:drain=");
            assertThat(meters.get("replistore.job.success.age").tag("name", "drain").meters())
                .hasSize(1);
          }
        });
  }

  @Test
  void deadLetters_areRemovedByIdOrByPage() {
    ENABLED.run(
        context -> {
          plantDeadLetters(context, 4);
          assertThat(attention(context)).contains("dead-letters?name=eu%2Fa+b%25%26%C3%A9");
          List<String> ids =
              get(context, 200, "dead-letters", Map.of("name", NAME)).findValuesAsText("id");
          Map<String, String> two = Map.of("name", NAME, "ids", ids.get(0) + ", " + ids.get(3));

          post(context, 400, "dead-letters/discard", Map.of("name", NAME, "limit", 1));
          post(context, 400, "dead-letters/discard", Map.of("name", NAME));
          assertThat(post(context, 200, "dead-letters/discard", two).get("discarded").asInt())
              .isEqualTo(2);
          post(context, 409, "dead-letters/discard", two);
          post(context, 200, "dead-letters/redrive", Map.of("name", NAME, "limit", 10));

          assertThat(get(context, 200, "queues", Map.of()).at("/items/0/depth").asInt())
              .isEqualTo(2);
          assertThat(attention(context)).doesNotContain("dead-letters");

          SharedQueue inner =
              context
                  .getBean(ReplicatedStore.class)
                  .namespace("t/")
                  .coordination()
                  .queue("q", o -> o.deliveriesMax(1));
          inner.add("a");
          try (QueueConsumer consumer = inner.consumer()) {
            consumer.take(WAIT).orElseThrow().release(Duration.ZERO, "declined");
          }
          assertThat(get(context, 200, "problems", Map.of()).findValuesAsText("see"))
              .contains("dead-letters?name=q&kind=fifo&namespace=t%2F");
          post(
              context,
              200,
              "dead-letters/redrive",
              Map.of("name", "q", "limit", 1, "namespace", "t/"));
          assertThat(inner.size()).isEqualTo(1);
          get(context, 400, "usage", Map.of("namespace", "t"));
        });
  }

  @Test
  void configChanges_needTheirOwnProperty() {
    ENABLED.run(
        context -> {
          for (String path : List.of("configurations/change", "configurations/erase-history")) {
            assertThat(post(context, 403, path, Map.of()).toString()).contains(CHANGES);
          }
        });
  }

  private static Map<String, Object> limits(Object seen, String name, Object value) {
    return Map.of("prefix", "/limits/", "seen", seen, name, value);
  }

  @Test
  void change_ofHundredsOfValues_isAttributed_andConditional() {
    EXPOSED
        .withPropertyValues(CHANGES, SHOW + "always")
        .run(
            context -> {
              plantLimits(context);
              String change = "configurations/change";
              String erase = "configurations/erase-history";
              long good = get(context, 200, "history", LIMITS).at("/items/0/revision").asLong();
              long seen = get(context, 200, "values", LIMITS).get("seen").asLong();
              String lines =
                  String.join(
                      "\r\n", IntStream.range(0, 500).mapToObj(i -> "v" + i + "=a=\\d,é").toList());

              post(context, 403, "locks/release", Map.of());
              get(context, 404, "values", Map.of("prefix", "/"));
              post(context, 404, erase, Map.of("prefix", "/limits", "seen", seen));
              post(context, 400, change, limits(seen, "put", ""));
              post(context, 400, change, limits(seen, "put", "rate=2\nrate"));
              assertThat(post(context, 409, change, limits(seen, "put", "rate=x")).toString())
                  .contains("rejects", "rate");
              long next =
                  post(context, 200, change, limits(seen, "put", lines)).get("revision").asLong();
              post(context, 409, change, limits(seen, "delete", "v1"));
              post(context, 409, "configurations/revert", limits(seen, "revision", good));
              post(context, 400, "configurations/revert", limits("", "revision", good));
              post(context, 409, erase, Map.of("prefix", "/limits/", "seen", seen));
              next =
                  post(context, 200, change, limits(next, "delete", "v1\nv2"))
                      .get("revision")
                      .asLong();

              assertThat(get(context, 200, "values", LIMITS).findValuesAsText("value"))
                  .hasSize(499)
                  .containsOnly("1", "a=\\d,é");
              assertThat(get(context, 200, "history", LIMITS).at("/items/0/user").asText())
                  .isEqualTo("alice");
              assertThat(
                      get(context, 200, "values", Map.of("prefix", "/limits/", "revision", good))
                          .findValuesAsText("name"))
                  .containsExactly("rate");
              next =
                  post(context, 200, "configurations/revert", limits(next, "revision", good))
                      .get("revision")
                      .asLong();
              post(context, 200, erase, Map.of("prefix", "/limits/", "seen", next));
              assertThat(get(context, 200, "history", LIMITS).get("items")).hasSize(1);
            });
  }

  @Test
  void revert_recordsThePrincipal() {
    ENABLED.run(
        context -> {
          ConfigView<Limits> view = plantLimits(context);
          long good = get(context, 200, "history", LIMITS).at("/items/0/revision").asLong();
          Map<String, Object> request = Map.of("prefix", "/limits/", "revision", good);
          view.change(edit -> edit.put("rate", "2"));

          post(context, 200, "configurations/revert", request);

          await().until(() -> view.value().rate() == 1);
          await()
              .untilAsserted(
                  () ->
                      assertThat(get(context, 200, "history", LIMITS).at("/items/0/user").asText())
                          .isEqualTo("alice"));
          post(context, 409, "configurations/revert", request);
        });
  }

  @ParameterizedTest
  @CsvSource({
    "'', '', false, false",
    "always, '', false, true",
    "always, '', true, false",
    "when-authorized, OPS, false, true",
    "when-authorized, DEV, false, false"
  })
  void values_areMaskedAsInEnv(String show, String roles, boolean sanitizes, boolean isShown) {
    SanitizingFunction function =
        data ->
            sanitizes && List.of("rate", NAME).contains(data.getKey())
                ? data.withSanitizedValue()
                : data;
    EXPOSED
        .withPropertyValues(SHOW + show, "management.endpoint.replistore.roles=" + roles)
        .withBean(SanitizingFunction.class, () -> function)
        .run(
            context -> {
              plantDeadLetters(context, 1);
              plantLimits(context).change(edit -> edit.put("rate", "2"));
              await().until(() -> get(context, 200, "history", LIMITS).findValue("after") != null);
              context.getBean(ReplicatedStore.class).kv().put("/limits/rate", "hunter2");
              await().until(() -> attention(context).contains("is rejected"));

              JsonNode letter = get(context, 200, "dead-letters", Map.of("name", NAME));
              for (JsonNode value :
                  List.of(
                      letter.findValue("value"),
                      letter.findValue("error"),
                      get(context, 200, "values", LIMITS).findValue("value"),
                      get(context, 200, "history", LIMITS).findValue("after"),
                      get(context, 200, "configurations", LIMITS).findValue("rejection"))) {
                assertThat(value.asText().equals("******")).as("%s", value).isEqualTo(!isShown);
              }
              assertThat(attention(context)).doesNotContain("hunter2");

              List<JsonNode> views = new ArrayList<>(List.of(letter));
              Stream.of("values", "history", "configurations")
                  .forEach(view -> views.add(get(context, 200, view, LIMITS)));
              if (show.isEmpty()) {
                assertThat(
                        Stream.concat(
                                SensitiveFields.VALUES.stream(), SensitiveFields.MESSAGES.stream())
                            .flatMap(
                                field ->
                                    views.stream()
                                        .flatMap(view -> view.findValuesAsText(field).stream())))
                    .containsOnly("******");
              }
            });
  }

  @Test
  void invalidRequests_sayWhatToSend() {
    ENABLED.run(
        context -> {
          assertThat(get(context, 404, "lock", Map.of()).toString()).contains("locks, elections");
          assertThat(get(context, 400, "claims", Map.of()).toString()).contains("?name=");
          assertThat(get(context, 400, "locks", Map.of("kind", "x")).toString())
              .contains("semaphore");
          get(context, 404, "claims", Map.of("name", "x"));
          get(context, 400, "usage", Map.of("name", "x"));
          get(context, 400, "locks", Map.of("after", "x/y"));
          for (String limit : List.of("0", "-1", "many", "4294967297")) {
            assertThat(get(context, 400, "jobs", Map.of("limit", limit)).toString())
                .contains("1000");
          }
          post(context, 400, "jobs/rerun", Map.of("id", "x", "due", "03:00"));
          post(context, 409, "jobs/rerun", Map.of("id", "x", "due", "2026-01-31T03:00:00Z"));
        });
  }

  @Test
  void fillingQuota_needsAttention() {
    EXPOSED
        .withPropertyValues("replistore.quota=10MB")
        .run(
            context -> {
              for (int i = 0; i < 9; i++) {
                context.getBean(ReplicatedStore.class).kv().put("/big/" + i, "x".repeat(1_000_000));
              }
              assertThat(attention(context)).contains("see=usage");
              assertThat(
                      get(context, 200, "usage", Map.of("prefix", "/big/"))
                          .at("/total/keys")
                          .asInt())
                  .isEqualTo(9);
            });
  }

  @Test
  void meters_allHaveTheClusterTag() {
    EXPOSED.run(
        context -> {
          MeterRegistry registry = new SimpleMeterRegistry();
          context.getBeansOfType(MeterBinder.class).values().forEach(one -> one.bindTo(registry));
          context.getBean(Coordination.class).lock(NAME).lock(WAIT).close();
          assertThat(registry.getMeters())
              .isNotEmpty()
              .allMatch(meter -> meter.getId().getTag("cluster") != null);
        });
  }

  @ParameterizedTest
  @CsvSource({"never, false", "when-authorized, true"})
  void keys_followShowValues_andRecipeNamesAreShown(String show, boolean isShown) {
    EXPOSED
        .withPropertyValues(SHOW + show, "replistore.elections=secret")
        .run(
            context -> {
              ReplicatedStore store = context.getBean(ReplicatedStore.class);
              store.coordination().lock("secret").lock(WAIT);
              store.coordination().queue("secret").add("x");
              store.kv().put("/secret/rate", "1");
              context.getBean(LiveConfigurations.class).view("/secret/", Limits.class);
              plantLimits(context).change(edit -> edit.put("secret", "2"));
              await().until(() -> get(context, 200, "history", LIMITS).get("items").size() > 1);
              await().until(() -> !get(context, 200, "elections", Map.of()).get("items").isEmpty());
              List<JsonNode> views = new ArrayList<>();
              for (String view : List.of("locks", "elections", "queues")) {
                assertThat(get(context, 200, view, Map.of("prefix", "se")).findValuesAsText("name"))
                    .containsExactly("secret");
              }
              store.namespace("t/").coordination().readWriteLock("inner").readLock().lock(WAIT);
              assertThat(
                      get(context, 200, "locks", Map.of("namespace", "t/"))
                          .findValuesAsText("name"))
                  .containsExactly("inner");
              for (String view : List.of("configurations", "usage")) {
                views.add(get(context, 200, view, Map.of()));
              }
              for (String view : List.of("history", "configurations", "usage")) {
                views.add(get(context, 200, view, LIMITS));
              }
              assertThat(views)
                  .allMatch(view -> view.toString().contains("secret") == isShown)
                  .allMatch(view -> view.has("maskedBy") != isShown);
            });
  }

  @Test
  void maskedKeys_areNotRevealedByCursorsOrPrefixes() {
    EXPOSED.run(
        context -> {
          for (String prefix : List.of("/order/ab/", "/order/ab-c/")) {
            var unused = context.getBean(Coordination.class).config(prefix, values -> 1);
          }
          String view = "configurations";
          assertThat(
                  get(context, 200, view, Map.of("prefix", "/order/", "limit", 1))
                      .get("next")
                      .asText())
              .isEqualTo("1");
          assertThat(get(context, 403, view, Map.of("prefix", "/order/a")).toString())
              .contains("show-values");
          get(context, 403, view, Map.of("prefix", "/order/x"));
          assertThat(
                  get(context, 200, view, Map.of("prefix", "/order/ab/"))
                      .findValuesAsText("prefix"))
              .containsExactly("/order/ab/");
          get(context, 400, view, Map.of("after", "MG9yZGVy"));
          get(context, 403, "usage", Map.of("prefix", "/tokens/9"));
        });
  }

  @Test
  void namespace_doesNotHideTheKeyFromSanitizingFunctions() {
    SanitizingFunction function =
        data -> data.getKey().startsWith("/secret/") ? data.withSanitizedValue() : data;
    EXPOSED
        .withPropertyValues(SHOW + "always")
        .withBean(SanitizingFunction.class, () -> function)
        .run(
            context -> {
              ReplicatedStore inner = context.getBean(ReplicatedStore.class).namespace("/secret");
              inner.kv().put("/db/url", "hunter2");
              var unused = inner.coordination().config("/db/", values -> values.text("url", ""));
              assertThat(
                      get(context, 200, "values", Map.of("namespace", "/secret", "prefix", "/db/"))
                          .toString())
                  .contains("******")
                  .doesNotContain("hunter2");
            });
  }
}
