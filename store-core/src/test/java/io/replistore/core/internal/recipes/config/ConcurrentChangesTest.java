package io.replistore.core.internal.recipes.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.config.ConfigEdit;
import io.replistore.api.config.ConfigReader;
import io.replistore.api.config.ConfigVersion;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.ConfigRejectedException;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which concurrent writes make a change run its edit, or its validation, again. */
class ConcurrentChangesTest {
  private final ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  private final AtomicInteger edits = new AtomicInteger();

  @AfterEach
  void close() {
    store.close();
  }

  private <T> ConfigView<T> config(ConfigReader<T> reader) {
    return store.coordination().config("/c/", reader);
  }

  /** Changes the configuration, with {@code meanwhile} between its first read and its commit. */
  private <T> ConfigVersion<T> change(
      ConfigView<T> config, Consumer<ConfigEdit> change, Runnable meanwhile) {
    return config.change(edit -> {
      change.accept(edit);
      if (edits.incrementAndGet() == 1) {
        meanwhile.run();
      }
    });
  }

  @Test
  void otherName_isNoConflict() {
    ConfigView<Limits> config = config(Limits::read);

    ConfigVersion<Limits> made =
        change(config, e -> e.put("rate", "5"), () -> config.change(e -> e.put("mode", "slow")));

    assertThat(edits).hasValue(1);
    assertThat(made.value()).isEqualTo(new Limits(5, 1_000, "slow"));
  }

  @Test
  void otherName_thatInvalidatesTheResult_rejectsIt() {
    ConfigView<Limits> config = config(Limits::read);
    Runnable lower = () -> config.change(e -> e.put("ceiling", "200"));

    assertThatThrownBy(() -> change(config, e -> e.put("rate", "500"), lower))
        .isInstanceOf(ConfigRejectedException.class);
    assertThat(store.kv().get("/c/rate").exists()).isFalse();
  }

  @Test
  void directDelete_thatInvalidatesTheResult_rejectsIt() {
    store.kv().put("/c/ceiling", "5000");
    ConfigView<Limits> config = config(Limits::read);
    Runnable delete = () -> store.kv().delete("/c/ceiling");

    assertThatThrownBy(() -> change(config, e -> e.put("rate", "2000"), delete))
        .isInstanceOf(ConfigRejectedException.class);
  }

  @Test
  void readerListsTheNames_seesANewOne() {
    ConfigView<Integer> config = config(values -> values.names().size());

    assertThat(change(config, e -> e.put("a", "1"), () -> store.kv().put("/c/b", "1")).value())
        .isEqualTo(2);
    assertThat(edits).hasValue(1);
  }

  @Test
  void editListsTheNames_runsAgainForANewOne() {
    ConfigView<Integer> config = config(values -> values.integer("count", 0));
    Consumer<ConfigEdit> count = e -> e.put("count", "" + e.values().names().size());

    assertThat(change(config, count, () -> store.kv().put("/c/b", "1")).value()).isEqualTo(1);
  }

  @Test
  void readerUsesMoreNamesThanATransactionHasConditions_seesEach() {
    ConfigView<Integer> config =
        config(values -> IntStream.range(0, 200).map(i -> values.integer("n" + i, 0)).sum());

    assertThat(change(config, e -> e.put("n0", "1"), () -> store.kv().put("/c/n199", "2")).value())
        .isEqualTo(3);
  }

  @Test
  void closedView_stillChangesTheCurrentContent() {
    ConfigView<Limits> config = config(Limits::read);
    config.close();
    store.kv().put("/c/mode", "slow");

    assertThat(config.change(e -> e.put("rate", "5")).value())
        .isEqualTo(new Limits(5, 1_000, "slow"));
  }
}
