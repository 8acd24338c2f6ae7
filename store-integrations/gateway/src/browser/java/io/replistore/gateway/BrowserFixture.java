package io.replistore.gateway;

import io.replistore.gateway.Chromium.Screen;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.openqa.selenium.Keys;

/** A browser for each class, and a console of an in-memory store for each test. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Execution(ExecutionMode.SAME_THREAD) // There is one browser.
abstract class BrowserFixture {
  Chromium browser;
  Served served;

  static GatewayConfig.Builder console(GatewayConfig.Builder options) {
    return options.console().auth(GatewayAuth.DEFAULT.withPasswordRounds(10));
  }

  @BeforeAll
  void openBrowser() {
    browser = Chromium.open();
  }

  @AfterAll
  void closeBrowser() {
    if (browser != null) {
      browser.close();
    }
  }

  @BeforeEach
  void open() {
    served = Served.open(BrowserFixture::console);
    browser.use(Screen.WIDE);
  }

  @AfterEach
  void close() {
    browser.driver().get("about:blank");
    served.close();
  }

  void go(String hash) {
    browser.go(served.url("/console/") + hash);
  }

  void logIn(String name, String password) {
    browser.type("[name=name]", name);
    browser.type("[name=password]", password + Keys.ENTER);
  }
}
