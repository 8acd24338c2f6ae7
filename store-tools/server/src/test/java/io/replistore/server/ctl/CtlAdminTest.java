package io.replistore.server.ctl;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.JobHandler;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.coordination.ScheduledJob;
import io.replistore.api.coordination.Session;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.time.ManualTicker;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayAuth;
import io.replistore.gateway.GatewayConfig;
import io.replistore.gateway.GatewayTls;
import io.replistore.gateway.shaded.etcd.AuthGrpc;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthEnableRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserAddRequest;
import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserGrantRoleRequest;
import io.replistore.gateway.shaded.google.gson.JsonObject;
import io.replistore.gateway.shaded.google.gson.JsonParser;
import io.replistore.raft.TlsConfig;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Follows the on-call page without Spring, over mutual TLS and with users. */
@NeedsSockets
class CtlAdminTest {
  private static final Path CERT = Path.of("target/test-classes/tls/member.pem");
  private static final Path KEY = CERT.resolveSibling("member.key.pem");
  private static final Path CA = CERT.resolveSibling("ca.pem");

  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store =
      InMemoryStore.create(
          o -> o.ticker(clock).limits(StoreLimits.builder().quotaBytes(1 << 20).build()));
  private final EtcdGateway gateway =
      open(GatewayConfig.builder().consoleOperations().consoleConfigChanges());

  private EtcdGateway open(GatewayConfig.Builder config) {
    GatewayTls tls = new GatewayTls(TlsConfig.pemFiles(CERT, KEY, CA)::sslContext, true);
    GatewayAuth auth = GatewayAuth.DEFAULT.withPasswordRounds(10);
    return EtcdGateway.open(store, config.listen("127.0.0.1:0").tls(tls).auth(auth).build());
  }

  private static String address(EtcdGateway gateway) {
    return "127.0.0.1:" + gateway.addresses().get(0).getPort();
  }

  /** The certificate's user is root, and a guest has no role. */
  @BeforeEach
  void enableAuthentication() {
    Map<String, String> tls =
        Map.of("cacert", CA.toString(), "cert", CERT.toString(), "key", KEY.toString());
    try (Endpoint endpoint = Endpoint.open(address(gateway), new Arguments(List.of(), tls))) {
      var auth = AuthGrpc.newBlockingStub(endpoint.channel());
      for (String user : List.of("root", "member", "guest")) {
        auth.userAdd(AuthUserAddRequest.newBuilder().setName(user).setPassword("p").build());
      }
      for (String user : List.of("root", "member")) {
        auth.userGrantRole(
            AuthUserGrantRoleRequest.newBuilder().setUser(user).setRole("root").build());
      }
      auth.authEnable(AuthEnableRequest.getDefaultInstance());
    }
  }

  @AfterEach
  void close() {
    gateway.close();
    store.close();
  }

