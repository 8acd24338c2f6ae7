package io.replistore.core.internal.recipes.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.Bytes;
import io.replistore.api.KeyValue;
import io.replistore.api.error.StoreException;
import io.replistore.api.view.ViewChange;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.api.view.ViewUpdate;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Builds a map from the listener calls alone, and checks that each step follows from the last. */
class RecordingListener implements ViewListener {
  final NavigableMap<Bytes, KeyValue> map = new ConcurrentSkipListMap<>();
  final List<String> calls = new CopyOnWriteArrayList<>();
  final List<Throwable> misfits = new CopyOnWriteArrayList<>();
  private boolean closed;

  @Override
  public void onChanged(ViewUpdate update) {
    check(() -> {
      assertThat(closed).isFalse();
      assertThat(update.before()).containsExactlyElementsOf(map.values());
      assertThat(update.changes()).isNotEmpty();
      assertThat(update.after().revision().isBefore(update.before().revision())).isFalse();
    });
    update.changes().forEach(this::apply);
    check(() -> assertThat(update.after()).containsExactlyElementsOf(map.values()));
  }

  private void apply(ViewChange change) {
    if (change instanceof ViewChange.Added added) {
      calls.add("added " + added.now().keyUtf8());
      map.put(added.key(), added.now());
    } else if (change instanceof ViewChange.Changed changed) {
      calls.add("changed " + changed.now().keyUtf8());
      map.put(changed.key(), changed.now());
    } else if (change instanceof ViewChange.Removed removed) {
      calls.add("removed " + removed.before().keyUtf8());
      map.remove(removed.key());
    }
  }

  @Override
  public void onReady(ViewSnapshot snapshot) {
    calls.add("ready");
    check(() -> assertThat(snapshot).containsExactlyElementsOf(map.values()));
  }

  @Override
  public void onRelisted(ViewSnapshot snapshot) {
    calls.add("relisted");
    check(() -> assertThat(snapshot).containsExactlyElementsOf(map.values()));
  }

  @Override
  public void onClosed(@Nullable StoreException failure) {
    calls.add("closed " + (failure == null ? "" : failure.getClass().getSimpleName()));
    closed = true;
  }

  private void check(Runnable assertion) {
    try {
      assertion.run();
    } catch (AssertionError e) {
      misfits.add(e); // an exception thrown here would only be logged
    }
  }
}
