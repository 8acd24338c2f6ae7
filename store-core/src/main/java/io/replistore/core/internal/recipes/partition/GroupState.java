package io.replistore.core.internal.recipes.partition;

import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.coordination.PartitionGroup;
import io.replistore.api.error.OverloadedException;
import io.replistore.api.error.PartitionCountMismatchException;
import io.replistore.api.error.StoreException;
import io.replistore.api.view.ViewChange;
import io.replistore.api.view.ViewSnapshot;
import io.replistore.core.internal.recipes.view.DiffableSnapshot;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A group at one revision. It is updated with the changes of a view, so a change costs little in a
 * large group. Not thread-safe.
 */
final class GroupState {
  private final PartitionKeys keys;
  private final Map<String, Member> members = new HashMap<>();

  /** The fencing tokens of each owner's partitions. An owner that is leaving is no member. */
  private final Map<String, NavigableMap<Integer, Revision>> owned = new HashMap<>();

  private final BitSet free = new BitSet();
  private List<String> byRank = List.of();
  private @Nullable ViewSnapshot snapshot;

  /**
   * @param limit see {@link PartitionKeys#limitIn}
   */
  private record Member(Revision joinedAt, int limit) {}

  GroupState(PartitionKeys keys) {
    this.keys = keys;
    free.set(0, keys.count());
  }

  void update(ViewSnapshot next) {
    if (snapshot == null) {
      next.forEach(this::add);
    } else {
      for (ViewChange change : ((DiffableSnapshot) next).changesFrom(snapshot)) {
        snapshot.get(change.key()).ifPresent(this::remove);
        next.get(change.key()).ifPresent(this::add);
      }
    }
    snapshot = next;
  }

  private void add(KeyValue entry) {
    String member = keys.memberIn(entry.key());
    int partition = keys.partitionIn(entry.key());
    if (member != null) {
      members.put(member, new Member(entry.createRevision(), PartitionKeys.limitIn(entry)));
      byRank = List.of();
    } else if (partition >= 0) {
      owned
          .computeIfAbsent(PartitionKeys.ownerIn(entry), any -> new TreeMap<>())
          .put(partition, entry.createRevision());
      free.clear(partition);
    }
  }

  private void remove(KeyValue entry) {
    String member = keys.memberIn(entry.key());
    int partition = keys.partitionIn(entry.key());
    if (member != null) {
      members.remove(member);
      byRank = List.of();
    } else if (partition >= 0) {
      owned.computeIfPresent(
          PartitionKeys.ownerIn(entry),
          (owner, partitions) -> {
            partitions.remove(partition);
            return partitions.isEmpty() ? null : partitions;
          });
      free.set(partition);
    }
  }

  Revision revision() {
    return snapshot == null ? Revision.ZERO : snapshot.revision();
  }

  /**
   * Why a new member cannot join now. Checks all keys like the join, which would otherwise spin.
   */
  Optional<StoreException> obstacle() {
    int stored =
        Stream.ofNullable(snapshot)
            .flatMap(ViewSnapshot::stream)
            .map(PartitionKeys::countIn)
            .filter(count -> count != keys.count())
            .findFirst()
            .orElse(keys.count());
    if (stored != keys.count()) {
      return Optional.of(new PartitionCountMismatchException(keys.name(), keys.count(), stored));
    }
    return members.size() < PartitionGroup.PARTICIPANTS_MAX
        ? Optional.empty()
        : Optional.of(
            new OverloadedException(
                "the limit on participants of a partition group", PartitionGroup.PARTICIPANTS_MAX));
  }

  /** The create revision of a member's key; null if it has none. */
  @Nullable Revision joinedAt(String member) {
    Member found = members.get(member);
    return found == null ? null : found.joinedAt();
  }

  /** The limit that a member has published. */
  int limitOf(String member) {
    return Objects.requireNonNull(members.get(member)).limit();
  }

  /** The names of the members with {@code identity}. */
  List<String> membersWith(String identity) {
    String suffix = PartitionKeys.suffixOf(identity);
    return byRank().stream().filter(member -> member.endsWith(suffix)).toList();
  }

  boolean isFree(int partition) {
    return free.get(partition);
  }

  /** The smallest quota if no member had a limit. */
  int evenShare() {
    return keys.count() / Math.max(1, members.size());
  }

  NavigableMap<Integer, Revision> ownedBy(String member) {
    return owned.getOrDefault(member, Collections.emptyNavigableMap());
  }

  int quotaOf(String member) {
    int[] quotas = quotas();
    return isShortOfCapacity(quotas) ? keys.count() : quotas[byRank().indexOf(member)];
  }

  private int[] quotas() {
    return Shares.quotas(keys.count(), byRank().stream().mapToInt(this::limitOf).toArray());
  }

  /** If all members are at their limit, each keeps what it has and tries every free partition. */
  private boolean isShortOfCapacity(int[] quotas) {
    return IntStream.of(quotas).sum() < keys.count();
  }

  /** The free partitions that {@code member} is to claim. */
  IntStream shareOf(String member) {
    if (free.isEmpty()) {
      return IntStream.empty();
    }
    int[] quotas = quotas();
    if (isShortOfCapacity(quotas)) {
      return free.stream();
    }
    int[] sizes = byRank().stream().mapToInt(one -> ownedBy(one).size()).toArray();
    return Shares.share(quotas, sizes, byRank().indexOf(member), free);
  }

  private List<String> byRank() {
    if (byRank.isEmpty()) {
      byRank =
          members.entrySet().stream()
              .sorted(
                  Map.Entry.<String, Member>comparingByValue(Comparator.comparing(Member::joinedAt))
                      .thenComparing(Map.Entry.comparingByKey()))
              .map(Map.Entry::getKey)
              .toList();
    }
    return byRank;
  }
}
