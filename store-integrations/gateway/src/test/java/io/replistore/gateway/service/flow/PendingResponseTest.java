package io.replistore.gateway.service.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class PendingResponseTest {
  @Test
  void clientDisconnects_responseIsCancelled() {
    CompletableFuture<byte[]> response = new CompletableFuture<>();
    new PendingResponse(response).cancel();
    assertThat(response).isCancelled();
  }

  @Test
  void completedResponse_isNotRetainedUntilTheClientReadsIt() {
    List<WeakReference<byte[]>> held = new ArrayList<>();
    PendingResponse pending = responded(held);
    pending.forget();
    await()
        .until(() -> {
          System.gc();
          return held.get(0).get() == null;
        });
    pending.cancel();
  }

  private static PendingResponse responded(List<WeakReference<byte[]>> held) {
    byte[] response = new byte[1 << 20];
    held.add(new WeakReference<>(response));
    return new PendingResponse(CompletableFuture.completedFuture(response));
  }
}
