package io.replistore.raft.internal.common.wire;

import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.error.UnsupportedFormatException;
import io.replistore.api.internal.WriteCondition;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.internal.store.command.Command;
import io.replistore.core.internal.store.command.Command.GrantedLease;
import io.replistore.core.internal.store.command.RequestId;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.MemberChange;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Encodes commands for the log: format version, kind, fields, and request ID. The format must never
 * change incompatibly, because a member reads logs that older releases have written, and members of
 * different releases talk to each other during an upgrade.
 */
public final class CommandCodec {
  private static final int FORMAT = 1;

  private static final int PUT = 1;
  private static final int DELETE = 2;
  private static final int TXN = 3;
  private static final int COMPACT = 4;
  private static final int LEASE_GRANT = 5;
  private static final int LEASE_REVOKE = 6;
  private static final int LEASE_EXPIRE = 7;
  private static final int LEASE_CHECKPOINT = 8;
  private static final int BEGIN_MEMBER_CHANGE = 9;
  private static final int SETTLE_MEMBER_CHANGE = 10;
  private static final int SEVERAL = 11;

  // Since format 3. Older releases report an unknown kind of command as an unsupported format.
  private static final int BOOTSTRAP_FORMAT_3 = 12;
  private static final int CONDITIONAL = 13;
  // Since format 4.
  private static final int BOOTSTRAP_FORMAT_4 = 14;
  // Since format 5.
  private static final int BOOTSTRAP_FORMAT_5 = 15;
  private static final int TIMED = 16;
  private static final int SESSION_GRANT = 17;
  private static final int LEASE_RENEW = 18;
  private static final int LEASE_TICK = 19;

  private static final int KIND_MAX = LEASE_TICK;

  /** The length of the format version that precedes each command. */
  private static final int FORMAT_LENGTH = 1;

  private CommandCodec() {}

  /**
   * A command in the log.
   *
   * @param command what to do
   * @param requestId identifies the proposal, so that its copies are recognized; null if there is
   *     at most one copy
   */
  public record Proposed(Command command, @Nullable RequestId requestId) {}

  /**
   * A log entry.
   *
   * @param commands in the order in which they are applied
   * @param timeNanos the replicated clock when the leader appended the entry
   */
  public record Entry(List<Proposed> commands, OptionalLong timeNanos) {}

  /**
   * Encodes a command that is proposed at most once, and so needs no request ID.
   *
   * @throws InvalidArgumentException as below
   */
  public static byte[] encode(Command command) {
    return encode(new Proposed(command, null));
  }

  /**
   * Encodes a command, and decodes the result as a check: an unreadable command in the log would
   * stop every member.
   *
   * @throws InvalidArgumentException if the command cannot be decoded
   */
  public static byte[] encode(Proposed proposed) {
    byte[] bytes = write(proposed);
    try {
      Proposed _ = decode(bytes);
      return bytes;
    } catch (MalformedMessageException e) {
      throw new InvalidArgumentException(
          "request",
          proposed.command().getClass().getSimpleName() + ", " + e.getMessage(),
          "must be decodable by all members");
    }
  }

  private static byte[] write(Proposed proposed) {
    HessianWriter out = new HessianWriter(256).putInt(FORMAT);
    writeBody(out, proposed.command());
    writeRequestId(out, proposed.requestId());
    return out.toByteArray();
  }

  private static HessianWriter writeBody(HessianWriter out, Command command) {
    return switch (command) {
      case Command.Conditional(var condition, var write) -> {
        OpCodec.writeCondition(out.putInt(CONDITIONAL), condition);
        yield writeBody(out, write);
      }
      case Command.Put put -> {
        OpCodec.writePut(out.putInt(PUT), put.op());
        yield out.putLong(put.quotaBytes());
      }
      case Command.Delete delete -> {
        OpCodec.writeDelete(out.putInt(DELETE), delete.op());
        yield out.putLong(delete.responseBytesMax());
      }
      case Command.Txn txn -> {
        OpCodec.writeTxn(out.putInt(TXN), txn.request());
        yield out.putLong(txn.responseBytesMax()).putLong(txn.quotaBytes());
      }
      case Command.Compact(long revision) -> out.putInt(COMPACT).putLong(revision);
      case Command.LeaseGrant grant -> {
        out.putInt(grant.isOfSession() ? SESSION_GRANT : LEASE_GRANT);
        out.putLong(grant.id().value()).putLong(grant.ttlMillis());
        yield out.putLong(grant.quotaBytes());
      }
      case Command.LeaseRevoke revoke -> {
        OpCodec.writeRange(out.putInt(LEASE_REVOKE).putLong(revoke.id().value()), revoke.within());
        yield out;
      }
      case Command.LeaseExpire expire -> {
        out.putInt(LEASE_EXPIRE).putAll(expire.leases(), lease -> writeGranted(out, lease));
        yield out;
      }
      case Command.LeaseCheckpoint(var entries) -> {
        out.putInt(LEASE_CHECKPOINT);
        out.putAll(entries, e -> writeGranted(out, e.lease()).putLong(e.remainingMillis()));
        yield out;
      }
      case Command.LeaseRenew renew -> {
        out.putInt(LEASE_RENEW).putAll(renew.ids(), id -> out.putLong(id.value()));
        yield out.putLong(renew.dueNanos()).putBoolean(renew.mayTrack());
      }
      case Command.LeaseTick(long dueNanos, int leasesMax, long lookaheadMillis) ->
          out.putInt(LEASE_TICK).putLong(dueNanos).putLong(leasesMax).putLong(lookaheadMillis);
      case Command.BeginMemberChange begin -> writeBegin(out, begin);
      case Command.SettleMemberChange(long number, boolean done) ->
          out.putInt(SETTLE_MEMBER_CHANGE).putLong(number).putBoolean(done);
    };
  }

