package io.replistore.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.config.ConfigView;
import io.replistore.gateway.shaded.etcd.PermissionPb.Permission;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The console's views and operations over HTTP. */
class ConsoleAdminTest {
  private static final String[] OWN_PAGE = {"Replistore-Console", "1"};
  private static final String FLAGS = "prefix=" + base64("flags/");

  private Served served;
  private TroubledShop shop;

  private void open(UnaryOperator<GatewayConfig.Builder> options) {
    served = Served.open(o -> options.apply(o.auth(GatewayAuth.DEFAULT.withPasswordRounds(10))));
    shop = new TroubledShop(served.store());
  }

  @AfterEach
  void close() {
    served.close();
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(Bytes.utf8(text).toByteArray());
  }

  private static String lockToRelease(TroubledShop owner, String name) {
    return "/console/release?kind=LOCK&name=" + name + "&token=" + owner.lock(name).token();
  }

  private static String[] as(Login user) {
    return new String[] {"Replistore-Console", "1", "Authorization", user.token()};
  }

  private String view(String path, String... headers) throws Exception {
    HttpResponse<String> response = served.get("/console/" + path, headers);
    assertResponse(response, 200, "hasOperations");
    return response.body();
  }

  private static void assertResponse(HttpResponse<String> response, int code, String text) {
    assertThat(response.statusCode() + " " + response.body()).startsWith(code + " ").contains(text);
  }

  @Test
  void operations_byDefault_areOff() throws Exception {
    open(GatewayConfig.Builder::console);
    for (String name :
        List.of("release", "rerun", "dismiss", "dismiss-job", "redrive", "discard", "revert")) {
      assertResponse(served.post("/console/" + name, "", OWN_PAGE), 403, "--console-operations");
    }
    assertThat(view("jobs")).contains("\"hasOperations\":false");
  }

  @Test
  void operation_needsAPostFromTheOwnPage() throws Exception {
    open(o -> o.consoleOperations().allowOrigins(List.of("http://friend")));
    String release = lockToRelease(shop, "a");
    assertResponse(served.get(release, OWN_PAGE), 405, "POST");
    assertResponse(
        served.post(release, "", "Replistore-Console", "1", "Origin", "http://other"),
        403,
        "origin");
    HttpResponse<String> form = served.post(release, "", "Origin", "http://friend");
    assertResponse(form, 403, "Replistore-Console");
    assertThat(form.headers().firstValue("access-control-allow-headers").orElseThrow())
        .doesNotContainIgnoringCase("Replistore-Console", "*");

    assertResponse(served.post(release, "", OWN_PAGE), 200, "\"result\":true");
    assertResponse(served.post(release, "", OWN_PAGE), 200, "\"result\":false");
  }

  @Test
  void missedRuns_areRerunOrDismissedAsASeries() throws Exception {
    open(GatewayConfig.Builder::consoleOperations);
    List<Instant> due = shop.missedRuns("settle", 9);
    String job = "?job=election:scheduler:settle";
    String series = job + "&first=" + due.get(0) + "&last=" + due.get(8);
    assertThat(view("jobs"))
        .contains("\"first\":\"" + due.get(0), "\"last\":\"" + due.get(8), "\"count\":9");

    assertResponse(
        served.post("/console/rerun" + job + "&due=" + due.get(8), "", OWN_PAGE),
        200,
        "\"result\":true");
    assertResponse(served.post("/console/rerun" + series, "", OWN_PAGE), 200, "\"result\":8");

    String dismiss = "/console/dismiss" + series;
    assertResponse(served.get(dismiss, OWN_PAGE), 405, "POST");
    assertResponse(served.post(dismiss, ""), 403, "Replistore-Console");
    Login root = Login.enable(served.channel());
    root.permit(Permission.Type.READ, "/coordination/", "/coordination0");
    assertResponse(
        served.post(dismiss, "", as(Login.of(served.channel(), "u", "p"))), 403, "may not write");
    assertResponse(served.post(dismiss, "", as(root)), 200, "\"result\":true");
    assertResponse(served.post(dismiss, "", as(root)), 200, "\"result\":false");
    assertThat(view("jobs", as(root))).contains("\"failures\":[]", "HEALTHY");

    assertResponse(served.post("/console/dismiss" + job, "", as(root)), 400, "first");
    String dismissJob = "/console/dismiss-job" + job;
    assertResponse(
        served.post(dismissJob, "", as(Login.of(served.channel(), "u", "p"))),
        403,
        "may not write");
    assertResponse(served.post(dismissJob, "", as(root)), 200, "\"result\":true");
    assertThat(view("jobs", as(root))).doesNotContain("settle");
  }

