package io.replistore.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.LocalHealth;
import io.replistore.api.cluster.StoreStatus;
import io.replistore.api.error.MemoryExhaustedException;
import io.replistore.api.watch.Watches;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.recipes.view.RangeView;
import io.replistore.core.testing.TestStore;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.net.Socket;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** JSON, health and metrics on the gRPC port. */
class HttpTest {
  @Test
  void json_putAndRange_asInEtcd() throws Exception {
    try (Served served = Served.open()) {
      assertThat(served.post("/v3/kv/put", "{\"key\":\"Zm9v\",\"value\":\"YmFy\"}").body())
          .contains("\"revision\":\"2\"");
      assertThat(served.post("/v3beta/kv/range", "{\"key\":\"Zm9v\",\"unknown\":1}").body())
          .contains("\"kvs\":[{\"key\":\"Zm9v\",\"create_revision\":\"2\"", "\"count\":\"1\"");
      served.put("foo", "over gRPC");
      assertThat(served.store().kv().get("foo").utf8()).isEqualTo("over gRPC");
    }
  }

  @Test
  void json_invalidRequest_reportsTheError() throws Exception {
    try (Served served = Served.open()) {
      HttpResponse<String> rejected = served.post("/v3/kv/range", "{}");
      assertThat(rejected.statusCode()).isEqualTo(400);
      assertThat(rejected.body())
          .contains(
              "\"error\":\"etcdserver: key is not provided\"",
              "\"message\":\"etcdserver: key is not provided\"",
              "\"code\":3");
      assertThat(served.post("/v3/kv/range", "{\"key\"").statusCode()).isEqualTo(400);
      assertThat(served.post("/v3/nothing", "{}").statusCode()).isEqualTo(404);
      assertThat(served.get("/v3/lease/grant").statusCode()).isEqualTo(501);
    }
  }

  @Test
  void json_watch_aLineForEachResponse_endsWithTheClient() throws Exception {
    try (Served served = Served.open()) {
      long before = served.store().metrics().watchers();
      HttpRequest request =
          HttpRequest.newBuilder(served.url("/v3/watch"))
              .POST(HttpRequest.BodyPublishers.ofString("{\"create_request\":{\"key\":\"Zm9v\"}}"))
              .build();
      HttpResponse<InputStream> stream =
          HttpClient.newHttpClient().send(request, BodyHandlers.ofInputStream());
      try (BufferedReader lines =
          new BufferedReader(new InputStreamReader(stream.body(), StandardCharsets.UTF_8))) {
        assertThat(lines.readLine()).startsWith("{\"result\":").contains("\"created\":true");
        served.put("foo", "bar");
        assertThat(lines.readLine()).contains("\"events\":[{\"kv\":{\"key\":\"Zm9v\"");
      }
      await().until(() -> served.store().metrics().watchers() == before);
    }
  }

  @Test
  void json_severalRequestsInTheBodyOfAStream_eachIsHandled() throws Exception {
    try (Served served = Served.open()) {
      served.post("/v3/lease/grant", "{\"ID\":1,\"TTL\":600}");
      served.post("/v3/lease/grant", "{\"ID\":2,\"TTL\":600}");
      HttpResponse<String> renewed = served.post("/v3/lease/keepalive", "{\"ID\":1}\n{\"ID\":2}\n");
      assertThat(renewed.body().lines())
          .hasSize(2)
          .anyMatch(line -> line.contains("\"ID\":\"1\",\"TTL\":\"600\""))
          .anyMatch(line -> line.contains("\"ID\":\"2\",\"TTL\":\"600\""));

      assertThat(served.post("/v3/lease/keepalive", "{\"ID\":1}{\"ID\"").body())
          .contains("not valid JSON");
      // A snapshot call has only one request.
      assertThat(served.post("/v3/maintenance/snapshot", "{}{}").statusCode()).isEqualTo(200);
    }
  }

