package io.replistore.gateway;

import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.BackupFolder;
import io.replistore.gateway.Chromium.Screen;
import io.replistore.gateway.console.RequestMetrics;
import io.replistore.gateway.shaded.etcd.PermissionPb.Permission;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;

/** The console as people use it. Pictures of all views are left in {@code target/console}. */
class ConsoleBrowserTest extends BrowserFixture {
  private static final String IMAGE = "<img src=x onerror=window.ran=1>";
  private static final String SCRIPT = IMAGE + "<script>window.ran=1</script>";
  private static final String LOOK = "document.dispatchEvent(new Event('visibilitychange'))";

  @Test
  void navigation_startsWithTheStoresPages() {
    go("");
    browser.awaitText("header nav [aria-current]", "Overview");
    assertThat(browser.driver().findElements(By.cssSelector("header nav a")))
        .extracting(WebElement::getText)
        .startsWith("Overview", "Keys", "Watch", "Leases", "Usage");
  }

  @Test
  void page_aScriptFailsToLoadOnce_loadsAgain() {
    browser.block("*/tree.js");
    try {
      go("#/");
      browser.awaitText("main", "Cannot load the console");
    } finally {
      browser.block();
    }
    browser.awaitText(".headline", "1 of 1 member healthy");
  }

  @Test
  void stored_staysText_nothingOfItRuns() {
    browser.problems(); // Forgets those of other tests.
    served.put("a/" + IMAGE, SCRIPT);
    go("#/keys/a/");
    browser.awaitText(".tree", IMAGE);
    browser.click(".tree a", IMAGE);
    browser.awaitText("pre", SCRIPT);
    browser.awaitText(".versions", SCRIPT);
    go("#/watch/");
    browser.awaitText(".watch", "Waiting for a change");
    served.put("a/" + IMAGE, SCRIPT);
    browser.awaitText(".events", SCRIPT);
    assertThat(browser.driver().executeScript("return window.ran")).isNull();
    assertThat(browser.driver().findElements(By.cssSelector("main img, main script"))).isEmpty();
    assertThat(browser.problems()).isEmpty();
  }

  @Test
  void keys_walkedByMouseAndKeyboard_withBackAndLinks() {
    IntStream.range(0, 300).forEach(i -> served.put("jobs/%03d".formatted(i), "job " + i));
    served.put("jobs/250", "again");
    go("#/keys/jobs/250");
    browser.awaitText(".entry h1", "250");
    browser.awaitText(".tree [aria-selected]", "250");
    browser.awaitText(".entry pre", "again");
    browser.awaitText(".versions", "job 250");
    browser.click(".versions a", "job 250");
    browser.awaitText(".old", "Showing the value at revision");
    browser.awaitText(".entry pre", "job 250");
    browser.driver().navigate().back();
    browser.awaitText(".entry pre", "again");
    browser.press(".tree [aria-selected]", Keys.ARROW_DOWN, Keys.ENTER);
    browser.awaitText(".entry h1", "251");
    go("#/keys/jobs/15"); // only the beginning of a name
    browser.awaitText(".tree [tabindex='0']", "150");
    String top = "document.querySelector(\"%s\").getBoundingClientRect().top";
    String offset = top.formatted(".tree [tabindex='0']") + "-" + top.formatted(".tree");
    browser.eventually(() -> assertThat(browser.number(offset)).isBetween(-1.0, 1.0));
  }

  @Test
  void users_logIn_andSeeWhatTheyMaySee() {
    Login root = Login.enable(served.channel());
    root.permit(Permission.Type.READ, "shop/", "shop0");
    root.put("shop/open");
    root.put("secret");
    go("#/keys/");
    browser.awaitText("dialog", "Log in");
    logIn("u", "wrong");
    browser.awaitText("dialog .problem", "authentication failed");
    logIn("u", "p");
    browser.awaitText(".tree", "shop/");
    assertThat(browser.text(".tree")).doesNotContain("secret");
    browser.awaitText("#user span", "u");
    browser.click("#user button", "Log out");
    browser.awaitText("dialog", "Log in");
  }

