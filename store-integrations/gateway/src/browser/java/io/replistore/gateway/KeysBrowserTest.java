package io.replistore.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.lease.Lease;
import io.replistore.api.lease.LeaseId;
import io.replistore.gateway.Chromium.Screen;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb.CompactionRequest;
import io.replistore.gateway.shaded.etcd.KvPb.PutRequest;
import io.replistore.gateway.shaded.etcd.PermissionPb.Permission;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** The Keys and Leases pages show what the store has now, and what the user may read. */
class KeysBrowserTest extends BrowserFixture {
  private void awaitTree(String... rows) {
    browser.eventually(() -> assertThat(browser.text(".tree").lines()).containsExactly(rows));
  }

  /** Opens the console, and shortens the pauses between its refreshes. */
  private void openInAHurry() {
    go("#/");
    run("const set = setTimeout; setTimeout = (task, millis) => set(task, millis / 25)");
  }

  private Object run(String script) {
    return browser.driver().executeScript(script);
  }

  @Test
  void roleWithRanges_seesItsKeys() {
    Login root = Login.enable(served.channel());
    root.permit(Permission.Type.READ, "a/2", "a/4");
    root.permit(Permission.Type.READ, "m", "\0");
    List.of("a/1", "a/2", "a/3", "a/4", "hidden/x", "m", "z/x").forEach(root::put);
    go("#/keys/a/");
    logIn("u", "p");
    awaitTree("a/", "2", "3", "m", "z/");
    assertThat(browser.text("main")).doesNotContain("denied", "no read access");
  }

  @Test
  void namespaceOfViewFor_isAllThatIsShown() {
    served.close();
    served = Served.open(o -> o.console().viewFor((store, shown) -> store.namespace("team/")));
    served.store().kv().put("team/inside", "mine");
    served.store().kv().put("outside", "");
    go("#/keys/inside");
    awaitTree("inside");
    browser.awaitText(".entry pre", "mine");
    go("#/watch/");
    browser.awaitText(".watch", "Waiting for a change");
    served.store().kv().put("outside", "");
    served.store().kv().put("team/next", "");
    browser.awaitText(".events", "next");
    assertThat(browser.text(".events")).doesNotContain("outside", "team/");
  }

  @Test
  void keysChange_theTreeAndTheValueFollow() {
    List.of("a/1", "a/3", "b/1").forEach(key -> served.put(key, "old"));
    openInAHurry();
    go("#/keys/a/1");
    awaitTree("a/", "1", "3", "b/");
    browser.awaitText(".entry pre", "old");
    served.put("a/1", "new");
    served.put("a/2", "");
    served.store().kv().delete("a/3");
    served.store().kv().delete("b/1");
    awaitTree("a/", "1", "2");
    browser.awaitText(".entry pre", "new");
    browser.awaitText(".tree [aria-selected]", "1");

    browser.click(".versions a", "old");
    browser.awaitText(".old", "Showing the value at revision");
    run("window.pane = document.querySelector('pre')");
    served.put("a/1", "newest");
    // Between two refreshes of the tree lies one of the value.
    for (String key : List.of("first", "second")) {
      served.put(key, "");
      browser.awaitText(".tree", key);
    }
    assertThat(run("return pane.isConnected")).isEqualTo(true);
    served.store().kv().delete("a/1");
    browser.awaitText(".old", "The key has since been deleted.");
  }

  @Test
  void refresh_showsItsFailure_continues_andEndsWithThePage() {
    served.store().leases().grant(Duration.ofHours(1));
    served.put("key", "");
    openInAHurry();
    run(
        """
        const send = fetch;
        fetch = (url, options) => (window.stubs[url.pathname] ?? send)(url, options);
        window.hang = (url, { signal }) => new Promise(() => (window.pending = signal));
        window.stubs = { "/v3/lease/leases": async () => Response.json({ leases: [{ ID: "x" }] }) };
        """);
    go("#/leases/");
    browser.awaitText(".leases", "Cannot load this page");
    run("stubs = {}");
    browser.awaitText(".leases tbody", "no keys");
    assertLeavingAborts("/v3/lease/timetolive");
    go("#/keys/");
    awaitTree("key");
    assertLeavingAborts("/console/keys");
  }

  private void assertLeavingAborts(String path) {
    run("window.pending = null; stubs = { '%s': hang }".formatted(path));
    browser.eventually(() -> assertThat(run("return pending !== null")).isEqualTo(true));
    go("#/");
    assertThat(run("return pending.aborted")).isEqualTo(true);
  }

