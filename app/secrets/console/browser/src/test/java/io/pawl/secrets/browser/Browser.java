// SPDX-License-Identifier: Apache-2.0
package io.pawl.secrets.browser;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.pawl.core.internal.protocol.json.Json;
import io.pawl.ports.testkit.Deadline;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.openqa.selenium.By;
import org.openqa.selenium.Cookie;
import org.openqa.selenium.Keys;
import org.openqa.selenium.NoSuchElementException;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.WindowType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** A headless Chromium. Tests find controls as a user does, by the names that they show. */
final class Browser implements AutoCloseable {
  private static final Path SCREENSHOTS = Path.of("../target/screenshots");

  /** Selects what is not hidden, and is in the topmost dialog if there is one. */
  private static final String REACHABLE =
      "[not(ancestor-or-self::*[@hidden])][ancestor::dialog[not(following::dialog)] or not(//dialog)]";

  private static final String RUN_AXE =
      """
      return axe.run({resultTypes: ["violations"]}).then(({violations}) => violations
          .filter(({impact}) => impact === "serious" || impact === "critical")
          .flatMap(({id, nodes}) => nodes.map((it) => `${id} ${it.html} ${it.failureSummary}`)));
      """;

  /** Warns that its optional DevTools bindings are missing. The field keeps the level in effect. */
  private static final Logger DEVTOOLS_LOG = Logger.getLogger("org.openqa.selenium.devtools");

  private final ChromeDriver driver;

  private enum Layout {
    NARROW(375, 1700, "light"),
    DARK(1280, 860, "dark"),
    LIGHT(1280, 860, "light");

    private final int width;
    private final int height;
    private final String colorScheme;

    Layout(int width, int height, String colorScheme) {
      this.width = width;
      this.height = height;
      this.colorScheme = colorScheme;
    }
  }

  Browser() {
    DEVTOOLS_LOG.setLevel(Level.SEVERE);
    ChromeOptions options = new ChromeOptions().setBinary(onPath("chromium"));
    options.addArguments(
        "--headless", "--disable-gpu", "--hide-scrollbars", "--disable-component-update");
    // Chromium contacts its maker's servers at startup, unless it cannot resolve their names.
    options.addArguments(
        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost");
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox");
    }
    // Every test cluster has a CA of its own.
    options.setAcceptInsecureCerts(true);
    options.setCapability("goog:loggingPrefs", Map.of("browser", "WARNING", "performance", "ALL"));
    // Given a driver, Selenium does not try to download one.
    driver =
        new ChromeDriver(
            new ChromeDriverService.Builder().usingDriverExecutable(onPath("chromedriver")).build(),
            options);
    use(Layout.LIGHT);
  }

  private static File onPath(String program) {
    return Splitter.on(File.pathSeparatorChar)
        .splitToStream(requireNonNull(System.getenv("PATH")))
        .map(directory -> new File(directory, program))
        .filter(File::canExecute)
        .findFirst()
        .orElseThrow(() -> new AssertionError(program + " is not on the PATH. Install it."));
  }

  /** Loads a page afresh, even if it differs from the current one only in its fragment. */
  void open(String url) {
    driver.get("about:blank");
    driver.get(url);
  }

  /** Leaves the page, and discards the session that the console at this origin has saved. */
  void forget(String origin) {
    driver.get("about:blank");
    driver.executeCdpCommand(
        "Storage.clearDataForOrigin",
        Map.of("origin", origin, "storageTypes", "cookies,local_storage"));
  }

  /** Runs some steps in a new tab, and returns to the current one. */
  void inNewTab(Runnable steps) {
    String current = driver.getWindowHandle();
    driver.switchTo().newWindow(WindowType.TAB);
    try {
      steps.run();
    } finally {
      driver.close();
      driver.switchTo().window(current);
    }
  }

  /** The values of the page's cookies, including those that scripts cannot read. */
  List<String> cookies() {
    return driver.manage().getCookies().stream().map(Cookie::getValue).toList();
  }

  /** Goes to a location within the console, which keeps the session. */
  void go(String fragment) {
    WebElement heading = find(By.tagName("h1"));
    run("location.hash = arguments[0]", fragment);
    await("the view changes", () -> !find(By.tagName("h1")).equals(heading));
  }

  /** Clicks a button or a link. While a dialog is open, only its controls count. */
  void click(String name) {
    act(
        "(//button | //a | //summary)[normalize-space() = '%1$s' or @aria-label = '%1$s']"
            .formatted(name),
        WebElement::click);
  }

  /** Replaces the text in the last control with this label. */
  void type(String label, CharSequence... keys) {
    act(
        control(label),
        control -> {
          control.clear();
          control.sendKeys(keys);
        });
  }

  void choose(String label, String option) {
    act("%s/option[. = '%s']".formatted(control(label), option), WebElement::click);
  }

  void toggle(String label) {
    act(control(label), WebElement::click);
  }

  void upload(String label, Path file) {
    act(control(label), control -> control.sendKeys(file.toString()));
  }

  /** Clicks a button, and waits until the browser has saved this file. */
  void download(String button, Path file) {
    driver.executeCdpCommand(
        "Browser.setDownloadBehavior",
        Map.of("behavior", "allow", "downloadPath", String.valueOf(file.getParent())));
    click(button);
    await(file + " is saved", () -> file.toFile().length() > 0);
  }

  String valueOf(String label) {
    return requireNonNull(find(By.xpath(control(label))).getDomProperty("value"));
  }

  private static String control(String label) {
    return "(//label[text() = '%1$s']/*[1] | //*[@aria-label = '%1$s'])[last()]".formatted(label);
  }

