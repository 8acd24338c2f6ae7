package io.replistore.raft.internal.recovery;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.cluster.Remains;
import io.replistore.api.error.MajorityAliveException;
import io.replistore.core.time.Deadline;
import io.replistore.core.time.SystemTicker;
import io.replistore.raft.RaftStoreConfig;
import io.replistore.raft.internal.bootstrap.ClusterIdGuard;
import io.replistore.raft.internal.bootstrap.HeaderProbe;
import io.replistore.raft.internal.bootstrap.PeerIdentities;
import io.replistore.raft.internal.bootstrap.PeerState;
import io.replistore.raft.internal.context.MemberClock;
import io.replistore.raft.internal.context.Members;
import io.replistore.raft.internal.jraft.MemberDisk;
import io.replistore.raft.internal.rpc.RpcCalls;
import io.replistore.raft.internal.transport.LocalMember;
import io.replistore.raft.internal.transport.Network;
import io.replistore.raft.internal.transport.RemoteMember;
import io.replistore.raft.internal.transport.call.AddressBook;
import io.replistore.raft.internal.transport.call.Peers;
import io.replistore.raft.internal.transport.call.RequestHandler;
import io.replistore.raft.internal.wire.RpcCodec;
import java.time.Duration;
import java.util.ArrayList;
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
 * Checks whether other members still have the cluster's data, before a new cluster is forced. What
 * counts as lost depends on the {@link Trigger}.
 */
final class SurvivorCheck {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  /** How long the option waits for members that are started together with this one. */
  private static final Duration START_WAIT = Duration.ofSeconds(15);

  private final RaftStoreConfig config;
  private final Remains left;
  private final Trigger trigger;

  /**
   * What asks for the recovery. A configured option can fire at any later start, so only members
   * that respond without data count as lost. A person who runs a command also vouches for those
   * that are damaged or not running.
   *
   * @param assumedLost the members that count as lost even if they may be running
   */
  record Trigger(boolean isCommand, Set<MemberId> assumedLost) {
    static final Trigger OPTION = new Trigger(false, Set.of());

    static Trigger command(Set<MemberId> assumedLost) {
      return new Trigger(true, assumedLost);
    }
  }

  /** The result of querying a member. */
  private record Finding(Member member, PeerState state, boolean isLost, String detail) {
    boolean hasData() {
      return state.is(PeerState.Kind.HAS_DATA);
    }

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
   */
  SurvivorCheck(RaftStoreConfig config, Remains left, Trigger trigger) {
    this.config = config;
    this.left = left;
    this.trigger = trigger;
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
      Deadline deadline = Deadline.inRealTime(trigger.isCommand() ? Duration.ZERO : START_WAIT);
      List<Finding> findings = queryAll(calls, others, peers);
      while (isOpen(findings) && !deadline.isOver()) {
        MemberClock.sleep(HeaderProbe.INTERVAL);
        findings = queryAll(calls, others, peers);
      }

      others.foreignPeers().ifPresent(SurvivorCheck::rejectBesideOutsider);
      check(findings);
      return Stream.concat(findings.stream().map(Finding::toString), Stream.of(whatMayBeMissing()))
          .toList();
    }
  }

  private List<Finding> queryAll(RpcCalls calls, PeerIdentities others, Peers peers) {
    byte[] requester = RpcCodec.encodeMember(left.member());
    List<CompletableFuture<Finding>> requested = new ArrayList<>();
    for (Member member : left.members()) {
      if (!member.id().equals(left.member())) {
        requested.add(
            calls
                .call(member.id(), RpcCodec.Kind.REPORT, requester, TIMEOUT)
                .handle(
                    (response, error) ->
                        response != null
                            ? ofResponse(member, response, others.state(member.id()))
                            : ofFailure(member, others.state(member.id()), error, peers)));
      }
    }
    return requested.stream().map(CompletableFuture::join).toList();
  }

  /** Whether the result depends on members that have not responded. */
  private boolean isOpen(List<Finding> findings) {
    return findings.stream().noneMatch(one -> one.state().is(PeerState.Kind.OTHER_CLUSTER))
        && findings.stream()
            .anyMatch(one -> one.member().voter() && one.state().is(PeerState.Kind.SILENT))
        && isMajorityWithout(findings, Finding::isLost)
        && !isMajorityWithout(findings, one -> !one.hasData());
  }

  private Finding ofResponse(Member member, RpcCodec.Response response, PeerState state) {
    if (!(response instanceof RpcCodec.Response.Done)) {
      return new Finding(
          member, PeerState.SILENT, false, "is running, but did not report its state");
    }
    if (state.isWithoutData()) {
      return new Finding(member, state, true, "is running without data");
    }
    if (state.is(PeerState.Kind.DAMAGED)) {
      return new Finding(
          member, state, trigger.isCommand(), "is damaged, and its files may hold later writes");
    }
    return new Finding(member, state, false, "has data, committed up to index " + state.index());
  }

  private Finding ofFailure(Member member, PeerState state, Throwable error, Peers peers) {
    String name = member.id().name();
    Optional<String> rejection = peers.rejection(name);
    if (rejection.isPresent()) {
      return new Finding(
          member, state, false, "is running, but the handshake failed (" + rejection.get() + ")");
    }
    String reason = " (" + Objects.requireNonNullElse(error.getCause(), error).getMessage() + ")";
    if (peers.isNotRunning(name)) {
      return new Finding(member, state, trigger.isCommand(), "is not running" + reason);
    }
    return trigger.assumedLost().contains(member.id())
        ? new Finding(member, state, true, "did not respond and is assumed lost" + reason)
        : new Finding(member, state, false, "did not respond" + reason);
  }

  private static void rejectBesideOutsider(String reason) {
    throw new MajorityAliveException(
        Set.of(), reason + ": join that cluster with an empty directory, or stop it first");
  }

  private void check(List<Finding> findings) {
    Set<MemberId> present =
        findings.stream()
            .filter(Finding::hasData)
            .map(finding -> finding.member().id())
            .collect(toSet());
    if (isMajorityWithout(findings, one -> !one.hasData())) {
      throw new MajorityAliveException(
          present,
          "a majority still has the data: start this member unchanged and the cluster will resume; "
              + findings);
    }
    findings.forEach(finding -> checkNoMore(finding.member().id(), finding.state().index()));
    if (isMajorityWithout(findings, Finding::isLost)) {
      throw new MajorityAliveException(
          present,
          "a majority may still have the data: "
              + findings
              + (trigger.isCommand()
                  ? ". Use the cluster's TLS settings and network; if a machine is gone for good, name its member in 'replistore recover --assume-lost'"
                  : ". Start the lost members with empty directories and restart this one, or stop it and run 'replistore recover'"));
    }
  }

  /** Whether the voters that are not {@code excluded}, this one included, are a majority. */
  private boolean isMajorityWithout(List<Finding> findings, Predicate<Finding> excluded) {
    long voters = left.members().stream().filter(Member::voter).count();
    long gone = findings.stream().filter(one -> one.member().voter() && excluded.test(one)).count();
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
