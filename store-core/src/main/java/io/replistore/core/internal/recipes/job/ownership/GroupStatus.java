package io.replistore.core.internal.recipes.job.ownership;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A partition group as this instance sees it, which may be stale without a quorum.
 *
 * @param owned the partitions for which this instance starts calls
 * @param handingOver the revoked partitions that wait for a running call
 * @param owners the number of partitions of each instance
 * @param rejection why this instance cannot take its share
 */
public record GroupStatus(
    int count,
    List<Integer> owned,
    List<Integer> handingOver,
    Map<String, Integer> owners,
    @Nullable String rejection) {

  static GroupStatus notJoined(int count) {
    return new GroupStatus(count, List.of(), List.of(), Map.of(), null);
  }

  public int unowned() {
    return count - owners.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** For the health details, which must stay short. */
  public Map<String, Object> summary() {
    Map<String, Object> summary = new LinkedHashMap<>();
    summary.put("count", count);
    summary.put("owned", owned.size());
    summary.put("unowned", unowned());
    if (rejection != null) {
      summary.put("rejection", rejection);
    }
    return summary;
  }

  /** For the endpoint. */
  public Map<String, Object> describe() {
    Map<String, Object> described = summary();
    described.put("numbers", owned);
    described.put("handingOver", handingOver);
    described.put("owners", owners);
    return described;
  }
}