  @Test
  void value_showsTheOldAndTheNewTextOfEachChange() {
    assertMarks("{'a':1,'b':2,'c':3}", "{'a':1,'c':3}", "DEL 'b': 2,");
    assertMarks("{'a':1,'b':2}", "{'c':3,'a':1}", "INS 'c': 3,", "DEL 'b': 2");
    assertMarks("1000", "100", "DEL 1000", "INS 100");
    assertMarks(
        "{'a':1,'b':2,'c':3,'d':4,'e':5}",
        "{'a':6,'b':2,'c':3,'d':4,'e':7}",
        "DEL 1",
        "INS 6",
        "DEL 5",
        "INS 7");
    assertMarks("<b>", "text", "DEL <b>", "INS text");
    String copy = "getSelection().selectAllChildren(document.querySelector('pre'));";
    assertThat(run(copy + "return String(getSelection())")).isEqualTo("text");
    assertMarks("a\n".repeat(40_000), "b\n".repeat(40_000));
    assertThat(browser.text(".value")).contains("too large to mark");
  }

  /** A single quote stands for a double one. */
  private void assertMarks(String before, String after, String... marks) {
    String key = "k" + before.hashCode();
    served.put(key, before.replace('\'', '"'));
    served.put(key, after.replace('\'', '"'));
    go("#/keys/" + key);
    browser.awaitText(".entry h1", key);
    String script =
        """
        return [...document.querySelectorAll("pre *")].map(mark =>
          `${mark.tagName} ${mark.textContent}`.replace(/\\s+/g, " ").trim().replaceAll('"', "'"));
        """;
    assertThat(run(script)).isEqualTo(List.of(marks));
  }

  @Test
  void folderWithGaps_isRefreshedInOrder() {
    IntStream.range(0, 500).forEach(i -> served.store().kv().put("%03d".formatted(i), ""));
    openInAHurry();
    go("#/keys/300");
    browser.awaitText(".tree [aria-selected]", "300");
    served.store().kv().delete("001");
    served.put("300a", "");
    browser.awaitText(".tree", "000\n002\n");
    browser.awaitText(".tree", "099\nShow more\n300\n300a\n301");
    assertThat(browser.text(".tree")).endsWith("399\nShow more");
  }

  @Test
  void whiteSpaceAndBytes_areToldApart_andCanBeEntered() {
    List.of(" ", " a b", "a\tb", "a  b", "a b", "a\\x09b", "dir/x")
        .forEach(key -> served.put(key, "text"));
    KVGrpc.newBlockingStub(served.channel())
        .put(
            PutRequest.newBuilder()
                .setKey(ByteString.fromHex("80"))
                .setValue(Served.bytes("binary"))
                .build());
    go("#/keys/");
    awaitTree("\\x20", "\\x20a b", "a\\x09b", "a\\x20\\x20b", "a b", "a\\x5cx09b", "dir/", "\\x80");
    browser.type(".side input", "\\x80" + Keys.ENTER);
    browser.awaitText(".entry pre", "binary");
    browser.type(".side input", "dir" + Keys.ENTER);
    browser.awaitText(".tree [aria-selected]", "dir/");
  }

  @Test
  void urlOfAVersion_survivesARecreationAndACompaction() {
    served.put("k", "before");
    served.store().kv().delete("k");
    served.put("k", "after");
    served.put("other", "");
    go("#/keys/k?revision=2");
    browser.awaitText(".versions [aria-current]", "before");
    KVGrpc.newBlockingStub(served.channel())
        .compact(CompactionRequest.newBuilder().setRevision(5).build());
    go("#/keys/k?revision=4");
    browser.awaitText(".entry pre", "after");
    go("#/constructor");
    browser.awaitText(".headline", "healthy");
  }

  @Test
  void phone_opensAKeyThatEndsWithASlash() {
    served.put("a/", "own value");
    served.put("a/child", "");
    browser.use(Screen.PHONE);
    go("#/keys/a/");
    browser.awaitText("main", "own value");
    browser.awaitText("main", "child");
  }

  @Test
  void manyLeasesEnd_theLastIsShown_withAllItsKeys() {
    List<Lease> leases =
        LongStream.rangeClosed(1, 1101)
            .mapToObj(id -> served.store().leases().grant(LeaseId.of(id), Duration.ofHours(1)))
            .toList();
    LeaseId last = leases.getLast().id();
    IntStream.range(0, 8).forEach(i -> served.store().kv().put("k" + i, "", o -> o.lease(last)));
    go("#/leases/");
    browser.awaitText(".leases h1", "1,101 leases");
    leases.subList(0, 1100).forEach(lease -> served.store().leases().revoke(lease.id()));
    browser.eventually(() -> assertThat(browser.text(".leases h1")).isEqualTo("1 lease"));
    browser.awaitText(".leases tbody", "and 3 more");
    browser.type(".leases input", "k0" + Keys.ENTER);
    browser.awaitText(".leases .chosen", "k7");
    go("#/leases/abc");
    browser.awaitText(".leases", "No lease has the ID or the key abc");
  }
}
