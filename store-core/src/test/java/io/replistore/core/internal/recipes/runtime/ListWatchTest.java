package io.replistore.core.internal.recipes.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.StoreLimits;
import io.replistore.api.error.NoLeaderException;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.StoreClosedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.watch.WatchOptions;
import io.replistore.api.watch.WatchSignal;
import io.replistore.api.watch.Watcher;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ListWatchTest implements ListWatch.Handler {
  private static final Duration BACKOFF_MAX = Duration.ofSeconds(5);

  private final ManualTicker ticker = new ManualTicker();
  private final ReplicatedStore store =
      InMemoryStore.create(
          o -> o.ticker(ticker).limits(StoreLimits.builder().watchersMax(2).build()));
  private final ListWatch listWatch =
      new ListWatch(store::watch, KeyRange.single("k"), ticker, this);
  private final List<String> calls = new ArrayList<>();

  /** The results of the next listings. Further ones succeed at the current revision. */
  private final Deque<CompletableFuture<WatchOptions>> listings = new ArrayDeque<>();

  private Runnable afterEvents = () -> {};

  @AfterEach
  void close() {
    store.close();
  }

  @Override
  public CompletableFuture<WatchOptions> list() {
    calls.add("list");
    return listings.isEmpty()
        ? CompletableFuture.completedFuture(after(store.kv().get("k").revision()))
        : listings.remove();
  }

  @Override
  public boolean onFailure(StoreException failure) {
    calls.add(failure.getClass().getSimpleName());
    return failure instanceof UnavailableException;
  }

  @Override
  public void onWatching() {
    calls.add("watching");
  }

  @Override
  public void onEvents(WatchSignal.Events signal) {
    signal.events().forEach(event -> calls.add(event.keyValue().valueUtf8()));
    afterEvents.run();
  }

  @Override
  public void onProgress(WatchSignal.Progress signal) {
    calls.add("progress");
  }

  @Override
  public void onCompacted(WatchSignal.Compacted signal) {
    calls.add("compacted");
  }

  @Override
  public void onClosed(WatchSignal.Closed signal) {
    calls.add("closed");
  }

  @Override
  public void onCancelled() {
    calls.add("cancelled");
  }

  private static WatchOptions after(Revision revision) {
    return WatchOptions.DEFAULT.from(revision.next());
  }

  private Revision put(String value) {
    return store.kv().put("k", value).revision();
  }

  private Watcher useUpWatchers() {
    store.watch().key("one", signal -> {});
    return store.watch().key("two", signal -> {});
  }

  private CompletableFuture<WatchOptions> startSlowListing() {
    CompletableFuture<WatchOptions> listing = new CompletableFuture<>();
    listings.add(listing);
    listWatch.start();
    return listing;
  }

  @Test
  void changeDuringTheListing_isDelivered() {
    CompletableFuture<WatchOptions> listing = startSlowListing();
    Revision listed = put("a");
    put("b");
    listing.complete(after(listed));
    put("c");

    assertThat(calls).containsSubsequence("list", "b", "c").doesNotContain("a");
  }

  @Test
  void compactedBeforeTheWatchReturns_listsAgain_andClosesTheNewWatcher() {
    CompletableFuture<WatchOptions> listing = startSlowListing();
    Revision listed = put("a");
    put("b");
    store.kv().compact(put("c"));
    listing.complete(after(listed));
    put("d");
    listWatch.close();

    assertThat(calls).containsSubsequence("list", "compacted", "list", "d", "closed");
    assertThat(store.metrics().watchers()).isZero();
  }

  @Test
  void listingIsUnavailable_retriesAfterADelay() {
    startSlowListing().completeExceptionally(new NoLeaderException());
    assertThat(calls).containsExactly("list", "NoLeaderException");

    ticker.advance(BACKOFF_MAX);

    assertThat(calls).containsExactly("list", "NoLeaderException", "list", "watching");
  }

  @Test
  void watchIsRejected_backoffGrowsAlthoughListingsSucceed() {
    Watcher other = useUpWatchers();
    listWatch.start();
    ticker.advance(Duration.ofMinutes(1));
    assertThat(calls).filteredOn("list"::equals).hasSizeBetween(10, 35);

    other.close();
    ticker.advance(BACKOFF_MAX);

    assertThat(calls).endsWith("OverloadedException", "list", "watching");
  }

  @Test
  void failureIsNotRetried_closes() {
    startSlowListing().completeExceptionally(new StoreClosedException());
    ticker.advance(BACKOFF_MAX);

    assertThat(calls).containsExactly("list", "StoreClosedException");
    assertThat(listWatch.isClosed()).isTrue();
  }

  @Test
  void watchWithoutListing_isRejected_throwsAndDoesNotRetry() {
    useUpWatchers();

    assertThatThrownBy(() -> listWatch.watch(WatchOptions.DEFAULT))
        .isInstanceOf(OverloadedException.class);
    ticker.advance(BACKOFF_MAX);
    assertThat(calls).isEmpty();
  }

  @Test
  void progressRequestedDuringTheListing_isDelivered() {
    CompletableFuture<WatchOptions> listing = startSlowListing();
    listWatch.requestProgress();
    listing.complete(after(put("a")));

    assertThat(calls).containsOnlyOnce("progress");
  }

  @Test
  void closeDuringTheListing_startsNoWatcher() {
    CompletableFuture<WatchOptions> listing = startSlowListing();
    listWatch.close();
    listing.complete(WatchOptions.DEFAULT);

    assertThat(calls).containsExactly("list", "cancelled");
  }

  @Test
  void closeBeforeTheWatchReturns_closesTheWatcher() {
    afterEvents = listWatch::close;
    listWatch.watch(WatchOptions.DEFAULT.from(put("a")));

    assertThat(calls).containsExactly("a", "closed");
    assertThat(store.metrics().watchers()).isZero();
  }

  @Test
  void closeDuringTheBackoff_doesNotListAgain() {
    startSlowListing().completeExceptionally(new NoLeaderException());
    listWatch.close();
    ticker.advance(BACKOFF_MAX);

    assertThat(calls).containsExactly("list", "NoLeaderException", "cancelled");
  }
}
