package io.replistore.raft.internal.wire;

import java.util.Arrays;
import java.util.Base64;
import java.util.Map;

/**
 * The request for the ages of revisions, and its response. It is an {@code ATTRIBUTES} request with
 * a payload, which 0.2.0 ignores: such a member responds with its attributes and without ages.
 */
public final class AgesCodec {
  private static final String NAME = "replistore.revision-ages";

  private AgesCodec() {}

  public static byte[] request() {
    return new byte[] {1};
  }

  /** Whether {@code payload} asks for ages rather than attributes. */
  public static boolean isRequest(byte[] payload) {
    return Arrays.equals(payload, request());
  }

  public static byte[] encode(byte[] ages) {
    return RpcCodec.encodeAttributes(Map.of(NAME, Base64.getEncoder().encodeToString(ages)));
  }

  /** The ages in {@code response}; empty if it has none. */
  public static byte[] decode(byte[] response) {
    return Base64.getDecoder().decode(RpcCodec.decodeAttributes(response).getOrDefault(NAME, ""));
  }
}
