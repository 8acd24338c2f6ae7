package io.replistore.raft.internal.control.bootstrap;

import io.replistore.api.cluster.MemberId;
import io.replistore.core.time.ManualTicker;
import io.replistore.raft.internal.common.context.FakeContext;
import io.replistore.raft.internal.common.context.LeaderTracker;
import io.replistore.raft.internal.common.context.MemberContext;
import io.replistore.raft.internal.common.context.Members;
import io.replistore.raft.internal.common.peers.KnownPeers;
import io.replistore.raft.internal.common.peers.Prober;
import io.replistore.raft.internal.common.wire.ClusterId;
import io.replistore.raft.internal.common.wire.MessageHeader;
import io.replistore.raft.internal.control.loop.ControlLoop;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * A {@link Bootstrap} with the real table, prober and loop, on the test's thread. The test plays
 * the peers.
 */
final class EmptyMember implements ControlLoop.Round {
  final FakeContext fake;
  private final Queue<Runnable> tasks = new ArrayDeque<>();
  private final ControlLoop loop;
  private final KnownPeers peers;
  private final Prober prober;
  private final Bootstrap bootstrap;

  EmptyMember(Members members, ManualTicker ticker, BootstrapSettings settings, FakeNode node) {
    fake = new FakeContext(members, new LeaderTracker(members.self()), ticker);
    MemberContext context = fake.get();
    loop = new ControlLoop(context, this::runInOrder, this);
    peers = new KnownPeers(members, this::header, () -> loop.react(() -> {}), ticker);
    prober = new Prober(context, peers, null);
    bootstrap = new Bootstrap(context, peers, settings, node, loop::react);
  }

  private void runInOrder(Runnable task) {
    tasks.add(task);
    if (tasks.size() == 1) {
      while (!tasks.isEmpty()) {
        tasks.element().run();
        tasks.remove();
      }
    }
  }

  void start() {
    bootstrap.start();
    loop.start();
  }

  void resume(int incarnation) {
    bootstrap.resume(incarnation);
    loop.start();
  }

  /** The header that it sends while it has no incarnation. */
  MessageHeader header() {
    return bootstrap.complete(new MessageHeader(ClusterId.NONE, false, 0, 0));
  }

  Optional<String> reason() {
    return bootstrap.reason();
  }

  void onRequest(Duration timeout) {
    bootstrap.onRequest(timeout);
  }

  void onHeader(MemberId id, MessageHeader header) {
    peers.onPolledBy(id, header);
  }

  void onClusterRequest(MessageHeader header) {
    peers.onRequest(header);
  }

  void onUnsupported(MemberId id) {
    peers.onUnsupported(id);
  }

  void onSilence(MemberId id) {
    peers.onSilence(id);
  }

  /** Prunes the table. The polls get no response. */
  @Override
  public CompletableFuture<Void> poll() {
    return prober.round();
  }

  @Override
  public Optional<Duration> react() {
    Optional<Duration> pause = bootstrap.step();
    prober.probe(bootstrap.probes());
    return pause;
  }

  @Override
  public void decide() {}

  @Override
  public boolean isIdle() {
    return false;
  }

  @Override
  public void onTick() {}
}
