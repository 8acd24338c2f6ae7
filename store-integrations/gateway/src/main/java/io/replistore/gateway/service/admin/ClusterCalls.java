package io.replistore.gateway.service.admin;

import io.replistore.api.cluster.Cluster;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.internal.Log;
import io.replistore.gateway.log.Slf4jLog;
import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.service.members.Invitation;
import io.replistore.gateway.service.members.MemberMetadata.Known;
import io.replistore.gateway.shaded.etcd.ClusterGrpc;
import io.replistore.gateway.shaded.etcd.ClusterPb;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberAddRequest;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberAddResponse;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberListRequest;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberListResponse;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberPromoteRequest;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberPromoteResponse;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberRemoveRequest;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberRemoveResponse;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberUpdateRequest;
import io.replistore.gateway.shaded.etcd.ClusterPb.MemberUpdateResponse;
import io.replistore.gateway.translate.EtcdStatus;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The Cluster service. All calls except the member list block. */
public final class ClusterCalls {
  private static final Log log = Slf4jLog.of(ClusterCalls.class);

  private final GatewayContext context;

  public ClusterCalls(GatewayContext context) {
    this.context = context;
  }

  public List<Call<?, ?>> all() {
    return List.of(
        new Call.Single<>(ClusterGrpc.getMemberAddMethod(), this::add),
        new Call.Single<>(ClusterGrpc.getMemberRemoveMethod(), this::remove),
        new Call.Single<>(ClusterGrpc.getMemberUpdateMethod(), this::update),
        new Call.Single<>(ClusterGrpc.getMemberListMethod(), this::list),
        new Call.Single<>(ClusterGrpc.getMemberPromoteMethod(), this::promote));
  }

  private CompletableFuture<MemberListResponse> list(MemberListRequest request, Caller caller) {
    return context.blocking(() -> {
      List<Member> members =
          request.getLinearizable()
              ? caller.store().cluster().membership().list()
              : caller.store().cluster().members();
      Known known = context.metadata().read(o -> request.getLinearizable() ? o : o.serializable());
      return MemberListResponse.newBuilder()
          .setHeader(context.header(caller))
          .addAllMembers(messages(members, known, caller))
          .build();
    });
  }

  private CompletableFuture<MemberAddResponse> add(MemberAddRequest request, Caller caller) {
    String address = address(request.getPeerURLsList());
    return context.blocking(() -> {
      Cluster cluster = caller.store().cluster();
      Invitation made = context.pendingMembers().invite(address, request.getIsLearner(), cluster);
      return MemberAddResponse.newBuilder()
          .setHeader(context.header(caller))
          .setMember(message(made))
          .addAllMembers(messages(cluster.members(), caller))
          .build();
    });
  }

  private CompletableFuture<MemberRemoveResponse> remove(
      MemberRemoveRequest request, Caller caller) {
    return ofMember(
        caller,
        () -> {
          Cluster cluster = caller.store().cluster();
          boolean isWithdrawn = context.pendingMembers().withdraw(request.getID(), cluster);
          // Read now: the responding member may be the one that is removed.
          Known known = context.metadata().read(o -> o);
          List<Member> left =
              isWithdrawn ? cluster.members() : remove(numbered(request.getID(), cluster), cluster);
          return MemberRemoveResponse.newBuilder()
              .setHeader(context.header(caller))
              .addAllMembers(messages(left, known, caller))
              .build();
        });
  }

  private List<Member> remove(MemberId member, Cluster cluster) {
    // etcd operators reuse the name.
    List<Member> left = cluster.membership().forget(member);
    context.metadata().remove(member);
    return left;
  }

  private CompletableFuture<MemberUpdateResponse> update(
      MemberUpdateRequest request, Caller caller) {
    String address = address(request.getPeerURLsList());
    return ofMember(
        caller,
        () -> {
          Cluster cluster = caller.store().cluster();
          boolean isInvited =
              context.pendingMembers().changeAddress(request.getID(), address, cluster);
          List<Member> members =
              isInvited
                  ? cluster.members()
                  : changeAddress(cluster, member(request.getID(), caller), address);
          return MemberUpdateResponse.newBuilder()
              .addAllMembers(messages(members, caller))
              .setHeader(context.header(caller))
              .build();
        });
  }

