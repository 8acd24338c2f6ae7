package io.replistore.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.gateway.shaded.etcd.AuthPb.AuthUserChangePasswordRequest;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb.CompactionRequest;
import io.replistore.gateway.shaded.etcd.PermissionPb.Permission;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.WindowType;

/** The Watch page loses no change unnoticed, and keeps no connection that it does not need. */
class StreamsBrowserTest extends BrowserFixture {
  private void awaitWatches(int count) {
    // The gateway watches the users.
    browser.eventually(() -> assertThat(served.store().metrics().watchers()).isEqualTo(count + 1));
  }

  @Test
  void passwordChanges_rejectedStreamsAreClosed_andTheWatchResumes() {
    Login root = Login.enable(served.channel());
    root.permit(Permission.Type.READ, "a/", "a0");
    go("#/watch/a/");
    logIn("u", "p");
    browser.awaitText(".watch", "Waiting for a change");
    browser.driver().executeScript("performance.clearResourceTimings()");

    root.auth()
        .userChangePassword(
            AuthUserChangePasswordRequest.newBuilder().setName("u").setPassword("new").build());
    root.put("a/meanwhile");

    // A request is listed once it has ended.
    String ended = "performance.getEntriesByName(location.origin + '/v3/watch').length";
    browser.eventually(() -> assertThat(browser.number(ended)).isGreaterThanOrEqualTo(2));
    logIn("u", "new");
    browser.awaitText(".events", "a/meanwhile");
  }

  @Test
  void anotherPageWasViewed_theWatchCatchesUp_orMarksTheGap() {
    go("#/watch/a/");
    browser.awaitText(".watch", "Waiting for a change");
    served.put("a/first", "");
    browser.click(".events a", "a/first");
    awaitWatches(0);
    served.put("a/meanwhile", "");
    browser.driver().navigate().back();
    browser.awaitText(".events", "a/meanwhile");
    browser.awaitText(".watch", "2 changes");

    go("#/keys/");
    awaitWatches(0);
    served.put("a/lost", "");
    served.put("b", "");
    KVGrpc.newBlockingStub(served.channel())
        .compact(CompactionRequest.newBuilder().setRevision(5).build());
    go("#/watch/a/");
    served.put("a/last", "");
    browser.awaitText(".events li", "a/last");
    browser.awaitText(".events li + li", "up to revision 5 were compacted");
  }

  @Test
  void moreTabsThanConnections_allLoad_andAHiddenOneCatchesUp() {
    String first = browser.driver().getWindowHandle();
    go("#/watch/");
    browser.awaitText(".watch", "Waiting for a change");
    try {
      for (int i = 0; i < 6; i++) {
        browser.driver().switchTo().newWindow(WindowType.TAB);
        awaitWatches(0);
        go("#/watch/");
        browser.awaitText(".watch", "Waiting for a change");
      }
      served.put("meanwhile", "");
      browser.awaitText(".events", "meanwhile");
    } finally {
      for (String tab : browser.driver().getWindowHandles()) {
        if (!tab.equals(first)) {
          browser.driver().switchTo().window(tab).close();
        }
      }
      browser.driver().switchTo().window(first);
    }
    browser.awaitText(".events", "meanwhile");
  }
}
