package io.replistore.spring.internal.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Which properties fall back in the next start. Each start tries one selection, so that the first
 * one that succeeds is as narrow as possible. Unrelated failures are searched side by side.
 *
 * @param isPaused whether the next start tries the stored values again, because a start with
 *     fallbacks has failed for a reason that may lie in the old values
 */
record FallbackSearch(List<Group> groups, boolean isPaused) {
  static final FallbackSearch NONE = new FallbackSearch(List.of(), false);

  /**
   * The suspects of one failure. The attempts try each of them alone, and then the first two, the
   * first three, and so on.
   */
  record Group(List<String> suspects, int attempt) {
    /** The last attempt, in which all of {@code suspects} fall back. */
    static Group ofAll(List<String> suspects) {
      return new Group(suspects, 2 * suspects.size() - 2);
    }

    List<String> selected() {
      int count = suspects.size();
      return attempt < count
          ? List.of(suspects.get(attempt))
          : suspects.subList(0, attempt - count + 2);
    }

    boolean isExhausted() {
      return attempt > ofAll(suspects).attempt();
    }

    /** Tries the selected suspect again after the other untried ones. */
    private Group postponed() {
      List<String> order = new ArrayList<>(suspects);
      if (attempt < order.size()) {
        order.add(order.remove(attempt));
      }
      return new Group(order, attempt);
    }
  }

  Set<String> selected() {
    return isPaused ? Set.of() : union(groups.stream().map(Group::selected));
  }

  /** The search after a start with {@link #selected} has succeeded. */
  FallbackSearch confirmed() {
    return isPaused
        ? NONE
        : new FallbackSearch(
            groups.stream().map(one -> Group.ofAll(one.selected())).toList(), false);
  }

  /** The search after a start with {@link #selected} has failed. */
  FallbackSearch after(Suspects found) {
    List<String> suspects = found.narrowest(union(groups.stream().map(Group::suspects)));
    if (suspects.isEmpty()) {
      return groups.isEmpty() || isPaused ? this : paused();
    }
    List<Group> refuted =
        groups.stream().filter(one -> !Collections.disjoint(one.selected(), suspects)).toList();
    if (isPaused && !refuted.isEmpty()) {
      return new FallbackSearch(groups, false);
    }
    Set<String> merged =
        union(Stream.concat(refuted.stream().map(Group::suspects), Stream.of(suspects)));
    Group next =
        new Group(List.copyOf(merged), refuted.size() == 1 ? refuted.get(0).attempt() + 1 : 0);
    List<Group> remaining = new ArrayList<>(groups);
    remaining.removeAll(refuted);
    if (!next.isExhausted()) {
      remaining.add(next);
    }
    return new FallbackSearch(remaining, false);
  }

  private FallbackSearch paused() {
    List<Group> reordered = new ArrayList<>(groups);
    reordered.add(reordered.remove(groups.size() - 1).postponed());
    return new FallbackSearch(reordered, true);
  }

  private static Set<String> union(Stream<List<String>> lists) {
    return lists.flatMap(List::stream).collect(Collectors.toCollection(LinkedHashSet::new));
  }
}
