package io.replistore.raft.internal.control.membership.autopilot;

import io.replistore.raft.internal.control.membership.autopilot.ClusterObservation.Known;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The order of preference for voters: the first member by name of each zone, then the second of
 * each zone, and so on. This spreads the voters over all zones. Low numbers come first, because
 * scaling down a deployment removes its highest.
 *
 * <p>A member that is among the best of all is also among the best of any subset that contains it.
 * So replacing voters one at a time terminates.
 */
final class VoterRanking {
  private static final Comparator<Known> BY_NAME =
      Comparator.comparing(known -> known.id().name(), VoterRanking::compareNames);

  private VoterRanking() {}

  /** {@code members}, the best first. */
  static List<Known> sort(List<Known> members) {
    Map<String, Integer> inZone = new HashMap<>();
    Map<Known, Integer> places = new HashMap<>();
    for (Known known : members.stream().sorted(BY_NAME).toList()) {
      places.put(known, inZone.merge(known.zone(), 1, Integer::sum));
    }
    List<Known> sorted = new ArrayList<>(members);
    sorted.sort(Comparator.<Known, Integer>comparing(places::get).thenComparing(BY_NAME));
    return sorted;
  }

  /**
   * Compares names so that the numbers in them count as numbers: {@code a-2} before {@code a-10}.
   */
  static int compareNames(String one, String other) {
    int i = 0;
    int j = 0;
    while (i < one.length() && j < other.length()) {
      int endOne = endOfNumber(one, i);
      int endOther = endOfNumber(other, j);
      boolean areNumbers = endOne > i && endOther > j;
      int compared =
          areNumbers
              ? compareNumbers(one.substring(i, endOne), other.substring(j, endOther))
              : Character.compare(one.charAt(i), other.charAt(j));
      if (compared != 0) {
        return compared;
      }
      i = areNumbers ? endOne : i + 1;
      j = areNumbers ? endOther : j + 1;
    }
    int rest = Integer.compare(one.length() - i, other.length() - j);
    // Names that differ in leading zeros only.
    return rest != 0 ? rest : one.compareTo(other);
  }

  private static int endOfNumber(String text, int from) {
    int end = from;
    while (end < text.length() && text.charAt(end) >= '0' && text.charAt(end) <= '9') {
      end++;
    }
    return end;
  }

  private static int compareNumbers(String one, String other) {
    String left = one.replaceFirst("^0+", "");
    String right = other.replaceFirst("^0+", "");
    return left.length() == right.length()
        ? left.compareTo(right)
        : Integer.compare(left.length(), right.length());
  }
}
