package io.replistore.raft.internal.io.jraft;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.shaded.alipay.sofa.jraft.conf.Configuration;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.raft.shaded.alipay.sofa.jraft.util.Endpoint;

/**
 * Maps members to jraft peer IDs. jraft identifies peers by network address; we give it names and
 * {@linkplain Incarnation incarnations} instead, such as {@code node-a:1}. So votes and the Raft
 * configuration do not depend on a member's address, and a member that was removed or lost its data
 * can never vote under its old identity.
 */
public final class PeerIds {
  private PeerIds() {}

  public static PeerId of(Incarnation member) {
    return new PeerId(member.id().name(), member.number());
  }

  /** The Raft address of a member according to the member table. */
  public static PeerId of(Members members, MemberId id) {
    return of(members.incarnation(id));
  }

  public static MemberId memberAt(PeerId peer) {
    return memberAt(peer.getEndpoint());
  }

  public static MemberId memberAt(Endpoint endpoint) {
    return MemberId.of(endpoint.getIp());
  }

  public static Incarnation incarnationAt(PeerId peer) {
    return new Incarnation(memberAt(peer), peer.getPort());
  }

  /**
   * The first Raft configuration, if there is none on disk; without members if this one joins a
   * cluster.
   */
  public static Configuration initial(Members members) {
    return new Configuration(
        members.founders().stream().map(founder -> of(founder.present())).toList());
  }
}
