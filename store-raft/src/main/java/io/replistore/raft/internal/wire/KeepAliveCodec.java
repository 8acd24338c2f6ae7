package io.replistore.raft.internal.wire;

import io.replistore.api.error.CorruptionException;
import io.replistore.api.lease.LeaseId;
import io.replistore.core.command.Outcome;
import java.util.List;

/** Encodes the request and the response of {@link RpcCodec.Kind#KEEP_ALIVE_ALL}. */
public final class KeepAliveCodec {
  private KeepAliveCodec() {}

  public static byte[] encodeIds(List<LeaseId> ids) {
    return RpcCodec.encodeAll(ids.stream().map(id -> RpcCodec.encodeLease(id.value())).toList());
  }

  /**
   * Reads a request.
   *
   * @throws CorruptionException if the bytes are not a list of lease IDs
   */
  public static List<LeaseId> decodeIds(byte[] bytes) {
    return RpcCodec.decodeAll(bytes).stream()
        .map(id -> LeaseId.of(RpcCodec.decodeLease(id)))
        .toList();
  }

  public static byte[] encodeOutcomes(List<Outcome> outcomes) {
    return RpcCodec.encodeAll(outcomes.stream().map(OutcomeCodec::encode).toList());
  }

  /**
   * Reads the response to a request for {@code count} leases.
   *
   * @throws CorruptionException if the bytes are not that many outcomes
   */
  public static List<Outcome> decodeOutcomes(byte[] bytes, int count) {
    List<byte[]> all = RpcCodec.decodeAll(bytes);
    if (all.size() != count) {
      throw HessianReader.malformed("number of outcomes");
    }
    return all.stream().map(OutcomeCodec::decode).toList();
  }
}
