package io.replistore.raft.internal.bootstrap;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Records the decisions of a {@link Bootstrap}. */
final class FakeNode implements Bootstrap.Node {
  private final Consumer<Bootstrap.Start> onStart;
  boolean hasEntries;
  int withdrawals;

  FakeNode(Consumer<Bootstrap.Start> onStart) {
    this.onStart = onStart;
  }

  @Override
  public void start(Bootstrap.Start start) {
    onStart.accept(start);
  }

  @Override
  public boolean hasEntries() {
    return hasEntries;
  }

  @Override
  public CompletableFuture<Boolean> withdraw() {
    withdrawals++;
    return CompletableFuture.completedFuture(true);
  }
}
