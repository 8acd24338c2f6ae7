package io.replistore.core.internal.recipes.coordination;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.UnsafeBytes;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.internal.recipes.job.JobKeys;
import io.replistore.core.internal.recipes.job.JobRecord;
import io.replistore.core.internal.recipes.partition.PartitionKeys;
import io.replistore.core.internal.recipes.queue.QueueKeys;
import io.replistore.core.internal.recipes.queue.QueueKeys.ItemKey;
import io.replistore.core.internal.recipes.session.FenceKey;
import io.replistore.core.internal.recipes.topic.TopicKeys;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes the transactions of recipes that may use the reserve above the quota: those that keep
 * a recipe's books, and those that move a stored item. Neither kind adds application data.
 */
public final class ReserveRules {
  /** Enough for a dead letter's record, and for the address of a partition's owner. */
  private static final int STATE_BYTES_MAX = 1_024;

  /** Enough for a job's record, which names an instance for each series of failures. */
  private static final int JOB_RECORD_BYTES_MAX = 4_096;

  /** A decimal number. */
  private static final int COUNT_BYTES_MAX = 20;

  private ReserveRules() {}

  /** Whether every put of {@code request} is bookkeeping. */
  public static boolean addsNoData(TxnRequest request) {
    return levels(request).stream().allMatch(ReserveRules::isHarmless);
  }

  /** The move in {@code request}, if all other puts are bookkeeping; otherwise null. */
  public static @Nullable Move onlyMove(TxnRequest request) {
    List<TxnRequest> adding =
        levels(request).stream().filter(level -> !isHarmless(level)).limit(2).toList();
    return adding.size() == 1 ? Move.in(adding.getFirst()) : null;
  }

  /** {@code request}, and the transactions that are nested in it. */
  private static List<TxnRequest> levels(TxnRequest request) {
    List<TxnRequest> levels = new ArrayList<>(List.of(request));
    for (int i = 0; i < levels.size(); i++) {
      Stream.of(levels.get(i).success(), levels.get(i).failure())
          .flatMap(ops -> all(Op.Nested.class, ops))
          .forEach(nested -> levels.add(nested.request()));
    }
    return levels;
  }

  private static <T> Stream<T> all(Class<T> type, List<?> values) {
    return values.stream().filter(type::isInstance).map(type::cast);
  }

  private static boolean isHarmless(TxnRequest level) {
    return all(Op.Put.class, level.failure()).allMatch(ReserveRules::isJobRecord)
        && all(Op.Put.class, level.success())
            .allMatch(put -> isJobRecord(put) || isBookkeeping(put, level.compares()));
  }

  private static boolean isJobRecord(Op.Put put) {
    Bytes value = put.value();
    return value != null
        && value.length() <= JOB_RECORD_BYTES_MAX
        && JobKeys.isRecord(text(put.key()))
        && JobRecord.decode(value).isPresent();
  }

  private static boolean isBookkeeping(Op.Put put, List<Compare> guard) {
    if (bytesOf(put) > STATE_BYTES_MAX) {
      return false;
    }
    ItemKey key = itemKey(put.key());
    if (key != null) {
      return !key.isValue()
          && all(Compare.OfNumber.class, guard).anyMatch(compare -> provesExistence(compare, key));
    }
    String text = text(put.key());
    if (PartitionKeys.isMemberOrOwner(text)) {
      return !put.options().lease().isNone();
    }
    return bytesOf(put) <= COUNT_BYTES_MAX
        && (QueueKeys.isAdded(text) || TopicKeys.isTrimmed(text) || FenceKey.isFence(text));
  }

  /** A touch copies a value of any size. */
  private static int bytesOf(Op.Put put) {
    Bytes value = put.value();
    return value == null ? Integer.MAX_VALUE : value.length();
  }

  private static String text(Bytes key) {
    return new String(UnsafeBytes.array(key), StandardCharsets.ISO_8859_1);
  }

  private static @Nullable ItemKey itemKey(Bytes key) {
    return ItemKey.of(text(key));
  }

  /** Whether {@code compare} holds only if the item of {@code key} exists already. */
  private static boolean provesExistence(Compare.OfNumber compare, ItemKey key) {
    return compare.operator() == Compare.Operator.EQUAL
        && compare.operand() > 0
        && compare.range().isSingle()
        && key.equals(itemKey(compare.range().start()));
  }

  /**
   * A transaction that replaces the payload at {@code source} by one item of so many {@code bytes}.
   */
  public record Move(TxnRequest level, Bytes source, int bytes) {
    private static @Nullable Move in(TxnRequest level) {
      List<Op.Put> puts = all(Op.Put.class, level.success()).toList();
      if (puts.size() != 2
          || !level.failure().isEmpty()
          || bytesOf(puts.get(0)) > STATE_BYTES_MAX) {
        return null;
      }
      ItemKey state = itemKey(puts.get(0).key());
      if (state == null || !new ItemKey(state.item(), true).equals(itemKey(puts.get(1).key()))) {
        return null;
      }
      return all(Op.Delete.class, level.success())
          .map(Op.Delete::range)
          .filter(KeyRange::isSingle)
          .map(KeyRange::start)
          .filter(key -> Stream.ofNullable(itemKey(key)).anyMatch(ItemKey::isValue))
          .findFirst()
          .map(source -> new Move(level, source, bytesOf(puts.get(1))))
          .orElse(null);
    }

    /** Adds the condition that the source is unchanged, or concurrent moves could multiply it. */
    public TxnRequest guarded(TxnRequest request, Revision modified) {
      List<Compare> compares = new ArrayList<>(request.compares());
      if (request.equals(level)) {
        compares.add(Compare.modRevision(source).isEqualTo(modified));
      }
      return new TxnRequest(
          compares, guarded(request.success(), modified), guarded(request.failure(), modified));
    }

    private List<Op> guarded(List<Op> ops, Revision modified) {
      return ops.stream()
          .map(op ->
              op instanceof Op.Nested nested ? Op.nested(guarded(nested.request(), modified)) : op)
          .toList();
    }
  }
}
