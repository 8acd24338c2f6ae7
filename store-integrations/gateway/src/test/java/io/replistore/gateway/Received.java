package io.replistore.gateway;

import io.replistore.gateway.shaded.grpc.stub.ClientCallStreamObserver;
import io.replistore.gateway.shaded.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** The responses that a client has received on a stream, with manual flow control. */
final class Received<Q, A> implements ClientResponseObserver<Q, A> {
  private final int initialRequests;
  private final List<A> responses = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> end = new CompletableFuture<>();
  private volatile ClientCallStreamObserver<Q> call;

  /** Requests {@code initialRequests} responses initially. */
  Received(int initialRequests) {
    this.initialRequests = initialRequests;
  }

  @Override
  public void beforeStart(ClientCallStreamObserver<Q> started) {
    call = started;
    started.disableAutoRequestWithInitial(initialRequests);
  }

  @Override
  public void onNext(A response) {
    responses.add(response);
  }

  @Override
  public void onError(Throwable failure) {
    end.completeExceptionally(failure);
  }

  @Override
  public void onCompleted() {
    end.complete(null);
  }

  void read(int more) {
    call.request(more);
  }

  void cancel() {
    call.cancel("the client disconnects", null);
  }

  List<A> responses() {
    return responses;
  }

  CompletableFuture<Void> end() {
    return end;
  }

  A await(Predicate<A> wanted) {
    Awaitility.await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> responses.stream().anyMatch(wanted));
    return responses.stream().filter(wanted).findFirst().orElseThrow();
  }
}
