package io.replistore.core.internal.store.members;

import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;

/**
 * A row of the member table.
 *
 * @param id the member's name
 * @param address its advertised address as {@code host:port}; may change
 * @param voter true for a voter, false for a learner
 * @param incarnation the number of its {@link Incarnation}
 * @param returning whether this learner was a voter before it lost its data, and is to be promoted
 *     again
 */
public record MemberEntry(
    MemberId id, String address, boolean voter, int incarnation, boolean returning) {
  /** A member that has never lost its data. */
  public MemberEntry(MemberId id, String address, boolean voter) {
    this(id, address, voter, Incarnation.FIRST, false);
  }

  /** The member as the application sees it. */
  public Member toMember() {
    return new Member(id, address, voter);
  }

  /** The member's current incarnation. */
  public Incarnation present() {
    return new Incarnation(id, incarnation);
  }

  MemberEntry withAddress(String newAddress) {
    return new MemberEntry(id, newAddress, voter, incarnation, returning);
  }

  MemberEntry withVote(boolean votes) {
    return new MemberEntry(id, address, votes, incarnation, false);
  }

  /** The same member with a new directory. It is a learner until it has caught up. */
  MemberEntry renewed(int newIncarnation) {
    return new MemberEntry(id, address, false, newIncarnation, voter || returning);
  }
}
