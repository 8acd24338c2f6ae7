package io.replistore.gateway.service.members;

import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberHealth;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.MemberExistsException;
import io.replistore.api.error.MemberNotFoundException;
import io.replistore.api.error.NotLearnerException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.ClusterExtensions;
import io.replistore.api.internal.Log;
import io.replistore.gateway.log.Slf4jLog;
import io.replistore.gateway.service.flow.DelayedExecutor;
import io.replistore.gateway.service.members.MemberMetadata.Known;
import io.replistore.gateway.translate.EtcdStatus;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;

/**
 * Members that were announced by address and have not joined yet. etcd clients add a member before
 * it starts, without knowing its name, whereas the cluster adds members by name. So the gateway
 * that received the request waits for an instance to request to join, and then adds it. Gateways
 * opened meanwhile do the same, because the first one may be gone.
 */
public final class PendingMembers {
  private static final Log log = Slf4jLog.of(PendingMembers.class);
  private static final String ATTRIBUTE = "invited";
  private static final int POLL_MILLIS = 500;

  private final MemberMetadata metadata;
  private final DelayedExecutor delayed;
  private final SecureRandom random = new SecureRandom();

  /** Invitations that are kept in {@code metadata}. */
  public PendingMembers(MemberMetadata metadata, DelayedExecutor delayed) {
    this.metadata = metadata;
    this.delayed = delayed;
  }

  /** Resumes an invitation that another gateway started. */
  public void resume(Cluster cluster) {
    delayed.in(0, () -> check(cluster));
  }

  /** Announces a member at {@code address}, unless another one is pending. */
  public Invitation invite(String address, boolean isLearner, Cluster cluster) {
    requireUnrestricted(cluster);
    requireFree(address, cluster);
    if (metadata.read(o -> o).invited().filter(o -> o.address().equals(address)).isPresent()) {
      throw EtcdStatus.MEMBER_URLS_TAKEN.exception();
    }
    Invitation announced = new Invitation(random.nextLong(Long.MAX_VALUE), address, isLearner);
    if (!metadata.invite(announced)) {
      throw EtcdStatus.NOT_ENOUGH_STARTED.exception();
    }
    delayed.in(POLL_MILLIS, () -> check(cluster));
    return announced;
  }

  /** Rejects a client that is restricted to a view, and so cannot act for the member either. */
  private static void requireUnrestricted(Cluster cluster) {
    if (!(cluster instanceof ClusterExtensions own)) {
      // A wrapper may hide a view, and could not announce the member to other gateways.
      throw new NotPermittedException(
          "member add", "client or custom store wrapper; serve the member's own cluster()");
    }
    own.setAttribute(ATTRIBUTE, "");
  }

  private static void requireFree(String address, Cluster cluster) {
    if (isTaken(address, cluster)) {
      throw EtcdStatus.MEMBER_URLS_TAKEN.exception();
    }
  }

  private static boolean isTaken(String address, Cluster cluster) {
    return cluster.members().stream().anyMatch(member -> member.address().equals(address));
  }

  /** Changes an announced member's address; false if there is none. */
  public boolean changeAddress(long id, String address, Cluster cluster) {
    Optional<Invitation> announced = openForChange(id, cluster);
    if (announced.isEmpty() || announced.get().address().equals(address)) {
      return announced.isPresent();
    }
    requireFree(address, cluster);
    return metadata.replace(
        announced.get(), new Invitation(id, address, announced.get().isLearner()));
  }

  /** Withdraws an invitation; false if there is none. */
  public boolean withdraw(long id, Cluster cluster) {
    return openForChange(id, cluster).filter(metadata::withdraw).isPresent();
  }

  /** Rejects the promotion of a member that has not joined yet. */
  public void requireNone(long id) {
    open(id)
        .ifPresent(announced -> {
          throw (announced.isLearner() ? EtcdStatus.LEARNER_BEHIND : EtcdStatus.NOT_LEARNER)
              .exception();
        });
  }

  /** A change of any other member goes through {@code cluster}, which checks it itself. */
  private Optional<Invitation> openForChange(long id, Cluster cluster) {
    Optional<Invitation> announced = open(id);
    announced.ifPresent(_ -> requireUnrestricted(cluster));
    return announced;
  }

  private Optional<Invitation> open(long id) {
    return metadata.read(o -> o).invited().filter(announced -> announced.id() == id);
  }

  /** Polls for the announced member until no invitation is pending. */
  private void check(Cluster cluster) {
    try {
      Optional<Invitation> open = metadata.read(o -> o).invited();
      if (open.isEmpty()) {
        return;
      }
      admit(open.get(), cluster);
    } catch (StoreException e) {
      log.debug("cannot check for an announced member yet", e);
    }
    delayed.in(POLL_MILLIS, () -> check(cluster));
  }

