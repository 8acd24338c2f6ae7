package io.replistore.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.JobSummary.Outcome;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PartitionGroupStatus;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigView;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.core.InMemoryStore;
import io.replistore.gateway.Chromium.Screen;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The console's pages for recipes. Pictures of them are left in {@code target/console}. */
@Execution(ExecutionMode.SAME_THREAD) // There is one browser.
@Tag("third-party")
class ApplicationBrowserTest {
  private static final String IMAGE = "<img src=x onerror=window.ran=1>";
  private static final String HOSTILE = IMAGE + "\"'/../%2F?kind=x&a;b#+ é\n" + (char) 0x202e;

  private static Chromium browser;

  private Served served;
  private TroubledShop shop;

  @BeforeAll
  static void openBrowser() {
    browser = Chromium.open();
  }

  @AfterAll
  static void closeBrowser() {
    if (browser != null) {
      browser.close();
    }
  }

  private void open(ReplicatedStore store, UnaryOperator<GatewayConfig.Builder> options) {
    served = Served.open(store, options);
    shop = new TroubledShop(store);
    browser.use(Screen.WIDE);
  }

  @AfterEach
  void close() {
    browser.driver().get("about:blank");
    served.close();
  }

  private void go(String path, String expected) {
    browser.go(served.url("/console/") + "#/" + path);
    browser.awaitText("main", expected);
  }

  private static void click(String within, String text) {
    browser.click(within + " :is(a, button)", text);
  }

  private static void operate(String within, String label, String outcome) {
    click(within, label);
    click("dialog", label);
    browser.awaitText(".outcome", outcome);
  }

  @Test
  void tenThousandLocks_arePagedAndFiltered_withShareableUrls() throws Exception {
    open(InMemoryStore.create(), GatewayConfig.Builder::console);
    go("locks/", "None is held");
    browser.picture("locks-empty");
    IntStream.range(10_000, 20_000).forEach(i -> shop.lock("order/" + i));
    browser.driver().navigate().refresh();
    go("", "250+");
    go("locks/", "order/10099");
    assertThat(browser.text("main"))
        .contains("Operations are off")
        .doesNotContain("order/10100", "Release");
    browser.picture("locks-10000");

    browser.type("main input", "order/19\n");
    browser.awaitText("tbody tr", "order/19000");
    click("main", "Next page");
    browser.awaitText("tbody tr", "order/19100");
    browser.driver().navigate().refresh();
    browser.awaitText("tbody tr", "order/19100");
    go("locks/?filter=x", "Nothing starts with “x”");
    go("locks/?kind=x", "must be one of");
  }

  @Test
  void hostileNames_stayText_andCanBeRepaired() throws Exception {
    open(InMemoryStore.create(), GatewayConfig.Builder::consoleOperations);
    shop.lock(HOSTILE);
    shop.campaign(HOSTILE, HOSTILE);
    shop.participate(HOSTILE, HOSTILE);
    shop.job(HOSTILE, Outcome.FAILED, Duration.ZERO);
    SharedQueue queue = shop.deadLetters(HOSTILE, HOSTILE, "b", "c");
    ConfigView<Integer> config = shop.config(HOSTILE + "/");
    browser.problems(); // Forgets the errors of other tests.

    go("", IMAGE);
    click("main", "3 dead letters");
    browser.awaitText("tbody", "******");
    click("main", "Reveal values");
    browser.awaitText("tbody", TroubledShop.SECRET);
    click("main", "Discard these 3");
    browser.picture("confirmation");
    click("dialog", "Cancel");
    operate("tbody", "Discard", "Discarded 1 dead letter.");
    operate("main", "Redrive these 2", "Redrove 2 dead letters.");
    assertThat(queue.size()).isEqualTo(2);

    go("locks/", "Holder");
    click("tbody", IMAGE);
    browser.awaitText("main h1", "é\\n\\u{202e}");
    operate("tbody", "Release", "Released");
    browser.awaitText("main", "It is not held");
    go("elections/", "Leader");
    operate("tbody", "Release", "Released");
    go("jobs/", "Failed");
    operate("tbody", "Rerun last", "Requested a rerun");
    operate("tbody", "Dismiss", "Dismissed 1 failed run");
    go("partitions/", "0–11");
    go("configurations/", "Accepted");
    click("tbody", IMAGE);
    operate("tbody", "Revert", "has the values of");
    await().until(() -> config.value() == 100);
    go("usage/", "Share");
    click("tbody", IMAGE);
    browser.awaitText(".folders", IMAGE);

    assertThat(browser.driver().executeScript("return window.ran")).isNull();
    assertThat(browser.problems()).isEmpty();
  }

  private static String field(String label) {
    return "dialog [aria-label='" + label + "']";
  }

  private static void type(String label, String text) {
    browser.type(field(label), text);
  }

