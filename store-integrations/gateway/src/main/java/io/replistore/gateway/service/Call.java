package io.replistore.gateway.service;

import io.replistore.gateway.service.flow.ResponseQueue;
import io.replistore.gateway.shaded.google.protobuf.Message;
import io.replistore.gateway.shaded.grpc.MethodDescriptor;
import java.util.concurrent.CompletableFuture;

/**
 * An etcd API call.
 *
 * @param <Q> the request message
 * @param <A> the response message
 */
public sealed interface Call<Q extends Message, A extends Message> {
  /** The call's name and marshallers. */
  MethodDescriptor<Q, A> method();

  /**
   * A unary call.
   *
   * @param method its name and marshallers
   * @param action its handler
   */
  record Single<Q extends Message, A extends Message>(
      MethodDescriptor<Q, A> method, Action<Q, A> action) implements Call<Q, A> {}

  /**
   * A call with any number of responses, and often of requests.
   *
   * @param method its name and marshallers
   * @param opener opens a stream
   */
  record Streamed<Q extends Message, A extends Message>(
      MethodDescriptor<Q, A> method, Opener<Q, A> opener) implements Call<Q, A> {}

  /** Handles a request without blocking. */
  @FunctionalInterface
  interface Action<Q, A> {
    /**
     * Starts executing {@code request}. May throw if it is invalid. If the client disconnects, the
     * future is cancelled.
     */
    CompletableFuture<A> respond(Q request, Caller caller);
  }

  @FunctionalInterface
  interface Opener<Q, A extends Message> {
    /** Opens a stream that sends {@code responses}; returns the handler of its requests. */
    Requests<Q> open(ResponseQueue<A> responses, Caller caller);
  }

  /** Handles the requests of a stream. It is never called concurrently. */
  interface Requests<Q> {
    /** Handles a request. The next one is read when the future has completed; it never fails. */
    CompletableFuture<?> next(Q request);

    /** The client has half-closed the stream, but may still wait for responses. */
    default void onLast() {}

    /** The responses are no longer read, for whatever reason. Called exactly once. */
    void onClosed();
  }
}
