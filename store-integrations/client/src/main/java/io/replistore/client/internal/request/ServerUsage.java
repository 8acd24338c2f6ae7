package io.replistore.client.internal.request;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.admin.Usage;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.internal.ExtensionNames;
import io.replistore.api.internal.QuotaUse;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.RangeOptions;
import io.replistore.client.internal.route.Call;
import io.replistore.client.internal.route.Calls;
import io.replistore.client.internal.wire.Requests;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.core.internal.recipes.runtime.BlockingWaits;
import io.replistore.core.time.Ticker;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb;
import io.replistore.gateway.shaded.etcd.MvccPb;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Asks a gateway for quota usage. The gateway's {@code UsageExtension} describes the protocol. */
public record ServerUsage(Calls calls, Ticker ticker, Duration requestTimeout) {

  /** What a measurement may add to a request. */
  private static final Duration MEASURING = Duration.ofSeconds(10);

  /** {@link QuotaUse#UNKNOWN} if the server does not report it. */
  public CompletableFuture<QuotaUse> quotaUse() {
    Deadline deadline = Deadline.after(requestTimeout, ticker);
    return Questions.ask(calls, ExtensionNames.QUOTA, "1", deadline)
        .thenApply(reply -> reply.map(QuotaUse::decode).orElse(QuotaUse.UNKNOWN));
  }

  /** Measures {@code keys}, grouped below their first {@code prefixLength} bytes. Blocks. */
  public Usage usage(KeyRange keys, int prefixLength) {
    KvPb.TxnRequest request =
        KvPb.TxnRequest.newBuilder()
            .addFailure(
                KvPb.RequestOp.newBuilder()
                    .setRequestRange(
                        Requests.range(new Op.Range(keys, RangeOptions.DEFAULT), true)))
            .build();
    AtomicReference<@Nullable String> reply = new AtomicReference<>();
    Call<KvPb.TxnRequest, KvPb.TxnResponse> call =
        new Call<>(
                "usage",
                Call.Kind.SERIALIZABLE,
                KVGrpc.getTxnMethod(),
                request,
                KvPb.TxnResponse::getHeader)
            .with(
                Map.of(ExtensionNames.USAGE, Integer.toString(prefixLength)),
                replies -> reply.set(replies.get(ExtensionNames.USAGE)));
    KvPb.TxnResponse response =
        BlockingWaits.result(
            calls.send(call, Deadline.after(requestTimeout.plus(MEASURING), ticker)));
    if (reply.get() == null) {
      throw new NotPermittedException(
          "usage",
          "client of a server that cannot measure it; connect to a gateway of Replistore 0.5.0 or later");
    }
    List<Usage.Part> parts =
        response.getResponses(0).getResponseRange().getKvsList().stream()
            .map(ServerUsage::decode)
            .toList();
    return new Usage(parts.getFirst(), parts.subList(1, parts.size()), "exact".equals(reply.get()));
  }

  private static Usage.Part decode(MvccPb.KeyValue part) {
    ByteBuffer value = part.getValue().asReadOnlyByteBuffer();
    return new Usage.Part(
        Bytes.copyOf(part.getKey().asReadOnlyByteBuffer()),
        value.getLong(),
        value.getLong(),
        value.getLong());
  }
}
