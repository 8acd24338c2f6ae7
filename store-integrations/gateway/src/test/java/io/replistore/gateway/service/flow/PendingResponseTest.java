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
  void clientGoesAway_answerIsCancelled() {
    CompletableFuture<byte[]> answer = new CompletableFuture<>();
    new PendingResponse(answer).cancel();
    assertThat(answer).isCancelled();
  }

  @Test
  void answerIsThere_isNotHeldUntilTheClientHasReadIt() {
    List<WeakReference<byte[]>> held = new ArrayList<>();
    PendingResponse pending = answered(held);
    pending.forget();
    await()
        .until(
            () -> {
              System.gc();
              return held.get(0).get() == null;
            });
    pending.cancel();
  }

  private static PendingResponse answered(List<WeakReference<byte[]>> held) {
    byte[] answer = new byte[1 << 20];
    held.add(new WeakReference<>(answer));
    return new PendingResponse(CompletableFuture.completedFuture(answer));
  }
}
