package io.replistore.core.internal.recipes.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.admin.Admin;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigValues;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.api.error.ConflictException;
import io.replistore.api.error.EmptyKeyException;
import io.replistore.api.error.GuardFailedException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.LimitExceededException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.core.internal.recipes.RecipeContract;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The guarantees of configurations, on any store. */
public abstract class ConfigContract {
  private static final Limits DEFAULTS = new Limits(100, 1_000, "fast");

  private ReplicatedStore store;

  /** A new, empty store, with the default limit on operations. */
  protected abstract ReplicatedStore open();

  private static ConfigView<Limits> on(ReplicatedStore store) {
    return store.coordination().config("/config/", Limits::read);
  }

  @BeforeEach
  void openStore() {
    store = open();
  }

  @AfterEach
  void close() {
    store.close();
  }

  private Revision put(String key, String value) {
    return store.kv().put(key, value).revision();
  }

  @Test
  void emptyStore_yieldsTheDefaults() {
    ConfigView<Limits> config = on(store);
    config.ready().join();

    assertThat(config.value()).isEqualTo(DEFAULTS);
    assertThat(config.rejected()).isEmpty();
  }

  @Test
  void values_areAvailableAtOnceAndUpdated() {
    put("/config/rate", "7");
    put("/configuration", "not below the prefix");
    ConfigView<Limits> config = on(store);

    assertThat(config.value()).isEqualTo(new Limits(7, 1_000, "fast"));

    Revision put = put("/config/mode", "slow");
    config.await(put).join();
    assertThat(config.current().revision().isBefore(put)).isFalse();
    assertThat(config.value()).isEqualTo(new Limits(7, 1_000, "slow"));

    config.await(store.kv().delete("/config/rate").revision()).join();
    assertThat(config.value()).isEqualTo(new Limits(100, 1_000, "slow"));
  }

  @Test
  void invalidValue_isReportedAndDoesNotReplaceTheValidOne() {
    Revision valid = put("/config/rate", "7");
    ConfigView<Limits> config = on(store);
    Revision invalid = put("/config/rate", "0");
    config.await(invalid).join();

    assertThat(config.value().rate()).isEqualTo(7);
    assertThat(config.current().revision().isBefore(valid)).isFalse();
    assertThat(config.rejected().orElseThrow().revision().isBefore(invalid)).isFalse();
    assertThat(config.rejected().orElseThrow().cause()).hasMessageContaining("rate must be");

    config.await(put("/config/rate", "many")).join();
    assertThat(config.rejected().orElseThrow().cause())
        .isInstanceOf(InvalidArgumentException.class)
        .hasMessageContaining("rate");

    config.await(put("/config/rate", "8")).join();
    assertThat(config.value().rate()).isEqualTo(8);
    assertThat(config.rejected()).isEmpty();
  }

  @Test
  void readerThrowsAnError_isARejectionToo() {
    put("/config/name", "a");
    ConfigView<String> config = store.coordination().config("/config/", ConfigContract::asserted);

    config.await(put("/config/name", "")).join();

    assertThat(config.value()).isEqualTo("a");
    assertThat(config.rejected().orElseThrow().cause())
        .hasMessageContaining("no name")
        .hasCauseInstanceOf(AssertionError.class);
    assertThat(store.coordination().config("/config/", ConfigContract::asserted).value())
        .isEqualTo("a");
    assertThatThrownBy(() -> config.change(edit -> edit.put("name", "")))
        .isInstanceOf(ConfigRejectedException.class)
        .hasMessageContaining("no name");
  }

  private static String asserted(ConfigValues values) {
    String name = values.text("name", "");
    if (name.isEmpty()) {
      throw new AssertionError("no name");
    }
    return name;
  }

  @Test
  void change_readerFailsWithoutAMessage_namesTheException() {
    ConfigReader<String> silent =
        values -> {
          throw new IllegalStateException();
        };

    assertThatThrownBy(
            () -> store.coordination().config("/config/", silent).change(e -> e.put("name", "a")))
        .isInstanceOf(ConfigRejectedException.class)
        .hasMessageEndingWith(": IllegalStateException");
  }

  @Test
  void invalidFromTheStart_usesTheLastValidOneInTheHistory() {
    put("/config/rate", "7");
    put("/config/mode", "slow");
    put("/config/rate", "-1");
    put("/config/rate", "-2");
    ConfigView<Limits> config = on(store);
    config.ready().join();

    assertThat(config.value()).isEqualTo(new Limits(7, 1_000, "slow"));
    assertThat(config.rejected()).isPresent();
  }

