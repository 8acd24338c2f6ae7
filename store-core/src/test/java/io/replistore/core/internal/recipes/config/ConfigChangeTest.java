package io.replistore.core.internal.recipes.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.ConfigChange;
import io.replistore.api.codec.Codec;
import io.replistore.api.config.ConfigEdit;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.GuardFailedException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.NoSpaceException;
import io.replistore.api.kv.Compare;
import io.replistore.core.InMemoryStore;
import io.replistore.core.internal.recipes.config.stored.Authorship;
import io.replistore.core.internal.recipes.config.stored.Fingerprint;
import io.replistore.core.internal.recipes.config.stored.HistoryKeys;
import io.replistore.core.internal.recipes.config.stored.StoredValues;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How an operator changes a configuration, and what its history then stores. */
class ConfigChangeTest {
  private static final String PREFIX = "/config/";

  private final ManualTicker clock = new ManualTicker();
  private final ReplicatedStore store =
      InMemoryStore.create(
          o -> o.ticker(clock).limits(StoreLimits.builder().quotaBytes(20 << 20).build()));
  private final Admin admin = store.coordination().admin(o -> o.user("ann"));

  @AfterEach
  void close() {
    store.close();
  }

  private ConfigView<Integer> open(int versions) {
    return store
        .coordination()
        .config(
            PREFIX,
            values -> Integer.parseInt(values.text("rate", "1")),
            o -> o.historyVersions(versions));
  }

  private Revision put(String name, String value) {
    return store.kv().put(PREFIX + name, value).revision();
  }

  private Revision seen() {
    return admin.values(PREFIX).revision();
  }

  private String allValues() {
    return store.kv().stream(KeyRange.all())
        .map(entry -> Codec.utf8().decode(entry.value()))
        .collect(Collectors.joining());
  }

  @Test
  void change_isAtomicAndAttributed_andSafeToRepeat() {
    open(20);
    Revision seen = seen();
    Consumer<ConfigEdit> many =
        edit -> IntStream.range(0, 4_000).forEach(i -> edit.put("k" + i, "v"));

    Revision made = admin.change(PREFIX, seen, many);

    assertThat(store.kv().range(KeyRange.prefix(PREFIX + "k")).keyValues())
        .hasSize(4_000)
        .allMatch(entry -> entry.modRevision().equals(made));
    assertThat(admin.history(PREFIX).get(0).user()).isEqualTo("ann");
    assertThat(admin.change(PREFIX, seen, many)).isEqualTo(made);
  }

  @Test
  void change_worksInAFullStore() {
    ConfigView<Integer> view = open(20);
    for (int bytes : new int[] {1 << 20, 1 << 10, 0}) {
      assertThatThrownBy(() ->
              IntStream.range(0, 5_000)
                  .forEach(i -> store.kv().put("fill" + bytes + "/" + i, "x".repeat(bytes))))
          .isInstanceOf(NoSpaceException.class);
    }

    admin.change(
        PREFIX,
        seen(),
        edit -> IntStream.range(0, 500).forEach(i -> edit.put("k" + i, "v").put("rate", "7")));

    assertThat(view.value()).isEqualTo(7);
  }

