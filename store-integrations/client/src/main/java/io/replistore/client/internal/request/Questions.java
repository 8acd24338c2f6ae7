package io.replistore.client.internal.request;

import io.replistore.client.internal.route.Call;
import io.replistore.client.internal.route.Calls;
import io.replistore.core.internal.common.time.Deadline;
import io.replistore.gateway.shaded.etcd.KVGrpc;
import io.replistore.gateway.shaded.etcd.KvPb;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Asks the serving gateway for the value of an extension. */
final class Questions {
  private Questions() {}

  /** Empty if the server does not know {@code name}. An empty transaction needs no permission. */
  static CompletableFuture<Optional<String>> ask(
      Calls calls, String name, String value, Deadline deadline) {
    AtomicReference<@Nullable String> reply = new AtomicReference<>();
    Call<?, ?> call =
        new Call<>(
                "this request",
                Call.Kind.QUERY,
                KVGrpc.getTxnMethod(),
                KvPb.TxnRequest.getDefaultInstance(),
                KvPb.TxnResponse::getHeader)
            .with(Map.of(name, value), replies -> reply.set(replies.get(name)));
    return calls.send(call, deadline).thenApply(response -> Optional.ofNullable(reply.get()));
  }
}
