package io.replistore.spring;

import static io.replistore.spring.AdminEndpointFixture.CHANGES;
import static io.replistore.spring.AdminEndpointFixture.ENABLED;
import static io.replistore.spring.AdminEndpointFixture.EXPOSED;
import static io.replistore.spring.AdminEndpointFixture.LIMITS;
import static io.replistore.spring.AdminEndpointFixture.NAME;
import static io.replistore.spring.AdminEndpointFixture.OPERATIONS;
import static io.replistore.spring.AdminEndpointFixture.WAIT;
import static io.replistore.spring.AdminEndpointFixture.attention;
import static io.replistore.spring.AdminEndpointFixture.get;
import static io.replistore.spring.AdminEndpointFixture.limits;
import static io.replistore.spring.AdminEndpointFixture.plantDeadLetters;
import static io.replistore.spring.AdminEndpointFixture.plantLimits;
import static io.replistore.spring.AdminEndpointFixture.post;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.core.internal.recipes.job.Failures;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationContext;

/** The operations that repair locks, jobs and queues, and the property that enables them. */
class AdminEndpointRepairsTest {
  @Test
  void operations_unrestrictedAccessAlone_nameTheProperty() {
    EXPOSED
        .withPropertyValues("management.endpoint.replistore.access=UNRESTRICTED")
        .run(context -> {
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

  @Test
  void release_needsTheHoldersToken() {
    ENABLED.run(context -> {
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
    ENABLED.run(context -> {
      Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
      List<Instant> due = IntStream.range(-9, 0).mapToObj(i -> now.plusSeconds(60L * i)).toList();
      String id = plantMissedRuns(context, now, due);

      assertThat(attention(context))
          .contains("MISSED; 9 missed runs, from " + due.get(0) + " to " + due.get(8));
      JsonNode shown = get(context, 200, "jobs", Map.of()).at("/items/0/failures/0");
      assertThat(shown.get("count").asInt()).isEqualTo(9);
      String first = shown.get("first").asText();
      String last = shown.get("last").asText();
      Map<String, String> series = Map.of("id", id, "first", first, "last", last);

      post(context, 400, "jobs/rerun", Map.of("id", id, "first", first));
      post(context, 400, "jobs/rerun", Map.of("id", id, "due", last, "first", first, "last", last));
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
        .run(context -> {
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
  void deadLetters_areRemovedByIdOrByPage() {
    ENABLED.run(context -> {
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

      assertThat(get(context, 200, "queues", Map.of()).at("/items/0/depth").asInt()).isEqualTo(2);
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
          context, 200, "dead-letters/redrive", Map.of("name", "q", "limit", 1, "namespace", "t/"));
      assertThat(inner.size()).isEqualTo(1);
      get(context, 400, "usage", Map.of("namespace", "t"));
    });
  }
}
