package io.replistore.raft.internal.recovery;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Remains;
import io.replistore.api.error.MajorityAliveException;
import io.replistore.core.time.SystemTicker;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.bootstrap.ClusterIdGuard;
import io.replistore.raft.internal.bootstrap.PeerIdentities;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.jraft.MemberDisk;
import io.replistore.raft.internal.rpc.RpcCalls;
import io.replistore.raft.internal.transport.LocalMember;
import io.replistore.raft.internal.transport.Network;
import io.replistore.raft.internal.transport.RemoteMember;
import io.replistore.raft.internal.transport.call.AddressBook;
import io.replistore.raft.internal.transport.call.Peers;
import io.replistore.raft.internal.transport.call.RequestHandler;
import io.replistore.raft.internal.wire.HealthCodec;
import io.replistore.raft.internal.wire.RpcCodec;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Checks whether other members still have the cluster's data, before a new cluster is forced. A
 * member counts as lost only on evidence: it responds without data, or nothing listens at its
 * address. After a timeout or a failed handshake it may be running.
 */
final class SurvivorCheck {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final RaftStoreConfig config;
  private final Remains left;
  private final Set<MemberId> assumedLost;

  private enum State {
    HAS_DATA,
    LOST,
    UNKNOWN
  }

  /** The result of querying a member; {@code committed} is 0 unless it has data. */
  private record Finding(Member member, State state, long committed, String detail) {
    @Override
    public String toString() {
      return (member.voter() ? "voter " : "learner ")
          + member.id()
          + " at "
          + member.address()
          + " "
          + detail;
    }
  }

  /**
   * Creates the check.
   *
   * @param left the state of the surviving member
   * @param assumedLost the members that count as lost if their state is unknown
   */
  SurvivorCheck(RaftStoreConfig config, Remains left, Set<MemberId> assumedLost) {
    this.config = config;
    this.left = left;
    this.assumedLost = assumedLost;
  }

  /**
   * Queries all other members over {@code network}.
   *
   * @param disk the disk of {@link #left}
   * @return the state of each member and what may be missing, for the operator
   * @throws MajorityAliveException if a new cluster must not be bootstrapped from it
   */
  List<String> requireLost(Network network, MemberDisk disk) {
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
    AddressBook holder =
        name ->
            Optional.ofNullable(addresses.get(MemberId.of(name)))
                .map(address -> new RemoteMember(address, name));
    try (SystemTicker ticker = new SystemTicker("replistore-recovery");
        Peers peers = Peers.open(network, local, holder, new Rejecting(), ticker)) {
      PeerIdentities others = new PeerIdentities(members, new ClusterIdGuard(disk), ticker);
      RpcCalls calls = new RpcCalls(members, others, Runnable::run, Runnable::run);
      calls.connect(peers);
      List<CompletableFuture<Finding>> requested =
          left.members().stream()
              .filter(member -> !member.id().equals(left.member()))
              .map(
                  member ->
                      calls
                          .call(
                              member.id(),
                              RpcCodec.Kind.REPORT,
                              RpcCodec.encodeMember(left.member()),
                              TIMEOUT)
                          .handle(
                              (response, error) ->
                                  response != null
                                      ? ofResponse(member, response, others)
                                      : ofFailure(member, error, peers)))
              .toList();
      List<Finding> findings = requested.stream().map(CompletableFuture::join).toList();
      others.foreignPeers().ifPresent(SurvivorCheck::rejectBesideOutsider);
      check(findings);
      return Stream.concat(findings.stream().map(Finding::toString), Stream.of(whatMayBeMissing()))
          .toList();
    }
  }

  private static Finding ofResponse(
      Member member, RpcCodec.Response response, PeerIdentities others) {
    if (!(response instanceof RpcCodec.Response.Done done)) {
      return new Finding(member, State.UNKNOWN, 0, "is running, but did not report its state");
    }
    if (!others.mayHaveData(member.id())) {
      return new Finding(member, State.LOST, 0, "is running without data");
    }
    long committed = HealthCodec.decodeResponse(done.payload().bytes()).report().committedIndex();
    return new Finding(
        member, State.HAS_DATA, committed, "has data, committed up to index " + committed);
  }

  private Finding ofFailure(Member member, Throwable error, Peers peers) {
    String name = member.id().name();
    Optional<String> rejection = peers.rejection(name);
    if (rejection.isPresent()) {
      return new Finding(
          member,
          State.UNKNOWN,
          0,
          "is running, but the handshake failed (" + rejection.get() + ")");
    }
    String reason = " (" + Objects.requireNonNullElse(error.getCause(), error).getMessage() + ")";
    if (peers.isNotRunning(name)) {
      return new Finding(member, State.LOST, 0, "is not running" + reason);
    }
    return assumedLost.contains(member.id())
        ? new Finding(member, State.LOST, 0, "did not respond and is assumed lost" + reason)
        : new Finding(member, State.UNKNOWN, 0, "did not respond" + reason);
  }

  private static void rejectBesideOutsider(String reason) {
    throw new MajorityAliveException(
        Set.of(), reason + ": join that cluster with an empty directory, or stop it first");
  }

  private void check(List<Finding> findings) {
    Set<MemberId> present =
        findings.stream()
            .filter(finding -> finding.state() == State.HAS_DATA)
            .map(finding -> finding.member().id())
            .collect(toSet());
    if (isMajorityWithout(findings, state -> state != State.HAS_DATA)) {
      throw new MajorityAliveException(
          present,
          "a majority still has the data: start this member unchanged and the cluster will resume; "
              + findings);
    }
    findings.forEach(finding -> checkNoMore(finding.member().id(), finding.committed()));
    if (isMajorityWithout(findings, state -> state == State.LOST)) {
      throw new MajorityAliveException(
          present,
          "a majority may still have the data: "
              + findings
              + ". Use the cluster's TLS settings and network; if a machine is gone for good, name its member in 'replistore recover --assume-lost'");
    }
  }

  /** Whether the voters that are not {@code excluded}, this one included, are a majority. */
  private boolean isMajorityWithout(List<Finding> findings, Predicate<State> excluded) {
    long voters = left.members().stream().filter(Member::voter).count();
    long gone =
        findings.stream().filter(one -> one.member().voter() && excluded.test(one.state())).count();
    return voters - gone - (isDamagedVoter() ? 1 : 0) > voters / 2;
  }

  /** A survivor that had to be salvaged cannot start, so it is not part of any majority. */
  private boolean isDamagedVoter() {
    return !left.findings().isEmpty()
        && left.members().stream().anyMatch(one -> one.voter() && one.id().equals(left.member()));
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

  private String whatMayBeMissing() {
    return "any writes after revision "
        + left.revision().value()
        + " (log index "
        + left.lastIndex()
        + ") are lost, even if they were acknowledged";
  }

  /** Rejects all requests, because this is not a running member. */
  private static final class Rejecting implements RequestHandler {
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
      reply.reject("this member is being recovered into a new cluster");
    }
  }
}