  @Test
  void maskedValues_areEdited_afterAReview() throws Exception {
    open(InMemoryStore.create(), GatewayConfig.Builder::consoleConfigChanges);
    shop.config("flags/").change(edit -> edit.put("card", TroubledShop.SECRET).put("old", "1"));
    served.put("flags/", "limit: 7");
    go("configurations/flags/", "the key that equals the prefix");
    browser.picture("config-values");

    click("main", "Edit values");
    browser.awaitText("dialog", "To empty a masked value");
    type("limit", "many");
    browser.click(field("Delete old"), "");
    click("dialog", "Add value");
    type("Name", IMAGE);
    type("Value", IMAGE + "\né");
    browser.picture("config-editor");
    click("dialog", "Review");
    click("dialog", "Apply");
    browser.awaitText("dialog + dialog", "rejects");
    click("dialog", "Cancel");
    await().until(() -> browser.number("document.querySelectorAll('dialog').length") == 1);
    type("limit", "200");
    click("dialog", "Review");
    browser.awaitText("dialog table", "200");
    assertThat(browser.text("dialog table")).contains("deleted", IMAGE).doesNotContain("card");
    assertThat(browser.driver().getPageSource()).doesNotContain(TroubledShop.SECRET);
    browser.picture("config-difference");
    click("dialog", "Apply");
    browser.awaitText(".outcome", "has the new values");

    ConfigValues values = served.store().coordination().admin().values("flags/").value();
    assertThat(values.names())
        .map(name -> values.text(name, ""))
        .containsExactly(IMAGE + "\né", TroubledShop.SECRET, "200");
    assertThat(browser.driver().executeScript("return window.ran")).isNull();
    browser.awaitText("main", IMAGE);
    operate("main", "Erase history", "Erased");
  }

  @Test
  void defaults_areListedAndEdited_andAnUnreadNameIsReported() throws Exception {
    open(InMemoryStore.create(), GatewayConfig.Builder::consoleConfigChanges);
    ConfigView<String> config =
        served
            .store()
            .coordination()
            .config(
                "flags/",
                values ->
                    List.of(
                            values.integer("rate", 100),
                            values.flag("dry-run", false),
                            values.duration("max-wait", Duration.ofSeconds(10)),
                            values.text("card", TroubledShop.SECRET))
                        .toString());
    go("configurations/flags/", "max-wait");
    assertThat(browser.driver().getPageSource()).doesNotContain(TroubledShop.SECRET);
    click("main", "Reveal values");
    browser.awaitText("main", "10s");

    click("main", "Edit values");
    type("rate", "5");
    click("dialog", "Add value");
    type("Name", "dry_run");
    type("Value", "true");
    browser.picture("config-defaults-editor");
    click("dialog", "Review");
    browser.awaitText("dialog table", "dry_run");
    assertThat(browser.text("dialog table")).doesNotContain("max-wait");
    click("dialog", "Apply");
    browser.awaitText(
        ".outcome", "nothing on this instance reads it; the closest known name is \"dry-run\"");
    browser.awaitText("main", "Not read");
    browser.picture("config-settings");
    browser.use(Screen.PHONE);
    browser.picture("config-settings-phone");
    assertThat(config.value()).startsWith("[5, false");
  }

  @Test
  void changeAndRevert_afterAColleaguesChange_writeNothing() throws Exception {
    open(InMemoryStore.create(), GatewayConfig.Builder::consoleConfigChanges);
    ConfigView<Integer> config = shop.config("flags/");
    config.change(edit -> edit.put("banner", "two\r\nlines"));
    go("configurations/flags/", "banner");
    click("main", "Reveal values");
    browser.awaitText("main", "two");

    click("tbody", "Revert");
    browser.awaitText("dialog table", "deleted");
    config.change(edit -> edit.put("limit", "60606"));
    click("dialog", "Revert");
    browser.awaitText("dialog", "Nothing was written");
    browser.picture("config-revert");
    click("dialog", "Cancel");
    browser.awaitText("main", "60606");

    click("main", "Edit values");
    type("limit", "8");
    browser.use(Screen.PHONE);
    browser.picture("config-editor-phone");
    config.change(edit -> edit.put("limit", "7"));
    click("dialog", "Review");
    browser.awaitText("dialog table", "60606");
    assertThat(browser.text("dialog table")).doesNotContain("banner");
    click("dialog", "Apply");
    browser.awaitText("dialog + dialog", "Nothing was written");
    browser.picture("config-difference-phone");
    assertThat(config.value()).isEqualTo(7);

    config.close(); // As on store-server, nothing here could validate a revert.
    browser.driver().navigate().refresh();
    browser.awaitText("main", "use the console of a member that reads this configuration");
    assertThat(browser.text("main")).contains("banner").doesNotContain("Revert to this");
  }

  @Test
  void missedRuns_areRerunOrDismissedAsASeries() {
    open(InMemoryStore.create(), GatewayConfig.Builder::consoleOperations);
    shop.missedRuns("Billing.settle", 9);

    go("", "9 missed runs");
    click("main", "9 missed runs");
    browser.awaitText("main", "from 9 h ago to ");
    operate("tbody", "Rerun these 9", "Requested 9 reruns");
    operate("tbody", "Dismiss", "Dismissed 9 missed runs");
    await().until(() -> !browser.text("main").contains("Missed and failed runs"));
  }