  @Test
  void invalidFromTheStart_historyCompacted_failsUntilCorrected() {
    put("/config/rate", "7");
    store.kv().compact(put("/config/rate", "-2"), o -> o.physically());
    ConfigView<Limits> config = on(store);
    config.ready().join();

    assertThatThrownBy(config::current)
        .isInstanceOf(UnavailableException.class)
        .hasMessageContainingAll("/config/", "rate must be");
    assertThat(config.rejected()).isPresent();
    config.await(put("/config/rate", "8")).join();
    assertThat(config.value().rate()).isEqualTo(8);
  }

  @Test
  void lastValid_survivesCompactionAndRestart() {
    try (ConfigView<Limits> running = on(store)) {
      put("/config/mode", "slow");
      running.await(put("/config/rate", "7,5")).join();
    }
    store.kv().compact(put("/other", "x"));

    ConfigView<Limits> restarted = on(store);

    assertThat(restarted.value()).isEqualTo(new Limits(100, 1_000, "slow"));
    assertThat(restarted.rejected()).isPresent();
  }

  @Test
  void readerWithoutDefaults_hasNoConfigurationUntilAValueExists() {
    ConfigView<String> config =
        store.coordination().config("/config/", values -> values.find("name").orElseThrow().utf8());

    assertThatThrownBy(config::value)
        .isInstanceOf(UnavailableException.class)
        .hasCauseInstanceOf(NoSuchElementException.class); // thrown by the reader
    config.await(put("/config/name", "a")).join();
    assertThat(config.value()).isEqualTo("a");
  }

  @Test
  void revert_undoesTheFirstChange_afterACompaction() {
    ConfigView<Limits> config = on(store);
    Admin admin = store.coordination().admin();
    Revision made = config.change(edit -> edit.put("rate", "7")).revision();
    RecipeContract.eventually(
        () -> admin.history(config.prefix()).stream().anyMatch(one -> !one.instance().isEmpty()));
    store.kv().compact(made);

    config
        .await(admin.revert(config.prefix(), admin.history(config.prefix()).get(1).revision()))
        .join();

    assertThat(config.value().rate()).isEqualTo(100);
  }

  @Test
  void change_ofSeveralValues_isOneRevision() {
    put("/config/mode", "slow");
    ConfigView<Limits> config = on(store);

    ConfigVersion<Limits> made =
        config.change(edit -> edit.put("rate", "5").put("ceiling", "6").delete("mode"));

    assertThat(made.value()).isEqualTo(new Limits(5, 6, "fast"));
    config.await(made.revision()).join();
    assertThat(config.value()).isEqualTo(made.value());
    assertThat(store.kv().get("/config/rate").find().orElseThrow().modRevision())
        .isEqualTo(made.revision());
    assertThat(store.kv().get("/config/ceiling").find().orElseThrow().modRevision())
        .isEqualTo(made.revision());
    assertThat(store.kv().get("/config/mode").exists()).isFalse();
  }

  @Test
  void change_invalidResult_isRejectedAsAWhole() {
    ConfigView<Limits> config = on(store);
    Revision before = put("/other", "1");

    assertThatThrownBy(() -> config.change(edit -> edit.put("mode", "slow").put("rate", "0")))
        .isInstanceOf(ConfigRejectedException.class)
        .hasMessageContaining("rate must be")
        .hasCauseInstanceOf(IllegalArgumentException.class);

    assertThat(store.kv().get("/other").revision()).isEqualTo(before);
  }

  @Test
  void change_concurrentWrite_isRetriedOnTheNewContent() {
    put("/config/rate", "7");
    ConfigView<Limits> config = on(store);
    List<Integer> seen = new ArrayList<>();

    config.change(edit -> {
      int rate = edit.values().integer("rate", 0);
      if (seen.isEmpty()) {
        put("/config/rate", "8");
      }
      seen.add(rate);
      edit.put("rate", Integer.toString(rate + 1));
    });

    assertThat(seen).containsExactly(7, 8);
    assertThat(store.kv().get("/config/rate").utf8()).isEqualTo("9");
  }

  @Test
  void change_inputDeletedConcurrently_isRetried() {
    ConfigView<Limits> config = on(store);
    config.change(edit -> edit.put("ceiling", "5000"));
    ConfigView<Limits> other = on(store);
    List<Integer> ceilings = new ArrayList<>();

    assertThatThrownBy(() ->
            config.change(edit -> {
              ceilings.add(edit.values().integer("ceiling", 1_000));
              if (ceilings.size() == 1) {
                other.change(theirs -> theirs.delete("ceiling"));
              }
              edit.put("rate", "2000");
            }))
        .isInstanceOf(ConfigRejectedException.class);

    assertThat(ceilings).containsExactly(5_000, 1_000);
  }

