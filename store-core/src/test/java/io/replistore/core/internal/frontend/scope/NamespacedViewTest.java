package io.replistore.core.internal.frontend.scope;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.StoreException;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.view.ViewUpdate;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A view in a namespace behaves like a view of a separate store. */
class NamespacedViewTest {
  private static final List<String> TEXTS = List.of("", "a", "b", "b1", "c", "d");

  private static final KeyRange VIEWED = KeyRange.closedOpen("a", "z");

  private final ReplicatedStore store = open();
  private final ReplicatedStore own = open();
  private final ReplicatedStore part = store.namespace("/p/");

  private static ReplicatedStore open() {
    return InMemoryStore.create(o -> o.ticker(new ManualTicker()));
  }

  @AfterEach
  void close() {
    store.close();
    own.close();
  }

  /** Creates the same revisions in both stores. Only the last one changes keys in the view. */
  private void put(String key, String value) {
    store.kv().put("/p", value);
    own.kv().put("z", value);
    store.kv().put("/p0", value);
    own.kv().put("z", value);
    part.kv().put(key, value);
    own.kv().put(key, value);
  }

  @Test
  void snapshot_everyQuery_matchesASeparateStore() {
    for (String key : List.of("a", "b", "c")) {
      put(key, "1");
    }
    LiveView view = part.watch().view(VIEWED);
    LiveView expected = own.watch().view(VIEWED);
    ViewSnapshot shown = view.ready().join();
    ViewSnapshot wanted = expected.ready().join();

    assertThat(shown).containsExactlyElementsOf(wanted).hasSize(3);
    assertThat(shown.size()).isEqualTo(3);
    assertThat(shown.revision()).isEqualTo(wanted.revision());
    assertThat(shown.first()).isEqualTo(wanted.first());
    assertThat(shown.last()).isEqualTo(wanted.last());
    assertThat(shown.stream().toList()).isEqualTo(wanted.stream().toList());
    for (Bytes key : TEXTS.stream().map(Bytes::utf8).toList()) {
      assertThat(shown.get(key)).isEqualTo(wanted.get(key));
      assertThat(shown.lower(key)).isEqualTo(wanted.lower(key));
      assertThat(shown.floor(key)).isEqualTo(wanted.floor(key));
      assertThat(shown.ceiling(key)).isEqualTo(wanted.ceiling(key));
      assertThat(shown.higher(key)).isEqualTo(wanted.higher(key));
      KeyRange from = KeyRange.prefix(key);
      assertThat(shown.stream(from).toList()).isEqualTo(wanted.stream(from).toList());
    }
    assertThat(view.snapshot()).isEqualTo(shown);
    assertThat(view.range()).isEqualTo(expected.range());
    assertThat(view.get("b")).isEqualTo(expected.get("b"));
  }

  @Test
  void listener_matchesASeparateStore() {
    put("a", "1");
    List<String> reported = new ArrayList<>();
    List<String> wanted = new ArrayList<>();
    try (LiveView view = part.watch().view(VIEWED);
        LiveView expected = own.watch().view(VIEWED)) {
      view.addListener(new CallRecorder(reported));
      expected.addListener(new CallRecorder(wanted));
      put("b", "1");
      put("a", "2");
      part.kv().delete("b");
      own.kv().delete("b");
      Revision last = store.status().revision();
      assertThat(view.await(last).join()).extracting(KeyValue::keyUtf8).containsExactly("a");
      assertThat(view.state()).isEqualTo(LiveView.State.LIVE);
    }

    assertThat(reported).isEqualTo(wanted).contains("ready [a]", "closed null");
  }

  /** Records the listener calls. */
  private record CallRecorder(List<String> reported) implements ViewListener {
    @Override
    public void onChanged(ViewUpdate update) {
      reported.add(
          "%s to %s by %s"
              .formatted(keys(update.before()), keys(update.after()), update.changes()));
    }

    private static List<String> keys(ViewSnapshot snapshot) {
      return snapshot.stream().map(KeyValue::keyUtf8).toList();
    }

    @Override
    public void onReady(ViewSnapshot snapshot) {
      reported.add("ready " + keys(snapshot));
    }

    @Override
    public void onClosed(@Nullable StoreException failure) {
      reported.add("closed " + failure);
    }
  }
}