  private void act(String xpath, Consumer<WebElement> action) {
    By reachable = By.xpath("(%s)%s".formatted(xpath, REACHABLE));
    await(
        xpath + " is usable",
        () -> {
          action.accept(driver.findElement(reachable));
          return true;
        });
  }

  /** Sends keys to whatever has the focus. */
  void press(CharSequence... keys) {
    new Actions(driver).sendKeys(keys).perform();
  }

  void pressShiftTab() {
    driver.switchTo().activeElement().sendKeys(Keys.chord(Keys.SHIFT, Keys.TAB));
  }

  /** The accessible name of the element that has the focus. */
  String focused() {
    return requireNonNull(driver.switchTo().activeElement().getAccessibleName());
  }

  void awaitFocusOn(String name) {
    await(name + " has the focus", () -> focused().equals(name));
  }

  private WebElement find(By locator) {
    await(locator + " exists", () -> !driver.findElements(locator).isEmpty());
    return driver.findElement(locator);
  }

  /** The visible text of the page, with each run of white space as one space. */
  String text() {
    return CharMatcher.whitespace()
        .collapseFrom((String) requireNonNull(run("return document.body?.innerText ?? ''")), ' ');
  }

  /** The text of every element that matches a CSS selector. */
  List<String> texts(String selector) {
    return strings(
        run(
            "return [...document.querySelectorAll(arguments[0])].map(it => it.textContent)",
            selector));
  }

  void awaitText(String... expected) {
    await(
        "the page shows " + List.of(expected),
        () -> Stream.of(expected).allMatch(text()::contains));
  }

  void awaitNoText(String text) {
    await("the page does not show " + text, () -> !text().contains(text));
  }

  /** Waits for a condition, which is also retried if its elements are missing or being replaced. */
  void await(String description, BooleanSupplier condition) {
    Deadline.await(
        () -> "%s. The page shows: %s".formatted(description, text()),
        () -> {
          try {
            return condition.getAsBoolean();
          } catch (NoSuchElementException | StaleElementReferenceException retry) {
            return false;
          }
        });
  }

  String clipboard() {
    driver.setPermission("clipboard-read", "granted");
    return (String) requireNonNull(run("return navigator.clipboard.readText()"));
  }

  /** Runs a script in the page. If it returns a promise, waits for its result. */
  @CanIgnoreReturnValue
  @Nullable Object run(String script, Object... arguments) {
    return driver.executeScript(script, arguments);
  }

  /** Returns once a timer in the page has fired. All timers that were due earlier have, too. */
  void awaitTimer(Duration delay) {
    run("return new Promise(resolve => setTimeout(resolve, arguments[0]))", delay.toMillis());
  }

  void setHidden(boolean isHidden) {
    if (isHidden) {
      driver.manage().window().minimize();
    } else {
      driver.manage().window().maximize();
    }
    await("the visibility changes", () -> Objects.equals(run("return document.hidden"), isHidden));
  }

  void back() {
    driver.navigate().back();
  }

  /**
   * Checks the current screen in every layout with axe-core and for horizontal overflow. With
   * {@code -Dpawl.screenshots}, also saves screenshots for a person to look at.
   */
  void review(String name) throws IOException {
    awaitNoText("Loading…");
    if (Boolean.FALSE.equals(run("return 'axe' in window"))) {
      run(Resources.toString(Resources.getResource("axe.min.js"), UTF_8));
    }
    for (Layout layout : Layout.values()) {
      use(layout);
      String screen = "%s-%s".formatted(name, Ascii.toLowerCase(layout.name()));
      if (Boolean.getBoolean("pawl.screenshots")) {
        Files.write(
            Files.createDirectories(SCREENSHOTS).resolve(screen + ".png"),
            driver.getScreenshotAs(OutputType.BYTES));
      }
      assertThat(strings(run(RUN_AXE))).as("Violations in " + screen).isEmpty();
      assertThat(run("const it = document.documentElement; return it.scrollWidth - it.clientWidth"))
          .as("Horizontal overflow in " + screen)
          .isEqualTo(0L);
    }
  }

  private void use(Layout layout) {
    driver.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of(
            "width",
            layout.width,
            "height",
            layout.height,
            "deviceScaleFactor",
            1,
            "mobile",
            false));
    driver.executeCdpCommand(
        "Emulation.setEmulatedMedia",
        Map.of(
            "features",
            List.of(Map.of("name", "prefers-color-scheme", "value", layout.colorScheme))));
  }

  /** The URLs that pages have requested since the last call. */
  List<String> drainRequests() {
    return log(LogType.PERFORMANCE)
        .filter(event -> event.contains("\"Network.requestWillBeSent\""))
        .map(event -> field(Json.read(event), "message", "params", "request", "url"))
        .filter(url -> !url.matches("(about|blob|chrome|data):.*"))
        .toList();
  }

  private static String field(@Nullable Object json, String... path) {
    Object value = json;
    for (String name : path) {
      value = ((Map<?, ?>) requireNonNull(value)).get(name);
    }
    return String.valueOf(value);
  }

  /** Uncaught exceptions and policy violations since the last call, but not failed requests. */
  List<String> drainErrors() {
    return log(LogType.BROWSER).filter(line -> !line.contains("Failed to load resource")).toList();
  }

  private Stream<String> log(String type) {
    return driver.manage().logs().get(type).getAll().stream().map(LogEntry::getMessage);
  }

  private static List<String> strings(@Nullable Object list) {
    return ((List<?>) requireNonNull(list)).stream().map(String::valueOf).toList();
  }

  @Override
  public void close() {
    driver.quit();
  }
}
