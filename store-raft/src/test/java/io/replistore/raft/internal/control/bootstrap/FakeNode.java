package io.replistore.raft.internal.control.bootstrap;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Records the decisions of a {@link Bootstrap}. */
final class FakeNode implements Bootstrap.Node {
  private final Consumer<Bootstrap.Start> onStart;
  Optional<String> ownBackups = Optional.empty();
  boolean hasEntries;
  int withdrawals;
  Supplier<CompletableFuture<Long>> backup = CompletableFuture::new;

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
  public boolean withdraw() {
    withdrawals++;
    return true;
  }

  @Override
  public CompletableFuture<Long> prepareBackup() {
    return backup.get();
  }

  @Override
  public Optional<String> ownBackups(Duration patience) {
    return ownBackups;
  }

  @Override
  public void fail(Throwable error) {
    throw new AssertionError(error);
  }
}
