// Not compiled by the build: RollingUpgradeTest runs it on the internals of 0.4.0 and later.
// It first changes each import from store-core to the package that the class has in that release.

import io.replistore.api.cluster.MemberId;
import io.replistore.core.internal.store.apply.LeaseListener;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.apply.MvccStateMachine;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.core.internal.store.mvcc.CommitListener;
import io.replistore.core.internal.store.mvcc.Compactor;
import io.replistore.core.internal.store.mvcc.LeaseTable;
import io.replistore.core.internal.store.mvcc.MvccStore;
import io.replistore.core.internal.store.storage.memory.InMemoryStorage;
import java.lang.reflect.Proxy;
import java.util.HexFormat;
import java.util.List;

/**
 * Applies the encoded commands in its arguments as their leader, and prints each outcome's type.
 */
class ReleasedLeader {
  public static void main(String[] commands) throws Exception {
    CommitListener ignored =
        (CommitListener)
            Proxy.newProxyInstance(
                CommitListener.class.getClassLoader(),
                new Class<?>[] {CommitListener.class},
                (proxy, method, args) -> false);
    MvccStore store = new MvccStore(new InMemoryStorage(), ignored, 1 << 16);
    MvccStateMachine machine =
        new MvccStateMachine(
            MemberId.of("m"),
            store,
            new LeaseTable(store.read()),
            new Compactor(store, Runnable::run),
            LeaseListener.NONE,
            1 << 20);
    for (String hex : commands) {
      Object sent =
          codec().getMethod("decode", byte[].class).invoke(null, HexFormat.of().parseHex(hex));
      Command command = (Command) sent.getClass().getMethod("command").invoke(sent);
      RequestId id = (RequestId) sent.getClass().getMethod("requestId").invoke(sent);
      long index = machine.appliedIndex() + 1;
      LogEntry entry = new LogEntry(index, index, command, id, true);
      System.out.println(machine.apply(List.of(entry)).get(0).getClass().getSimpleName());
    }
  }

  private static Class<?> codec() throws ClassNotFoundException {
    try {
      return Class.forName("io.replistore.raft.internal.common.wire.CommandCodec");
    } catch (ClassNotFoundException before050) {
      return Class.forName("io.replistore.raft.internal.wire.CommandCodec");
    }
  }
}
