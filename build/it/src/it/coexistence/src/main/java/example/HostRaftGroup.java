package example;

import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** The host's own Raft group: stock jraft over gRPC, under continuous writes. */
final class HostRaftGroup implements AutoCloseable {
  private static final int LONG_MILLIS = 30_000;

  /** Between writes, which would otherwise use all idle CPU time. */
  private static final int PAUSE_MILLIS = 50;

  private final List<RaftGroupService> services = new ArrayList<>();
  private final AtomicLong written = new AtomicLong();
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();
  private final Thread writer = new Thread(this::write, "their-writer");
  private final AtomicLong elections = new AtomicLong();
  private final Node leader;
  private final long electionsBefore;

  /** Starts a group, which may have the same name as our cluster. */
  HostRaftGroup(Path root, String group) throws Exception {
    List<Integer> ports = Members.freePorts(3);
    Configuration peers = new Configuration();
    ports.forEach(port -> peers.addPeer(new PeerId("127.0.0.1", port)));
    for (PeerId peer : peers) {
      NodeOptions options = new NodeOptions();
      Path directory = Files.createDirectories(root.resolve(peer.getPort() + ""));
      options.setFsm(new Counter());
      options.setInitialConf(peers);
      options.setElectionTimeoutMs(3_000);
      options.setLogUri(directory.resolve("log").toString());
      options.setRaftMetaUri(directory.resolve("meta").toString());
      RaftGroupService service = new RaftGroupService(group, peer, options);
      service.start();
      services.add(service);
    }
    leader = Check.found(this::leader, "their group has a leader");
    keepLeader();
    writer.setDaemon(true);
    writer.start();
    Check.eventually(() -> written.get() > 0 || stopped.isDone(), "their group takes writes");
    electionsBefore = elections.get(); // a busy machine may have needed several
    requireAlive();
  }

  /**
   * Keeps the leader stable on a busy machine. The leader is reconfigured last, because it then
   * sends heartbeats less often.
   */
  private void keepLeader() {
    services.stream()
        .map(RaftGroupService::getRaftNode)
        .filter(node -> node != leader)
        .forEach(node -> node.resetElectionTimeoutMs(LONG_MILLIS));
    leader.resetElectionTimeoutMs(LONG_MILLIS);
  }

  private Optional<Node> leader() {
    return services.stream().map(RaftGroupService::getRaftNode).filter(Node::isLeader).findFirst();
  }

  /** Checks that the leader is unchanged, no write failed, and writes continue. */
  void requireAlive() throws Exception {
    long before = written.get();
    Check.eventually(
        () -> written.get() > before + 10 || stopped.isDone(), "their group takes writes");
    Check.that(!stopped.isCompletedExceptionally(), "none of their writes failed");
    Check.that(leader.isLeader(), "their leader leads");
    Check.same(elections.get(), electionsBefore, "elections of theirs");
  }

  long written() {
    return written.get();
  }

  private void write() {
    try {
      while (!stopped.isDone()) {
        CompletableFuture<Status> result = new CompletableFuture<>();
        leader.apply(new Task(ByteBuffer.wrap(new byte[] {1}), result::complete));
        Status status = result.get(10, TimeUnit.SECONDS);
        Check.that(status.isOk(), "write: " + status);
        written.incrementAndGet();
        Thread.sleep(PAUSE_MILLIS);
      }
    } catch (Exception e) {
      e.printStackTrace();
      stopped.completeExceptionally(e);
    }
  }

  @Override
  public void close() throws InterruptedException {
    stopped.complete(null);
    writer.join();
    for (RaftGroupService service : services) {
      service.shutdown();
      service.join();
    }
  }

  private final class Counter extends StateMachineAdapter {
    @Override
    public void onLeaderStart(long term) {
      elections.incrementAndGet();
    }

    @Override
    public void onApply(Iterator entries) {
      while (entries.hasNext()) {
        if (entries.done() != null) {
          entries.done().run(Status.OK());
        }
        entries.next();
      }
    }
  }
}
