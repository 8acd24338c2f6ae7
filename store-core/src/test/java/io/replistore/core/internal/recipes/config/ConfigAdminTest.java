package io.replistore.core.internal.recipes.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.admin.ConfigStatus;
import io.replistore.api.admin.Page;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.kv.Compare;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.config.stored.Fields;
import io.replistore.core.internal.recipes.config.stored.HistoryKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ConfigAdminTest {
  private static final Bytes PREFIX = Bytes.utf8("/config/");

  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store =
      InMemoryStore.create(
          o -> o.ticker(clock).limits(StoreLimits.builder().quotaBytes(20 << 20).build()));
  private final Admin admin = store.coordination().admin();

  @AfterEach
  void close() {
    store.close();
  }

  private static ConfigView<Limits> open(ReplicatedStore part) {
    return part.coordination().config(PREFIX, Limits::read);
  }

  private Revision put(String name, String value) {
    return store.kv().put("/config/" + name, value).revision();
  }

  private void compact() {
    store.kv().compact(store.status().revision(), o -> o.physically());
  }

  private List<KeyValue> stored() {
    return store.kv().range(RecipeKind.CONFIG_HISTORY.all()).keyValues();
  }

  private ConfigStatus status() {
    return admin.configurations(o -> o).items().get(0);
  }

  private void advanceHours(int hours) {
    for (int i = 0; i < hours; i++) {
      clock.advance(Duration.ofHours(1));
    }
  }

  @Test
  void history_hasEachChangeOnce_andTheVersionWithoutValues() {
    open(store);
    ConfigView<Limits> view = open(store);
    put("rate", "7");
    view.change(edit -> edit.put("mode", "slow"));
    store.kv().delete("/config/rate");
    compact();
    List<ConfigChange> history = admin.history(PREFIX);
    assertThat(history)
        .extracting(ConfigChange::instance)
        .containsExactly("", store.cluster().self().toString(), "", "");
    assertThat(history.get(0).time()).isPresent();
    assertThat(history.get(0).edits())
        .containsExactly(
            new ConfigChange.Edit("rate", Optional.of(Bytes.utf8("7")), Optional.empty()));

    Revision made =
        store.coordination().admin(o -> o.user("ann")).revert(PREFIX, history.get(3).revision());
    assertThat(view.value().mode()).isEqualTo("fast");
    assertThat(admin.history(PREFIX).get(0).user()).isEqualTo("ann");
    assertThat(admin.revert(PREFIX, history.get(3).revision())).isEqualTo(made);
  }

  @Test
  void history_bridgesChangesWithoutAView() {
    ConfigView<Limits> view = open(store);
    Revision good = put("rate", "7");
    view.close();
    put("rate", "8");
    compact();
    assertThatThrownBy(() -> admin.revert(PREFIX, good)).hasMessageContaining("open view");
    view = open(store);
    admin.revert(PREFIX, good);
    assertThat(view.value().rate()).isEqualTo(7);
  }

  @Test
  void frequentChanges_areBoundedInCountAndWrites() {
    open(store);
    IntStream.rangeClosed(1, 300).forEach(rate -> put("rate", "" + rate));
    advanceHours(1);
    assertThat(admin.history(PREFIX)).hasSize(20).allMatch(one -> one.time().isPresent());
    assertThat(stored()).hasSize(21);
    assertThat(store.status().revision().value()).isLessThan(380);
  }

  @Test
  void largeConfiguration_storesOnlyDiffs_withinTheByteLimit() {
    Revision first = put("mode", "a".repeat(1 << 20));
    ConfigView<Limits> view = open(store);
    put("rate", "7");
    compact();
    admin.revert(PREFIX, first);
    assertThat(view.value().rate()).isEqualTo(100);
    put("mode", "b".repeat(1 << 20));
    assertThat(admin.history(PREFIX)).hasSize(1);
    assertThat(stored()).singleElement().matches(head -> head.value().length() < 1_000);
  }

  @Test
  void damagedHistory_startsAgain() {
    open(store);
    Revision good = put("rate", "7");
    store
        .kv()
        .put(new HistoryKeys(PREFIX).head(Fields.Layout.TEXT), Bytes.utf8("\1" + "é".repeat(20)));
    Revision next = put("rate", "8");
    assertThat(admin.history(PREFIX))
        .extracting(ConfigChange::revision)
        .containsExactly(next, good);
  }

  @Test
  void revert_restoresARangeDelete_inAFullStore() {
    IntStream.range(0, 300).forEach(i -> put("k" + i, "v"));
    Revision good = put("rate", "7");
    ConfigView<Limits> view = open(store);
    put("rate", "8");
    assertThatThrownBy(() ->
            IntStream.range(0, 50).forEach(i -> store.kv().put("fill" + i, "x".repeat(1 << 20))))
        .isInstanceOf(NoSpaceException.class);
    store.kv().delete(KeyRange.prefix(PREFIX));
    admin.revert(PREFIX, good);
    assertThat(view.value().rate()).isEqualTo(7);
    assertThat(store.kv().range(KeyRange.prefix("/config/k")).count()).isEqualTo(300);
  }

  @Test
  void rejectedVersion_isNeitherInEffectNorRestored() {
    open(store);
    Revision good = put("rate", "7");
    Revision bad = put("rate", "secret");
    assertThat(status())
        .isEqualTo(
            new ConfigStatus(
                PREFIX,
                bad,
                Optional.of(good),
                Optional.of("rate cannot be read as a 32-bit integer, such as 200"),
                List.of()));
    admin.revert(PREFIX, good);
    assertThatThrownBy(() -> admin.revert(PREFIX, bad))
        .isInstanceOf(ConfigRejectedException.class)
        .hasMessageContaining("under /config/")
        .hasMessageNotContaining("secret");
    assertThatThrownBy(() -> admin.revert(PREFIX, Revision.of(999)))
        .isInstanceOf(InvalidArgumentException.class);
  }

  @Test
  void failedChange_namesThePrefix() {
    ConfigView<Limits> view = open(store);
    assertThatThrownBy(() -> view.change(edit -> edit.put("rate", "x")))
        .hasMessageStartingWith("the configuration under /config/ is not valid");
    assertThatThrownBy(() -> view.change(edit -> edit.when(Compare.exists("/lock"))))
        .hasMessageContaining("under /config/ does not hold");
    assertThatThrownBy(
            () -> view.change(edit -> edit.put("mode", "after " + put("mode", "theirs"))))
        .hasMessageContaining("a concurrent write to the configuration under /config/");
  }

  @Test
  void access_isThatOfThePrefix() {
    open(store);
    Revision good = put("rate", "7");
    Admin other = store.coordination().admin(o -> o.readable(keys -> !keys.contains(PREFIX)));
    assertThat(other.configurations(o -> o).items()).isEmpty();
    assertThatThrownBy(() -> other.history(PREFIX)).isInstanceOf(NotPermittedException.class);
    Admin reader =
        store
            .coordination()
            .admin(o -> o.readable(keys -> keys.contains(PREFIX)).writable(keys -> false));
    assertThat(reader.history(PREFIX)).hasSize(2);
    assertThatThrownBy(() -> reader.revert(PREFIX, good)).isInstanceOf(NotPermittedException.class);
  }

  @Test
  void configurations_pagesOverViewsAndHistories_ofOneNamespace() {
    open(store.namespace(Bytes.utf8("/team")).readOnly());
    store.readOnly().coordination().config("/", Limits::read);
    try (ConfigView<Limits> view = store.coordination().config("/é/", Limits::read)) {
      view.change(edit -> edit.put("rate", "7"));
    }
    Page<ConfigStatus> first = admin.configurations(o -> o.limit(1));
    assertThat(first.items()).extracting(one -> one.prefix().utf8()).containsExactly("/");
    assertThat(admin.configurations(o -> o.after(first.next().orElseThrow())))
        .isEqualTo(admin.configurations(o -> o.prefix("/é")))
        .matches(page -> page.items().size() == 1);
    assertThat(
            store
                .namespace(Bytes.utf8("/team"))
                .coordination()
                .admin()
                .configurations(o -> o)
                .items())
        .hasSize(1);
  }

  @Test
  void deletedConfiguration_losesItsHistoryAfterADay() {
    store.coordination().config("/other/", Limits::read);
    try (ConfigView<Limits> view = open(store)) {
      view.change(edit -> edit.put("rate", "7"));
    }
    advanceHours(30);
    store.kv().delete("/config/rate");
    advanceHours(23);
    assertThat(stored()).isNotEmpty();
    advanceHours(4);
    assertThat(stored()).isEmpty();
  }

  @Test
  void deletedNamespace_keepsNoHistory() {
    try (ConfigView<Limits> view = open(store.namespace(Bytes.utf8("/team")))) {
      view.change(edit -> edit.put("rate", "7"));
      store.kv().delete(KeyRange.prefix("/team"));
    }
    assertThat(store.namespace(Bytes.utf8("/team")).coordination().admin().history(PREFIX))
        .hasSize(2);
    advanceHours(27);
    assertThat(store.kv().range(KeyRange.all()).keyValues()).isEmpty();
  }

  @Test
  void unread_omitsWhatAnotherViewMayRead() {
    open(store);
    store
        .coordination()
        .config("/config/inner/", Limits::read)
        .change(edit -> edit.put("rate", "7"));
    put("rate", "7");
    put("rtae", "7");
    assertThat(status().unread()).containsExactly("rtae");
    clock.advance(Duration.ofMinutes(1));
    store.coordination().config(PREFIX, ConfigValues::names);
    assertThat(status().unread()).isEmpty();
  }

  @Test
  void unread_omitsTheHistoryOfAnotherConfiguration() {
    store.coordination().config("/", Limits::read);
    open(store);
    put("rate", "7");
    assertThat(stored()).isNotEmpty();
    assertThat(status().unread()).isEmpty();
  }

  @Test
  void trailingNewline_isIgnoredExceptInText() {
    put("n", "7\n");
    put("b", "true\r\n");
    put("d", "PT1S\n");
    put("e", "DAYS\n");
    ConfigValues values = store.coordination().config(PREFIX, all -> all).value();
    assertThat(values.integer("n", 0)).isEqualTo(7);
    assertThat(values.text("n", "")).isEqualTo("7\n");
    assertThat(values.flag("b", false)).isTrue();
    assertThat(values.parse("b", Boolean::valueOf, false)).isTrue();
    assertThat(values.parse("b", text -> text.charAt(4) == '\r', false)).isTrue();
    assertThat(values.duration("d", Duration.ZERO)).hasSeconds(1);
    assertThat(values.parse("e", TimeUnit::valueOf, TimeUnit.HOURS)).isEqualTo(TimeUnit.DAYS);
  }
}
