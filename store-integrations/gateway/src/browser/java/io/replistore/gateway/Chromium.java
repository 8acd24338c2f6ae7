package io.replistore.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.replistore.core.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.core.ThrowingRunnable;
import org.openqa.selenium.By;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.WebDriverException;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/**
 * The browser of this machine, if it has one with its driver. The console polls and redraws at any
 * moment, so these methods wait for the page, and keep no element between two calls.
 */
record Chromium(ChromeDriver driver) implements AutoCloseable {
  private static final List<String> ARGUMENTS =
      List.of(
          "--headless=new",
          "--lang=en",
          "--no-first-run",
          // It shall talk to nobody but the gateway.
          "--disable-background-networking",
          "--disable-component-update",
          "--disable-sync");

  /** It would warn that it does not know the newest browsers, which it need not. */
  private static final Logger SELENIUM = Logger.getLogger("org.openqa.selenium");

  /** Returns whether only the fragment differs, once the page has handled that change. */
  private static final String CHANGE_FRAGMENT =
      """
      const [url, done] = arguments;
      const [page, fragment] = url.split("#");
      if (!fragment || url === location.href || page !== location.href.split("#")[0]) {
        return done(false);
      }
      addEventListener("hashchange", () => done(true), { once: true });
      location.href = url;
      """;

  /**
   * Finds a control, checks that a user could click it, and clicks it, all in one task. A redraw
   * between the steps of WebDriver's own click would lose the click, or move another control there.
   */
  private static final String CLICK =
      """
      const [selector, text] = arguments;
      const control = [...document.querySelectorAll(selector)].find(one => one.textContent.includes(text));
      control?.scrollIntoView({ block: "center", inline: "nearest" });
      const isOnTop = ({ x, y, width, height }) => control.contains(document.elementFromPoint(x + width / 2, y + height / 2));
      if (!control || control.disabled || ![...control.getClientRects()].some(isOnTop)) {
        return false;
      }
      control.click();
      return true;
      """;

  /** What the page is looked at with. */
  enum Screen {
    WIDE(1280, 900, "light"),
    DARK(1280, 900, "dark"),
    PHONE(390, 844, "light"),
    WALL(1920, 1080, "light"),
    LARGE_WALL(3840, 2160, "dark");

    private final int width;
    private final int height;
    private final String scheme;

    Screen(int width, int height, String scheme) {
      this.width = width;
      this.height = height;
      this.scheme = scheme;
    }
  }

  static Chromium open() {
    SELENIUM.setLevel(Level.SEVERE);
    Optional<Path> browser = program("chromium");
    Optional<Path> driver = program("chromedriver");
    assumeTrue(browser.isPresent(), "chromium is not installed");
    assumeTrue(driver.isPresent(), "chromedriver is not installed");
    ChromeOptions options = new ChromeOptions().addArguments(ARGUMENTS);
    options.setBinary(browser.get().toFile());
    if (System.getProperty("user.name").equals("root")) {
      // Otherwise it does not start for root.
      options.addArguments("--no-sandbox");
    }
    ChromeDriverService service =
        new ChromeDriverService.Builder()
            .usingDriverExecutable(driver.get().toFile())
            .usingPort(LoopbackPorts.free())
            .build();
    return new Chromium(new ChromeDriver(service, options));
  }

  private static Optional<Path> program(String name) {
    return Stream.of(System.getenv("PATH").split(":"))
        .map(directory -> Path.of(directory, name))
        .filter(Files::isExecutable)
        .findFirst();
  }

  void use(Screen screen) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of(
            "width",
            screen.width,
            "height",
            screen.height,
            "deviceScaleFactor",
            1,
            "mobile",
            screen == Screen.PHONE));
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of(
            "features", List.of(Map.of("name", "prefers-color-scheme", "value", screen.scheme))));
  }

  /** Opens {@code url}. When this returns, the previous view is gone. */
  void go(String url) {
    if (!Boolean.TRUE.equals(driver.executeAsyncScript(CHANGE_FRAGMENT, url))) {
      driver.get(url);
    }
  }

  /** Waits until the first element that {@code selector} finds shows {@code text}. */
  void awaitText(String selector, String text) {
    eventually(() -> assertThat(text(selector)).as(selector).contains(text));
  }

  /** Waits until the first match of {@code selector} with {@code text} is usable, and clicks it. */
  void click(String selector, String text) {
    eventually(() ->
        assertThat(driver.executeScript(CLICK, selector, text))
            .as("a click on %s with the text '%s'", selector, text)
            .isEqualTo(true));
  }

  /** Waits for a field, and replaces its text. */
  void type(String selector, String text) {
    eventually(() -> driver.findElement(By.cssSelector(selector)).clear());
    press(selector, text);
  }

  /** Waits for an element, and sends keys to it. */
  void press(String selector, CharSequence... keys) {
    eventually(() -> driver.findElement(By.cssSelector(selector)).sendKeys(keys));
  }

  /** Waits until {@code check} passes. WebDriver throws while a page or an element is missing. */
  void eventually(ThrowingRunnable check) {
    try {
      await()
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptionsInstanceOf(WebDriverException.class)
          .untilAsserted(check);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError("at " + driver.getCurrentUrl() + ", with the log " + problems(), e);
    }
  }

  /** What the browser has logged since the last call, such as failed requests. */
  List<LogEntry> problems() {
    return driver.manage().logs().get(LogType.BROWSER).getAll();
  }

  /** Fails all further requests for URLs with these patterns. */
  void block(String... patterns) {
    driver.executeCdpCommand("Network.enable", Map.of());
    driver.executeCdpCommand("Network.setBlockedURLs", Map.of("urls", List.of(patterns)));
  }

  /** The visible text of the first element that {@code selector} finds; empty if there is none. */
  String text(String selector) {
    // Asked at once, as the page may replace the element at any moment.
    Object text =
        driver.executeScript(
            "return document.querySelector(arguments[0])?.innerText ?? ''", selector);
    return String.valueOf(text);
  }

  /** What {@code expression} comes to in the page. */
  double number(String expression) {
    return ((Number) driver.executeScript("return " + expression)).doubleValue();
  }

  /** Saves what is to be seen. */
  void picture(String name) throws IOException {
    Path directory = Files.createDirectories(Path.of("target", "console"));
    Files.write(directory.resolve(name + ".png"), driver.getScreenshotAs(OutputType.BYTES));
  }

  @Override
  public void close() {
    driver.quit();
  }
}
