package io.replistore.gateway;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/** The browser of this machine, if it has one with its driver. */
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
            .usingAnyFreePort()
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
