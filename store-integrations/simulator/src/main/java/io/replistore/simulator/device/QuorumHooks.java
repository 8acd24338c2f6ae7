package io.replistore.simulator.device;

import static io.replistore.simulator.runtime.Hook.Kind.AFTER;
import static io.replistore.simulator.runtime.Hook.Kind.BEFORE;

import io.replistore.raft.internal.io.jraft.node.GuardedNode;
import io.replistore.raft.shaded.alipay.sofa.jraft.conf.ConfigurationEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogEntry;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.LogId;
import io.replistore.raft.shaded.alipay.sofa.jraft.entity.PeerId;
import io.replistore.simulator.runtime.Hook;
import io.replistore.simulator.runtime.Task;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no member applies an entry, and so acknowledges a write, before a majority of the
 * voters has synced the entry. It counts the writes to the logs, and trusts no message, ballot or
 * commit index. The {@link SyncLedger} is always kept, because the checks may begin at any time.
 */
public final class QuorumHooks {
  private static final String JRAFT = "io.replistore.raft.shaded.alipay.sofa.jraft.";
  private static final String LOG = JRAFT + "storage.impl.RocksDBLogStorage";

  /** The newest Raft node of one process. */
  private static final class Member {
    private @Nullable GuardedNode node;
    private boolean isRecovering;
  }

  private QuorumHooks() {}

  /** The log may have kept a write that a crash has interrupted, and syncs that while it opens. */
  @Hook(value = BEFORE, type = JRAFT + "core.NodeImpl", methods = "init")
  public static void starting(Object node, Object options) {
    Member member = member();
    if (member != null && node instanceof GuardedNode guarded) {
      member.node = guarded;
      member.isRecovering = false;
      ledger(guarded).onSynced(guarded.getServerId());
    }
  }

  @Hook(value = BEFORE, type = LOG)
  public static void appendEntries(Object log, List<LogEntry> entries) {
    GuardedNode node = node();
    if (node != null) {
      ledger(node).onWriting(node.getServerId(), entries);
    }
  }

  @Hook(value = AFTER, type = LOG, methods = "appendEntries")
  public static int appended(int count) {
    GuardedNode node = node();
    if (node != null && count > 0) {
      ledger(node).onSynced(node.getServerId());
    }
    return count;
  }

  /** A forced recovery declares the survivor's whole log committed. */
  @Hook(value = BEFORE, type = "io.replistore.raft.internal.io.jraft.NodeProgress")
  public static void commitAll(Object progress) {
    Member member = member();
    if (member != null) {
      member.isRecovering = true;
    }
  }

  /** Only the apply thread counts. A starting node also looks at an entry to compare its term. */
  @Hook(value = AFTER, type = JRAFT + "core.IteratorImpl")
  public static @Nullable LogEntry entry(@Nullable LogEntry entry) {
    Member member = member();
    GuardedNode node = member == null ? null : member.node;
    if (entry == null || member == null || node == null) {
      return entry;
    }
    SyncLedger ledger = ledger(node);
    if (member.isRecovering) {
      ledger.onCommitted(entry.getId());
    } else if (World.current().checksInvariants()
        && !ledger.isKnownCommitted(entry.getId())
        && node.fsmCaller().isRunningOnFSMThread()) {
      requireQuorum(node, entry.getId());
    }
    return entry;
  }

  private static void requireQuorum(GuardedNode node, LogId entry) {
    ConfigurationEntry configuration = node.logManager().getConfiguration(entry.getIndex());
    SyncLedger.Voters voters =
        new SyncLedger.Voters(
            configuration.getConf().getPeers(), configuration.getOldConf().getPeers());
    SyncLedger ledger = ledger(node);
    if (ledger.hasQuorum(entry, voters)) {
      ledger.onCommitted(entry);
    } else {
      InvariantHooks.fail(
          "applies entry %d of term %d, which only %s have synced; the voters are %s%s"
              .formatted(
                  entry.getIndex(),
                  entry.getTerm(),
                  ledger.holdersOf(entry).stream().map(PeerId::toString).sorted().toList(),
                  voters.current(),
                  voters.former().isEmpty() ? "" : " and " + voters.former()));
    }
  }

  private static SyncLedger ledger(GuardedNode node) {
    return World.current().syncs(node.getGroupId());
  }

  private static @Nullable GuardedNode node() {
    Member member = member();
    return member == null ? null : member.node;
  }

  /** Null unless the caller belongs to a process. */
  private static @Nullable Member member() {
    Task me = Task.active();
    return me == null || me.group().disk() == null
        ? null
        : me.group().local(Member.class, Member.class, Member::new);
  }
}