  @Test
  void json_atTheCallLimit_nextCallWaitsUntilOneCompletes() throws Exception {
    GatewayLimits limits = GatewayLimits.DEFAULT.withConnectionCallsMax(1);
    try (Served served = Served.open(options -> options.limits(limits))) {
      HttpClient client = HttpClient.newHttpClient();
      HttpRequest watch =
          HttpRequest.newBuilder(served.url("/v3/watch"))
              .POST(HttpRequest.BodyPublishers.ofString("{\"create_request\":{\"key\":\"Zm9v\"}}"))
              .build();
      CompletableFuture<HttpResponse<String>> range;
      CompletableFuture<HttpResponse<String>> wrong;
      try (InputStream stream = client.send(watch, BodyHandlers.ofInputStream()).body()) {
        assertThat(stream.read()).isEqualTo('{');
        range = send(client, served, "{\"key\":\"Zm9v\"}");
        wrong = send(client, served, "{");
        // Pages do not count as calls, and gRPC clients have their own connections.
        assertThat(served.get("/health").statusCode()).isEqualTo(200);
        served.put("foo", "bar");
        assertThat(range).isNotDone();
      }
      assertThat(range.get().body()).contains("\"count\":\"1\"");
      assertThat(wrong.get().statusCode()).isEqualTo(400);
    }
  }

  private static CompletableFuture<HttpResponse<String>> send(
      HttpClient client, Served served, String range) {
    HttpRequest request =
        HttpRequest.newBuilder(served.url("/v3/kv/range"))
            .POST(HttpRequest.BodyPublishers.ofString(range))
            .build();
    return client.sendAsync(request, BodyHandlers.ofString());
  }

  @Test
  void json_streamThatIsRejected_getsAResponseLikeAnyOtherCall() throws Exception {
    try (Served served = Served.open()) {
      // More than the buffers hold between the gateway and a client that does not read.
      Random random = new Random(1);
      for (int i = 0; i < 32; i++) {
        byte[] value = new byte[1 << 20];
        random.nextBytes(value);
        served.store().kv().put(Bytes.utf8("k" + i), Bytes.of(value), o -> o);
      }
      HttpClient client = HttpClient.newHttpClient();
      HttpRequest snapshot =
          HttpRequest.newBuilder(served.url("/v3/maintenance/snapshot"))
              .POST(HttpRequest.BodyPublishers.ofString("{}"))
              .build();
      try (InputStream first = client.send(snapshot, BodyHandlers.ofInputStream()).body();
          InputStream second = client.send(snapshot, BodyHandlers.ofInputStream()).body()) {
        assertThat(first.read()).isEqualTo('{');
        assertThat(second.read()).isEqualTo('{');
        HttpResponse<String> third = client.send(snapshot, BodyHandlers.ofString());
        assertThat(third.statusCode()).isEqualTo(429);
        assertThat(third.body()).contains("too many requests");
      }
    }
  }

  @Test
  @NeedsSockets
  void json_largeResponseNotRead_othersAreRejected_untilTheClientIsGone() throws Exception {
    GatewayLimits limits = GatewayLimits.DEFAULT.withResponseBytesMax(8 << 20);
    try (Served served = Served.open(options -> options.limits(limits))) {
      // More than the buffers hold between the gateway and a client that does not read.
      for (int i = 0; i < 20; i++) {
        served.store().kv().put(Bytes.utf8("k" + i), Bytes.of(new byte[1 << 20]), o -> o);
      }
      String all = "{\"key\":\"aw==\",\"range_end\":\"bA==\"}";
      HttpRequest range =
          HttpRequest.newBuilder(served.url("/v3/kv/range"))
              .POST(HttpRequest.BodyPublishers.ofString(all))
              .build();
      try (InputStream lazy =
          HttpClient.newHttpClient().send(range, BodyHandlers.ofInputStream()).body()) {
        assertThat(lazy.read()).isEqualTo('{');
        assertThat(served.post("/v3/kv/range", all).statusCode()).isEqualTo(429);
      }
      await().until(() -> served.post("/v3/kv/range", all).statusCode() == 200);
    }
  }

