package io.replistore.core.internal.recipes.lock;

import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.admin.LockKind;
import io.replistore.api.admin.LockStatus;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.coordination.FencingToken;
import io.replistore.api.error.CompactedException;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.RangeResult;
import io.replistore.core.internal.recipes.admin.AdminScope;
import io.replistore.core.internal.recipes.session.RecipeKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Shows and releases the locks, semaphores or elections of one kind. */
public record LockAdmin(AdminScope scope, LockKind kind) {
  public Page<LockStatus> locks(PageOptions page) {
    return scope.page(recipe(), page, this::lock);
  }

  public Optional<LockStatus> lock(String name) {
    RecipeKeys keys = recipe().keys(name);
    scope.checkRead("lock", keys.all());
    RangeResult read = scope.store().kv().range(keys.all(), RangeOptions::serializable);
    Contenders now = Contenders.of(kind, keys, read.keyValues());
    if (now.holders().isEmpty()) {
      return Optional.empty();
    }
    Revision since = heldSince(keys, now.holders().getFirst().createRevision(), read.revision());
    return Optional.of(
        new LockStatus(
            kind,
            name,
            scope.ageOf(since),
            describe(now.holders()),
            now.holders().size(),
            describe(now.waiters()),
            now.waiters().size()));
  }

  /** Whether the holder has acquired {@code lock} through {@link QueueLock#asLeadership}. */
  public boolean isLeadership(LockStatus lock) {
    long token = lock.holders().getFirst().token().value();
    return scope.stream(recipe().keys(lock.name()).inner(QueueLock.LEADERSHIP).all())
        .anyMatch(entry -> entry.createRevision().value() == token);
  }

  /** A waiter writes nothing when its turn comes, so this bisects the history for that revision. */
  private Revision heldSince(RecipeKeys keys, Revision token, Revision now) {
    long waiting = token.value() - 1;
    long held = now.value();
    boolean isSeenWaiting = false;
    long at = token.value();
    while (at > waiting) {
      try {
        if (isHeldAt(keys, token, Revision.of(at))) {
          held = at;
        } else {
          waiting = at;
          isSeenWaiting = true;
        }
        at = waiting + (held - waiting) / 2;
      } catch (CompactedException e) {
        // For a lock that is older than the history, the oldest revision ends the search.
        waiting = Math.max(at, e.compactRevision().value() - 1);
        at = Math.min(held, waiting + 1);
      }
    }
    return isSeenWaiting ? Revision.of(held) : token;
  }

  private boolean isHeldAt(RecipeKeys keys, Revision token, Revision at) {
    return read(keys, o -> o.serializable().atRevision(at).maxCreateRevision(token))
        .holder(token.value())
        .isPresent();
  }

  private Contenders read(RecipeKeys keys, UnaryOperator<RangeOptions> options) {
    return Contenders.of(kind, keys, scope.store().kv().range(keys.all(), options).keyValues());
  }

  private List<LockStatus.Contender> describe(List<KeyValue> entries) {
    return entries.stream().limit(LockStatus.CONTENDERS_MAX).map(this::describe).toList();
  }

  private LockStatus.Contender describe(KeyValue entry) {
    return new LockStatus.Contender(
        kind == LockKind.SEMAPHORE ? "" : entry.valueUtf8(),
        entry.lease(),
        new FencingToken(entry.createRevision().value()),
        scope.ageOf(entry.createRevision()));
  }

  public boolean release(String name, FencingToken token) {
    RecipeKeys keys = recipe().keys(name);
    return scope.logged(
        "release",
        "kind=" + kind + " name=" + MessageText.quoted(name) + " token=" + token.value(),
        () -> {
          scope.checkWrite("release", keys.all());
          return read(keys, o -> o).holder(token.value()).map(this::delete).orElse(false);
        });
  }

  /** A session reuses its keys, so the next holder may have the same one. */
  private boolean delete(KeyValue holder) {
    return scope
        .store()
        .txn()
        .when(Compare.createRevision(holder.key()).isEqualTo(holder.createRevision()))
        .then(Op.delete(holder.key()))
        .commit()
        .succeeded();
  }

  private RecipeKind recipe() {
    return switch (kind) {
      case LOCK -> RecipeKind.LOCK;
      case READ_WRITE_LOCK -> RecipeKind.READ_WRITE_LOCK;
      case SEMAPHORE -> RecipeKind.SEMAPHORE;
      case ELECTION -> RecipeKind.ELECTION;
    };
  }
}
