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
    return switch (command.kind()) {
      case CONDITIONAL -> of(command.unconditional());
      case PUT -> of(((Command.Put) command).op());
      case TXN -> of(((Command.Txn) command).request());
      case LEASE_GRANT -> StoreSize.LEASE_BYTES;
      case DELETE,
          COMPACT,
          LEASE_REVOKE,
          LEASE_EXPIRE,
          LEASE_CHECKPOINT,
          LEASE_RENEW,
          LEASE_TICK,
          BEGIN_MEMBER_CHANGE,
          SETTLE_MEMBER_CHANGE ->
          0;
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
      if (op instanceof Op.Put put) {
        sum += of(put);
      } else if (op instanceof Op.Nested nested) {
        sum += of(nested.request());
      }
    }
    return sum;
  }
}
