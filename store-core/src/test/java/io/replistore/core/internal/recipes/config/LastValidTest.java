package io.replistore.core.internal.recipes.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.cluster.Alarm;
import io.replistore.api.config.ConfigOptions;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Op;
import io.replistore.api.watch.Watches;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.Proxies;
import io.replistore.core.internal.recipes.TestContexts;
import io.replistore.core.internal.recipes.config.stored.ConfigContent;
import io.replistore.core.internal.recipes.config.stored.Fields;
import io.replistore.core.internal.recipes.config.stored.HistoryKeys;
import io.replistore.core.internal.recipes.config.stored.KeptVersion;
import io.replistore.core.internal.recipes.coordination.RecipeStores;
import io.replistore.core.internal.recipes.coordination.Recipes;
import io.replistore.core.internal.recipes.session.SessionRegistry;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which configuration is in effect while the stored one is rejected. */
class LastValidTest {
  private static final HistoryKeys KEYS = new HistoryKeys(Bytes.utf8("/config/"));

  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store =
      InMemoryStore.create(
          o -> o.ticker(clock).limits(StoreLimits.builder().quotaBytes(100_000).build()));

  @AfterEach
  void close() {
    store.close();
  }

  private static ConfigView<Limits> open(ReplicatedStore part) {
    return part.coordination().config("/config/", Limits::read);
  }

  private ConfigView<Limits> openWithoutHistory() {
    return store.coordination().config("/config/", Limits::read, o -> o.historyVersions(0));
  }

  /** Another version of the application, which accepts rates up to {@code max}. */
  private ConfigView<Limits> openAccepting(int max) {
    return store
        .coordination()
        .config("/config/", values -> new Limits(values.integer("rate", 1), max, "fast"));
  }

  private void put(String name, String value) {
    store.kv().put("/config/" + name, value);
  }

  private void compact() {
    store.kv().compact(store.status().revision(), o -> o.physically());
  }

  private List<KeyValue> copies() {
    return store.kv().range(KEYS.valid().all()).keyValues();
  }

  @Test
  void copy_existsOnlyWhileTheContentIsRejected() {
    open(store);
    open(store);
    put("rate", "7");
    assertThat(copies()).isEmpty();

    put("rate", "0");
    put("rate", "-1");
    assertThat(copies()).hasSize(1);

    store.kv().delete("/config/rate");
    assertThat(copies()).isEmpty();
  }

  @Test
  void copy_contentCorrectedWhileNoViewWasOpen_isDeletedByTheNextView() {
    try (ConfigView<Limits> config = open(store)) {
      put("rate", "0");
      assertThat(config.rejected()).isPresent();
    }
    put("rate", "7");
    assertThat(copies()).hasSize(1);

    open(store);

    assertThat(copies()).isEmpty();
  }

  @Test
  void defaults_survive_onlyIfAViewHadThemInEffect() {
    put("rate", "0");
    assertThatThrownBy(open(store)::value).isInstanceOf(UnavailableException.class);

    store.kv().delete("/config/rate");
    put("rate", "0");
    compact();

    assertThat(open(store).value().rate()).isEqualTo(100);
  }

  @Test
  void history_contentBrokenByADelete_yieldsTheContentBeforeIt() {
    put("ceiling", "5000");
    put("rate", "2000");
    store.kv().delete("/config/ceiling");

    assertThat(open(store).value()).isEqualTo(new Limits(2_000, 5_000, "fast"));
  }

  @Test
  void history_foundAtStartup_isSavedForLaterStarts() {
    put("rate", "7");
    put("rate", "0");
    open(store).close();
    compact();

    assertThat(open(store).value().rate()).isEqualTo(7);
  }

  @Test
  void twoVersions_eachRestartsWithWhatItAccepted() {
    openAccepting(10);
    openAccepting(100);
    put("rate", "5");
    put("rate", "50");
    put("rate", "60");
    compact();
    assertThat(openAccepting(10).value().rate()).isEqualTo(5);

    put("rate", "500");
    compact();
    assertThat(openAccepting(10).value().rate()).isEqualTo(5);
    assertThat(openAccepting(100).value().rate()).isEqualTo(60);
    assertThatThrownBy(openAccepting(2)::value).isInstanceOf(UnavailableException.class);

    put("rate", "2");
    assertThat(copies()).isEmpty();
  }

