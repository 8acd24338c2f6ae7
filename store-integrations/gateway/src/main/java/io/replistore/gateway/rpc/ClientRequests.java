package io.replistore.gateway.rpc;

import io.replistore.gateway.service.Call;
import io.replistore.gateway.service.flow.ResponseQueue;
import io.replistore.gateway.shaded.google.protobuf.Message;
import io.replistore.gateway.shaded.grpc.StatusRuntimeException;
import io.replistore.gateway.shaded.grpc.stub.ServerCallStreamObserver;
import io.replistore.gateway.shaded.grpc.stub.StreamObserver;
import io.replistore.gateway.translate.Outcomes;
import java.util.function.Supplier;

/** Dispatches a stream's requests, each after the previous one has been handled. */
final class ClientRequests<Q, A extends Message> implements StreamObserver<Supplier<Q>> {
  private final Call.Requests<Q> requests;
  private final ResponseQueue<A> responses;
  private final ServerCallStreamObserver<A> client;

  ClientRequests(
      Call.Requests<Q> requests, ResponseQueue<A> responses, ServerCallStreamObserver<A> client) {
    this.requests = requests;
    this.responses = responses;
    this.client = client;
    client.setOnCancelHandler(this::close);
    client.setOnCloseHandler(this::close);
    client.request(1);
  }

  private void close() {
    responses.close();
    requests.onClosed();
  }

  @Override
  public void onNext(Supplier<Q> parsed) {
    Q request;
    try {
      request = parsed.get();
    } catch (StatusRuntimeException e) {
      responses.fail(e);
      return;
    }
    Outcomes.of(requests.next(request), (done, failure) -> client.request(1));
  }

  /** The client has cancelled; the cancel handler is notified as well. */
  @Override
  public void onError(Throwable failure) {}

  @Override
  public void onCompleted() {
    requests.onLast();
  }
}
