package io.replistore.core.internal.store.apply;

import io.replistore.api.Bytes;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.core.internal.store.codec.StoreSize;
import io.replistore.core.internal.store.command.Command;
import java.util.List;
import java.util.function.ToIntFunction;

/** How many bytes of the quota a command needs to be admitted. */
public final class WriteCost {
  /** For callers without access to the state: counts a value that a put retains as empty. */
  public static final WriteCost LOWER_BOUND = new WriteCost(key -> 0);

  private final ToIntFunction<Bytes> storedValueBytes;

  /** {@code storedValueBytes} returns the length of a key's current value, or 0. */
  WriteCost(ToIntFunction<Bytes> storedValueBytes) {
    this.storedValueBytes = storedValueBytes;
  }

  /** The cost of {@code command}; 0 if the quota never rejects the command. */
  public long of(Command command) {
    return switch (command) {
      case Command.Conditional conditional -> of(conditional.write());
      case Command.Put put -> of(put.op());
      case Command.Txn txn -> of(txn.request());
      case Command.LeaseGrant _ -> StoreSize.LEASE_BYTES;
      case Command.Delete _, Command.Compact _, Command.LeaseRevoke _, Command.LeaderCommand _ -> 0;
    };
  }

  private long of(Op.Put put) {
    Bytes given = put.value();
    int valueBytes = given == null ? storedValueBytes.applyAsInt(put.key()) : given.length();
    long leaseBytes = put.options().ttl().isPresent() ? StoreSize.LEASE_BYTES : 0;
    return StoreSize.ofVersion(put.key().length(), valueBytes) + leaseBytes;
  }

  /** The puts of the more expensive branch, whichever branch is taken. */
  private long of(TxnRequest request) {
    return Math.max(of(request.success()), of(request.failure()));
  }

  private long of(List<Op> ops) {
    long sum = 0;
    for (Op op : ops) {
      sum +=
          switch (op) {
            case Op.Put put -> of(put);
            case Op.Nested nested -> of(nested.request());
            case Op.Range _, Op.Delete _ -> 0;
          };
    }
    return sum;
  }
}
