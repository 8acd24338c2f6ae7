package io.replistore.simulator.device;

import static io.replistore.simulator.runtime.Hook.Kind.AFTER;
import static io.replistore.simulator.runtime.Hook.Kind.BEFORE;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.InternalErrorException;
import io.replistore.api.error.MemberRemovedException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.raft.internal.io.jraft.node.GuardedNode;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import io.replistore.simulator.runtime.Hook;
import io.replistore.simulator.runtime.SystemHooks;
import io.replistore.simulator.runtime.Task;
import java.nio.file.Path;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks rules inside each member. A caller notices a violation only after several more faults, so
 * a check of results alone would need far more seeds.
 */
public final class InvariantHooks {
  private static final String JRAFT = "io.replistore.raft.shaded.alipay.sofa.jraft.";
  private static final String NODE = JRAFT + "core.NodeImpl";
  private static final String LOG = JRAFT + "storage.impl.RocksDBLogStorage";
  private static final String DIRECTORY = "io.replistore.raft.internal.io.disk.DataDirectory";
  private static final String VOTE = "meta/vote";
  private static final String IDENTITY = "IDENTITY";

  /** What is known about the member of one process. */
  private static final class Member {
    /** The last index of each append that awaits its response, by the closure for that. */
    private final IdentityHashMap<Object, Long> appends = new IdentityHashMap<>();

    private @Nullable GuardedNode node;
    private long firstUnsyncedIndex = Long.MAX_VALUE;
    private int unsyncedEntries;
    private @Nullable Object failedSupervisor;

    /** The path of each data directory that the process has opened. */
    private final IdentityHashMap<Object, Path> directories = new IdentityHashMap<>();
  }

  private InvariantHooks() {}

  @Hook(value = BEFORE, type = NODE, methods = "init")
  public static void starting(Object node, Object options) {
    Member member = member();
    if (member != null) {
      member.node = node instanceof GuardedNode guarded ? guarded : null;
      member.appends.clear();
      member.firstUnsyncedIndex = Long.MAX_VALUE;
    }
  }

  /** In an older term, a member would let a former leader replace committed entries. */
  @Hook(value = AFTER, type = NODE, methods = "init")
  public static boolean started(boolean isStarted) {
    Member member = member();
    if (isStarted && member != null && member.node != null) {
      long logTerm = member.node.logManager().getLastLogId(false).getTerm();
      long term = member.node.currentTerm();
      if (term < logTerm) {
        fail("starts in term " + term + ", but its log ends in term " + logTerm);
      }
    }
    return isStarted;
  }

  /** With an older vote a member could vote twice, and without its snapshot its log has a gap. */
  @Hook(value = AFTER, type = DIRECTORY, methods = "<init>", anyArguments = true)
  public static void directoryLocked(Object directory, Path root) {
    Member member = member();
    if (member != null) {
      member.directories.put(directory, root);
      if (!drive().losses().isEmpty()) {
        fail(
            "restarts without what it had treated as durable: "
                + String.join("; ", drive().losses()));
      }
    }
  }

  /** The member acts on the files that it finds, even if a killed process has not synced them. */
  @Hook(value = AFTER, type = DIRECTORY, methods = "createParts")
  public static void directoryOpened(Object directory) {
    expectDurable(directory, IDENTITY);
    expectDurable(directory, VOTE);
  }

  @Hook(value = AFTER, type = DIRECTORY, methods = "write", anyArguments = true)
  public static void identityWritten(Object directory) {
    expectDurable(directory, IDENTITY);
  }

  /** Directly follows each write of the vote file, and precedes the message with that vote. */
  @Hook(value = BEFORE, type = DIRECTORY, methods = "note")
  public static void voteWritten(Object directory, long term) {
    expectDurable(directory, VOTE);
  }

  private static void expectDurable(Object directory, String file) {
    Member member = member();
    Path root = member == null ? null : member.directories.get(directory);
    if (root != null) {
      drive().expectDurable(root.resolve(file));
    }
  }

  /** The log is about to lose the entries that the newest snapshot covers. */
  @Hook(value = BEFORE, type = JRAFT + "storage.impl.LogManagerImpl")
  public static void setSnapshot(Object log, SnapshotMeta snapshot) {
    Member member = member();
    if (member != null && member.node != null) {
      String directory = member.node.getOptions().getSnapshotUri();
      drive().expectDurable(Path.of(directory, "snapshot_" + snapshot.getLastIncludedIndex()));
    }
  }

  @Hook(value = BEFORE, type = LOG)
  public static void appendEntries(Object log, List<LogEntry> entries) {
    Member member = member();
    if (member != null && !entries.isEmpty()) {
      long first = entries.getFirst().getId().getIndex();
      member.firstUnsyncedIndex = Math.min(member.firstUnsyncedIndex, first);
      member.unsyncedEntries = entries.size();
    }
  }