  @Test
  void readOnlyView_usesTheCopyInItsNamespace_andSavesNone() {
    ReplicatedStore team = store.namespace(Bytes.utf8("/team"));
    team.kv().put("/config/rate", "7");
    ConfigView<Limits> readOnly = open(team.readOnly());
    team.kv().put("/config/rate", "0");
    assertThat(readOnly.value().rate()).isEqualTo(7);
    assertThat(store.kv().range(KeyRange.all()).keyValues()).hasSize(1);

    open(team).close();
    compact();

    assertThat(open(team.readOnly()).value().rate()).isEqualTo(7);
    assertThat(copies()).isEmpty();
  }

  @Test
  void fullStore_keepsTheValidVersion() {
    put("ceiling", "5000");
    put("rate", "2000");
    ConfigView<Limits> config = open(store);
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < 10_000; i++) {
                store.kv().put("/filler/" + i, "x".repeat(100));
              }
            })
        .isInstanceOf(NoSpaceException.class);
    store.kv().delete("/config/ceiling");
    assertThat(config.value().rate()).isEqualTo(2_000);
    assertThat(copies()).hasSize(1);

    store.kv().delete(KeyRange.prefix("/filler/"));
    compact();
    clock.advance(Duration.ofSeconds(10));
    config.close();

    assertThat(open(store).value().rate()).isEqualTo(2_000);
  }

  /** A view that finds no local data, and goes live after {@code catchUp}. */
  private ConfigView<Limits> openOnNewMember(Runnable catchUp) {
    ReplicatedStore joining =
        Proxies.of(
            ReplicatedStore.class,
            store,
            (method, args) -> {
              if (method.getReturnType() == Watches.class) {
                catchUp.run();
              }
              return Proxies.call(store, method, args);
            });
    return openOn(joining, Limits::read);
  }

  private ConfigView<Limits> openOn(ReplicatedStore proxy, ConfigReader<Limits> reader) {
    return new StoreConfig<>(
        proxy,
        Bytes.utf8("/config/"),
        reader,
        ConfigOptions.DEFAULT,
        new Recipes.SharedSession(
            RecipeStores.of(store),
            new Recipes(
                new SessionRegistry(
                    RecipeStores.of(store), TestContexts.of(Runnable::run, clock)))));
  }

  @Test
  void newMember_replacesItsDefaultsWithTheCopy() {
    ConfigView<Limits> config =
        openOnNewMember(() -> {
          open(store);
          put("rate", "7");
          put("rate", "0");
          compact();
        });

    assertThat(config.value().rate()).isEqualTo(7);
  }

  @Test
  void newMember_withoutACopy_dropsItsDefaults() {
    ConfigView<Limits> config =
        openOnNewMember(() -> {
          put("rate", "7");
          put("rate", "0");
          compact();
        });

    assertThatThrownBy(config::value).isInstanceOf(UnavailableException.class);
    assertThat(copies()).isEmpty();
  }

  @Test
  void damagedCopy_isIgnored() {
    openWithoutHistory();
    put("rate", "7");
    put("rate", "0");
    KeyValue copy = copies().get(0);
    store.kv().put(copy.key(), copy.value().slice(0, copy.value().length() - 1));
    compact();

    assertThatThrownBy(open(store)::value).isInstanceOf(UnavailableException.class);
  }

  @Test
  void prefixThatContainsTheCopies_savesNone() {
    ConfigView<Limits> config = store.coordination().config("/", Limits::read);
    store.kv().put("/rate", "0");

    assertThat(config.rejected()).isPresent();
    assertThat(copies()).isEmpty();
  }

  @Test
  void rejection_raisesAnAlarm_untilCorrectedOrClosed() {
    ConfigView<Limits> config = open(store);
    put("rate", "0");
    assertThat(store.monitoring().rejectedConfigurations())
        .containsOnlyKeys(Bytes.utf8("/config/"))
        .containsValue(config.rejected().orElseThrow());
    assertThat(store.status().alarms()).containsExactly(Alarm.CONFIG_REJECTED);
    assertThat(store.cluster().isReady()).isTrue();

    put("rate", "7");
    assertThat(store.status().alarms()).isEmpty();

    put("rate", "0");
    config.close();
    assertThat(store.status().alarms()).isEmpty();
    assertThat(store.monitoring().rejectedConfigurations()).isEmpty();
  }

  @Test
  void typoWhileNoViewIsOpen_theHistoryHasTheValidVersion() {
    try (ConfigView<Limits> config = open(store)) {
      config.change(edit -> edit.put("rate", "7"));
    }
    put("rate", "0");
    compact();

    assertThat(open(store).value().rate()).isEqualTo(7);
  }

  @Test
  void validVersion_outlastsTheBoundsOfTheHistory_andItsErasure() {
    ConfigView<Limits> config = open(store);
    put("rate", "7");
    IntStream.range(0, 30).forEach(i -> put("rate", "-" + i));
    config.close();
    store.coordination().admin().eraseHistory("/config/", store.status().revision());
    compact();

    assertThat(open(store).value().rate()).isEqualTo(7);
    assertThat(store.kv().range(KeyRange.prefix("/coordination/")).keyValues()).isEmpty();
  }

  @Test
  void requiredConfiguration_withoutValues_isNotSwept() {
    RequiredConfigReader<String> reader = values -> values.find("url").orElseThrow().utf8();
    put("url", "a");
    store.coordination().config("/config/", reader);
    store.kv().delete("/config/url");
    IntStream.range(0, 30).forEach(hour -> clock.advance(Duration.ofHours(1)));
    compact();

    assertThat(store.coordination().config("/config/", reader).value()).isEqualTo("a");
  }

  /** Writes a copy with the rate 7 as 0.5.0 does, which stands in for {@code rejectedRate}. */
  private void putUnprotectedCopy(String rejectedRate) {
    putUnprotectedCopy(Map.of("rate", rejectedRate));
  }

  private void putUnprotectedCopy(Map<String, String> rejected) {
    Map<Bytes, Optional<Bytes>> values = new HashMap<>();
    rejected.forEach((name, value) -> values.put(Bytes.utf8(name), Optional.of(Bytes.utf8(value))));
    Bytes digest = KeptVersion.digest(ConfigContent.EMPTY.with(values));
    store
        .kv()
        .put(
            Bytes.utf8("/coordination/config/%2Fconfig%2F/copy"),
            new Fields(Fields.Layout.BINARY)
                .add(store.status().revision().value() - 1)
                .add(digest)
                .add(Bytes.utf8("rate"))
                .add(Bytes.utf8("7"))
                .toBytes());
  }

  @Test
  void copyOfAnEarlierRelease_isUsed_andStaysUntilTheValuesAreCorrected() {
    put("rate", "0");
    putUnprotectedCopy("0");
    compact();

    assertThat(open(store).value().rate()).isEqualTo(7);
    assertThat(store.kv().range(KEYS.unprotected().all()).count()).isOne();
    put("rate", "8");
    assertThat(store.kv().range(KEYS.unprotected().all()).count()).isZero();
  }

  @Test
  void copyByAClientThatCannotReadTheValues_isIgnored() {
    put("rate", "0");
    putUnprotectedCopy("a guess");
    compact();

    assertThatThrownBy(open(store)::value).isInstanceOf(UnavailableException.class);
  }

  @Test
  void unprotectedCopy_neverOverridesACompleteHistory() {
    try (ConfigView<Limits> config = open(store)) {
      config.change(edit -> edit.put("rate", "5"));
    }
    put("rate", "0");
    putUnprotectedCopy("0");
    compact();

    assertThat(openWithTrustedCopies(Limits::read).value().rate()).isEqualTo(5);
  }

  /** A validated change as 0.4.0 makes it, which records no history. */
  private void changeUnrecorded(String rate) {
    store.txn().then(Op.put("/config/rate", rate), Op.put("/config/", "")).commit();
  }

  /** Plain puts, which any release can have made while no view was open. */
  private void putCopyOfAVersionThatTheHistoryHasMissed() {
    try (ConfigView<Limits> config = open(store)) {
      config.change(edit -> edit.put("rate", "5"));
      put("rate", "0");
    }
    put("ceiling", "900");
    put("rate", "0");
    putUnprotectedCopy(Map.of("ceiling", "900", "rate", "0"));
    compact();
  }

  /** Copies are trusted if the history has the head of 0.5.0. */
  private ConfigView<Limits> openWithTrustedCopies(ConfigReader<Limits> reader) {
    Bytes textHead = KEYS.head(Fields.Layout.TEXT);
    Bytes head = store.kv().get(textHead).find().orElseThrow().value();
    store.kv().delete(textHead);
    store.kv().put(KEYS.head(Fields.Layout.BINARY), head);
    return store.coordination().config("/config/", reader);
  }

  @Test
  void copyOfAVersionThatTheHistoryHasMissed_trusted_isUsed_andThenKeptInTheHistory() {
    putCopyOfAVersionThatTheHistoryHasMissed();

    assertThat(openWithTrustedCopies(Limits::read).value().rate()).isEqualTo(7);
    store.kv().delete(KEYS.unprotected().all());
    assertThat(open(store).value().rate()).isEqualTo(7);
  }

  @Test
  void copyOfAValidatedChangeThatTheHistoryLacks_isUsed() {
    try (ConfigView<Limits> config = open(store)) {
      config.change(edit -> edit.put("rate", "5"));
      put("rate", "0");
    }
    changeUnrecorded("7");
    put("rate", "0");
    putUnprotectedCopy("0");
    compact();

    assertThat(open(store).value().rate()).isEqualTo(7);
  }

  @Test
  void unprotectedCopy_noOldReleaseCanHaveWrittenIt_isIgnored() {
    putCopyOfAVersionThatTheHistoryHasMissed();

    assertThat(open(store).value().rate()).isEqualTo(5);
  }

  @Test
  void unprotectedCopy_neverOverridesAVersionKeptSinceTheLastPut() {
    try (ConfigView<Limits> config = open(store)) {
      config.change(edit -> edit.put("rate", "5"));
      changeUnrecorded("-1");
      put("rate", "0");
    }
    putUnprotectedCopy("0");
    compact();

    assertThat(openWithTrustedCopies(Limits::read).value().rate()).isEqualTo(5);
  }

  @Test
  void unprotectedCopy_isIgnoredAfterPutsOfEqualValues() {
    try (ConfigView<Limits> config = open(store)) {
      config.change(edit -> edit.put("rate", "5"));
      put("rate", "0");
      changeUnrecorded("0");
      put("rate", "0");
    }
    putUnprotectedCopy("0");
    compact();

    assertThat(openWithTrustedCopies(Limits::read).value().rate()).isEqualTo(5);
  }

  @Test
  void unprotectedCopy_isIgnoredByAReaderThatRejectsSeveralRecordedVersions() {
    try (ConfigView<Limits> lenient = openAccepting(10_000)) {
      lenient.change(edit -> edit.put("rate", "5"));
      lenient.change(edit -> edit.put("rate", "2000"));
      put("rate", "3000");
    }
    putUnprotectedCopy("3000");
    compact();

    ConfigReader<Limits> strict = values -> new Limits(values.integer("rate", 1), 100, "fast");
    assertThat(openWithTrustedCopies(strict).value().rate()).isEqualTo(5);
  }

  @Test
  void copyOfOlderValues_doesNotReturnWithTheSameTypo() {
    put("rate", "0");
    putUnprotectedCopy("0");
    put("rate", "8");
    put("rate", "-1");
    try (ConfigView<Limits> config = open(store)) {
      assertThat(config.value().rate()).isEqualTo(8);
    }
    put("rate", "0");
    compact();

    assertThat(store.kv().range(KEYS.unprotected().all()).count()).isOne();
    assertThat(open(store).value().rate()).isEqualTo(8);
  }
}
