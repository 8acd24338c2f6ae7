package io.replistore.core.internal.recipes.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.AdminOptions;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.internal.SettingText;
import io.replistore.core.InMemoryStore;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfigSettingsTest {
  private static final ConfigReader<String> FLAGS =
      values -> values.flag("dry-run", false) + " " + values.integer("rate", 100);

  private final ReplicatedStore store = InMemoryStore.create();
  private final Admin admin = store.coordination().admin();

  @AfterEach
  void close() {
    store.close();
  }

  private <T> ConfigView<T> open(ConfigReader<T> reader) {
    return store.coordination().config("/c/", reader);
  }

  /** Name, type, default, value in effect, state and related name. */
  private List<String> settings(String prefix) {
    return admin.settings(prefix).stream()
        .map(one ->
            String.join(
                "|",
                one.name(),
                one.type(),
                one.defaultValue().map(Bytes::utf8).orElse("-"),
                one.effectiveValue().map(Bytes::utf8).orElse("-"),
                one.state() + one.related().map(name -> " " + name).orElse("")))
        .toList();
  }

  @Test
  void nothingStored_eachRequestIsListedWithItsDefault() {
    assertThat(settings("/c/")).isEmpty();
    open(values ->
        List.of(
            values.integer("a", 1),
            values.number("b", 2),
            values.flag("c", true),
            values.duration("d", Duration.ofSeconds(90)),
            values.find("e").isPresent() + values.text("e", "x"),
            values.parse("f", Double::valueOf, 0.5),
            values.get("g", Codec.utf8(), "y"),
            values.find("h") + values.text("i", null)));

    assertThat(settings("/c/"))
        .containsExactly(
            "a|int|1|1|DEFAULT",
            "b|long|2|2|DEFAULT",
            "c|boolean|true|true|DEFAULT",
            "d|Duration|90s|90s|DEFAULT",
            "e|String|x|x|DEFAULT",
            "f|Double|0.5|0.5|DEFAULT",
            "g|String|y|y|DEFAULT",
            "h||-|-|DEFAULT",
            "i|String|-|-|DEFAULT");
  }

  @Test
  void change_ofAnUnreadName_succeeds_andIsReportedAtOnce() {
    open(FLAGS);
    admin.change(
        "/c/",
        admin.values("/c/").revision(),
        edit -> edit.put("dry_run", "true").put("rate", "5").put("rate ", "6"));

    assertThat(settings("/c/"))
        .containsExactly(
            "dry-run|boolean|false|false|DEFAULT",
            "dry_run||-|-|UNREAD dry-run",
            "rate|int|100|5|IN_EFFECT",
            "rate ||-|-|UNREAD rate");
    assertThat(SettingText.warnings(admin, Bytes.utf8("/c/"), List.of("dry_run"), name -> name))
        .containsExactly(
            "\"dry_run\": nothing on this instance reads it; the closest known name is \"dry-run\"");
  }

  @Test
  void manyUnreadNames_theLatestGetsASuggestion() {
    open(FLAGS);
    IntStream.range(0, 150).forEach(i -> store.kv().put("/c/a" + i, ""));
    store.kv().put("/c/rtae", "1");
    assertThat(settings("/c/")).endsWith("rtae||-|-|UNREAD rate");
  }

  @Test
  void rejectedValues_showTheLastValidOnes_alsoInANewView() {
    store.kv().put("/c/rate", "5");
    store.kv().put("/c/rate", "fast");
    store.kv().put("/c/dry-run", "true");
    open(FLAGS);

    assertThat(settings("/c/"))
        .containsExactly("dry-run|boolean|false|false|PENDING", "rate|int|100|5|PENDING");
  }

  @Test
  void noValidValues_nothingIsInEffect() {
    store.kv().put("/c/rate", "fast");
    open(FLAGS);
    assertThat(settings("/c/"))
        .containsExactly("dry-run|boolean|false|-|PENDING", "rate|int|100|-|PENDING");
  }

  @Test
  void readerThatKeepsTheValues_isKnownToReadOnlyWhatItHasAskedFor() {
    store.kv().put("/c/rate", "5");
    ConfigValues kept = open(values -> values).value();
    assertThat(settings("/c/")).containsExactly("rate||-|-|UNKNOWN");

    kept.integer("rate", 1);
    assertThat(settings("/c/")).containsExactly("rate|int|1|5|IN_EFFECT");
    kept.flag("blocked/customer@example.com", false);
    kept.find("blocked/other@example.com");
    assertThat(settings("/c/")).containsExactly("rate|int|1|5|IN_EFFECT");
  }

  /** Comparing all pairs would take minutes. */
  @Test
  @Timeout(20)
  void suggestions_atTheLimits_areBounded() {
    String padding = "x".repeat(180);
    IntStream.range(0, 100).forEach(i -> store.kv().put("/c/user" + i + padding, ""));
    store.kv().put("/c/Customer_7" + padding, "");
    open(values ->
        IntStream.range(0, 11_000)
            .filter(i -> values.flag("customer-" + i + padding, false))
            .sum());

    assertThat(settings("/c/"))
        .hasSize(10_101)
        .startsWith("Customer_7" + padding + "||-|-|UNREAD customer-7" + padding)
        .contains("user0" + padding + "||-|-|UNREAD");
  }

  @Test
  void listing_neverCallsTheReader() {
    store.kv().put("/c/rate", "5");
    store.kv().put("/c/rate", "fast");
    AtomicInteger calls = new AtomicInteger();
    open(values -> calls.incrementAndGet() + FLAGS.read(values)).ready().join();
    int before = calls.get();

    assertThat(settings("/c/")).contains("rate|int|100|5|PENDING");
    assertThat(calls).hasValue(before);
  }

  @Test
  void valueThatTheReaderSkips_isNotInEffect() {
    store.kv().put("/c/rate", "fast");
    open(values -> {
      try {
        return values.integer("rate", 1);
      } catch (InvalidArgumentException e) {
        return 2;
      }
    });
    assertThat(settings("/c/")).containsExactly("rate|int|1|-|UNKNOWN");
  }

  @Test
  void nestedViews_readForEachOther_withinTheCallersAccess() {
    store.kv().put("/c/mail/from", "a");
    store.kv().put("/c/mail/size", "2");
    open(values -> values.integer("mail/size", 1) + values.text("secret", "s"));
    store.coordination().config("/c/mail/", values -> values.text("from", ""));

    assertThat(settings("/c/")).noneMatch(one -> one.contains("UNREAD")).hasSize(3);
    assertThat(settings("/c/mail/"))
        .containsExactly("from|String||a|IN_EFFECT", "size|int|1|2|IN_EFFECT");
    Admin guest = store.coordination().admin(o -> new AdminOptions("", k -> false, k -> false));
    assertThatThrownBy(() -> guest.settings("/c/")).isInstanceOf(NotPermittedException.class);
  }

  @ParameterizedTest
  @CsvSource({"PT0S,0s", "PT1.5S,1500ms", "PT2M,2m", "PT25H,25h", "P2D,2d", "PT0.0001S,PT0.0001S"})
  void durationText_isExact(Duration duration, String text) {
    assertThat(DurationText.of(duration)).isEqualTo(text);
  }
}
