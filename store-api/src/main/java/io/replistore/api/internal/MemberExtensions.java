package io.replistore.api.internal;

import io.replistore.api.AsyncStore;
import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.admin.Usage;
import io.replistore.api.error.NotPermittedException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * What a member's {@link AsyncStore} offers beyond the public API, so that a gateway can give its
 * clients the same guarantees. A client implements only {@link #usage} and {@link #quotaUse}. Only
 * for Replistore's own modules: it may change in any release.
 */
public interface MemberExtensions {
  /** Returns the extensions of {@code store}, or the default methods if it has none. */
  static MemberExtensions of(AsyncStore store) {
    return store instanceof MemberExtensions own ? own : new MemberExtensions() {};
  }

  /** Whether the store is a member or a scope of one, and so supports all extensions. */
  default boolean isMember() {
    return false;
  }

  /** The prefix of this scope's keys in the whole store; empty outside a namespace. */
  default Bytes prefix() {
    return Bytes.empty();
  }

  /** Whether the member raises {@link io.replistore.api.cluster.Alarm#SLOW_DISK}. Never blocks. */
  default boolean hasSlowDisk() {
    return false;
  }

  /**
   * Returns a view whose writes, including lease grants, revocations and compactions, are committed
   * only if {@code condition} holds at that moment. Otherwise they fail with {@link
   * io.replistore.api.error.ConditionFailedException}. Reads and keep-alives are not affected. On
   * such a view, this method replaces the condition.
   *
   * @return empty on a client
   * @throws io.replistore.api.error.LimitExceededException if the condition is larger than 64 KiB
   */
  default Optional<AsyncStore> when(WriteCondition condition) {
    return Optional.empty();
  }

  /**
   * An ID for {@link #once}, with this member's current position in the log.
   *
   * @return empty on a client, and until this member knows the cluster ID
   */
  default Optional<WriteId> writeId(UUID request) {
    return Optional.empty();
  }

  /**
   * This view for one attempt of one write, so that a server can let its clients retry. Of all
   * attempts with {@code id}, on any member, at most the first in the log is executed, and the
   * others get its outcome. All must make the same request; the response to another one is
   * undefined.
   *
   * <ul>
   *   <li>An {@link io.replistore.api.error.UnavailableException} concerns only this attempt. It
   *       also reports an ID of another history, or one that is more than about 65,000 writes old.
   *   <li>After a {@link io.replistore.api.error.ConditionFailedException}, no attempt with this ID
   *       is ever applied, but one with a new ID may succeed. It also reports that the store had to
   *       be compacted to make space.
   * </ul>
   *
   * @throws UnsupportedOperationException if this store never returns a {@link #writeId}
   */
  default AsyncStore once(WriteId id) {
    throw new UnsupportedOperationException("this store does not deduplicate its callers' retries");
  }

  /**
   * A view whose lease grants, and transactions that only maintain a recipe, may exceed the quota.
   *
   * @return empty unless the store is a member
   */
  default Optional<AsyncStore> withReserve() {
    return Optional.empty();
  }

  /** The newest revision that is known to be at least {@code age} old; 0 if there is none. */
  default long newestOlderThan(Duration age) {
    return 0;
  }

  /**
   * The encoded ages of up to {@code limit} sampled revisions above {@code after}, oldest first.
   */
  default byte[] ages(long after, int limit) {
    return new byte[0];
  }

  /** The quota use of the whole store, also in a namespace. A member knows it at once. */
  default CompletableFuture<QuotaUse> quotaUse() {
    return CompletableFuture.completedFuture(QuotaUse.UNKNOWN);
  }

  /**
   * Measures the quota usage of {@code keys}, grouped below their first {@code prefixLength} bytes.
   * Blocks.
   */
  default Usage usage(KeyRange keys, int prefixLength) {
    throw new NotPermittedException("usage", "custom store wrapper; use the underlying store");
  }
}
