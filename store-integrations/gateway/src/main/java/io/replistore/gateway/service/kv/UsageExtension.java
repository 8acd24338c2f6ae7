package io.replistore.gateway.service.kv;

import io.replistore.api.KeyRange;
import io.replistore.api.admin.Usage;
import io.replistore.api.internal.ExtensionNames;
import io.replistore.api.internal.MemberExtensions;
import io.replistore.gateway.service.Caller;
import io.replistore.gateway.service.GatewayContext;
import io.replistore.gateway.shaded.etcd.KvPb;
import io.replistore.gateway.shaded.etcd.KvPb.RangeResponse;
import io.replistore.gateway.shaded.etcd.KvPb.TxnRequest;
import io.replistore.gateway.shaded.etcd.KvPb.TxnResponse;
import io.replistore.gateway.shaded.etcd.MvccPb;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.translate.Reads;
import io.replistore.gateway.translate.Wire;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;

/**
 * Quota usage for clients. The request is a transaction with one range in its failure branch: that
 * is authorized like a read, but no server executes it. The extension's value is the length of the
 * prefix.
 *
 * <p>The response has one range, with the total and then the parts. Each key is a prefix, and each
 * value is {@code keys(8) currentBytes(8) historyBytes(8)}.
 */
final class UsageExtension {
  private static final Pattern LENGTH = Pattern.compile("\\d{1,9}");

  private UsageExtension() {}

  /** Adds the usage to {@code plain}, if the caller has asked for it in a valid way. */
  static CompletableFuture<TxnResponse> addTo(
      CompletableFuture<TxnResponse> plain,
      TxnRequest request,
      Caller caller,
      GatewayContext context) {
    String length = caller.extensions().get(ExtensionNames.USAGE);
    if (length == null
        || !LENGTH.matcher(length).matches()
        || request.getFailureCount() != 1
        || !request.getFailure(0).hasRequestRange()
        || !(caller.async() instanceof MemberExtensions source)) {
      return plain;
    }
    KeyRange keys = Reads.range(request.getFailure(0).getRequestRange());
    int prefixLength = Integer.parseInt(length);
    if (keys.isEmpty() || prefixLength > keys.start().length()) {
      return plain;
    }
    return plain.thenCompose(response ->
        caller
            .permit()
            .after(context.blocking(() -> source.usage(keys, prefixLength)))
            .thenApply(usage -> respond(response, usage, caller)));
  }

  private static TxnResponse respond(TxnResponse plain, Usage usage, Caller caller) {
    caller.extensions().reply(ExtensionNames.USAGE, usage.isExact() ? "exact" : "estimate");
    RangeResponse.Builder parts = RangeResponse.newBuilder().addKvs(encode(usage.total()));
    usage.parts().forEach(part -> parts.addKvs(encode(part)));
    return plain.toBuilder()
        .addResponses(KvPb.ResponseOp.newBuilder().setResponseRange(parts))
        .build();
  }

  private static MvccPb.KeyValue encode(Usage.Part part) {
    ByteBuffer value =
        ByteBuffer.allocate(3 * Long.BYTES)
            .putLong(part.keys())
            .putLong(part.currentBytes())
            .putLong(part.historyBytes());
    return MvccPb.KeyValue.newBuilder()
        .setKey(Wire.bytes(part.prefix()))
        .setValue(ByteString.copyFrom(value.flip()))
        .build();
  }
}