  @Test
  void removedJob_isDismissed() {
    open(InMemoryStore.create(), GatewayConfig.Builder::consoleOperations);
    shop.job("Billing.settle", Outcome.SUCCEEDED, Duration.ofHours(2));

    go("jobs/", "Overdue");
    operate("tbody", "Dismiss job", "Dismissed the job");

    browser.awaitText("main", "No jobs");
  }

  @Test
  void overview_reportsOverdueJobs_unownedPartitions_andWhatItHasNotChecked() {
    var group = new PartitionGroupStatus("orders", 4, 1, List.of());
    ReplicatedStore store = InMemoryStore.create();
    Admin admin =
        returning(
            Admin.class,
            store.coordination().admin(),
            new Page<>(List.of(group), Optional.of("orders")),
            "partitionGroups");
    Coordination recipes = returning(Coordination.class, store.coordination(), admin, "admin");
    open(
        returning(ReplicatedStore.class, store, recipes, "coordination"),
        GatewayConfig.Builder::console);
    shop.job("Billing.settle", Outcome.SUCCEEDED, Duration.ofHours(2));

    go("", "is overdue");
    browser.awaitText(".headline.poor", "partitions is incomplete");
    click("main", "4 unowned partitions");
    browser.awaitText("tbody", "0–3");
  }

  private static <T> T returning(Class<T> type, T target, Object result, String name) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              if (method.getName().equals("problems")) {
                return ListedProblems.of((Admin) proxy);
              }
              return method.getName().equals(name) ? result : method.invoke(target, arguments);
            }));
  }

  @Test
  void allPages_ofThreeMembers_fitEachScreen() throws Exception {
    try (TestCluster cluster = TestCluster.open()) {
      open(cluster.leader().store(), GatewayConfig.Builder::consoleOperations);
      cluster.members().forEach(ApplicationBrowserTest::startInstance);
      plantProblems();
      for (Screen screen : List.of(Screen.WIDE, Screen.PHONE)) {
        browser.use(screen);
        show("", "3 of 3 members healthy", screen);
        show("locks/", "invoices", screen);
        show("locks/invoices", "position 2", screen);
        show("elections/", "scheduler", screen);
        show("jobs/", "Failed", screen);
        show("partitions/", "All owned", screen);
        show("queues/", "payments", screen);
        show("queues/payments", "******", screen);
        show("configurations/", "limti", screen);
        show("configurations/flags/", "History", screen);
        show("usage/", "flags/", screen);
      }
      browser.use(Screen.WALL);
      show("", "dead letters", Screen.WALL);

      cluster.followers().forEach(TestMember::stop);
      go("queues/payments", "******");
    }
  }

  private static void startInstance(TestMember member) {
    TroubledShop instance = new TroubledShop(member.store());
    instance.campaign("scheduler", member.name());
    instance.participate("orders", member.name());
    instance.lock("export/" + member.name());
    var _ = member.store().coordination().lock("invoices").lockAsync(Duration.ofHours(1));
  }

  private void plantProblems() {
    SharedQueue payments =
        shop.deadLetters("payments", "******", "java.net.SocketTimeoutException: Read timed out");
    IntStream.range(0, 5).forEach(i -> payments.add("payment " + i));
    assertThat(payments.consumer().poll()).isPresent();
    served.store().coordination().queue("emails").add("welcome");
    shop.job("Billing.settle", Outcome.FAILED, Duration.ofMinutes(12));
    shop.missedRuns("Reports.send", 9);
    shop.job("Carts.expire", Outcome.SUCCEEDED, Duration.ofMinutes(3));
    shop.config("flags/").change(edit -> edit.put("limti", "50"));
  }

  private void show(String path, String expected, Screen screen) throws Exception {
    go(path, expected);
    browser.picture(("shop/" + path + "/" + screen).replaceAll("/+", "-").toLowerCase(Locale.ROOT));
    String tooWide = "document.documentElement.scrollWidth - document.documentElement.clientWidth";
    browser.eventually(() -> assertThat(browser.number(tooWide)).isNotPositive());
  }

  @Test
  void overview_reportsTheQuota_andLeadsIntoANamespace() throws Exception {
    open(
        InMemoryStore.create(o -> o.limits(o.limits().toBuilder().quotaBytes(1 << 20).build())),
        GatewayConfig.Builder::consoleOperations);
    TroubledShop team = new TroubledShop(served.store().namespace("/team-a/"));
    team.deadLetters("mails", "declined " + TroubledShop.SECRET, "b");
    team.config("flags/");
    shop.job("poll", Outcome.SUCCEEDED, Duration.ofSeconds(3605));
    served.put("big", "x".repeat(900_000));

    go("jobs/", "due now");
    go("", "was changed");
    browser.awaitText(".headline.poor h1", "of its quota");
    browser.picture("overview-problems");
    click("main", "2 dead letters");
    browser.awaitText("tbody", "******");
    assertThat(browser.text("main")).contains("/team-a/").doesNotContain(TroubledShop.SECRET);
    browser.picture("queue-namespace");
    operate("tbody", "Discard", "Discarded 1 dead letter.");
  }
}
