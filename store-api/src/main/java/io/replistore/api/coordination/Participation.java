package io.replistore.api.coordination;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A participant of a {@link PartitionGroup}. */
public interface Participation extends AutoCloseable {
  /**
   * The partitions that are assigned to this participant and not being handed over, in ascending
   * order. Never blocks.
   */
  List<HeldPartition> partitions();

  /**
   * Hands all partitions over and leaves the group. The future completes when that is done and the
   * listener has returned. Each of these two waits is limited by the {@linkplain
   * PartitionOptions#handOverTimeout hand-over timeout}. While the store cannot be reached, the
   * future also waits until the session is lost. The future never fails.
   */
  CompletableFuture<Void> withdraw();

  /**
   * Calls {@link #withdraw} and waits for the hand-over, unless the caller is the listener or is
   * interrupted. In an in-memory store with a manual clock, other listeners must use {@link
   * #withdraw}, because the hand-over needs their thread.
   */
  @Override
  void close();
}
