package io.replistore.raft.internal.control.membership.autopilot;

import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What scaling a set back to its number of voters would do. If its names are numbered from 0, as
 * the pods of a StatefulSet are, all ordinals from that number upwards stop at once.
 */
public final class ScaleDown {
  private static final Pattern NUMBERED = Pattern.compile("(.*-)([0-9]{1,9})");

  private final List<MemberId> members;
  private final int targetVoters;

  /** A scale-down of {@code members} to {@code targetVoters} instances. */
  public ScaleDown(List<MemberId> members, int targetVoters) {
    this.members = List.copyOf(members);
    this.targetVoters = targetVoters;
  }

  /**
   * Whether {@code closing} should hand over its vote: it is among a majority of the voters that a
   * scale-down would stop, and a learner would remain.
   */
  public static boolean needsHandover(MemberId closing, List<Member> members, int targetVoters) {
    ScaleDown down = new ScaleDown(members.stream().map(Member::id).toList(), targetVoters);
    List<MemberId> voters = members.stream().filter(Member::voter).map(Member::id).toList();
    long left = voters.stream().filter(id -> !down.stops(id)).count();
    return voters.contains(closing)
        && down.stops(closing)
        && left <= voters.size() / 2
        && members.stream().anyMatch(one -> !one.voter() && down.keeps(one.id()));
  }

  /** Whether {@code id} has a high ordinal in a set that is numbered from 0. */
  public boolean stops(MemberId id) {
    return ordinal(id) >= targetVoters;
  }

  /** Whether {@code id} has a low ordinal in a set that is numbered from 0. */
  boolean keeps(MemberId id) {
    return ordinal(id) >= 0 && !stops(id);
  }

  /** Negative unless {@code id} belongs to a set that is numbered from 0. */
  private int ordinal(MemberId id) {
    Matcher name = NUMBERED.matcher(id.name());
    return name.matches() && members.contains(MemberId.of(name.group(1) + "0"))
        ? Integer.parseInt(name.group(2))
        : -1;
  }
}
