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
 * @param stalls the starts in a row that have failed with this selection, but not because of it as
 *     far as is known
 */
record FallbackSearch(List<Group> groups, int stalls) {
  static final FallbackSearch NONE = new FallbackSearch(List.of(), 0);

  /** An outage that lasts for so many starts, beside a bad value, may be another bad value. */
  private static final int STALLS_MAX = 3;

  /**
   * The search for one failure.
   *
   * @param attempt the index of the selection among the suspects that is tried now
   * @param excluded former suspects, whose old values may have caused a lasting outage. If it was a
   *     real one, they are needed, so the group runs out and the search begins again
   */
  record Group(List<String> suspects, int attempt, List<String> excluded) {
    /** Each attempt costs a restart, so only the first suspects are combined in every way. */
    private static final int COMBINED_MAX = 4;

    /** The last attempt, in which all of {@code suspects} fall back. */
    static Group ofAll(List<String> suspects) {
      return new Group(suspects, selections(suspects).size() - 1, List.of());
    }

    /** Each suspect alone, then pairs, then all but one, and then all. */
    private static List<List<String>> selections(List<String> suspects) {
      Set<List<String>> all = new LinkedHashSet<>();
      suspects.forEach(one -> all.add(List.of(one)));
      List<String> first = suspects.stream().limit(COMBINED_MAX).toList();
      for (int i = 1; i < first.size(); i++) {
        for (String earlier : first.subList(0, i)) {
          all.add(List.of(earlier, first.get(i)));
        }
      }
      first.forEach(left -> all.add(suspects.stream().filter(one -> !one.equals(left)).toList()));
      all.remove(List.<String>of());
      all.add(suspects);
      return List.copyOf(all);
    }

    List<String> selected() {
      return selections(suspects).get(attempt);
    }

    boolean isExhausted() {
      return suspects.isEmpty() || attempt >= selections(suspects).size();
    }

    List<String> known() {
      return Stream.concat(suspects.stream(), excluded.stream()).toList();
    }

    private Group excluding(List<String> blamed) {
      List<String> own = selected().stream().filter(blamed::contains).toList();
      return own.isEmpty()
          ? this
          : new Group(
              suspects.stream().filter(one -> !own.contains(one)).toList(),
              0,
              Stream.concat(excluded.stream(), own.stream()).toList());
    }
  }

  Set<String> selected() {
    return union(groups.stream().map(Group::selected));
  }

  /**
   * The search after a start with {@link #selected} has succeeded, for those that are {@code used}.
   */
  FallbackSearch confirmed(Set<String> used) {
    return new FallbackSearch(
        groups.stream()
            .map(group -> group.selected().stream().filter(used::contains).toList())
            .filter(names -> !names.isEmpty())
            .map(Group::ofAll)
            .toList(),
        0);
  }

  /** The search after a start with {@link #selected} has failed. */
  FallbackSearch after(Suspects found) {
    List<String> suspects = found.narrowest(union(groups.stream().map(Group::known)));
    if (!found.isOutage() && !suspects.isEmpty()) {
      return refuting(suspects);
    }
    if (groups.isEmpty()) {
      return this;
    }
    if (stalls + 1 < STALLS_MAX) {
      return new FallbackSearch(groups, stalls + 1);
    }
    if (!suspects.isEmpty() && Collections.disjoint(suspects, selected())) {
      return refuting(suspects);
    }
    // An old password or address fails like an outage.
    List<String> blamed = suspects.isEmpty() ? groups.getLast().selected() : suspects;
    return new FallbackSearch(
        groups.stream()
            .map(one -> one.excluding(blamed))
            .filter(one -> !one.isExhausted())
            .toList(),
        0);
  }

  /** Advances the groups that have selected one of {@code suspects}, or else begins a group. */
  private FallbackSearch refuting(List<String> suspects) {
    List<Group> refuted =
        groups.stream().filter(one -> !Collections.disjoint(one.selected(), suspects)).toList();
    Set<String> merged =
        union(Stream.concat(refuted.stream().map(Group::suspects), Stream.of(suspects)));
    Set<String> excluded = union(refuted.stream().map(Group::excluded));
    merged.removeAll(excluded);
    int attempt = refuted.size() == 1 ? refuted.getFirst().attempt() + 1 : 0;
    Group next = new Group(List.copyOf(merged), attempt, List.copyOf(excluded));
    List<Group> remaining = new ArrayList<>(groups);
    remaining.removeAll(refuted);
    if (!next.isExhausted()) {
      remaining.add(next);
    }
    return new FallbackSearch(remaining, 0);
  }

  private static Set<String> union(Stream<List<String>> lists) {
    return lists.flatMap(List::stream).collect(Collectors.toCollection(LinkedHashSet::new));
  }
}