  @Test
  void roles_limitViewsAndOperations() throws Exception {
    open(GatewayConfig.Builder::consoleOperations);
    String release = lockToRelease(shop, "ours");
    shop.lock("theirs");
    shop.deadLetters("theirs", "declined");
    shop.config("flags/");
    Login root = Login.enable(served.channel());
    root.permit(Permission.Type.READ, "/coordination/lock/ours/", "/coordination/lock/ours0");
    root.permit(Permission.Type.READ, "/coordination/config/", "/coordination/config0");
    String[] user = as(Login.of(served.channel(), "u", "p"));

    assertResponse(served.get("/console/application"), 400, "user name is empty");
    assertResponse(served.post(release, "", OWN_PAGE), 400, "user name is empty");
    assertThat(view("locks?kind=LOCK", user)).contains("ours").doesNotContain("theirs");
    assertThat(view("application", user)).doesNotContain("theirs");
    for (String path :
        List.of(
            "lock?kind=LOCK&name=theirs",
            "dead-letters?kind=FIFO&name=theirs&reveal=true",
            "history?reveal=true&" + FLAGS,
            "usage")) {
      assertResponse(served.get("/console/" + path, user), 403, "may not read");
    }
    assertResponse(served.post(release, "", user), 403, "may not write");

    root.permit(Permission.Type.READWRITE, "/coordination/lock/ours/", "/coordination/lock/ours0");
    assertResponse(served.post(release, "", user), 200, "\"result\":true");
  }

  @Test
  void readOnlyNamespace_showsItsRecipes_andRejectsOperations() throws Exception {
    open(o -> o.consoleOperations().viewFor((store, shown) -> store.namespace("t/").readOnly()));
    shop.lock("outside");
    String release = lockToRelease(new TroubledShop(served.store().namespace("t/")), "inside");
    assertResponse(served.post(release, "", OWN_PAGE), 403, "not permitted");
    assertThat(view("locks?kind=LOCK")).contains("inside").doesNotContain("outside");
    assertThat(view("application")).contains("\"locks\":{\"count\":1,");
    assertThat(view("usage")).doesNotContain(base64("t/"));
  }

  @Test
  void usage_ofReservedKeys_isDenied() throws Exception {
    open(GatewayConfig.Builder::console);
    assertResponse(served.get("/console/usage?prefix=" + "/".repeat(44)), 403, "may not read");
  }

  @Test
  void values_areMaskedUnlessRevealed() throws Exception {
    open(GatewayConfig.Builder::console);
    shop.deadLetters("q", "declined");
    ConfigView<Integer> config = shop.config("flags/");
    served.put("flags/limit", TroubledShop.SECRET);
    await().until(() -> config.rejected().isPresent());

    assertMasked("dead-letters?kind=FIFO&name=q", base64(TroubledShop.SECRET));
    assertMasked("history?" + FLAGS, base64("100"));
    assertMasked("configurations?", TroubledShop.SECRET);
    assertMasked("application?", TroubledShop.SECRET);
  }

  private void assertMasked(String path, String value) throws Exception {
    assertThat(view(path)).contains("******").doesNotContain(value);
    assertThat(view(path + "&reveal=true")).contains(value);
  }

  @Test
  void revert_recordsTheUser_andMasksARejection() throws Exception {
    open(GatewayConfig.Builder::consoleOperations);
    ConfigView<Integer> config = shop.config("flags/");
    String revert =
        "/console/revert?"
            + FLAGS
            + "&revision="
            + config.change(edit -> edit.put("port", TroubledShop.SECRET)).revision();
    config.change(edit -> edit.delete("port"));
    String[] root = as(Login.enable(served.channel()));

    try (ConfigView<Integer> strict =
        served
            .store()
            .coordination()
            .config("flags/", values -> Integer.valueOf(values.text("port", "0")))) {
      strict.ready().join();
      assertThat(served.post(revert, "", root).body())
          .contains("rejects")
          .doesNotContain(TroubledShop.SECRET);
      assertResponse(served.post(revert + "&reveal=true", "", root), 400, TroubledShop.SECRET);
    }
    assertResponse(served.post(revert, "", root), 200, "result");
    assertThat(view("history?" + FLAGS, root)).contains("\"user\":\"root\"");
  }

  private String seen() {
    return FLAGS + "&seen=" + served.store().status().revision();
  }

  @Test
  void configChanges_needTheirOwnOption() throws Exception {
    open(GatewayConfig.Builder::consoleOperations);
    for (String name : List.of("change", "erase-history")) {
      assertResponse(served.post("/console/" + name, "", OWN_PAGE), 403, "consoleConfigChanges");
    }
  }