  private static List<Member> changeAddress(Cluster cluster, MemberId member, String address) {
    try {
      return cluster.membership().changeAddress(member, address);
    } catch (InvalidArgumentException e) {
      throw EtcdStatus.MEMBER_URLS_INVALID.exception();
    }
  }

  private CompletableFuture<MemberPromoteResponse> promote(
      MemberPromoteRequest request, Caller caller) {
    return ofMember(
        caller,
        () -> {
          Cluster cluster = caller.store().cluster();
          context.pendingMembers().requireNone(request.getID());
          List<Member> members = cluster.membership().promote(member(request.getID(), caller));
          return MemberPromoteResponse.newBuilder()
              .setHeader(context.header(caller))
              .addAllMembers(messages(members, caller))
              .build();
        });
  }

  /** Runs a call that names a member. The application may have removed that one meanwhile. */
  private <T> CompletableFuture<T> ofMember(Caller caller, Supplier<T> call) {
    return context.blocking(() -> {
      try {
        return call.get();
      } catch (MemberRemovedException e) {
        // If this member was the one removed, other members can respond.
        throw e.member().equals(caller.store().cluster().self())
            ? e
            : EtcdStatus.MEMBER_NOT_FOUND.exception();
      }
    });
  }

  private MemberId member(long id, Caller caller) {
    context.metadata().read(o -> o);
    return numbered(id, caller.store().cluster());
  }

  /** The member with the ID {@code id}, according to the last metadata read. */
  private MemberId numbered(long id, Cluster cluster) {
    return cluster.members().stream()
        .map(Member::id)
        .filter(member -> context.identity().id(member) == id)
        .findFirst()
        .orElseThrow(EtcdStatus.MEMBER_NOT_FOUND::exception);
  }

  /** A member has only one address here, so the first is used. */
  private static String address(List<String> urls) {
    if (urls.size() > 1) {
      log.warn("a member has one peer URL; using only the first of {}", urls);
    }
    if (!urls.isEmpty()) {
      try {
        URI url = new URI(urls.getFirst());
        String authority = url.getRawAuthority();
        boolean isPlain = url.getRawPath() == null || url.getRawPath().isEmpty();
        // URI does not parse the host or port of names with an underscore.
        if (authority != null && authority.matches(".+:[0-9]*[1-9][0-9]*") && isPlain) {
          return authority;
        }
      } catch (URISyntaxException e) {
        // Rejected below.
      }
    }
    throw EtcdStatus.MEMBER_URLS_INVALID.exception();
  }

  private List<ClusterPb.Member> messages(List<Member> members, Caller caller) {
    return messages(members, context.metadata().read(o -> o), caller);
  }

  private List<ClusterPb.Member> messages(List<Member> members, Known known, Caller caller) {
    Cluster cluster = caller.store().cluster();
    // Until an instance is confirmed at the announced address, the invitation stands for it.
    Optional<String> announced = known.invited().map(Invitation::address);
    // Several members may be queried for their client URLs, and an unreachable one is slow.
    List<ClusterPb.Member> there =
        members.parallelStream()
            .filter(member -> member.voter() || !announced.equals(Optional.of(member.address())))
            .map(member -> message(member, known, cluster))
            .toList();
    return Stream.concat(there.stream(), known.invited().stream().map(this::message)).toList();
  }

  private ClusterPb.Member message(Invitation invitation) {
    return ClusterPb.Member.newBuilder()
        .setID(invitation.id())
        .addPeerURLs(context.urls().ofPeer(invitation.address()))
        .setIsLearner(invitation.isLearner())
        .build();
  }

  private ClusterPb.Member message(Member member, Known known, Cluster cluster) {
    return ClusterPb.Member.newBuilder()
        .setID(context.identity().id(member.id()))
        .setName(context.urls().nameOf(member.id(), cluster))
        .addAllPeerURLs(context.urls().ofPeers(member))
        .addAllClientURLs(context.urls().ofClients(member.id(), cluster, known))
        .setIsLearner(!member.voter())
        .build();
  }
}
