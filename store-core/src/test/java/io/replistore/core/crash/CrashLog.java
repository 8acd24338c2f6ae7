package io.replistore.core.crash;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.apply.LogEntry;
import io.replistore.core.internal.store.command.Command;
import java.util.ArrayList;
import java.util.List;

/** The same log in every process, so that a killed member can resume it. */
final class CrashLog {
  static final long LAST_INDEX = 3_000;

  /** The applied index of the member whose snapshot is installed. */
  static final long SNAPSHOT_INDEX = 2_700;

  /** The index at which the snapshot is installed. */
  static final long INSTALL_AFTER = 2_600;

  /** Large enough that only some values are stored in the index. */
  private static final int VALUE_BYTES = 600;

  private static final long RESPONSE_BYTES_MAX = 1 << 30;

  private CrashLog() {}

  /** The entries from {@code first} to {@code last}, both inclusive. */
  static List<LogEntry> entries(long first, long last) {
    List<LogEntry> entries = new ArrayList<>();
    for (long index = first; index <= last; index++) {
      entries.add(new LogEntry(index, 1 + index / 1_000, command(index), index % 2 == 0));
    }
    return entries;
  }

  /** Two compactions, each of more versions than one batch removes. */
  private static Command command(long index) {
    if (index == 1_600 || index == 2_550) {
      return new Command.Compact(index - 300);
    } else if (index % 23 == 0) {
      return new Command.LeaseGrant(lease(index), 1_000_000 + index, 0);
    } else if (index % 23 == 11) {
      return new Command.LeaseRevoke(lease(index - 11));
    } else if (index % 7 == 0) {
      return new Command.Delete(
          new Op.Delete(KeyRange.single(key(index)), DeleteOptions.DEFAULT), RESPONSE_BYTES_MAX);
    } else if (index % 13 == 0) {
      return new Command.Txn(
          TxnRequest.when().then(put(index, 0), put(index + 1, 0), Op.delete("nothing")),
          RESPONSE_BYTES_MAX,
          0);
    }
    return new Command.Put(put(index, index % 5 == 0 ? lease(index / 23 * 23).value() : 0), 0);
  }

  private static LeaseId lease(long index) {
    return LeaseId.of(1 + index);
  }

  private static Op.Put put(long index, long lease) {
    int length = index % 3 == 0 ? 3 * VALUE_BYTES : VALUE_BYTES;
    Bytes value = Bytes.utf8(Long.toString(index).repeat(length / 4));
    return (Op.Put) Op.put(key(index), value, o -> lease == 0 ? o : o.lease(LeaseId.of(lease)));
  }

  private static Bytes key(long index) {
    return Bytes.utf8("key-" + index % 41);
  }
}