  @Test
  void change_concurrentWriteOnEveryAttempt_isAConflict() {
    ConfigView<Limits> config = on(store);

    assertThatThrownBy(() ->
            config.change(edit -> {
              put("/config/mode", "theirs");
              edit.put("mode", "mine");
            }))
        .isInstanceOfSatisfying(
            ConflictException.class, e -> assertThat(e.attempts()).isEqualTo(20));
    assertThat(store.kv().get("/config/mode").utf8()).isEqualTo("theirs");
  }

  @Test
  void change_withAGuard_isAppliedOnlyIfItHolds() {
    ConfigView<Limits> config = on(store);
    Revision lock = put("/lock", "me");
    Compare guard = Compare.createRevision("/lock").isEqualTo(lock);

    config.change(edit -> edit.put("rate", "5").when(guard));
    store.kv().delete("/lock");

    assertThatThrownBy(() -> config.change(edit -> edit.put("rate", "6").when(guard)))
        .isInstanceOf(GuardFailedException.class);
    assertThat(store.kv().get("/config/rate").utf8()).isEqualTo("5");
  }

  @Test
  void change_thatFixesInvalidContent_isAccepted() {
    put("/config/rate", "-1");
    ConfigView<Limits> config = on(store);

    assertThat(config.change(edit -> edit.delete("rate")).value()).isEqualTo(DEFAULTS);
  }

  @Test
  void badArguments_areRejected() {
    ConfigView<Limits> config = on(store);

    assertThatThrownBy(() -> store.coordination().config("", Limits::read))
        .isInstanceOf(InvalidArgumentException.class);
    assertThatThrownBy(() -> config.change(edit -> edit.put("", "1")))
        .isInstanceOf(EmptyKeyException.class);
    assertThatThrownBy(() ->
            config.change(edit -> {
              for (int i = 0; i < 128; i++) {
                edit.put("extra" + i, "1");
              }
            }))
        .isInstanceOfSatisfying(
            LimitExceededException.class, e -> assertThat(e.limit()).isEqualTo("txnOpsMax"));
  }

  @Test
  void namesAndTypes_areThoseOfTheStore() {
    store
        .txn()
        .then(
            Op.put("/config/flag", "true"),
            Op.put("/config/number", "-9000000000"),
            Op.put("/config/time", "PT1.5S"),
            Op.put("/config/", "no value"))
        .commit();
    List<Object> seen = new ArrayList<>();
    ConfigView<String> config =
        store
            .coordination()
            .config(
                "/config/",
                values -> {
                  seen.add(values.names());
                  seen.add(values.flag("flag", false));
                  seen.add(values.number("number", 0));
                  seen.add(values.duration("time", Duration.ZERO).toMillis());
                  return "read";
                });

    assertThat(config.value()).isEqualTo("read");
    assertThat(seen.subList(0, 4))
        .containsExactly(Set.of("flag", "number", "time"), true, -9_000_000_000L, 1_500L);
  }

  @Test
  void namespace_isIsolated() {
    put("/team/config/rate", "5");
    put("/config/rate", "6");
    ConfigView<Limits> config = on(store.namespace(Bytes.utf8("/team")));
    config.ready().join();

    assertThat(config.value().rate()).isEqualTo(5);
    config.change(edit -> edit.put("rate", "7"));
    assertThat(store.kv().get("/team/config/rate").utf8()).isEqualTo("7");
    assertThat(store.kv().get("/config/rate").utf8()).isEqualTo("6");
  }

  @Test
  void readOnly_follows_butRejectsWrites() {
    ConfigView<Limits> config = on(store.readOnly());
    config.await(put("/config/rate", "5")).join();

    assertThat(config.value().rate()).isEqualTo(5);
    assertThatThrownBy(() -> config.change(edit -> edit.put("rate", "6")))
        .isInstanceOf(NotPermittedException.class);
  }

  @Test
  void closedStore_keepsTheLastConfigurationAndReportsTheClose() {
    put("/config/rate", "5");
    ConfigView<Limits> config = on(store);
    config.ready().join();
    store.close();

    assertThat(config.value().rate()).isEqualTo(5);
    assertThatThrownBy(() -> config.change(edit -> edit.put("rate", "6")))
        .isInstanceOf(StoreClosedException.class);
    assertThatThrownBy(() -> config.await(Revision.of(1L << 60)).join())
        .isInstanceOf(CompletionException.class)
        .hasCauseInstanceOf(StoreClosedException.class);
    assertThatThrownBy(() -> on(store)).isInstanceOf(StoreClosedException.class);
  }
}