  @Test
  void change_ofHundredsOfValues_isAuthorized_attributed_andConditional() throws Exception {
    open(GatewayConfig.Builder::consoleConfigChanges);
    String version = "&revision=" + shop.config("flags/").change(e -> e.put("a", "1")).revision();
    Login root = Login.enable(served.channel());
    root.permit(Permission.Type.READ, "flags/", "flags0");
    String[] user = as(Login.of(served.channel(), "u", "p"));
    String seen = seen();
    String change = "/console/change?" + seen;
    String body =
        IntStream.range(0, 500)
            .mapToObj(i -> "\"v" + i + "\": \"é\\n\",")
            .collect(Collectors.joining("", "{", "\"a\": null}"));

    assertResponse(served.get("/console/values?prefix=" + base64("x/"), user), 403, "may not read");
    assertResponse(served.post(change, body, user), 403, "may not write");
    assertResponse(served.post(change, body), 403, "Replistore-Console");
    assertResponse(served.post("/console/release", "", user), 403, "consoleOperations");
    root.permit(Permission.Type.READWRITE, "flags/", "flags0");
    for (String invalid : List.of("", "[]", "{a: 1}", "{\"\": \"\"}", "{\"a\": {}}", "{}{}")) {
      assertResponse(served.post(change, invalid, user), 400, "JSON object");
    }
    assertResponse(served.post(change, body, user), 200, "result");

    assertThat(view("values?reveal=true&" + FLAGS, user))
        .contains("\"v499\",\"value\":\"" + base64("é\n"))
        .doesNotContain("\"a\"");
    assertThat(view("values?" + FLAGS + version, user)).contains("\"a\",\"after\":\"******\"");
    assertThat(view("history?" + FLAGS, user)).contains("\"user\":\"u\"");
    for (String stale : List.of("change?", "revert?", "erase-history?")) {
      assertResponse(
          served.post("/console/" + stale + seen + version, "{\"a\": \"2\"}", user),
          409,
          "nothing was changed");
    }
    assertResponse(served.post("/console/revert?seen=&" + FLAGS + version, "", user), 400, "seen");
    assertResponse(served.post("/console/revert?sen=1&" + FLAGS + version, "", user), 400, "seen");
    assertResponse(served.post("/console/revert?" + seen() + version, "", user), 200, "result");
    assertResponse(served.post("/console/erase-history?" + seen(), "", user), 200, "true");
    assertThat(view("history?" + FLAGS, user)).doesNotContain("v499");
  }

  @ParameterizedTest
  @CsvSource({
    "locks?kind=FIFO, kind",
    "lock?kind=LOCK, name",
    "usage?prefix=%25, Base64",
    "release?kind=LOCK&name=a&token=x, token",
    "rerun?job=a&due=today, due",
    "rerun?job=a&first=2026-01-31T03:00:00Z, last",
    "dismiss?job=a&last=2026-01-31T03:00:00Z, first",
    "dismiss?job=a&first=2026-01-31T03:00:00Z&last=2026-01-30T03:00:00Z, must not be before",
    "discard?kind=FIFO&name=q, id",
    "revert?prefix=YS8=&revision=-1, revision"
  })
  void invalidParameter_isNamed(String path, String text) throws Exception {
    open(GatewayConfig.Builder::consoleOperations);
    assertResponse(served.post("/console/" + path, "", OWN_PAGE), 400, text);
  }

  @Test
  void recipesInANamespace_areListedAndRepaired_withPermissionsForTheWholeKeys() throws Exception {
    open(GatewayConfig.Builder::consoleOperations);
    TroubledShop team = new TroubledShop(served.store().namespace("team/"));
    team.deadLetters("q", "declined " + TroubledShop.SECRET);
    String release = lockToRelease(team, "a") + "&namespace=team/";
    assertMasked("dead-letters?kind=FIFO&name=q&namespace=team/", TroubledShop.SECRET);
    Login root = Login.enable(served.channel());
    root.permit(Permission.Type.READWRITE, "/coordination/", "/coordination0");
    String[] user = as(Login.of(served.channel(), "u", "p"));
    assertThat(view("problems", user)).doesNotContain("team");
    assertResponse(served.post(release, "", user), 403, "may not read");

    root.permit(Permission.Type.READWRITE, "team/", "team0");
    assertThat(view("problems", user)).contains("DEAD_LETTERS", "\"namespace\":\"team/\"");
    assertResponse(served.post(release, "", user), 200, "\"result\":true");
  }
}
