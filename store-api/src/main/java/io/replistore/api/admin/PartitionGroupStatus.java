package io.replistore.api.admin;

import java.util.List;

/**
 * A partition group and its assignment.
 *
 * @param name the name of the group
 * @param count the number of partitions
 * @param participants the number of participants, including those that own nothing
 * @param shares one share for each participant that owns partitions
 */
public record PartitionGroupStatus(String name, int count, int participants, List<Share> shares) {
  /** Copies the list. */
  public PartitionGroupStatus {
    shares = List.copyOf(shares);
  }

  /** Returns the number of partitions without an owner. */
  public int unowned() {
    return count - shares.stream().mapToInt(share -> share.partitions().size()).sum();
  }

  /**
   * The partitions of one participant.
   *
   * @param instance the value with which the participant has joined
   * @param partitions the participant's partitions, in ascending order
   */
  public record Share(String instance, List<Integer> partitions) {
    /** Copies the list. */
    public Share {
      partitions = List.copyOf(partitions);
    }
  }
}
