package io.replistore.raft.internal.io.rpc;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import io.replistore.core.internal.common.threads.Tasks;
import io.replistore.raft.internal.io.transport.call.CallFailedException;
import io.replistore.raft.internal.io.transport.call.CallListener;
import io.replistore.raft.shaded.alipay.sofa.jraft.error.InvokeTimeoutException;
import io.replistore.raft.shaded.alipay.sofa.jraft.rpc.InvokeCallback;
import io.replistore.raft.shaded.protobuf.InvalidProtocolBufferException;
import io.replistore.raft.shaded.protobuf.Message;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the response to a Raft message and passes it to the node.
 *
 * @param observer sees the response first, on the network thread
 * @param isQuick whether a response may be handled on the network thread
 */
record ResponseListener(
    MessageType type,
    InvokeCallback callback,
    Consumer<Message> observer,
    Predicate<Message> isQuick)
    implements CallListener {
  private static final Log log = Slf4jLog.of(ResponseListener.class);

  @Override
  public void onResponse(int responseType, byte[] body) {
    Message response;
    try {
      response = type.parseResponse(responseType, body);
    } catch (InvalidProtocolBufferException e) {
      transfer(null, e);
      return;
    }
    observer.accept(response);
    if (isQuick.test(response)) {
      complete(response, null);
    } else {
      transfer(response, null);
    }
  }

  @Override
  public void onFailure(CallFailedException failure) {
    boolean isLate = failure.reason() == CallFailedException.Reason.TIMED_OUT;
    transfer(null, isLate ? new InvokeTimeoutException(failure.getMessage(), failure) : failure);
  }

  private void transfer(@Nullable Message response, @Nullable Throwable failure) {
    Tasks.executeOrRun(callback.executor(), () -> complete(response, failure));
  }

  private void complete(@Nullable Message response, @Nullable Throwable failure) {
    try {
      callback.complete(response, failure);
    } catch (RuntimeException | Error e) {
      log.error("a callback of the Raft node failed", e);
    }
  }
}