  private String run(int code, String line) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream print = new PrintStream(out, true, UTF_8);
    String all =
        "--endpoints=%s --cacert=%s --cert=%s --key=%s --command-timeout=60s %s"
            .formatted(address(gateway), CA, CERT, KEY, line);
    int actual = Ctl.run(List.of(all.split(" ", -1)), Map.of(), print, print);
    String text = out.toString(UTF_8).replace("\r", "");
    assertThat(actual).as(text).isEqualTo(code);
    return text;
  }

  private JsonObject json(String line) {
    return JsonParser.parseString(run(0, line + " --json")).getAsJsonObject();
  }

  private String first(String line, String field) {
    return json(line).getAsJsonArray("items").get(0).getAsJsonObject().get(field).getAsString();
  }

  @Test
  void stuckLock_isReleased_onlyWithPermissionAndOptIn() {
    HeldLock held = store.coordination().lock("a&b+ü").tryLock().orElseThrow();
    clock.advance(Duration.ofMinutes(2));
    assertThat(run(0, "problems")).contains("LOCK_STUCK");
    assertThat(run(0, "locks")).contains("TOKEN", "a&b+ü").endsWith(" " + held.token() + "\n");

    String release = "release a&b+ü " + held.token();
    assertThat(run(1, release + " --kind=lock --user=guest:p")).contains("may not");
    assertThat(run(1, release + "0")).contains("nothing has changed");
    try (EtcdGateway viewsOnly = open(GatewayConfig.builder().console())) {
      assertThat(run(1, release + " --endpoints=" + address(viewsOnly)))
          .contains("--console-operations");
    }
    assertThat(run(0, release + " --user=root:p")).isEqualTo("Released\n");
    assertThat(run(1, release)).contains("is not among the locks");
    assertThat(run(0, "problems")).doesNotContain("LOCK_STUCK");
  }

  @Test
  void namespace_ofAProblem_selectsItsRecipe() {
    HeldLock held = store.namespace("/eu/").coordination().lock("a").tryLock().orElseThrow();
    clock.advance(Duration.ofMinutes(2));
    assertThat(first("problems", "namespace")).isEqualTo("/eu/");
    assertThat(run(1, "release a " + held.token())).contains("--namespace");
    run(0, "--namespace /eu/ release a " + held.token());
    assertThat(run(0, "problems")).isEqualTo("None\n");
  }

  @Test
  void removedJob_isDismissed() {
    ScheduledJob job =
        store.coordination().schedule("settle", Schedule.every(Duration.ofMinutes(1)), run -> {});
    clock.advance(Duration.ofMinutes(1));
    String id = first("jobs", "id");
    run(1, "dismiss-job " + id);
    job.close();
    clock.advance(Duration.ofMinutes(5));

    assertThat(run(1, "dismiss " + id)).contains("FIRST");
    run(0, "dismiss-job " + id);

    assertThat(run(0, "jobs")).doesNotContain("settle");
  }

  @Test
  void job_isFoundByItsName_andItsIdIsQuotedForAShell() {
    Schedule minutely = Schedule.every(Duration.ofMinutes(1));
    ScheduledJob plain = store.coordination().schedule("eu:$it's", minutely, run -> {});
    ScheduledJob whole = store.coordination().schedule("twin", minutely, run -> {});
    clock.advance(Duration.ofMinutes(1));
    List.of(plain, whole).forEach(ScheduledJob::close);
    // Release 0.8.0 ran a partitioned job of the same name beside it.
    store
        .kv()
        .put(
            JobKeys.record(RecipeKind.JOB.keys("group:job:twin:twin"), 0),
            JobRecord.first(Instant.EPOCH).encode());
    clock.advance(Duration.ofMinutes(5));

    String word = "'election:job:eu:$it'\\''s:eu_$it'\\''s'";
    assertThat(run(0, "jobs eu:")).contains(word).doesNotContain("twin");
    assertThat(run(0, "problems")).contains(word);
    assertThat(run(1, "dismiss-job twin")).contains("election:job:twin:twin group:job:twin:twin");
    run(0, "dismiss-job eu:$it's");
    assertThat(run(1, "dismiss-job eu:$it's")).contains("does not exist", "nothing has changed");
    assertThat(Output.shellWord("a'\n")).isEqualTo("$'a\\'\\u000a'");
  }

  @Test
  void repeatedChangeOrRevert_succeeds_andReportsThatNothingWasWritten() {
    store.coordination().config("/flags/", values -> values.integer("rate", 1));
    run(0, "change /flags/ --put rate=2" + seen());
    String good = first("history /flags/", "revision");
    for (String command : List.of("change /flags/ --put rate=3", "revert /flags/ " + good)) {
      String line = command + seen();
      assertThat(json(line).keySet()).containsExactly("result");
      assertThat(json(line).keySet()).containsExactly("result", "unchanged");
      assertThat(run(0, line)).contains("Nothing was written: '/flags/' already has these values");
    }
  }

  /** {@code AdminEndpointRepairsTest} checks the other column of the table. */
  @Test
  void repeatedRepairs_haveTheExitCodesOfTheRunbook() throws IOException {
    List<MatchResult> rows =
        Pattern.compile("(?m)^\\| `([a-z-]+)` \\| (\\d) \\|")
            .matcher(Files.readString(Path.of("../../docs/reference/admin.md")))
            .results()
            .toList();
    assertThat(rows).hasSize(9);
    ScheduledJob job = missThreeRuns(run -> {});
    store.kv().put("/flags/rate", "1");
    var _ = store.coordination().config("/flags/", values -> values.integer("rate", 0));
    for (MatchResult row : rows) {
      String line = row.group(1) + " " + prepareRepair(row.group(1), job);
      run(0, line);
      run(Integer.parseInt(row.group(2)), line);
    }
  }

  private String prepareRepair(String command, ScheduledJob job) {
    return switch (command) {
      case "release" -> "a " + store.coordination().lock("a").tryLock().orElseThrow().token();
      case "rerun" -> "settle 1970-01-01T02:00:00Z";
      case "dismiss" -> "settle 1970-01-02T02:00:00Z";
      case "dismiss-job" -> {
        job.close();
        clock.advance(Duration.ofMinutes(5));
        yield "settle";
      }
      case "redrive", "discard" -> {
        SharedQueue queue = store.coordination().queue("mail", o -> o.deliveriesMax(1));
        queue.add("item");
        try (QueueConsumer consumer = queue.consumer()) {
          consumer.take(Duration.ofMinutes(1)).orElseThrow().release(Duration.ZERO, "declined");
        }
        yield "mail " + first("dead-letters mail", "id");
      }
      case "change" -> "/flags/ --put rate=2" + seen();
      case "revert" ->
          "/flags/ "
              + store.coordination().admin().history("/flags/").get(1).revision().value()
              + seen();
      default -> "/flags/" + seen();
    };
  }

  private ScheduledJob missThreeRuns(JobHandler settle) {
    Schedule nightly = Schedule.daily(LocalTime.of(2, 0), ZoneOffset.UTC);
    try (Session crashed = store.coordination().openSession()) {
      var _ = crashed.schedule("settle", nightly, settle, o -> o.partitions(1));
      clock.advance(Duration.ofMinutes(1));
    }
    clock.advance(Duration.ofDays(3));
    ScheduledJob job =
        store
            .coordination()
            .schedule("settle", nightly, settle, o -> o.partitions(1).catchUp(Duration.ofHours(1)));
    clock.advance(Duration.ofMinutes(1));
    return job;
  }

  @Test
  void missedRuns_areRepeatedOrDismissed() {
    List<Instant> runs = new CopyOnWriteArrayList<>();
    var _ = missThreeRuns(run -> runs.add(run.dueTime()));
    assertThat(run(0, "problems")).contains("JOB_FAILED");
    assertThat(run(0, "jobs")).contains("MISSED", "1970-01-01T02:00:00Z  1970-01-03T02:00:00Z");
    assertThat(run(0, "partitions")).contains("job:settle", "[0]");

    String id = first("jobs", "id");
    run(0, "dismiss " + id + " 1970-01-01T02:00:00Z");
    run(1, "rerun " + id + " 1970-01-01T02:00:00Z");
    run(0, "rerun " + id + " 1970-01-02T02:00:00Z 1970-01-03T02:00:00Z");
    clock.advance(Duration.ofMinutes(1));
    assertThat(runs).hasSize(2);
    assertThat(run(0, "problems")).doesNotContain("JOB_FAILED");
  }

  @Test
  void deadLetters_ofSeveralPages_areShownAsText_andRepaired() {
    SharedQueue queue = store.coordination().queue("mail", o -> o.deliveriesMax(1));
    try (QueueConsumer consumer = queue.consumer()) {
      for (int i = 0; i < 102; i++) {
        queue.add("secret");
        consumer.take(Duration.ofMinutes(1)).orElseThrow().release(Duration.ZERO, "a\n\033[2J");
      }
    }
    assertThat(run(0, "problems")).contains("DEAD_LETTERS");
    assertThat(run(0, "queues")).endsWith(" 102\n");
    assertThat(run(0, "claims mail")).isEqualTo("None\n");
    String one = "dead-letters mail --first=1";
    assertThat(run(0, one)).contains("******", "more than 1").doesNotContain("secret");
    assertThat(run(0, one + " --reveal")).contains("secret", "a\\u000a\\u001b[2J").hasLineCount(3);

    String id = first(one, "id");
    assertThat(run(0, "discard mail " + id)).isEqualTo("Discarded: 1\n");
    assertThat(run(1, "redrive mail " + id)).contains("1 of 1 dead letters are gone");
    assertThat(run(1, "redrive mail")).contains("either IDs or --first");
    assertThat(run(0, "redrive mail --first=500 --json")).isEqualTo("{\"result\":101}\n");
    assertThat(run(0, "problems")).doesNotContain("DEAD_LETTERS");
  }

  @Test
  void harmfulFlag_isReverted_andChangesAreValidated() {
    ConfigView<Integer> rate =
        store.coordination().config("/flags/", values -> values.integer("rate", 1));
    run(0, "change /flags/ --put rate=200" + seen());
    String good = first("history /flags/", "revision");
    String stale = seen();
    assertThat(run(1, "change /flags/ --put rate=x" + stale)).contains("rejects");
    run(0, "put /flags/rate fast");
    clock.advance(Duration.ofSeconds(5));
    assertThat(run(0, "problems")).contains("CONFIG_REJECTED");
    assertThat(run(0, "configurations")).contains("/flags/").doesNotContain("fast");
    assertThat(run(0, "history /flags/ --reveal")).contains("member", "200");
    assertThat(run(0, "values /flags/")).contains(seen());
    assertThat(run(0, "values /flags/ --reveal " + good))
        .contains("rate  200")
        .doesNotContain("--seen");

    run(1, "revert /flags/ " + good + stale);
    assertThat(run(1, "revert /flags/ " + good)).contains("--seen");
    run(0, "revert /flags/ " + good + seen());
    assertThat(run(0, "problems")).doesNotContain("CONFIG_REJECTED");
    run(0, "change /flags/ --delete rate --put url=a=b,c" + seen());
    await().until(() -> rate.value() == 1);
    run(0, "erase-history /flags/" + seen());
    assertThat(run(0, "history /flags/ --reveal")).doesNotContain("rate");
    assertThat(store.kv().get("/flags/url").utf8()).isEqualTo("a=b,c");
  }

  @Test
  void values_showWhatIsRead_andAChangeNamesWhatIsNot() {
    store.coordination().config("/flags/", values -> values.flag("dry-run", false));
    assertThat(run(0, "values /flags/")).contains("dry-run", "******").doesNotContain("false");
    assertThat(run(0, "values /flags/ --reveal"))
        .containsPattern("DEFAULT +dry-run +boolean +false +false");

    assertThat(run(0, "change /flags/ --put dry_run=true" + seen()))
        .startsWith("Changed at revision")
        .contains("Warning: \"dry_run\": nothing on this instance reads it", "\"dry-run\"");
    assertThat(json("change /flags/ --put dry_run=on" + seen()).keySet())
        .containsExactly("result", "warnings");
    assertThat(json("change /flags/ --put dry-run=on --delete dry_run" + seen()).keySet())
        .containsExactly("result");
    assertThat(run(0, "values /flags/ --reveal"))
        .startsWith("NAME     VALUE\ndry-run  on\n")
        .containsPattern("IN_EFFECT +dry-run +boolean +false +on");
  }

  private String seen() {
    return " --seen " + json("values /flags/").get("revision").getAsString();
  }

  @Test
  void fillingQuota_isFreed() {
    store.kv().put("/exports/1", "x".repeat(900_000));
    assertThat(run(0, "problems")).contains("QUOTA_FILLING");
    assertThat(run(0, "usage")).contains("/exports/");
    run(0, "del --prefix /exports/");
    assertThat(run(0, "compact")).startsWith("compacted revision ");
    store.kv().put("/other", "x".repeat(500_000));
    assertThat(run(0, "problems")).doesNotContain("QUOTA_FILLING");
  }

  @Test
  void deadLetter_cutInsideACharacter_isShownAsText() {
    SharedQueue queue = store.coordination().queue("mail", o -> o.deliveriesMax(1));
    queue.add("€".repeat(400));
    try (QueueConsumer consumer = queue.consumer()) {
      consumer.take(Duration.ofMinutes(1)).orElseThrow().release(Duration.ZERO, "declined");
    }
    assertThat(run(0, "dead-letters mail --reveal"))
        .contains(" " + "€".repeat(341) + " ", "is cut; it has 1200 bytes");
  }
}
