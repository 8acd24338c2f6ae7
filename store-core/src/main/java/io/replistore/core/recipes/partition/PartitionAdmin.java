package io.replistore.core.recipes.partition;

import io.replistore.api.KeyValue;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.admin.PartitionGroupStatus;
import io.replistore.core.recipes.admin.AdminScope;
import io.replistore.core.recipes.session.RecipeKind;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Shows the partition groups. */
public record PartitionAdmin(AdminScope scope) {
  public Page<PartitionGroupStatus> partitionGroups(PageOptions page) {
    return scope.page(RecipeKind.PARTITIONS, page, this::group);
  }

  private Optional<PartitionGroupStatus> group(String name) {
    List<KeyValue> entries =
        scope.stream(RecipeKind.PARTITIONS.keys(name).all())
            .filter(entry -> PartitionKeys.countIn(entry) > 0)
            .toList();
    if (entries.isEmpty()) {
      return Optional.empty();
    }
    PartitionKeys keys = new PartitionKeys(name, PartitionKeys.countIn(entries.get(0)));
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
        PartitionKeys.ownerOf(owned.get(0)).value().utf8(),
        owned.stream().map(entry -> keys.partitionIn(entry.key())).toList());
  }
}
