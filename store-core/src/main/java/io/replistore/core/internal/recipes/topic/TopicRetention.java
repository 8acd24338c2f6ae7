package io.replistore.core.internal.recipes.topic;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.MessageText;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.topic.TopicOptions;
import io.replistore.core.internal.common.duty.Duty;
import io.replistore.core.internal.common.duty.DutyKind;
import io.replistore.core.internal.common.time.Ages;
import io.replistore.core.internal.common.time.RevisionAges;
import io.replistore.core.internal.common.util.Nanos;
import io.replistore.core.internal.recipes.runtime.RecipeContext;
import io.replistore.core.internal.recipes.runtime.RecipeStore;
import io.replistore.core.time.Ticker;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Removes the oldest messages of a topic. The same transaction records up to which revision
 * messages were removed, so that subscribers can always detect that they have missed some.
 */
final class TopicRetention {

  /** The number of messages from this publisher between checks. */
  private static final int CHECK_INTERVAL = 32;

  /** The number of checks per full turnover of a large topic that has to be scanned. */
  private static final int CHECKS_PER_TOPIC = 100;

  /** How many keys a check reads at first. It reads more if all of them have expired. */
  private static final int FIRST_KEYS = 2 * CHECK_INTERVAL;

  /**
   * How many messages one transaction removes. It has one more operation, which records the
   * revision.
   */
  private static final int STEP_MESSAGES_MAX = 100;

  /** How many transactions one check may make, unless more messages come before the next one. */
  private static final int STEPS_MAX = 4;

  private final RecipeStore store;
  private final TopicKeys keys;
  private final TopicOptions options;
  private final int stepMax;
  private final Ticker ticker;
  private final Ages ages;
  private final Duty duty;
  private final String subject;

  /** Held during a check. Other publishers do not wait for it, but skip the check. */
  private final ReentrantLock lock = new ReentrantLock();

  @GuardedBy("lock")
  private int unseen;

  /** Whether the last check had to read all keys, as it does for those of older versions. */
  @GuardedBy("lock")
  private boolean hasScanned;

  /**
   * Whether to check after the first message. One instance in {@link #scanInterval} does, because
   * an application may create a new one for each message.
   */
  @GuardedBy("lock")
  private boolean checksAtFirst;

  @GuardedBy("lock")
  private Revision removedByAge = Revision.ZERO;

  @GuardedBy("lock")
  private long nextByAgeNanos;

  TopicRetention(
      String name, RecipeStore store, TopicKeys keys, TopicOptions options, RecipeContext context) {
    this.store = store;
    this.keys = keys;
    this.options = options;
    this.ticker = context.ticker();
    this.ages = context.ages();
    this.duty = context.duties().get(DutyKind.TOPIC_RETENTION);
    this.subject = "topic " + MessageText.quoted(name);
    this.stepMax = Math.clamp(context.limits().txnOpsMax() - 1, 1, STEP_MESSAGES_MAX);
    this.checksAtFirst = ThreadLocalRandom.current().nextInt(scanInterval()) == 0;
    this.nextByAgeNanos = ticker.nanos();
  }

  /** How many messages may be published together, so that they can be removed together. */
  int batchSizeMax() {
    return stepMax;
  }

  /** After how many messages to check. */
  @GuardedBy("lock")
  private int checkInterval() {
    return hasScanned ? scanInterval() : Math.min(options.messagesMax(), CHECK_INTERVAL);
  }

  /** A check that reads all keys is rare if they are many. */
  private int scanInterval() {
    int messages = options.messagesMax();
    return Math.min(messages, Math.max(CHECK_INTERVAL, messages / CHECKS_PER_TOPIC));
  }

  /** Messages were published in {@code revision}: removes old ones, if it is time. */
  void onPublished(int messages, Revision revision) {
    ages.record(revision.value());
    check(messages);
  }

  /** A publish was rejected. Expired messages may be what fills the store, so they still go. */
  void onStoreFull() {
    check(0);
  }

