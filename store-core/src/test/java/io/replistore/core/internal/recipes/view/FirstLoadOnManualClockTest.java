package io.replistore.core.internal.recipes.view;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.config.ConfigView;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.internal.OwnView;
import io.replistore.api.view.LiveView;
import io.replistore.core.testing.TestStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class FirstLoadOnManualClockTest {
  private static final KeyRange RANGE = KeyRange.prefix("/a/");

  @AutoClose private final TestStore test = TestStore.open();
  private final ReplicatedStore store = test.store();

  @Test
  void read_insideAListener_loadsAtOnce_S9_11() {
    List<Object> seen = new ArrayList<>();
    store
        .watch()
        .key(
            "/a/1",
            signal -> {
              if (!signal.events().isEmpty()) {
                seen.add(store.watch().view(RANGE).snapshot().size());
                seen.add(store.coordination().config("/a/", v -> v.text("1", "")).value());
              }
            });

    store.kv().put("/a/1", "x");

    assertThat(seen).containsExactly(1, "x");
  }

  @Test
  void instanceWithoutData_throwsUntilItHasLoaded_S9_12() {
    store.kv().put("/t/a/1", "x");
    test.loseQuorum();
    ReplicatedStore added = test.instance("b").store().namespace(Bytes.utf8("/t"));
    LiveView view = added.watch().view(RANGE);
    ConfigView<String> config = added.coordination().config("/a/", v -> v.text("unset", "default"));
    List<String> reported = new ArrayList<>();
    config.addListener(now -> reported.add(now.value()));

    assertThatThrownBy(() -> view.get("/a/1")).isInstanceOf(UnavailableException.class);
    assertThatThrownBy(config::value).isInstanceOf(UnavailableException.class);

    test.regainQuorum();
    test.clock().advance(Duration.ofSeconds(5));
    assertThat(view.get("/a/1")).isPresent();
    assertThat(reported).containsExactly("default");
  }

  @Test
  void outage_loadsLocalDataOnlyForTheApplication_S9_11() {
    store.kv().put("/a/1", "x");
    test.loseQuorum();
    LiveView view = store.watch().view(RANGE);
    LiveView own = store.watch().view(RANGE, OwnView.OPTIONS);
    RecordingListener listener = new RecordingListener();
    view.addListener(listener);

    assertThat(view.snapshot()).hasSize(1);
    assertThat(view.ready()).isNotDone();
    assertThat(listener.calls).containsExactly("added /a/1");
    assertThat(own.snapshot()).isEmpty();

    test.regainQuorum();
    test.clock().advance(Duration.ofSeconds(5));
    assertThat(listener.calls).containsExactly("added /a/1", "ready");
    assertThat(own.snapshot()).hasSize(1);
  }
}
