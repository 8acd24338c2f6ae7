package io.replistore.gateway.service.members;

import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.MemberExistsException;
import io.replistore.api.error.MemberNotFoundException;
import io.replistore.api.error.NotLearnerException;
import io.replistore.api.error.StoreException;
import io.replistore.gateway.service.flow.DelayedExecutor;
import io.replistore.gateway.translate.EtcdStatus;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Members that were announced by address and have not joined yet. etcd clients add a member before
 * it starts, without knowing its name, whereas the cluster adds members by name. So the gateway
 * that received the request waits for an instance to request to join, and then adds it. Gateways
 * opened meanwhile do the same, because the first one may be gone.
 */
public final class PendingMembers {
  private static final Logger log = LoggerFactory.getLogger(PendingMembers.class);
  private static final String ATTRIBUTE = "invited";
  private static final int POLL_MILLIS = 500;

  private final MemberMetadata metadata;
  private final DelayedExecutor delayed;
  private final SecureRandom random = new SecureRandom();

  /**
   * An announced member. There is one at a time, because a joining instance does not report the
   * address it was added with.
   *
   * @param id the member ID, which it keeps after joining
   * @param address its peer address
   * @param isLearner whether it should remain a learner
   */
  public record Invitation(long id, String address, boolean isLearner) {
    String text() {
      return id + "," + address + "," + isLearner;
    }

    static Invitation parse(String text) {
      String[] parts = text.split(",", 3);
      return new Invitation(Long.parseLong(parts[0]), parts[1], Boolean.parseBoolean(parts[2]));
    }
  }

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
    requireWhole(cluster);
    requireFree(address, cluster);
    if (metadata.read(o -> o).invited().filter(o -> o.address().equals(address)).isPresent()) {
      throw EtcdStatus.MEMBER_URLS_TAKEN.exception();
    }
    Invitation made = new Invitation(random.nextLong(Long.MAX_VALUE), address, isLearner);
    if (!metadata.invite(made)) {
      throw EtcdStatus.NOT_ENOUGH_STARTED.exception();
    }
    delayed.in(POLL_MILLIS, () -> check(cluster));
    return made;
  }

  /** Rejects a client that is restricted to a view, and so cannot act for the member either. */
  private static void requireWhole(Cluster cluster) {
    cluster.setAttribute(ATTRIBUTE, "");
  }

  private static void requireFree(String address, Cluster cluster) {
    if (cluster.members().stream().anyMatch(member -> member.address().equals(address))) {
      throw EtcdStatus.MEMBER_URLS_TAKEN.exception();
    }
  }

  /** Changes an announced member's address; false if there is none. */
  public boolean changeAddress(long id, String address, Cluster cluster) {
    requireWhole(cluster);
    Optional<Invitation> made = open(id);
    if (made.isEmpty() || made.get().address().equals(address)) {
      return made.isPresent();
    }
    requireFree(address, cluster);
    return metadata.replace(made.get(), new Invitation(id, address, made.get().isLearner()));
  }

  /** Withdraws an invitation; false if there is none. */
  public boolean withdraw(long id, Cluster cluster) {
    requireWhole(cluster);
    return open(id).filter(metadata::withdraw).isPresent();
  }

  /** Rejects the promotion of a member that has not joined yet. */
  public void requireNone(long id) {
    open(id)
        .ifPresent(
            made -> {
              throw (made.isLearner() ? EtcdStatus.LEARNER_BEHIND : EtcdStatus.NOT_LEARNER)
                  .exception();
            });
  }

  private Optional<Invitation> open(long id) {
    return metadata.read(o -> o).invited().filter(made -> made.id() == id);
  }

  /** Polls for the announced member until no invitation is pending. */
  private void check(Cluster cluster) {
    try {
      Optional<Invitation> open = metadata.read(o -> o).invited();
      if (open.isEmpty()) {
        return;
      }
      welcome(open.get(), cluster);
    } catch (StoreException e) {
      log.debug("cannot check for an announced member yet", e);
    }
    delayed.in(POLL_MILLIS, () -> check(cluster));
  }

  private void welcome(Invitation invitation, Cluster cluster) {
    // An earlier attempt may have added it and timed out.
    Optional<MemberId> there =
        cluster.members().stream()
            .filter(member -> member.address().equals(invitation.address()))
            .map(Member::id)
            .findFirst();
    try {
      if (there.isPresent()) {
        add(there.get(), true, invitation, cluster);
      } else {
        addOneOf(cluster.membership().arrangement().waiting(), invitation, cluster);
      }
    } catch (StoreException e) {
      log.info("cannot add the announced member yet: {}", StoreException.describe(e));
    }
  }

  /** Adds the candidate at the announced address. The others may be removed members. */
  private void addOneOf(List<MemberId> waiting, Invitation invitation, Cluster cluster) {
    for (MemberId member : waiting) {
      try {
        add(member, false, invitation, cluster);
        return;
      } catch (MemberExistsException e) {
        if (e.existing().address().equals(invitation.address())) {
          return; // another gateway was faster
        }
        log.debug("ignoring a join request from an instance that was not announced", e);
      }
    }
  }

  private void add(MemberId member, boolean isThere, Invitation invitation, Cluster cluster) {
    // First, so that the member is never seen with another ID.
    metadata.putNumber(member, invitation.id());
    if (!isThere) {
      cluster.membership().addLearner(member, invitation.address());
    }
    if (metadata.accept(invitation)) {
      log.info("announced member joined member={} address={}", member, invitation.address());
      if (!invitation.isLearner()) {
        delayed.in(POLL_MILLIS, () -> promote(member, cluster));
      }
    } else if (!isThere && metadata.read(o -> o).isWithdrawn(invitation)) {
      // The client that withdrew it has seen the member as removed.
      List<Member> unused = cluster.membership().forget(member);
    }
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