  /**
   * Encodes one entry: its time, if any, the count if there are several commands, then each command
   * without its format version. Each of several commands has a request ID, so that none is applied
   * twice if a member stops partway through the entry.
   *
   * @param commands as returned by {@link #encode}
   */
  public static byte[] join(List<byte[]> commands, OptionalLong timeNanos) {
    if (commands.size() == 1 && timeNanos.isEmpty()) {
      return commands.getFirst();
    }
    HessianWriter out = new HessianWriter(24).putInt(FORMAT);
    timeNanos.ifPresent(nanos -> out.putInt(TIMED).putLong(nanos));
    if (commands.size() != 1) {
      out.putInt(SEVERAL).putInt(commands.size());
    }
    byte[] head = out.toByteArray();
    int length = head.length;
    for (byte[] command : commands) {
      length += command.length - FORMAT_LENGTH;
    }
    byte[] joined = Arrays.copyOf(head, length);
    int at = head.length;
    for (byte[] command : commands) {
      System.arraycopy(command, FORMAT_LENGTH, joined, at, command.length - FORMAT_LENGTH);
      at += command.length - FORMAT_LENGTH;
    }
    return joined;
  }

  private static HessianWriter writeBegin(HessianWriter out, Command.BeginMemberChange begin) {
    ClusterVersion version =
        begin.change() instanceof MemberChange.Bootstrap found
            ? found.version()
            : ClusterVersion.V0_1;
    int kind =
        switch (version) {
          case V0_1, V0_2 -> BEGIN_MEMBER_CHANGE;
          case V0_3 -> BOOTSTRAP_FORMAT_3;
          case V0_4 -> BOOTSTRAP_FORMAT_4;
          case V0_5 -> BOOTSTRAP_FORMAT_5;
        };
    out.putInt(kind).putLong(begin.number());
    MemberChangeCodec.write(out, begin.change());
    return out;
  }

  private static void writeRequestId(HessianWriter out, @Nullable RequestId requestId) {
    out.putBoolean(requestId != null);
    if (requestId != null) {
      out.putLong(requestId.session())
          .putLong(requestId.sequence())
          .putLong(requestId.afterIndex());
    }
  }

  /** Reads a command. */
  public static Proposed decode(byte[] bytes) {
    return HessianReader.decode(
        bytes, "command", FORMAT, in -> read(in, in.takeInt("command kind")));
  }

  /**
   * Reads a log entry: one command, or several.
   *
   * @throws MalformedMessageException if the bytes are malformed
   * @throws UnsupportedFormatException if a newer release has proposed the entry
   */
  public static Entry decodeEntry(byte[] bytes) {
    HessianReader in = new HessianReader(bytes);
    int version = in.takeInt("command format");
    if (version > FORMAT) {
      throw new UnsupportedFormatException("a Raft log entry", version, FORMAT);
    }
    HessianReader.requireVersion("command format", version, FORMAT);
    int kind = in.takeInt("command kind");
    OptionalLong timeNanos = OptionalLong.empty();
    if (kind == TIMED) {
      timeNanos = OptionalLong.of(in.takeNonNegative("time"));
      kind = in.takeInt("command kind");
    }
    if (kind > KIND_MAX) {
      throw new UnsupportedFormatException("a command in the log", kind, KIND_MAX);
    }
    List<Proposed> commands = kind == SEVERAL ? readSeveral(in) : List.of(read(in, kind));
    in.expectEnd("entry");
    return new Entry(commands, timeNanos);
  }