  @Test
  void invalidChange_isRejected_withoutItsValue() {
    open(20);
    Revision before = seen();

    assertThatThrownBy(() -> admin.change(PREFIX, before, edit -> edit.put("rate", "hunter2")))
        .isInstanceOf(ConfigRejectedException.class)
        .hasMessageNotContaining("hunter2");
    assertThatThrownBy(() -> admin.change(PREFIX, before.next(), edit -> edit.put("rate", "2")))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() ->
            admin.change(
                PREFIX, before, edit -> edit.put("rate", "2").when(Compare.exists("/lock"))))
        .isInstanceOf(GuardFailedException.class);
    assertThat(seen()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource({"20, false", "20, true", "0, false"})
  void change_afterAnUnseenDelete_isRejected(int versions, boolean isCompacted) {
    open(versions);
    put("open", "true");
    put("rate", "7");
    Revision seen = seen();
    store.kv().delete(PREFIX + "open");
    if (isCompacted) {
      store.kv().compact(store.status().revision());
    }

    assertThatThrownBy(() -> admin.change(PREFIX, seen, edit -> edit.put("rate", "8")))
        .isInstanceOf(GuardFailedException.class)
        .hasMessageContaining("has changed after revision " + seen);
  }

  @Test
  void repeatedRevert_leavesALaterChangeAlone() {
    open(20);
    Revision good = put("rate", "500");
    Revision harmful = put("rate", "5");
    store.kv().compact(store.kv().put("unrelated", "").revision());
    admin.revert(PREFIX, good, harmful);
    put("checkout", "false");

    assertThatThrownBy(() -> admin.revert(PREFIX, good, harmful))
        .isInstanceOf(GuardFailedException.class);
    assertThat(admin.values(PREFIX).value().names()).containsExactly("checkout", "rate");
  }

  @Test
  void revert_neitherRestoresNorProlongsAValueWithATtl() {
    open(20);
    store.kv().put(PREFIX + "sale", "true", o -> o.ttl(Duration.ofHours(1)));
    store.kv().put(PREFIX + "banner", "true", o -> o.ttl(Duration.ofHours(3)));
    Revision good = put("rate", "500");
    put("rate", "5");
    clock.advance(Duration.ofHours(2));

    assertThat(admin.values(PREFIX, good).names()).containsExactly("banner", "rate");
    admin.revert(PREFIX, good, seen());
    clock.advance(Duration.ofHours(2));
    assertThat(admin.values(PREFIX).value().names()).containsExactly("rate");
  }

  @Test
  void eraseHistory_leavesNoOldValue_alsoIfAnotherViewIsBehind() {
    open(20);
    open(20);
    put("password", "first-secret");
    Revision rotated = put("password", "second-secret");
    assertThat(allValues()).contains("first-secret");

    assertThatThrownBy(() -> admin.eraseHistory("/config", rotated))
        .hasMessageContaining("a final slash");
    admin.eraseHistory(PREFIX, rotated);
    clock.advance(Duration.ofMinutes(1));
    Revision next = put("rate", "7");

    assertThat(allValues()).doesNotContain("first-secret");
    assertThat(admin.history(PREFIX))
        .extracting(ConfigChange::revision)
        .containsExactly(next, rotated);
    assertThatThrownBy(() -> admin.eraseHistory(PREFIX, rotated))
        .isInstanceOf(GuardFailedException.class);
  }

  @Test
  void historyVersions_boundsTheHistory() {
    open(2);
    IntStream.range(0, 5).forEach(i -> put("rate", "" + i));

    assertThat(admin.history(PREFIX)).hasSize(2);
    assertThatThrownBy(() -> open(-1)).hasMessageContaining("must be from 0 to 100");
  }

  @Test
  void withoutAHistory_aChangeIsOneRevision() {
    ConfigView<Integer> view = open(0);
    Revision before = seen();
    view.change(edit -> edit.put("rate", "7"));
    view.close();

    assertThat(seen()).isEqualTo(before.next());
  }

  @Test
  void history_isText_andNoPartOfAnEnclosingConfiguration() {
    ConfigView<Set<String>> all = store.coordination().config("/", ConfigValues::names);
    open(20);
    put("rate", "7");
    put("rate", "zwölf");

    assertThat(allValues()).contains("zwölf");
    assertThat(all.value()).containsExactly("config/rate");
  }

  @Test
  void fileInTheKeyOfThePrefix_isReportedAsUnread() {
    open(20);
    put("", "rate: 7\n");

    assertThat(admin.configurations(o -> o).items().get(0).unread()).containsExactly("");
  }

  @Test
  void repeatedChange_afterAColleagueHasUndoneIt_isRejected() {
    open(0);
    Revision seen = put("open", "false");
    admin.change(PREFIX, seen, edit -> edit.put("open", "true"));
    put("open", "false");

    assertThatThrownBy(() -> admin.change(PREFIX, seen, edit -> edit.put("open", "true")))
        .isInstanceOf(GuardFailedException.class);
  }

  @Test
  void directDelete_afterAChangeWithoutEffect_hasItsOwnRevision() {
    ConfigView<Integer> view = open(20);
    put("rate", "7");
    view.change(edit -> edit.put("rate", "7"));

    Revision deleted = store.kv().delete(PREFIX + "rate").revision();

    assertThat(admin.history(PREFIX).get(0).revision()).isEqualTo(deleted);
  }

  @Test
  void memberThatWasDownDuringAnErasure_doesNotRecordItsOldValues() {
    HistoryKeys keys = new HistoryKeys(Bytes.utf8(PREFIX));
    put("password", "first-secret");
    StoredValues local = StoredValues.readAll(store.kv(), keys.prefix());
    try (ConfigView<Integer> view = open(20)) {
      admin.eraseHistory(PREFIX, put("password", "second-secret"));
    }
    store.kv().compact(put("rate", "7"));
    var caughtUp =
        new HistoryWriter.Observation(
            local, StoredValues.readAll(store.kv(), keys.prefix()), Authorship.UNKNOWN);
    var writer =
        new HistoryWriter(
            store.async(), keys, StoreLimits.builder().build(), 20, new Fingerprint.Cache());

    await().until(() -> writer.write(caughtUp, Map.of()).join());

    assertThat(allValues()).doesNotContain("first-secret");
  }
}