  @Test
  void pages_healthVersionAndMetrics() throws Exception {
    try (Served served = Served.open()) {
      assertThat(served.get("/health").body()).isEqualTo("{\"health\":\"true\",\"reason\":\"\"}");
      assertThat(served.get("/version").body()).contains("\"etcdserver\":\"3.7.0\"");
      assertThat(served.get("/readyz").body()).isEqualTo("ok\n");
      assertThat(served.get("/readyz?verbose").body()).contains("[+]linearizable_read ok\n");
      assertThat(served.get("/readyz?verbose&exclude=linearizable_read").body())
          .isEqualTo("[+]data_corruption ok\n[+]serializable_read ok\n[+]non_learner ok\nok\n");
      assertThat(served.get("/readyz/serializable_read").body()).isEqualTo("ok\n");
      assertThat(served.get("/readyz/nothing").statusCode()).isEqualTo(404);
      served.put("foo", "bar");
      assertThat(served.get("/metrics").body())
          .contains("etcd_server_has_leader 1\n")
          .contains("etcd_debugging_mvcc_current_revision 2\n");
      served.store().close();
      assertThat(served.get("/health").statusCode()).isEqualTo(503);
      assertThat(served.get("/livez").statusCode()).isEqualTo(503);
    }
  }

  @Test
  void health_noMemoryToReadTheUsers_failsUntilMemoryIsAvailable() throws Exception {
    List<RangeView> views = new CopyOnWriteArrayList<>();
    AtomicBoolean hasMemory = new AtomicBoolean(true);
    UnaryOperator<Object> ifThereIsMemory =
        view -> {
          if (!hasMemory.get()) {
            throw new OutOfMemoryError("test");
          }
          views.add((RangeView) view);
          return view;
        };
    ReplicatedStore store =
        with(
            ReplicatedStore.class,
            InMemoryStore.create(),
            "watch",
            watches -> with(Watches.class, watches, "view", ifThereIsMemory));
    try (Served served = Served.open(store, options -> options)) {
      hasMemory.set(false);
      views.get(0).end(new MemoryExhaustedException("test", null));
      await().until(() -> served.get("/health").statusCode() == 503);
      assertThat(served.get("/readyz").body()).contains("[-]linearizable_read failed: test");
      assertThat(served.get("/livez").statusCode()).isEqualTo(200);

      hasMemory.set(true);
      await().until(() -> served.get("/readyz").statusCode() == 200);
      served.put("a", "1");
    }
  }

  @Test
  void health_memberIsNotReady_failsWithTheReason() throws Exception {
    LocalHealth stalled = new LocalHealth("STALLED", false, false, "no progress");
    ReplicatedStore store =
        with(
            ReplicatedStore.class,
            InMemoryStore.create(),
            "cluster",
            cluster -> with(Cluster.class, cluster, "localHealth", real -> stalled));
    try (Served served = Served.open(store, options -> options)) {
      assertThat(served.get("/health").body()).contains("\"false\"", "STALLED: no progress");
      assertThat(served.get("/readyz").body()).contains("failed: STALLED: no progress");
      assertThat(served.get("/readyz?exclude=linearizable_read").statusCode()).isEqualTo(200);
      assertThat(served.get("/livez").statusCode()).isEqualTo(200);
    }
  }

