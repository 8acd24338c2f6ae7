package io.replistore.gateway.rpc;

import io.replistore.gateway.service.flow.ResponseQueue;
import io.replistore.gateway.shaded.grpc.Status;
import io.replistore.gateway.shaded.grpc.stub.ServerCallStreamObserver;

/**
 * Sends the responses of a stream.
 *
 * @param client the recipient
 */
record ClientSink<A>(ServerCallStreamObserver<A> client) implements ResponseQueue.Sink<A> {
  @Override
  public boolean isReady() {
    return client.isReady();
  }

  @Override
  public void send(A response) {
    client.onNext(response);
  }

  @Override
  public void end(Status status) {
    if (status.isOk()) {
      client.onCompleted();
    } else {
      client.onError(status.asRuntimeException());
    }
  }
}