  @Hook(value = AFTER, type = LOG, methods = "appendEntries")
  public static int appended(int count) {
    Member member = member();
    if (member != null && count > 0 && count == member.unsyncedEntries) {
      member.firstUnsyncedIndex = Long.MAX_VALUE;
    }
    return count;
  }

  @Hook(value = BEFORE, type = "io.replistore.raft.internal.io.jraft.commit.CommittingNode")
  public static void handleAppendEntriesRequest(
      Object node, AppendEntriesRequest request, Object closure) {
    Member member = member();
    if (member != null && request.getEntriesCount() > 0) {
      member.appends.put(closure, request.getPrevLogIndex() + request.getEntriesCount());
    }
  }

  /** The leader counts an acknowledged entry as durable. */
  @Hook(value = BEFORE, type = JRAFT + "rpc.RpcRequestClosure")
  public static void sendResponse(Object closure, Object response) {
    Member member = member();
    if (member != null) {
      Long index = member.appends.remove(closure);
      if (index != null
          && index >= member.firstUnsyncedIndex
          && response instanceof AppendEntriesResponse append
          && append.getSuccess()) {
        fail("acknowledges entry " + index + ", which it has not synced");
      }
    }
  }

  @Hook(
      value = BEFORE,
      type = JRAFT + "rpc.impl.core.AppendEntriesRequestProcessor$SequenceRpcRequestClosure",
      methods = "sendResponse")
  public static void sendResponseInOrder(Object closure, Object response) {
    sendResponse(closure, response);
  }

  /** Self-repair would hide that a crash or a race has damaged the data, or seemed to. */
  @Hook(
      value = AFTER,
      type = "io.replistore.api.error.DataLostException",
      methods = "<init>",
      anyArguments = true)
  public static void damageReported(Object report) {
    if (member() != null && !World.current().excusesDamage(drive())) {
      fail("reports damage, but no fault has destroyed data: " + report);
    }
  }

  /** Only a committed removal lets a member stop. A request for one may have been rejected. */
  @Hook(value = BEFORE, type = "io.replistore.core.internal.store.members.MemberTableHolder")
  public static void publish(Object holder, MemberTable committed) {
    if (Task.active() != null) {
      Set<String> removals = World.current().removals();
      committed.removed().forEach(id -> removals.add(id.name()));
      committed
          .pending()
          .map(MemberTable.Pending::change)
          .filter(MemberChange.Remove.class::isInstance)
          .ifPresent(removal -> removals.add(removal.member().name()));
    }
  }

  /** Only the first failure counts; the member ignores those that follow from it. */
  @Hook(value = BEFORE, type = "io.replistore.raft.internal.control.repair.Supervisor")
  @SuppressWarnings("ReferenceEquality")
  public static void onFailure(Object supervisor, StoreException cause) {
    Member member = member();
    if (member == null || member.failedSupervisor == supervisor) {
      return;
    }
    member.failedSupervisor = supervisor;
    if (cause instanceof MemberRemovedException removal
        && World.current().removals().contains(removal.member().name())) {
      return;
    }
    if (cause instanceof InternalErrorException) {
      fail("stops because of a bug: " + cause);
    } else if (cause instanceof CorruptionException) {
      damageReported(cause);
    } else if (!World.current().excusesDamage(drive()) && drive().failedWrites() == 0) {
      fail("stops, but no write has failed: " + cause);
    }
  }

  @Hook(value = BEFORE, type = "io.replistore.raft.internal.control.repair.Supervisor")
  @SuppressWarnings("ReferenceEquality")
  public static void onObsolete(Object supervisor, MemberRemovedException removal) {
    Member member = member();
    if (member != null && member.failedSupervisor != supervisor) {
      member.failedSupervisor = supervisor;
      damageReported(removal);
    }
  }

  /** A bug of the store, so it fails every simulation. */
  @Hook(value = BEFORE, type = "io.replistore.raft.internal.common.lifecycle.Lifecycle")
  public static void onIllegal(Object lifecycle, Object state, Object event) {
    if (Task.active() != null) {
      fail("fires the illegal event " + event + " in the state " + state);
    }
  }

  @Hook(value = BEFORE, type = "io.replistore.raft.internal.common.lifecycle.Lifecycle")
  public static void onTransition(Object lifecycle, Object from, Object event, Object to) {
    Task me = Task.active();
    if (me != null) {
      World.current().onTransition(me.group().name(), from + " " + event + " " + to);
    }
  }

  private static Drive drive() {
    return (Drive) Objects.requireNonNull(SystemHooks.disk());
  }

  /** Null unless invariants are checked and the caller belongs to a process. */
  private static @Nullable Member member() {
    Task me = Task.active();
    return me == null || me.group().disk() == null || !World.current().checksInvariants()
        ? null
        : me.group().local(Member.class, Member.class, Member::new);
  }

  static void fail(String violation) {
    Task me = World.current().scheduler().caller();
    World.current().scheduler().fail(new AssertionError(me.group().name() + " " + violation));
  }
}
