package io.replistore.raft.internal.io.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.InvokeCallback;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Test;

/** One member's heartbeat response is never mistaken for another's. */
class HeartbeatResponsesTest {
  private static final AppendEntriesResponse REJECTION = response(false);
  private static final AppendEntriesResponse CONFIRMATION = response(true);

  private final HeartbeatResponses responses = new HeartbeatResponses();
  private final Round round = new Round();
  private final Thread other = new Thread(() -> responses.to(round).complete(CONFIRMATION, null));

  private static AppendEntriesResponse response(boolean success) {
    return AppendEntriesResponse.newBuilder().setTerm(1).setSuccess(success).build();
  }

  /** Counts responses as jraft does: stores each in a field, then reads the field. */
  private final class Round implements InvokeCallback {
    final List<Object> counted = new CopyOnWriteArrayList<>();
    private volatile Object response;

    @Override
    public void complete(Object given, Throwable failure) {
      response = given;
      if (given == REJECTION) {
        other.start();
        await().until(() -> other.getState() == Thread.State.WAITING || !other.isAlive());
      }
      counted.add(response);
    }

    @Override
    public Executor executor() {
      return Runnable::run;
    }
  }

  @Test
  void complete_confirmationComesWhileARejectionIsHandled_countsBoth() throws Exception {
    responses.to(round).complete(REJECTION, null);

    other.join();
    assertThat(round.counted).containsExactly(REJECTION, CONFIRMATION);
  }
}