  @Test
  void probes_recipeIsBlockedInAnOutage_omitItsCause() throws Exception {
    try (TestStore test = TestStore.open();
        Served served = Served.open(test.store(), options -> options)) {
      Cluster cluster = test.store().cluster();
      var _ =
          test.store()
              .coordination()
              .election("planner")
              .worker(_ -> {
                throw new IllegalStateException("hunter2");
              });
      await()
          .until(() -> {
            test.clock().advance(Duration.ofSeconds(1));
            return cluster.localHealth().reason().contains("hunter2");
          });

      test.loseQuorum();
      await()
          .until(() -> {
            test.clock().advance(Duration.ofSeconds(1));
            return !cluster.isReady();
          });

      assertThat(test.store().status().alarms()).contains(Alarm.RECIPE_BLOCKED);
      assertThat(served.get("/readyz").body()).contains("NO_QUORUM").doesNotContain("hunter2");
    }
  }

  @Test
  void health_corruptAlarm_fails_butTheMemberIsAlive() throws Exception {
    ReplicatedStore store =
        with(
            ReplicatedStore.class,
            InMemoryStore.create(),
            "status",
            status -> withAlarm((StoreStatus) status, Alarm.CORRUPT));
    try (Served served = Served.open(store, options -> options)) {
      HttpResponse<String> health = served.get("/health");
      assertThat(health.statusCode()).isEqualTo(503);
      assertThat(health.body()).isEqualTo("{\"health\":\"false\",\"reason\":\"ALARM CORRUPT\"}");
      assertThat(served.get("/health?exclude=NOSPACE").statusCode()).isEqualTo(503);
      assertThat(served.get("/health?exclude=CORRUPT").statusCode()).isEqualTo(200);
      assertThat(served.get("/livez").statusCode()).isEqualTo(200);
    }
  }

  private static StoreStatus withAlarm(StoreStatus status, Alarm alarm) {
    return new StoreStatus(
        status.member(),
        status.role(),
        status.leader(),
        status.term(),
        status.revision(),
        status.compactRevision(),
        status.appliedIndex(),
        status.liveBytes(),
        status.quotaBytes(),
        status.storageBytes(),
        Set.of(alarm),
        status.failure());
  }