  private void check(int messages) {
    if (!lock.tryLock()) {
      return;
    }
    try {
      unseen += messages;
      long nanos = ticker.nanos();
      Revision outdated = Revision.of(options.keepFor().map(ages::newestOlderThan).orElse(0L));
      boolean isDue =
          unseen >= checkInterval()
              || (outdated.isAfter(removedByAge) && nanos - nextByAgeNanos >= 0);
      boolean isFirst = checksAtFirst;
      checksAtFirst = false;
      if (isDue || isFirst) {
        unseen = isFirst ? unseen : 0;
        if (trim(outdated)) {
          removedByAge = outdated;
          nextByAgeNanos =
              nanos + options.keepFor().map(Nanos::of).orElse(0L) / RevisionAges.RESOLUTION;
        }
        duty.onSuccess(subject);
      }
    } catch (StoreException e) {
      duty.onFailure(subject, e); // A later publish retries.
    } finally {
      lock.unlock();
    }
  }

  /** Returns false if messages that are too old may be left for the next check. */
  @GuardedBy("lock")
  private boolean trim(Revision outdated) {
    // The mark is read before the messages. If others remove some meanwhile, it changes, and the
    // condition of the transaction fails.
    GetResult trimmed = store.kv().get(keys.trimmed(), o -> o.serializable());
    Revision mark = trimmed.find().map(KeyValue::modRevision).orElse(Revision.ZERO);
    List<KeyValue> left = expired(outdated);
    boolean isLast = left.isEmpty() || left.size() + stepMax <= expiredMax();
    for (int end = whole(left, stepMax); end > 0; end = whole(left, stepMax)) {
      TxnResult result = remove(left.subList(0, end), mark);
      if (!result.succeeded()) {
        return false;
      }
      mark = result.revision();
      left = left.subList(end, left.size());
    }
    return isLast;
  }

  private TxnResult remove(List<KeyValue> messages, Revision mark) {
    List<Op> ops = new ArrayList<>();
    messages.forEach(message -> ops.add(Op.delete(message.key())));
    Revision last = messages.getLast().createRevision();
    ops.add(Op.put(keys.trimmed(), Codec.int64().encode(last.value())));
    return store
        .withReserve()
        .txn()
        .when(Compare.modRevision(keys.trimmed()).isEqualTo(mark))
        .then(ops.toArray(Op[]::new))
        .commit();
  }

  private int expiredMax() {
    return Math.max(STEPS_MAX * stepMax, 2 * scanInterval());
  }

  /** The oldest messages that must be removed, up to the limit of one check. */
  @GuardedBy("lock")
  private List<KeyValue> expired(Revision outdated) {
    int expiredMax = expiredMax();
    for (int limit = FIRST_KEYS; limit <= 8 * expiredMax; limit *= 4) {
      OldestMessages oldest = OldestMessages.read(store, keys, limit).orElse(null);
      if (oldest == null) {
        break;
      }
      int end = Math.min(expiredMax, oldest.expired(options.messagesMax(), outdated));
      if (end < oldest.messages().size() || end == oldest.count()) {
        hasScanned = false;
        return oldest.messages().subList(0, whole(oldest.messages(), end));
      }
    }
    hasScanned = true;
    // One extra message shows whether the last revision is complete.
    OldestMessages oldest = OldestMessages.scan(store, keys, expiredMax + 1);
    int end = Math.min(expiredMax, oldest.expired(options.messagesMax(), outdated));
    return oldest.messages().subList(0, whole(oldest.messages(), end));
  }

  /**
   * How many of the first {@code max} messages can be removed together: all of a revision or none.
   */
  private static int whole(List<KeyValue> messages, int max) {
    int end = Math.min(max, messages.size());
    while (end > 0
        && end < messages.size()
        && messages.get(end - 1).createRevision().equals(messages.get(end).createRevision())) {
      end--;
    }
    return end;
  }
}
