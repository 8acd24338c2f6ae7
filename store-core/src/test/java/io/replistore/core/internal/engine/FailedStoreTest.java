package io.replistore.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.StorageException;
import io.replistore.api.error.StoreException;
import io.replistore.api.view.LiveView;
import io.replistore.api.view.ViewListener;
import io.replistore.api.view.ViewUpdate;
import io.replistore.api.watch.WatchSignal.Closed;
import io.replistore.core.internal.common.util.Futures;
import io.replistore.core.internal.engine.standalone.LocalStore;
import io.replistore.core.internal.store.mvcc.FailingStorage;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import io.replistore.core.time.ManualTicker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The failure that stopped a store is reported to every caller, on many threads. */
class FailedStoreTest {
  private final FailingStorage storage = new FailingStorage(new InMemoryStorage());
  private final List<@Nullable Throwable> reported = new ArrayList<>();

  private void thrown(ThrowingCallable call) {
    reported.add(catchThrowableOfType(StoreException.class, call));
  }

  private void failed(CompletableFuture<?> future) {
    reported.add(future.handle((done, failure) -> Futures.cause(failure)).join());
  }

  @Test
  void failedStore_manyCallers_eachGetsItsOwnException() {
    try (ReplicatedStore store =
        LocalStore.open(storage, StoreLimits.DEFAULT, Optional.of(new ManualTicker()))) {
      LiveView view = store.watch().view(KeyRange.all());
      for (int i = 0; i < 2; i++) {
        store.watch().watch(KeyRange.all(), signal -> reported.add(((Closed) signal).cause()));
        view.addListener(
            new ViewListener() {
              @Override
              public void onChanged(ViewUpdate update) {}

              @Override
              public void onClosed(@Nullable StoreException cause) {
                reported.add(cause);
              }
            });
      }
      storage.failWith(new OutOfMemoryError("as if"));
      for (int i = 0; i < 2; i++) {
        thrown(() -> store.kv().put("a", "1"));
        thrown(() -> store.kv().get("a"));
        thrown(() -> store.watch().watch(KeyRange.all(), signal -> {}));
        thrown(() -> store.leases().list());
        failed(store.async().kv().get("a"));
        thrown(() -> store.watch().view(KeyRange.all()));
        failed(view.await(store.status().revision().next()));
        reported.add(view.failure().orElseThrow());
        reported.add(store.status().failure().orElseThrow());
      }
    }

    assertThat(reported).hasSize(22).hasOnlyElementsOfType(StorageException.class);
    reported.forEach(
        one -> one.addSuppressed(new IllegalStateException("when it closed something")));
    assertThat(reported).allMatch(one -> one.getSuppressed().length == 1);
  }
}