  /** A proxy of {@code target} that applies {@code change} to the result of {@code method}. */
  private static <T> T with(
      Class<T> type, Object target, String method, UnaryOperator<Object> change) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, called, arguments) -> {
              Object response = called.invoke(target, arguments);
              return called.getName().equals(method) ? change.apply(response) : response;
            }));
  }

  /** A browser may send the cookies of every other service on this host. */
  @Test
  void longHeaders_areAccepted() throws Exception {
    try (Served served = Served.open()) {
      String much = "x".repeat(100_000);
      assertThat(served.get("/version", "Cookie", much).statusCode()).isEqualTo(200);
      assertThat(served.get("/version?" + much).statusCode()).isEqualTo(200);
    }
  }

  @Test
  void unreadableHeaders_areRejected_andTheConnectionIsClosed() throws Exception {
    // Exactly one byte too many, because a client that is still sending may lose the response.
    String tooLong = "x".repeat((128 << 10) + 1);
    String line = "GET /version HTTP/1.1\r\n";
    try (Served served = Served.open()) {
      assertThat(response(served, tooLong)).startsWith("HTTP/1.1 414 ");
      assertThat(response(served, line + tooLong)).startsWith("HTTP/1.1 431 ");
      assertThat(response(served, line + "Content-Length: x\r\n\r\n")).startsWith("HTTP/1.1 400 ");
    }
  }

  /** All that the gateway sends before it closes the connection. */
  private static String response(Served served, String request) throws IOException {
    try (Socket client = new Socket("127.0.0.1", served.url("").getPort())) {
      client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
      return new String(client.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    }
  }

  @Test
  void pageInABrowser_rejected_unlessItsOriginIsAllowed() throws Exception {
    try (Served served = Served.open(options -> options.allowOrigins(List.of("http://ok")))) {
      assertThat(served.get("/version", "Origin", "http://evil").statusCode()).isEqualTo(403);
      HttpResponse<String> allowed = served.get("/version", "Origin", "http://ok");
      assertThat(allowed.statusCode()).isEqualTo(200);
      assertThat(allowed.headers().firstValue("access-control-allow-origin")).contains("http://ok");
    }
  }

  private static String named(Served served, String line, String headers, String body)
      throws IOException {
    return response(
        served,
        "%s HTTP/1.1\r\nHost: shop-etcd:2379\r\nConnection: close\r\n%sContent-Length: %d\r\n\r\n%s"
            .formatted(line, headers, body.length(), body));
  }

  @Test
  void unknownHostName_isServed_exceptToBrowsers() throws Exception {
    String range = "POST /v3/kv/range";
    String key = "{\"key\":\"YQ==\"}";
    String rebound = "Origin: http://shop-etcd:2379\r\n";
    try (Served served = Served.open()) {
      for (String page : List.of("/version", "/health", "/metrics", "/livez")) {
        assertThat(named(served, "GET " + page, "", "")).as(page).startsWith("HTTP/1.1 200 ");
      }
      assertThat(named(served, range, "", key)).startsWith("HTTP/1.1 200 ");

      assertThat(
              List.of(named(served, range, rebound, key), named(served, "GET /console/", "", "")))
          .allSatisfy(response ->
              assertThat(response)
                  .startsWith("HTTP/1.1 403 ")
                  .contains("'shop-etcd'", "--host-whitelist"));
      assertThat(named(served, range, "Origin: null\r\n", key)).startsWith("HTTP/1.1 403 ");
      assertThat(named(served, "GET /v3/kv/range", "", key)).startsWith("HTTP/1.1 501 ");
    }
    try (Served served = Served.open(options -> options.allowHosts(List.of("shop-etcd")))) {
      assertThat(named(served, range, rebound, key)).startsWith("HTTP/1.1 200 ");
    }
  }

  @Test
  void base64WithLineBreaks_isAccepted_textKeepsThem() throws Exception {
    try (Served served = Served.open()) {
      String put = "{\"key\": \"YQ==\\n\", \"value\":\"YWJj\\r\\nZGVm\\n\"}";
      String txn = "{\"success\":[{\"requestPut\":" + put + "}]}";
      assertThat(served.post("/v3/kv/txn", txn).statusCode()).isEqualTo(200);
      assertThat(served.post("/v3/kv/range", "{\"key\":\"YQ==\",\"range_end\":\"Yg==\\n\"}").body())
          .contains("\"value\":\"YWJjZGVm\"");

      served.post("/v3/auth/role/add", "{\"name\":\"a\\nb\"}");
      assertThat(served.post("/v3/auth/role/list", "{}").body()).contains("a\\nb");
    }
  }

  @Test
  void json_writes_areLoggedWithTheirUser() throws Exception {
    // The tests' logging backend has no API to change a level.
    Object logger = LoggerFactory.getLogger("io.replistore.gateway.http.WriteLog");
    Field level = logger.getClass().getDeclaredField("currentLogLevel");
    level.setAccessible(true);
    Object configured = level.get(logger);
    level.set(logger, Level.INFO.toInt());
    PrintStream before = System.err;
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    System.setErr(new PrintStream(log, true, StandardCharsets.UTF_8));
    try (Served served = Served.open()) {
      String[] root = {"Authorization", Login.enable(served.channel()).token()};
      String key = "{\"key\":\"Zm9v\"}";
      for (String call : List.of("put", "range")) {
        served.post("/v3/kv/" + call, key, root);
        served.post("/v3/kv/txn", "{\"success\":[{\"request_" + call + "\":" + key + "}]}", root);
      }
    } finally {
      System.setErr(before);
      level.set(logger, configured);
    }
    assertThat(log.toString(StandardCharsets.UTF_8))
        .containsOnlyOnce("call=Put user=\"root\"")
        .containsOnlyOnce("call=Txn user=\"root\"")
        .doesNotContain("call=Range");
  }
}
