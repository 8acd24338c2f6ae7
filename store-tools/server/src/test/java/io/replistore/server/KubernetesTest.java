package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.replistore.core.NeedsPrograms;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The Kubernetes API server, if it is installed, with three members instead of etcd; with {@code
 * -Poutside}.
 */
@NeedsPrograms
@Tag("third-party")
class KubernetesTest {
  private static final String NAMESPACES = "/api/v1/namespaces";

  @TempDir static Path members;
  @TempDir static Path directory;

  private static ServerCluster cluster;
  private static KubernetesApi api;

  @BeforeAll
  static void open() throws Exception {
    String program = KubernetesApi.PROGRAM;
    assumeTrue(ServerCluster.isInstalled(program), program + " is not installed");
    cluster = ServerCluster.open(members, "https", KubernetesApi.flagsOfMembers());
    api = KubernetesApi.start(directory, cluster.endpoints());
  }

  @AfterAll
  static void close() {
    if (api != null) {
      api.close();
    }
    if (cluster != null) {
      cluster.close();
    }
  }

  /** Creates a namespace, and returns the path of its objects. */
  private static String namespace(String name, String kind) {
    assertThat(api.create(NAMESPACES, object(name)).join()).isEqualTo(201);
    return NAMESPACES + "/" + name + "/" + kind;
  }

  private static String object(String name) {
    return "{\"metadata\":{\"name\":\"" + name + "\"}}";
  }

  /** All string values of {@code field} in {@code json}. */
  private static List<String> texts(String field, String json) {
    return Pattern.compile("\"" + field + "\":\"([^\"]+)\"")
        .matcher(json)
        .results()
        .map((MatchResult found) -> found.group(1))
        .toList();
  }

  private static List<String> names(int count) {
    return IntStream.range(100, 100 + count).mapToObj(i -> "o" + i).toList();
  }

  /** All names below {@code path}, in pages. */
  private static List<String> list(String path) throws Exception {
    List<String> names = new ArrayList<>();
    String next = "";
    while (true) {
      HttpResponse<String> page = api.get(path + "?limit=70&continue=" + next);
      // After a concurrent compaction, the error contains a token to continue with.
      assertThat(page.statusCode()).isIn(200, 410);
      names.addAll(texts("name", page.body()));
      List<String> more = texts("continue", page.body());
      if (more.isEmpty()) {
        return names;
      }
      next = more.get(0);
    }
  }

  @Test
  void manyObjects_areWatched_andListedInPages() throws Exception {
    String maps = namespace("many", "configmaps");
    long before = revision(api.get(maps).body());
    List<String> names = names(300);
    List<CompletableFuture<Integer>> created =
        names.stream().map(name -> api.create(maps, object(name))).toList();
    assertThat(created).allMatch(status -> status.join() == 201);
    assertThat(api.delete(maps + "/o100").statusCode()).isEqualTo(200);

    // Only after all writes, because a client that reads such a burst too slowly is disconnected.
    List<String> changes = api.watch(maps, before);
    await().until(() -> changes.size() > 300);
    assertThat(changes.subList(0, 300)).allMatch(change -> change.contains("\"ADDED\""));
    assertThat(changes.get(300)).contains("\"DELETED\"", "\"o100\"");
    assertThat(changes.stream().map(KubernetesTest::revision)).isSorted();
    assertThat(list(maps)).containsExactlyElementsOf(names.subList(1, 300));
  }

  private static long revision(String json) {
    return Long.parseLong(texts("resourceVersion", json).get(0));
  }

  @Test
  void objectThatHasChanged_isNotOverwritten() throws Exception {
    String maps = namespace("changed", "configmaps");
    api.create(maps, object("o")).join();
    String old = api.get(maps + "/o").body();
    String changed = old.replaceFirst("\\{", "{\"data\":{\"a\":\"1\"},");
    assertThat(api.put(maps + "/o", changed).statusCode()).isEqualTo(200);
    assertThat(api.put(maps + "/o", old).body()).contains("the object has been modified");
    assertThat(api.get(maps + "/o").body()).contains("\"data\":{\"a\":\"1\"}");
  }

  @Test
  void pageOfACompactedRevision_isRejected_andTheListCanContinue() throws Exception {
    String secrets = namespace("compacted", "secrets");
    for (String name : names(3)) {
      api.create(secrets, object(name)).join();
    }
    String next = texts("continue", api.get(secrets + "?limit=1").body()).get(0);
    HttpResponse<String> rejected =
        await()
            .until(
                () -> {
                  api.create(secrets, "{\"metadata\":{\"generateName\":\"p\"}}").join();
                  return api.get(secrets + "?limit=1&continue=" + next);
                },
                page -> page.statusCode() != 200);
    assertThat(rejected.statusCode()).isEqualTo(410);
    String now = texts("continue", rejected.body()).get(0);
    assertThat(texts("name", api.get(secrets + "?limit=2&continue=" + now).body()))
        .containsExactly("o101", "o102");
  }

  @Test
  void event_expiresWithItsLease() throws Exception {
    String events = namespace("events", "events");
    String event = "{\"metadata\":{\"name\":\"e\"},\"involvedObject\":{\"namespace\":\"events\"}}";
    assertThat(api.create(events, event).join()).isEqualTo(201);
    await().until(() -> api.get(events + "/e").statusCode() == 404);
  }

  @Test
  void objectsCreatedWhileMembersAreDown_areKept() throws Exception {
    String maps = namespace("away", "configmaps");
    List<String> names = names(90);
    cluster.withoutEach(away ->
        names.subList(30 * away, 30 * away + 30).forEach(name -> createWithRetry(maps, name)));
    assertThat(list(maps)).containsExactlyElementsOf(names);
    assertThat(api.get("/livez/etcd").statusCode()).isEqualTo(200);
  }

  /** Retries, because a member that stops may have created the object without responding. */
  private static void createWithRetry(String path, String name) {
    await().until(() -> api.create(path, object(name)).join(), status -> status < 500);
  }
}
