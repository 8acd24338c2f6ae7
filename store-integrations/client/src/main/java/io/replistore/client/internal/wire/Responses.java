package io.replistore.client.internal.wire;

import io.replistore.api.Bytes;
import io.replistore.api.Header;
import io.replistore.api.KeyValue;
import io.replistore.api.Revision;
import io.replistore.api.UnsafeBytes;
import io.replistore.api.cluster.Member;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.error.InvalidConfigException;
import io.replistore.api.kv.DeleteResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.RangeResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.api.lease.LeaseId;
import io.replistore.api.watch.Event;
import io.replistore.gateway.shaded.etcd.ClusterPb;
import io.replistore.gateway.shaded.etcd.HeaderPb.ResponseHeader;
import io.replistore.gateway.shaded.etcd.KvPb;
import io.replistore.gateway.shaded.etcd.MvccPb;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;

/** Converts etcd's responses to results. */
public final class Responses {
  private Responses() {}

  public static Bytes bytes(ByteString bytes) {
    return bytes.isEmpty() ? Bytes.empty() : UnsafeBytes.wrap(bytes.toByteArray());
  }

  private static KeyValue entry(MvccPb.KeyValue entry) {
    return new KeyValue(
        bytes(entry.getKey()),
        bytes(entry.getValue()),
        Revision.of(entry.getCreateRevision()),
        Revision.of(entry.getModRevision()),
        entry.getVersion(),
        LeaseId.of(entry.getLease()));
  }

  private static List<KeyValue> entries(List<MvccPb.KeyValue> entries) {
    return entries.stream().map(Responses::entry).toList();
  }

  public static PutResult put(Header header, KvPb.PutResponse response) {
    return new PutResult(header, response.hasPrevKv() ? entry(response.getPrevKv()) : null);
  }

  public static RangeResult range(Header header, KvPb.RangeResponse response) {
    return new RangeResult(
        header, entries(response.getKvsList()), response.getMore(), response.getCount());
  }

  public static DeleteResult delete(Header header, KvPb.DeleteRangeResponse response) {
    return new DeleteResult(header, response.getDeleted(), entries(response.getPrevKvsList()));
  }

  public static TxnResult txn(Header header, TxnRequest request, KvPb.TxnResponse response) {
    List<Op> ops = response.getSucceeded() ? request.success() : request.failure();
    List<OpResult> results = new ArrayList<>(ops.size());
    for (int i = 0; i < ops.size(); i++) {
      results.add(result(header, ops.get(i), response.getResponses(i)));
    }
    return new TxnResult(header, response.getSucceeded(), results);
  }

  private static OpResult result(Header outer, Op op, KvPb.ResponseOp response) {
    return switch (op) {
      case Op.Put _ ->
          put(inner(outer, response.getResponsePut().getHeader()), response.getResponsePut());
      case Op.Range _ ->
          range(inner(outer, response.getResponseRange().getHeader()), response.getResponseRange());
      case Op.Delete _ -> {
        KvPb.DeleteRangeResponse delete = response.getResponseDeleteRange();
        yield delete(inner(outer, delete.getHeader()), delete);
      }
      case Op.Nested(var request) -> {
        KvPb.TxnResponse txn = response.getResponseTxn();
        yield txn(inner(outer, txn.getHeader()), request, txn);
      }
    };
  }

  /** The header of an operation has at most a revision. */
  private static Header inner(Header outer, ResponseHeader own) {
    return own.getRevision() == 0
        ? outer
        : new Header(outer.member(), Revision.of(own.getRevision()), outer.term());
  }

  public static Event event(MvccPb.Event message, boolean wantsPrevious) {
    boolean isPut = message.getType() == MvccPb.Event.EventType.PUT;
    Event.Type type = isPut ? Event.Type.PUT : Event.Type.DELETE;
    KeyValue entry = entry(message.getKv());
    if (!wantsPrevious) {
      return new Event(type, entry, Event.Previous.NOT_REQUESTED, null);
    }
    if (message.hasPrevKv()) {
      return new Event(type, entry, Event.Previous.PRESENT, entry(message.getPrevKv()));
    }
    boolean isCreate = isPut && entry.createRevision().equals(entry.modRevision());
    return new Event(
        type, entry, isCreate ? Event.Previous.ABSENT : Event.Previous.COMPACTED, null);
  }

  /** etcd allows any name, and none before a member has started. */
  public static MemberId memberId(String name, long id) {
    try {
      return MemberId.of(name);
    } catch (InvalidConfigException e) {
      return MemberId.of(Long.toHexString(id));
    }
  }

  public static Member member(ClusterPb.Member member) {
    String url = member.getPeerURLsCount() == 0 ? "" : member.getPeerURLs(0);
    return new Member(
        memberId(member.getName(), member.getID()),
        url.replaceFirst("^\\w+://", ""),
        !member.getIsLearner());
  }
}
