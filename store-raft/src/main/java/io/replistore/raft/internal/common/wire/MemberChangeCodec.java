package io.replistore.raft.internal.common.wire;

import io.replistore.api.cluster.MemberId;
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
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Encodes membership changes for commands and messages. */
public final class MemberChangeCodec {
  private static final int FORMAT = 1;
  private static final int BOOTSTRAP = 1;
  private static final int ADD_LEARNER = 2;
  private static final int PROMOTE = 3;
  private static final int REMOVE = 4;
  private static final int MOVE = 5;

  /** A bootstrap with a cluster ID. */
  private static final int BOOTSTRAP_WITH_ID = 6;

  private static final int RELOCATE = 7;
  private static final int DEMOTE = 8;
  private static final int FORGET = 9;
  private static final int HOLD = 10;

  /** A learner whose incarnation is known. */
  private static final int ADD_INCARNATION = 11;

  private static final int RENEW = 12;

  private MemberChangeCodec() {}

  /** A change request, whose random {@code number} identifies it across retries. */
  public record Request(long number, MemberChange change) {}

  public static byte[] encode(Request request) {
    HessianWriter out = new HessianWriter(128).putInt(FORMAT).putLong(request.number());
    write(out, request.change());
    return out.toByteArray();
  }

  public static Request decode(byte[] bytes) {
    Request request =
        HessianReader.decode(
            bytes, "change", FORMAT, in -> new Request(in.takeLong("number"), read(in)));
    return switch (request.change()) {
      case AddLearner _, Promote _, Remove _, Demote _, Forget _, Hold _, Move _ -> request;
      // These cannot be requested; only the leader initiates them.
      case Bootstrap _, Relocate _, Renew _ -> throw HessianReader.malformed("change");
    };
  }

  static HessianWriter write(HessianWriter out, MemberChange change) {
    String name = change.member().name();
    return switch (change) {
      case Bootstrap bootstrap -> writeBootstrap(out, bootstrap);
      case Relocate relocate -> writeRelocate(out, relocate);
      case AddLearner add -> writeAddLearner(out, add);
      case Renew renew -> out.putInt(RENEW).putString(name).putInt(renew.incarnation());
      case Promote _ -> out.putInt(PROMOTE).putString(name);
      case Remove _ -> out.putInt(REMOVE).putString(name);
      case Demote _ -> out.putInt(DEMOTE).putString(name);
      case Forget _ -> out.putInt(FORGET).putString(name);
      case Hold hold -> out.putInt(HOLD).putString(name).putBoolean(hold.isHeld());
      case Move move -> out.putInt(MOVE).putString(name).putString(move.address());
    };
  }

  private static HessianWriter writeBootstrap(HessianWriter out, Bootstrap bootstrap) {
    // Older releases know only the first form.
    if (bootstrap.clusterId() == 0) {
      out.putInt(BOOTSTRAP);
    } else {
      out.putInt(BOOTSTRAP_WITH_ID).putLong(bootstrap.clusterId());
    }
    out.putInt(bootstrap.members().size());
    for (MemberEntry member : bootstrap.members()) {
      out.putId(member.id()).putString(member.address()).putBoolean(member.voter());
    }
    return out;
  }

  private static HessianWriter writeRelocate(HessianWriter out, Relocate relocate) {
    out.putInt(RELOCATE).putInt(relocate.addresses().size());
    relocate.addresses().forEach((id, address) -> out.putId(id).putString(address));
    return out;
  }

  private static HessianWriter writeAddLearner(HessianWriter out, AddLearner add) {
    boolean isFirst = add.incarnation() == Incarnation.FIRST;
    out.putInt(isFirst ? ADD_LEARNER : ADD_INCARNATION);
    out.putString(add.id().name()).putString(add.address());
    return isFirst ? out : out.putInt(add.incarnation());
  }

  static MemberChange read(HessianReader in) {
    return switch (in.takeInt("member change")) {
      case BOOTSTRAP -> readBootstrap(in, 0);
      case BOOTSTRAP_WITH_ID -> readBootstrap(in, readClusterId(in));
      case ADD_LEARNER -> new AddLearner(in.takeId(), readAddress(in));
      case ADD_INCARNATION -> new AddLearner(in.takeId(), readAddress(in), readIncarnation(in));
      case RENEW -> new Renew(in.takeId(), readIncarnation(in));
      case PROMOTE -> new Promote(in.takeId());
      case REMOVE -> new Remove(in.takeId());
      case MOVE -> new Move(in.takeId(), readAddress(in));
      case RELOCATE -> readRelocate(in);
      case DEMOTE -> new Demote(in.takeId());
      case FORGET -> new Forget(in.takeId());
      case HOLD -> new Hold(in.takeId(), in.takeBoolean("held"));
      default -> throw HessianReader.malformed("member change");
    };
  }

  private static long readClusterId(HessianReader in) {
    long clusterId = in.takeLong("founding");
    if (clusterId == 0) {
      throw HessianReader.malformed("founding");
    }
    return clusterId;
  }

  private static int readIncarnation(HessianReader in) {
    int incarnation = in.takeInt("incarnation");
    if (incarnation <= Incarnation.FIRST) {
      throw HessianReader.malformed("incarnation");
    }
    return incarnation;
  }

  private static Bootstrap readBootstrap(HessianReader in, long clusterId) {
    List<MemberEntry> members =
        in.takeList(
            "members",
            () -> new MemberEntry(in.takeId(), readAddress(in), in.takeBoolean("voter flag")));
    if (members.isEmpty()) {
      throw HessianReader.malformed("members");
    }
    return new Bootstrap(members, clusterId);
  }

  private static Relocate readRelocate(HessianReader in) {
    SortedMap<MemberId, String> addresses =
        new TreeMap<>(in.takeMap("members", in::takeId, () -> readAddress(in)));
    if (addresses.isEmpty()) {
      throw HessianReader.malformed("members");
    }
    return new Relocate(addresses);
  }

  /** Reads and checks an address, because an invalid one would stay in the replicated table. */
  static String readAddress(HessianReader in) {
    String address = in.takeString("address");
    if (!AddressForm.isWellFormed(address)) {
      throw HessianReader.malformed("address");
    }
    return address;
  }
}
