package io.replistore.core.internal.store.codec;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.CorruptionException;
import io.replistore.api.error.StoreException;
import io.replistore.core.internal.store.members.ClusterVersion;
import io.replistore.core.internal.store.members.Incarnation;
import io.replistore.core.internal.store.members.MemberChange;
import io.replistore.core.internal.store.members.MemberChange.AddLearner;
import io.replistore.core.internal.store.members.MemberChange.Bootstrap;
import io.replistore.core.internal.store.members.MemberChange.Demote;
import io.replistore.core.internal.store.members.MemberChange.Forget;
import io.replistore.core.internal.store.members.MemberChange.Hold;
import io.replistore.core.internal.store.members.MemberChange.Move;
import io.replistore.core.internal.store.members.MemberChange.Promote;
import io.replistore.core.internal.store.members.MemberChange.Relocate;
import io.replistore.core.internal.store.members.MemberChange.Remove;
import io.replistore.core.internal.store.members.MemberChange.Renew;
import io.replistore.core.internal.store.members.MemberEntry;
import io.replistore.core.internal.store.members.MemberTable;
import io.replistore.core.internal.store.members.MemberTable.Pending;
import io.replistore.core.internal.store.members.MemberTable.Settled;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The member table, stored as one value so that each change is atomic.
 *
 * <pre>
 * "members" -> version(1)
 *              count(4), each: name address voter(1)
 *              count(4) of removed, each: name
 *              pending(1): 0 none, 1 add, 2 promote, 3 remove, 4 demote, 5 forget, 6 add, 7 renew;
 *                          if any: number(8) name, for 1 and 6 address, for 6 and 7 incarnation(4)
 *              count(4) of settled, each: number(8) done(1)
 *              from version 2 on: founding(8)
 *              from version 3 on: for each member: incarnation(4) returning(1)
 *              count(4) of replaced, each: name incarnation(4)
 *              autopilot paused(1); if so: name of the member that paused the autopilot
 * name, address: length(2) UTF-8
 * </pre>
 *
 * <p>While the cluster has no cluster ID ({@code founding}), the table is written as version 1,
 * which 0.1.0 can read. Versions 4 to 6 have the same layout as 3, and mean {@link
 * ClusterVersion#V0_3} to {@link ClusterVersion#V0_5}.
 */
public final class MembersCodec {
  private static final byte[] KEY = "members".getBytes(UTF_8);

  /** The first version with a cluster ID. */
  private static final byte CLUSTER_ID_VERSION = 2;

  /** The first version with incarnations. */
  private static final byte INCARNATIONS_VERSION = 3;

  /** The first version that 0.2.0 rejects. */
  private static final byte FORMAT_3_VERSION = 4;

  /** The first version that 0.3.0 rejects. */
  private static final byte FORMAT_4_VERSION = 5;

  /** The first version that 0.4.0 rejects. */
  private static final byte FORMAT_5_VERSION = 6;

  private static final byte NONE = 0;
  private static final byte ADD = 1;
  private static final byte PROMOTE = 2;
  private static final byte REMOVE = 3;
  private static final byte DEMOTE = 4;
  private static final byte FORGET = 5;
  private static final byte ADD_INCARNATION = 6;
  private static final byte RENEW = 7;

  private MembersCodec() {}

  public static byte[] key() {
    return KEY.clone();
  }

  public static byte[] encode(MemberTable table) {
    ByteBuffer out = ByteBuffer.allocate(lengthMax(table));
    out.put(
        switch (table.version()) {
          case V0_1 -> Layout.VERSION;
          case V0_2 -> INCARNATIONS_VERSION;
          case V0_3 -> FORMAT_3_VERSION;
          case V0_4 -> FORMAT_4_VERSION;
          case V0_5 -> FORMAT_5_VERSION;
        });
    out.putInt(table.members().size());
    for (MemberEntry member : table.members()) {
      putText(out, member.id().name());
      putText(out, member.address());
      putFlag(out, member.voter());
    }
    out.putInt(table.removed().size());
    table.removed().forEach(id -> putText(out, id.name()));
    putPending(out, table.pending());
    out.putInt(table.settled().size());
    for (Settled settled : table.settled()) {
      putFlag(out.putLong(settled.number()), settled.done());
    }
    if (table.clusterId() != 0) {
      out.putLong(table.clusterId());
      putIncarnations(out, table);
      putFlag(out, table.pausedBy().isPresent());
      table.pausedBy().ifPresent(id -> putText(out, id.name()));
    }
    byte[] value = new byte[out.position()];
    out.flip().get(value);
    return value;
  }

  private static void putIncarnations(ByteBuffer out, MemberTable table) {
    for (MemberEntry member : table.members()) {
      putFlag(out.putInt(member.incarnation()), member.returning());
    }
    out.putInt(table.replaced().size());
    for (Incarnation replaced : table.replaced()) {
      putText(out, replaced.id().name());
      out.putInt(replaced.number());
    }
  }

  /** An upper bound: a char takes at most three bytes in UTF-8. */
  private static int lengthMax(MemberTable table) {
    int length = 64 + 9 * table.settled().size();
    for (Incarnation replaced : table.replaced()) {
      length += 6 + replaced.id().name().length();
    }
    for (MemberEntry member : table.members()) {
      length += 12 + 3 * (member.id().name().length() + member.address().length());
    }
    for (MemberId id : table.removed()) {
      length += 2 + id.name().length();
    }
    if (table.pending().isPresent() && table.pending().get().change() instanceof AddLearner add) {
      length += 3 * add.address().length();
    }
    return length + 256;
  }

  private static void putPending(ByteBuffer out, Optional<Pending> pending) {
    if (pending.isEmpty()) {
      out.put(NONE);
      return;
    }
    MemberChange change = pending.get().change();
    out.put(code(change)).putLong(pending.get().number());
    putText(out, change.member().name());
    if (change instanceof AddLearner add) {
      putText(out, add.address());
      if (add.incarnation() != Incarnation.FIRST) {
        out.putInt(add.incarnation());
      }
    } else if (change instanceof Renew renew) {
      out.putInt(renew.incarnation());
    }
  }

  private static byte code(MemberChange change) {
    return switch (change) {
      // Older releases know only the first form.
      case AddLearner add -> add.incarnation() == Incarnation.FIRST ? ADD : ADD_INCARNATION;
      case Renew _ -> RENEW;
      case Promote _ -> PROMOTE;
      case Remove _ -> REMOVE;
      case Demote _ -> DEMOTE;
      case Forget _ -> FORGET;
      case Bootstrap _, Hold _, Move _, Relocate _ ->
          throw new IllegalStateException("this kind of change cannot be pending: " + change);
    };
  }

  private static void putText(ByteBuffer out, String text) {
    byte[] bytes = text.getBytes(UTF_8);
    out.putShort((short) bytes.length).put(bytes);
  }

  private static void putFlag(ByteBuffer out, boolean flag) {
    out.put((byte) (flag ? 1 : 0));
  }

  public static MemberTable decode(byte[] value) {
    int version = Layout.versionOf(value, FORMAT_5_VERSION, "the member table");
    ByteBuffer in = ByteBuffer.wrap(value, 1, value.length - 1);
    try {
      MemberTable table =
          new MemberTable(
              takeMembers(in),
              takeRemoved(in),
              takePending(in),
              takeSettled(in),
              version < CLUSTER_ID_VERSION ? 0 : takeClusterId(in));
      if (version >= INCARNATIONS_VERSION) {
        table =
            takeIncarnations(
                in,
                table,
                switch (version) {
                  case FORMAT_5_VERSION -> ClusterVersion.V0_5;
                  case FORMAT_4_VERSION -> ClusterVersion.V0_4;
                  case FORMAT_3_VERSION -> ClusterVersion.V0_3;
                  default -> ClusterVersion.V0_2;
                });
      }
      if (in.hasRemaining()) {
        throw malformed(null);
      }
      return table;
    } catch (CorruptionException e) {
      throw e;
    } catch (BufferUnderflowException | StoreException e) {
      throw malformed(e);
    }
  }

  private static CorruptionException malformed(@Nullable Throwable cause) {
    return new CorruptionException("the member table is malformed", cause);
  }

  private static List<MemberEntry> takeMembers(ByteBuffer in) {
    List<MemberEntry> members = new ArrayList<>();
    for (int left = takeCount(in); left > 0; left--) {
      members.add(new MemberEntry(takeId(in), takeText(in), takeFlag(in)));
    }
    return members;
  }

  private static Set<MemberId> takeRemoved(ByteBuffer in) {
    Set<MemberId> removed = new TreeSet<>();
    for (int left = takeCount(in); left > 0; left--) {
      removed.add(takeId(in));
    }
    return removed;
  }

  private static Optional<Pending> takePending(ByteBuffer in) {
    byte code = in.get();
    if (code == NONE) {
      return Optional.empty();
    }
    long number = in.getLong();
    MemberId id = takeId(in);
    MemberChange change =
        switch (code) {
          case ADD -> new AddLearner(id, takeText(in));
          case ADD_INCARNATION -> new AddLearner(id, takeText(in), in.getInt());
          case RENEW -> new Renew(id, in.getInt());
          case PROMOTE -> new Promote(id);
          case REMOVE -> new Remove(id);
          case DEMOTE -> new Demote(id);
          case FORGET -> new Forget(id);
          default -> throw malformed(null);
        };
    return Optional.of(new Pending(number, change));
  }

  private static List<Settled> takeSettled(ByteBuffer in) {
    List<Settled> settled = new ArrayList<>();
    for (int left = takeCount(in); left > 0; left--) {
      settled.add(new Settled(in.getLong(), takeFlag(in)));
    }
    return settled;
  }

  private static long takeClusterId(ByteBuffer in) {
    long clusterId = in.getLong();
    if (clusterId == 0) {
      throw malformed(null);
    }
    return clusterId;
  }

  private static MemberTable takeIncarnations(
      ByteBuffer in, MemberTable table, ClusterVersion version) {
    List<MemberEntry> members = new ArrayList<>();
    for (MemberEntry entry : table.members()) {
      members.add(
          new MemberEntry(entry.id(), entry.address(), entry.voter(), in.getInt(), takeFlag(in)));
    }
    List<Incarnation> replaced = new ArrayList<>();
    for (int left = takeCount(in); left > 0; left--) {
      replaced.add(new Incarnation(takeId(in), in.getInt()));
    }
    Optional<MemberId> pausedBy = takeFlag(in) ? Optional.of(takeId(in)) : Optional.empty();
    return new MemberTable(
        members,
        table.removed(),
        table.pending(),
        table.settled(),
        table.clusterId(),
        pausedBy,
        replaced,
        version);
  }

  private static int takeCount(ByteBuffer in) {
    int count = in.getInt();
    if (count < 0 || count > in.remaining()) {
      throw malformed(null);
    }
    return count;
  }

  private static MemberId takeId(ByteBuffer in) {
    return MemberId.of(takeText(in));
  }

  private static String takeText(ByteBuffer in) {
    byte[] bytes = new byte[in.getShort() & 0xffff];
    in.get(bytes);
    return new String(bytes, UTF_8);
  }

  private static boolean takeFlag(ByteBuffer in) {
    byte flag = in.get();
    if (flag != 0 && flag != 1) {
      throw malformed(null);
    }
    return flag == 1;
  }
}
