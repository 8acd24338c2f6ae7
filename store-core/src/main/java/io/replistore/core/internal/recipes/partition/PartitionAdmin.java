package io.replistore.core.internal.recipes.partition;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.admin.PartitionGroupStatus;
import io.replistore.api.error.CompactedException;
import io.replistore.api.error.FutureRevisionException;
import io.replistore.core.internal.recipes.admin.AdminScope;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows the partition groups. */
public record PartitionAdmin(AdminScope scope) {
  public Page<PartitionGroupStatus> partitionGroups(PageOptions page) {
    return scope.page(RecipeKind.PARTITIONS, page, this::group);
  }

  /** Whether the group had unowned partitions {@code age} ago; true if that is compacted. */
  public boolean wasUnowned(String name, Duration age) {
    long then = scope.sessions().context().ages().newestOlderThan(age);
    if (then == 0) {
      return false;
    }
    KeyRange keys = RecipeKind.PARTITIONS.keys(name).all();
    try {
      return group(
              name,
              scope.store().kv().stream(keys, o -> o.serializable().atRevision(Revision.of(then))))
          .filter(group -> group.unowned() > 0)
          .isPresent();
    } catch (CompactedException | FutureRevisionException e) {
      return true;
    }
  }

  private Optional<PartitionGroupStatus> group(String name) {
    return group(name, scope.stream(RecipeKind.PARTITIONS.keys(name).all()));
  }

  private static Optional<PartitionGroupStatus> group(String name, Stream<KeyValue> stored) {
    List<KeyValue> entries = stored.filter(entry -> PartitionKeys.countIn(entry) > 0).toList();
    if (entries.isEmpty()) {
      return Optional.empty();
    }
    PartitionKeys keys = new PartitionKeys(name, PartitionKeys.countIn(entries.getFirst()));
    int participants =
        (int) entries.stream().filter(entry -> keys.memberIn(entry.key()) != null).count();
    Map<String, List<KeyValue>> byOwner =
        entries.stream()
            .filter(entry -> keys.partitionIn(entry.key()) >= 0)
            .collect(Collectors.groupingBy(PartitionKeys::ownerIn));
    List<PartitionGroupStatus.Share> shares =
        byOwner.values().stream()
            .map(owned -> share(keys, owned))
            .sorted(Comparator.comparing(PartitionGroupStatus.Share::instance))
            .toList();
    return Optional.of(new PartitionGroupStatus(name, keys.count(), participants, shares));
  }

  private static PartitionGroupStatus.Share share(PartitionKeys keys, List<KeyValue> owned) {
    return new PartitionGroupStatus.Share(
        PartitionKeys.ownerOf(owned.getFirst()).value().utf8(),
        owned.stream().map(entry -> keys.partitionIn(entry.key())).toList());
  }
}