  private void admit(Invitation invitation, Cluster cluster) {
    // An earlier attempt may have added it and timed out.
    Optional<MemberId> existing =
        cluster.members().stream()
            .filter(member -> member.address().equals(invitation.address()))
            .map(Member::id)
            .findFirst();
    try {
      if (existing.isPresent()) {
        settle(existing.get(), invitation, cluster);
      } else {
        addOneOf(cluster.membership().autopilotStatus().waiting(), invitation, cluster);
      }
    } catch (StoreException e) {
      log.info("cannot add the announced member yet: {}", StoreException.describe(e));
    }
  }

  /** Adds the candidate at the announced address. The others may be removed members. */
  private void addOneOf(List<MemberId> waiting, Invitation invitation, Cluster cluster) {
    for (MemberId member : waiting) {
      try {
        add(member, invitation, cluster);
        if (isTaken(invitation.address(), cluster)) {
          return;
        }
      } catch (MemberExistsException e) {
        if (e.existing().address().equals(invitation.address())) {
          return; // another gateway was faster
        }
        log.debug("ignoring a join request from an instance that was not announced", e);
      }
    }
  }

  private void add(MemberId member, Invitation invitation, Cluster cluster) {
    // First, so that the member is never seen with another ID.
    metadata.putNumber(member, invitation.id());
    cluster.membership().addLearner(member, invitation.address());
    confirm(member, invitation, cluster);
  }

  /** Continues even if the invitation is withdrawn, because the member must then be removed. */
  private void confirm(MemberId member, Invitation invitation, Cluster cluster) {
    try {
      if (settle(member, invitation, cluster)) {
        return;
      }
    } catch (StoreException e) {
      log.debug("cannot confirm the announced member yet", e);
    }
    delayed.in(POLL_MILLIS, () -> confirm(member, invitation, cluster));
  }

  /**
   * Keeps a member only if it responds: the leader remembers a join request for a while, and
   * accepts any address for an instance that has stopped since.
   *
   * @return false if the leader has not probed the member yet
   */
  private boolean settle(MemberId member, Invitation invitation, Cluster cluster) {
    Optional<MemberHealth> health =
        cluster.health().members().stream()
            .filter(one -> one.member().id().equals(member))
            .findFirst();
    // On a follower, the health may be from the leader's last round; attributes are requested now.
    if (health.flatMap(MemberHealth::report).isPresent()
        || !ClusterExtensions.of(cluster).attributes(member).isEmpty()) {
      accept(member, invitation, cluster);
    } else if (health.flatMap(MemberHealth::lastError).isPresent()) {
      dismiss(member, invitation, cluster);
    } else {
      return cluster.membership().list().stream().noneMatch(one -> one.id().equals(member));
    }
    return true;
  }

  private void accept(MemberId member, Invitation invitation, Cluster cluster) {
    boolean isAddedForIt = metadata.hasNumber(member, invitation.id());
    if (!isAddedForIt && open(invitation.id()).isPresent()) {
      metadata.putNumber(member, invitation.id());
    }
    if (metadata.accept(invitation)) {
      log.info("announced member joined member={} address={}", member, invitation.address());
      if (!invitation.isLearner()) {
        delayed.in(POLL_MILLIS, () -> promote(member, cluster));
      }
    } else if (isAddedForIt && metadata.read(o -> o).isWithdrawn(invitation)) {
      // The client that withdrew it has seen the member as removed.
      forget(member, cluster);
    }
  }

  /** Leaves a member alone that the application has added, or that another gateway has accepted. */
  private void dismiss(MemberId member, Invitation invitation, Cluster cluster) {
    Known known = metadata.read(o -> o);
    boolean isUnaccepted =
        known.invited().equals(Optional.of(invitation)) || known.isWithdrawn(invitation);
    if (isUnaccepted && metadata.hasNumber(member, invitation.id())) {
      log.info(
          "ignoring a join request: member={} does not respond at address={}",
          member,
          invitation.address());
      forget(member, cluster);
    }
  }

  private void forget(MemberId member, Cluster cluster) {
    cluster.membership().forget(member);
    metadata.remove(member);
  }

  /** Promotes a member as soon as it has caught up, across leader changes. */
  private void promote(MemberId member, Cluster cluster) {
    try {
      cluster.membership().promote(member);
    } catch (NotLearnerException | MemberNotFoundException e) {
      log.debug("the announced member was promoted or removed concurrently", e);
    } catch (StoreException e) {
      log.debug("cannot promote the announced member yet", e);
      delayed.in(POLL_MILLIS, () -> promote(member, cluster));
    }
  }
}
