package io.replistore.gateway.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.lease.LeaseList;
import io.replistore.core.InMemoryStore;
import io.replistore.gateway.TooManyLeases;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The budget has space for one list. */
class LeaseListsTest {
  private final ReplicatedStore store = InMemoryStore.create();
  private final LeaseLists lists =
      new LeaseLists(() -> 1_000, 1_000L * LeaseLists.LEASE_BYTES, Runnable::run);

  @AfterEach
  void close() {
    store.close();
  }

  private CompletableFuture<LeaseList> list(ReplicatedStore source) {
    return lists.use(source, CompletableFuture::completedFuture);
  }

  @Test
  void list_holdsItsMemoryUntilItIsCompletedOrCancelled() {
    assertThat(list(store)).isCompleted();
    CompletableFuture<Boolean> work = new CompletableFuture<>();
    CompletableFuture<Boolean> slow = lists.use(store, all -> work);
    assertThatThrownBy(list(store)::join).hasMessageContaining("too many requests");

    slow.cancel(false);
    assertThat(work).isCancelled();
    assertThat(list(store)).isCompleted();
  }

  @Test
  void list_tooLarge_namesTheReason_andReleasesItsMemory() {
    assertThatThrownBy(list(TooManyLeases.in(store))::join)
        .hasMessageContaining("too many leases to list");
    assertThat(list(store)).isCompleted();
  }
}
