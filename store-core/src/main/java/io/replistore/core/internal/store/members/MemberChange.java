package io.replistore.core.internal.store.members;

import io.replistore.api.cluster.MemberId;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** A change to the member table. */
public sealed interface MemberChange {
  /** The affected member; for {@link Bootstrap}, the first one. */
  MemberId member();

  /**
   * Bootstraps a cluster with its initial members and cluster ID. If the table already has members,
   * they are kept: the ID is set if it is missing, and the version is raised.
   *
   * @param members at least one
   * @param clusterId a random cluster ID, or 0 for none, as in older releases
   * @param version the storage format; that of 0.1.0 exactly if there is no cluster ID
   */
  record Bootstrap(List<MemberEntry> members, long clusterId, ClusterVersion version)
      implements MemberChange {
    /** Copies {@code members}. */
    public Bootstrap {
      version = clusterId == 0 ? ClusterVersion.V0_1 : version.orLater(ClusterVersion.V0_2);
      members = List.copyOf(members);
      if (members.isEmpty()) {
        throw new IllegalArgumentException("a cluster needs at least one member");
      }
    }

    /** A bootstrap as 0.2.0 proposes it. */
    public Bootstrap(List<MemberEntry> members, long clusterId) {
      this(members, clusterId, ClusterVersion.V0_2);
    }

    /** A bootstrap without a cluster ID. */
    public Bootstrap(List<MemberEntry> members) {
      this(members, 0);
    }

    @Override
    public MemberId member() {
      return members.getFirst().id();
    }
  }

  /**
   * Adds a learner.
   *
   * @param id its name
   * @param address its address
   * @param incarnation its {@link Incarnation} number
   */
  record AddLearner(MemberId id, String address, int incarnation) implements MemberChange {
    /** A learner that has not contacted the cluster yet, or that runs an older release. */
    public AddLearner(MemberId id, String address) {
      this(id, address, Incarnation.FIRST);
    }

    @Override
    public MemberId member() {
      return id;
    }
  }

  /**
   * Promotes a learner to voter.
   *
   * @param id its name
   */
  record Promote(MemberId id) implements MemberChange {
    @Override
    public MemberId member() {
      return id;
    }
  }

  /**
   * Readmits a member that lost its data, as a learner. A former voter is promoted again once it
   * has caught up. Only the leader proposes this.
   *
   * @param id its name
   * @param incarnation its new incarnation number
   */
  record Renew(MemberId id, int incarnation) implements MemberChange {
    @Override
    public MemberId member() {
      return id;
    }
  }

  /**
   * Removes a member.
   *
   * @param id its name
   */
  record Remove(MemberId id) implements MemberChange {
    @Override
    public MemberId member() {
      return id;
    }
  }

  /**
   * Demotes a voter to learner.
   *
   * @param id its name
   */
  record Demote(MemberId id) implements MemberChange {
    @Override
    public MemberId member() {
      return id;
    }
  }

  /**
   * Removes a member that was unreachable for too long or has left. Its name may be reused.
   *
   * @param id its name
   */
  record Forget(MemberId id) implements MemberChange {
    @Override
    public MemberId member() {
      return id;
    }
  }

  /**
   * Pauses or resumes autopilot.
   *
   * @param by the requesting member
   * @param isHeld true to pause
   */
  record Hold(MemberId by, boolean isHeld) implements MemberChange {
    @Override
    public MemberId member() {
      return by;
    }
  }

  /**
   * Changes the address of a member.
   *
   * @param id its name
   * @param address its new address
   */
  record Move(MemberId id, String address) implements MemberChange {
    @Override
    public MemberId member() {
      return id;
    }
  }

  /**
   * Updates the addresses of members that were discovered at new ones. This is a single change
   * because members may have swapped addresses. Only the leader proposes it.
   *
   * @param addresses the new address of each member; at least one
   */
  record Relocate(SortedMap<MemberId, String> addresses) implements MemberChange {
    /** Copies {@code addresses}. */
    public Relocate {
      addresses = Collections.unmodifiableSortedMap(new TreeMap<>(addresses));
      if (addresses.isEmpty()) {
        throw new IllegalArgumentException("a relocation needs at least one address");
      }
    }

    @Override
    public MemberId member() {
      return addresses.firstKey();
    }
  }
}
