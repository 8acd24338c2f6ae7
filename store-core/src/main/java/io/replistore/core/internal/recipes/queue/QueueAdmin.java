package io.replistore.core.internal.recipes.queue;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.admin.ClaimedItem;
import io.replistore.api.admin.DeadItem;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.admin.QueueKind;
import io.replistore.api.admin.QueueStatus;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.internal.recipes.admin.AdminScope;
import io.replistore.core.internal.recipes.runtime.Txns;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/** Shows the queues of one kind, and moves or deletes their dead letters. */
public record QueueAdmin(AdminScope scope, QueueKind kind) {
  public Page<QueueStatus> queues(PageOptions page) {
    return scope.page(order().kind(), page, this::status);
  }

  private Optional<QueueStatus> status(String name) {
    QueueKeys keys = order().keys(name);
    TxnResult counts =
        scope
            .store()
            .txn()
            .then(
                count(keys.items()),
                count(keys.claimDirectory().all()),
                count(keys.line()),
                count(keys.deadLetters().items()))
            .commit(TxnOptions::serializable);
    long depth = counts.range(0).count();
    long waiting = counts.range(2).count();
    long dead = counts.range(3).count();
    Duration age = depth == 0 ? Duration.ZERO : new OldestItem(scope, order(), keys).age();
    return depth + waiting + dead == 0
        ? Optional.empty()
        : Optional.of(
            new QueueStatus(kind, name, depth, age, counts.range(1).count(), waiting, dead));
  }

  private static Op count(KeyRange keys) {
    return Op.range(keys, RangeOptions::countOnly);
  }

  public Page<ClaimedItem> claims(String queue, PageOptions page) {
    QueueKeys keys = order().keys(queue);
    scope.checkRead("claims", keys.keys().all());
    return scope.page(
        keys.claimDirectory(),
        page,
        keys::item,
        (claim, state) ->
            new ClaimedItem(
                keys.claimDirectory().rest(claim.key()),
                Claimer.instanceIn(claim.value()),
                claim.lease(),
                scope.ageOf(claim.createRevision()),
                Deliveries.of(state.value()).count()));
  }

  public Page<DeadItem> deadLetters(String queue, PageOptions page) {
    QueueKeys keys = order().keys(queue);
    scope.checkRead("deadLetters", keys.keys().all());
    QueueKeys dead = keys.deadLetters();
    return scope.page(
        dead.itemDirectory(),
        page,
        dead::value,
        (item, stored) -> {
          Bytes value = stored.value();
          return new DeadItem(
              dead.itemDirectory().rest(item.key()),
              Deliveries.of(item.value()).deadLetter(),
              value.slice(0, Math.min(value.length(), DeadItem.VALUE_BYTES_MAX)),
              value.length());
        });
  }

  public int redrive(String queue, Collection<String> ids) {
    return repair("redrive", queue, ids, QueueAdmin::redriveOne);
  }

  public int discard(String queue, Collection<String> ids) {
    return repair("discard", queue, ids, QueueAdmin::discardOne);
  }

  private int repair(
      String operation,
      String queue,
      Collection<String> ids,
      BiPredicate<QueueStorage, String> action) {
    List<String> itemIds = List.copyOf(ids);
    if (itemIds.size() > PageOptions.LIMIT_MAX) {
      throw new InvalidArgumentException(
          "ids", itemIds.size() + " IDs", "must be at most " + PageOptions.LIMIT_MAX + " per call");
    }
    QueueStorage storage = new QueueStorage(scope.sessions(), order(), queue, QueueOptions.DEFAULT);
    String subject =
        "kind="
            + kind
            + " name="
            + MessageText.quoted(queue)
            + " requested="
            + itemIds.size()
            + " ids="
            + MessageText.quoted(String.join(",", itemIds));
    return scope.logged(
        operation,
        subject,
        () -> {
          scope.checkWrite(operation, storage.keys().keys().all());
          return applyToEach(operation, itemIds, id -> action.test(storage, id));
        });
  }

  private static int applyToEach(String operation, List<String> itemIds, Predicate<String> action) {
    int done = 0;
    try {
      for (String id : itemIds) {
        done += action.test(id) ? 1 : 0;
      }
      return done;
    } catch (StoreException e) {
      throw done == 0
          ? e
          : new IndeterminateException(
              operation
                  + " failed after "
                  + done
                  + " of "
                  + itemIds.size()
                  + " dead letters; safe to repeat with the same IDs",
              e);
    }
  }

  private static boolean redriveOne(QueueStorage queue, String id) {
    QueueKeys dead = queue.keys().deadLetters();
    TxnResult found =
        ifUnclaimed(queue, id, List.of(Op.get(dead.item(id)), Op.get(dead.value(id))));
    if (!found.succeeded()) {
      return false;
    }
    KeyValue item = Objects.requireNonNull(found.range(0).first());
    KeyValue value = found.range(1).first();
    // A claim writes the item's key, so this also fails if a consumer has been faster.
    Compare unchanged = Compare.modRevision(item.key()).isEqualTo(item.modRevision());
    return new QueueProducer(queue)
        .readmit(
            Deliveries.of(item.value()).record(),
            value == null ? Bytes.empty() : value.value(),
            unchanged,
            dead.completion(id))
        .succeeded();
  }

  private static boolean discardOne(QueueStorage queue, String id) {
    return ifUnclaimed(queue, id, queue.keys().deadLetters().completion(id)).succeeded();
  }

  private static TxnResult ifUnclaimed(QueueStorage queue, String id, List<Op> ops) {
    QueueKeys dead = queue.keys().deadLetters();
    List<Compare> guard = List.of(Compare.exists(dead.item(id)), Compare.notExists(dead.claim(id)));
    return Txns.commit(queue.store(), new TxnRequest(guard, ops, List.of()));
  }

  private ItemOrder order() {
    return switch (kind) {
      case FIFO -> ItemOrder.FIFO;
      case PRIORITY -> ItemOrder.PRIORITY;
      case DELAY -> ItemOrder.DELAY;
    };
  }
}
