package io.replistore.core.internal.store.mvcc.usage;

import io.replistore.api.Bytes;
import io.replistore.core.internal.store.mvcc.usage.IndexTrie.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Estimates usage by descending an {@link IndexTrie} level by level. Of a level that is too wide,
 * it expands a priority sample, whose nodes then also stand for the omitted ones. The result
 * therefore depends neither on where a prefix sorts nor on when it was written.
 */
final class TrieSampler {
  private final IndexTrie trie;
  private final WriteSample writes;
  private final LargestGroups groups;
  private final Effort effort;

  /** Seeded, so that unchanged data yields the same estimate. */
  private final Random random = new Random(0);

  private Amount total = Amount.ZERO;
  private boolean isExact = true;

  /**
   * A node that may be expanded.
   *
   * @param share a guess of the fraction of all data that it stands for
   * @param inTotal how many times it counts in the total
   * @param inGroup how many times it counts in its group, where it stands only for that group's
   *     nodes
   */
  private record Candidate(
      Node node, double share, double priority, double inTotal, double inGroup) {}

  private record Expansion(Candidate of, Amount leaves, int leafVersions, List<Node> children) {}

  TrieSampler(IndexTrie trie, WriteSample writes, LargestGroups groups, Effort effort) {
    this.trie = trie;
    this.writes = writes;
    this.groups = groups;
    this.effort = effort;
  }

  /** Adds the groups below {@code root}, and returns their total. */
  Amount estimate(Node root, long steps) {
    long limit = effort.spent() + steps;
    List<Candidate> level = List.of(new Candidate(root, 1, 1, 1, 1));
    while (!level.isEmpty() && effort.spent() < limit) {
      // The depth is unknown, so each level leaves 2/3 of the steps to those below it.
      level = descend(level, (2 * effort.spent() + limit) / 3);
    }
    isExact &= level.isEmpty();
    return total;
  }

  boolean isExact() {
    return isExact;
  }

  private List<Candidate> descend(List<Candidate> level, long limit) {
    List<Expansion> expanded = new ArrayList<>();
    do {
      expanded.add(expand(level.get(expanded.size())));
    } while (expanded.size() < level.size() && effort.spent() < limit);
    isExact &= expanded.size() == level.size();

    double threshold = expanded.size() == level.size() ? 0 : level.get(expanded.size()).priority();
    Stratum all = new Stratum(threshold);
    Map<Bytes, Stratum> byGroup = new HashMap<>();
    for (int i = 0; i < level.size(); i++) {
      Candidate candidate = level.get(i);
      all.add(candidate, i < expanded.size());
      Bytes group = candidate.node().group();
      if (group != null) {
        byGroup
            .computeIfAbsent(group, key -> new Stratum(threshold))
            .add(candidate, i < expanded.size());
      }
    }

    List<Candidate> below = new ArrayList<>();
    for (Expansion expansion : expanded) {
      Candidate parent = expansion.of();
      Stratum own = byGroup.get(parent.node().group());
      count(expansion, all.factor(parent), own == null ? 1 : own.factor(parent), below);
    }
    below.sort(Comparator.comparingDouble(Candidate::priority).reversed());
    return below;
  }

  private Expansion expand(Candidate candidate) {
    List<Amount> leaves = new ArrayList<>();
    List<Node> children =
        trie.expand(
            candidate.node(),
            version -> {
              leaves.add(version.amount());
              if (candidate.node().group() == null) {
                groups.add(version.group(), version.amount());
              }
            });
    return new Expansion(
        candidate, leaves.stream().reduce(Amount.ZERO, Amount::plus), leaves.size(), children);
  }

  private void count(
      Expansion expansion, double factor, double groupFactor, List<Candidate> below) {
    Candidate parent = expansion.of();
    double inTotal = parent.inTotal() * factor;
    double inGroup = parent.inGroup() * groupFactor;
    total = total.plus(expansion.leaves().times(inTotal));
    Bytes group = parent.node().group();
    if (group != null) {
      groups.add(group, expansion.leaves().times(inGroup));
    }
    double siblings =
        expansion.children().size() + (double) expansion.leafVersions() / IndexTrie.LEAF_VERSIONS;
    for (Node child : expansion.children()) {
      double share =
          Math.max(
              parent.share() * factor / siblings,
              writes.share(child.first().position(), child.last()));
      below.add(new Candidate(child, share, share / (1 - random.nextDouble()), inTotal, inGroup));
    }
  }

  /** Candidates that stand for each other. A share above the threshold was certain to be chosen. */
  private static final class Stratum {
    private final double threshold;
    private double shares;
    private int chosenCount;

    Stratum(double threshold) {
      this.threshold = threshold;
    }

    void add(Candidate candidate, boolean isChosen) {
      if (candidate.share() < threshold) {
        shares += candidate.share();
        chosenCount += isChosen ? 1 : 0;
      }
    }

    /** The inverse of the chance to be chosen, given how many were. */
    double factor(Candidate chosen) {
      return chosen.share() < threshold ? shares / chosenCount / chosen.share() : 1;
    }
  }
}