  private static List<Proposed> readSeveral(HessianReader in) {
    int count = in.takeCount("commands");
    List<Proposed> commands = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      Proposed proposed = read(in, in.takeInt("command kind"));
      if (proposed.requestId() == null) {
        throw HessianReader.malformed("origin");
      }
      commands.add(proposed);
    }
    return commands;
  }

  private static Proposed read(HessianReader in, int kind) {
    Command command = readBody(in, kind);
    return new Proposed(command, in.takeBoolean("origin") ? readRequestId(in) : null);
  }

  private static RequestId readRequestId(HessianReader in) {
    return new RequestId(
        in.takeLong("session"), in.takeNonNegative("sequence"), in.takeNonNegative("index before"));
  }

  private static Command readBody(HessianReader in, int kind) {
    return switch (kind) {
      case PUT -> new Command.Put(OpCodec.readPut(in), in.takeNonNegative("quota"));
      case DELETE ->
          new Command.Delete(OpCodec.readDelete(in), positive(in, "response size limit"));
      case TXN ->
          new Command.Txn(
              OpCodec.readTxn(in),
              positive(in, "response size limit"),
              in.takeNonNegative("quota"));
      case COMPACT -> new Command.Compact(in.takeNonNegative("compact revision"));
      case LEASE_GRANT, SESSION_GRANT ->
          new Command.LeaseGrant(
              readLease(in),
              positive(in, "lease TTL"),
              in.takeNonNegative("quota"),
              kind == SESSION_GRANT);
      case LEASE_REVOKE -> new Command.LeaseRevoke(readLease(in), OpCodec.readRange(in));
      case LEASE_EXPIRE -> new Command.LeaseExpire(in.takeList("leases", () -> readGranted(in)));
      case LEASE_CHECKPOINT -> new Command.LeaseCheckpoint(readRemaining(in));
      case LEASE_RENEW ->
          new Command.LeaseRenew(
              in.takeList("leases", () -> readLease(in)),
              in.takeLong("due time"),
              in.takeBoolean("tracking"));
      case LEASE_TICK ->
          new Command.LeaseTick(
              in.takeLong("due time"),
              (int) Math.min(positive(in, "lease count"), Integer.MAX_VALUE),
              positive(in, "lookahead"));
      case BEGIN_MEMBER_CHANGE ->
          new Command.BeginMemberChange(in.takeLong("number"), MemberChangeCodec.read(in));
      case SETTLE_MEMBER_CHANGE ->
          new Command.SettleMemberChange(in.takeLong("number"), in.takeBoolean("done"));
      case BOOTSTRAP_FORMAT_3 -> readBootstrap(in, ClusterVersion.V0_3);
      case BOOTSTRAP_FORMAT_4 -> readBootstrap(in, ClusterVersion.V0_4);
      case BOOTSTRAP_FORMAT_5 -> readBootstrap(in, ClusterVersion.V0_5);
      case CONDITIONAL -> readConditional(in);
      default -> throw HessianReader.malformed("command kind");
    };
  }

  private static Command readBootstrap(HessianReader in, ClusterVersion version) {
    long number = in.takeLong("number");
    if (MemberChangeCodec.read(in) instanceof MemberChange.Bootstrap found
        && found.clusterId() != 0) {
      return new Command.BeginMemberChange(
          number, new MemberChange.Bootstrap(found.members(), found.clusterId(), version));
    }
    throw HessianReader.malformed("bootstrap");
  }

  private static Command readConditional(HessianReader in) {
    WriteCondition condition = OpCodec.readCondition(in);
    int kind = in.takeInt("command kind");
    if (kind > LEASE_REVOKE && kind != SESSION_GRANT) {
      throw HessianReader.malformed("conditional command");
    }
    return new Command.Conditional(condition, readBody(in, kind));
  }

  private static HessianWriter writeGranted(HessianWriter out, GrantedLease lease) {
    return out.putLong(lease.id().value()).putLong(lease.grantedIndex());
  }

  private static GrantedLease readGranted(HessianReader in) {
    return new GrantedLease(readLease(in), in.takeNonNegative("index of a grant"));
  }

  private static List<Command.Remaining> readRemaining(HessianReader in) {
    return in.takeList(
        "checkpoints",
        () -> new Command.Remaining(readGranted(in), in.takeNonNegative("remaining time")));
  }

  private static LeaseId readLease(HessianReader in) {
    LeaseId id = LeaseId.of(in.takeLong("lease"));
    if (id.isNone()) {
      throw HessianReader.malformed("lease");
    }
    return id;
  }

  private static long positive(HessianReader in, String what) {
    long value = in.takeNonNegative(what);
    if (value == 0) {
      throw HessianReader.malformed(what);
    }
    return value;
  }
}