  @Test
  void watch_interruptedBeforeItHasCaughtUp_goesOnWhereItWas() {
    go("#/");
    browser.awaitText(".headline", "1 of 1 member healthy");
    browser
        .driver()
        .executeScript(
            """
            const others = window.fetch;
            window.starts = [];
            window.fetch = async (url, options) => {
              if (!String(url).endsWith("v3/watch")) {
                return others(url, options);
              }
              starts.push(JSON.parse(options.body).create_request.start_revision);
              const header = { revision: String(10 * starts.length) };
              return new Response(JSON.stringify({ result: { created: true, header } }) + "\\n");
            };
            """);
    go("#/watch/");
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> (Boolean) browser.driver().executeScript("return starts.length > 2"));
    assertThat(browser.driver().executeScript("return starts.slice(1, 3).join()"))
        .isEqualTo("11,11");
  }

  @Test
  void leases_tooManyToList_showsTheLinkedOrEnteredOne() {
    served.close();
    served = Served.open(o -> o.console().viewFor((store, shown) -> TooManyLeases.in(store)));
    for (long id : List.of(10L, 255L)) {
      Lease lease = served.store().leases().grant(LeaseId.of(id), Duration.ofMinutes(5));
      served.store().kv().put("live/" + id, "", o -> o.lease(lease.id()));
    }
    go("#/leases/000000000000000a");
    browser.awaitText(".leases table", "live/10");
    browser.awaitText(".leases", "too many leases to list");
    browser.type(".leases input", "FF\n");
    browser.awaitText(".leases table", "live/255");
  }

  @Test
  void allViews_onEachScreen() throws Exception {
    Lease lease = served.store().leases().grant(Duration.ofMinutes(5));
    served.store().kv().put("live/a", "10.0.0.1", o -> o.lease(lease.id()));
    served.put("config/payment", "{\"retries\":3,\"currencies\":[\"EUR\",\"USD\"]}");
    for (Screen screen : List.of(Screen.WIDE, Screen.DARK, Screen.PHONE)) {
      browser.use(screen);
      show("#/", ".headline", "1 of 1 member healthy", screen);
      show("#/keys/config/payment", ".entry pre", "\"retries\": 3", screen);
      show("#/leases/", ".leases table", "live/a", screen);
      show("#/watch/", ".watch", "Waiting for a change", screen);
      String tooWide = "document.documentElement.scrollWidth - innerWidth";
      browser.eventually(() -> assertThat(browser.number(tooWide)).isNotPositive());
    }
  }

  @Test
  void overview_onAWall_fillsItWithLargeText() throws Exception {
    go("#/");
    browser.awaitText(".headline", "1 of 1 member healthy");
    for (Screen screen : List.of(Screen.LARGE_WALL, Screen.WALL)) {
      browser.use(screen);
      browser.eventually(this::assertFillsWall);
    }
  }

  private void assertFillsWall() {
    String box = "document.querySelector('.overview').getBoundingClientRect()";
    assertThat(browser.number(box + ".width / innerWidth")).isBetween(0.95, 1.0);
    assertThat(browser.number(box + ".bottom / innerHeight")).isBetween(0.95, 1.0);
    assertThat(heightOfText(".headline h1")).isGreaterThan(1.0 / 25);
    assertThat(heightOfText(".chart strong")).isGreaterThan(1.0 / 30);
    assertThat(heightOfText(".facts small")).isGreaterThan(1.0 / 65);
  }

  /** As a part of that of the screen. */
  private double heightOfText(String selector) {
    return browser.number(
        "parseFloat(getComputedStyle(document.querySelector('%s')).fontSize) / innerHeight"
            .formatted(selector));
  }

  @Test
  void overview_membersStop_namesThem_andKeepsTheLastBackup(@TempDir Path folder) throws Exception {
    try (TestCluster cluster = TestCluster.open()) {
      cluster.members().forEach(member -> scheduleBackups(member.store(), folder));
      TestMember asked = cluster.followers().get(0);
      GatewayConfig config = GatewayConfig.builder().listen("127.0.0.1:0").console().build();
      try (EtcdGateway gateway = EtcdGateway.open(asked.store(), config)) {
        browser.use(Screen.WALL);
        browser.driver().get("http://127.0.0.1:" + gateway.addresses().get(0).getPort());
        awaitLook(cluster, ".headline.good", "3 of 3 members healthy");
        awaitLook(cluster, ".facts dd", " ago");

        List<TestMember> others = cluster.members().stream().filter(not(asked::equals)).toList();
        TestMember first = others.get(others.get(0).equals(cluster.leader()) ? 1 : 0);
        first.stop();
        awaitLook(cluster, ".headline.poor", "unreachable");
        awaitLook(cluster, "tr:has(.state.bad)", first.name() + "\tUnreachable\t–\t–");
        browser.picture("overview-wall");

        others.stream().filter(TestMember::isUp).forEach(TestMember::stop);
        awaitLook(cluster, ".headline.bad", "Quorum lost: 2 voters");
        awaitLook(cluster, ".facts dd.poor", " ago");
        browser.eventually(this::assertFillsWall);
      }
    }
  }

  private static void scheduleBackups(ReplicatedStore store, Path folder) {
    // Often, so that one that takes the lead on a busy machine soon notices.
    store
        .maintenance()
        .scheduleBackups(new BackupFolder(folder), o -> o.every(Duration.ofSeconds(10)));
  }

  /** Has the members and the page do at once what they do every five seconds. */
  private void awaitLook(TestCluster cluster, String selector, String text) {
    await()
        .pollInterval(Duration.ofMillis(100)) // Each look has the whole screen drawn.
        .until(
            () -> {
              cluster.members().stream()
                  .filter(TestMember::isUp)
                  .forEach(member -> new RequestMetrics().sample(member.store()));
              browser.driver().executeScript(LOOK);
              return browser.text(selector);
            },
            shown -> shown.contains(text));
  }

  @Test
  void overview_backupFails_saysWhy(@TempDir Path folder) throws Exception {
    scheduleBackups(served.store(), Files.createFile(folder.resolve("no-folder")));
    await().until(() -> served.get("/console/state").body().contains("NO_BACKUP"));
    go("#/");
    browser.awaitText(".headline.poor", "The last backup failed");
    browser.awaitText(".facts dd.poor", "no-folder");
  }

  private void show(String hash, String selector, String text, Screen screen) throws Exception {
    go(hash);
    browser.awaitText(selector, text);
    String view = hash.replaceAll("^#/([a-z]*).*", "$1");
    browser.picture(
        (view.isEmpty() ? "overview" : view) + "-" + screen.name().toLowerCase(Locale.ROOT));
  }
}
