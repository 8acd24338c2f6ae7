package io.replistore.gateway;

import io.replistore.gateway.shaded.grpc.stub.ClientCallStreamObserver;
import io.replistore.gateway.shaded.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** What a client got over a stream. It reads nothing that it was not told to read. */
final class Received<Q, A> implements ClientResponseObserver<Q, A> {
  private final int readAtFirst;
  private final List<A> responses = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> end = new CompletableFuture<>();
  private volatile ClientCallStreamObserver<Q> call;

  /** Reads {@code readAtFirst} answers by itself. */
  Received(int readAtFirst) {
    this.readAtFirst = readAtFirst;
  }

  @Override
  public void beforeStart(ClientCallStreamObserver<Q> started) {
    call = started;
    started.disableAutoRequestWithInitial(readAtFirst);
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
    call.cancel("the client goes away", null);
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
