package io.replistore.raft.internal.recovery;

import static java.util.stream.Collectors.toMap;

import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Remains;
import io.replistore.api.error.MajorityAliveException;
import io.replistore.core.time.SystemTicker;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.founding.FoundingGuard;
import io.replistore.raft.internal.founding.PeerFoundings;
import io.replistore.raft.internal.jraft.MemberDisk;
import io.replistore.raft.internal.rpc.RpcCalls;
import io.replistore.raft.internal.transport.AddressBook;
import io.replistore.raft.internal.transport.LocalMember;
import io.replistore.raft.internal.transport.Network;
import io.replistore.raft.internal.transport.Peers;
import io.replistore.raft.internal.transport.RemoteMember;
import io.replistore.raft.internal.transport.RequestHandler;
import io.replistore.raft.internal.wire.HealthCodec;
import io.replistore.raft.internal.wire.RpcCodec;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** Checks whether other members still have the cluster's data, before a new cluster is forced. */
final class OtherMembers {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final RaftStoreConfig config;
  private final Remains left;

  /**
   * Creates the check.
   *
   * @param left the state of the surviving member
   */
  OtherMembers(RaftStoreConfig config, Remains left) {
    this.config = config;
    this.left = left;
  }

  /**
   * Queries all other members over {@code network}.
   *
   * @param disk the disk of {@link #left}
   * @throws MajorityAliveException if a new cluster must not be bootstrapped from it
   */
  void requireLost(Network network, MemberDisk disk) {
    Map<MemberId, String> addresses =
        left.members().stream().collect(toMap(Member::id, Member::address));
    addresses.putIfAbsent(left.member(), config.selfAddress());
    Members members = new Members(left.cluster(), left.member(), addresses);
    members.begin(disk.incarnation());
    LocalMember local =
        new LocalMember(
            left.cluster(),
            left.member().name(),
            config.selfAddress(),
            config.bindHost(),
            config.bindPort());
    AddressBook book =
        name ->
            Optional.ofNullable(addresses.get(MemberId.of(name)))
                .map(address -> new RemoteMember(address, name));
    try (SystemTicker ticker = new SystemTicker("replistore-recovery");
        Peers peers = Peers.open(network, local, book, new Refusing(), ticker)) {
      PeerFoundings others = new PeerFoundings(members, new FoundingGuard(disk), ticker);
      RpcCalls calls = new RpcCalls(members, others, Runnable::run, Runnable::run);
      calls.connect(peers);
      Map<MemberId, CompletableFuture<OptionalLong>> asked = new TreeMap<>();
      members.others().forEach(id -> asked.put(id, committedAt(id, calls)));
      Map<MemberId, Long> alive = new TreeMap<>();
      asked.forEach((id, answer) -> answer.join().ifPresent(index -> alive.put(id, index)));
      check(alive, others);
    }
  }

  /** The commit index of a member with the same cluster ID, if it responds. */
  private CompletableFuture<OptionalLong> committedAt(MemberId id, RpcCalls calls) {
    return calls
        .call(id, RpcCodec.Kind.REPORT, RpcCodec.encodeMember(left.member()), TIMEOUT)
        .handle(
            (answer, error) ->
                answer instanceof RpcCodec.Answer.Done done
                    ? OptionalLong.of(
                        HealthCodec.decodeResponse(done.payload().bytes())
                            .report()
                            .committedIndex())
                    : OptionalLong.empty());
  }

  private void check(Map<MemberId, Long> alive, PeerFoundings others) {
    others
        .strangers()
        .ifPresent(
            reason -> {
              throw new MajorityAliveException(
                  Set.of(),
                  reason + ": join that cluster with an empty directory, or stop it first");
            });
    alive.keySet().removeIf(id -> !others.mayHaveData(id));
    alive.forEach(this::checkNoMore);
    Set<MemberId> present = alive.keySet();
    long voters = left.members().stream().filter(Member::voter).count();
    long able =
        left.members().stream()
            .filter(Member::voter)
            .filter(member -> present.contains(member.id()) || member.id().equals(left.member()))
            .count();
    if (able > voters / 2) {
      throw new MajorityAliveException(
          present,
          "a majority still has the data: start this member unchanged and the cluster will resume");
    }
  }

  private void checkNoMore(MemberId id, long committed) {
    if (committed > left.lastIndex()) {
      throw new MajorityAliveException(
          Set.of(id),
          "member "
              + id
              + " has more data, up to index "
              + committed
              + " instead of "
              + left.lastIndex()
              + ": stop it and recover from its directory");
    }
  }

  /** Rejects all requests, because this is not a running member. */
  private static final class Refusing implements RequestHandler {
    @Override
    public Executor executorOf(int type, byte[] body) {
      return Runnable::run;
    }

    @Override
    public boolean isOrdered(int type) {
      return false;
    }

    @Override
    public void handle(int type, byte[] body, Reply reply) {
      reply.refuse("this member is being recovered into a new cluster");
    }
  }
}
