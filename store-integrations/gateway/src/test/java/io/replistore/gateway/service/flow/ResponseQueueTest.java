package io.replistore.gateway.service.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.cluster.Subscription;
import io.replistore.gateway.shaded.etcd.WatchPb.WatchResponse;
import io.replistore.gateway.shaded.google.protobuf.ByteString;
import io.replistore.gateway.shaded.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Backpressure on streams whose client does not read. */
public class ResponseQueueTest {
  public static final ResponseQueue.Sink<WatchResponse> STUCK =
      new ResponseQueue.Sink<>() {
        @Override
        public boolean isReady() {
          return false;
        }

        @Override
        public void send(WatchResponse response) {
          throw new AssertionError("not ready");
        }

        @Override
        public void end(Status status) {}
      };

  private final SendBudget budget =
      new SendBudget(4L * SendBudget.STREAM_MAX, (4L * SendBudget.STREAM_MAX) / 2, Runnable::run);

  private ResponseQueue<WatchResponse> stream(List<Boolean> reported) {
    ResponseQueue<WatchResponse> responses = new ResponseQueue<>(STUCK, budget);
    responses.onFlow(reported::add);
    return responses;
  }

  public static void send(ResponseQueue<WatchResponse> responses, int bytes) {
    responses.send(response(bytes));
  }

  private static WatchResponse response(int bytes) {
    return WatchResponse.newBuilder()
        .setCancelReasonBytes(ByteString.copyFrom(new byte[bytes]))
        .build();
  }

  @Test
  void oneStream_fullAfterItsShare() {
    List<Boolean> reported = new ArrayList<>();
    ResponseQueue<WatchResponse> responses = stream(reported);
    send(responses, SendBudget.STREAM_MAX / 2);
    assertThat(reported).isEmpty();
    send(responses, SendBudget.STREAM_MAX / 2);
    assertThat(reported).containsExactly(true);
  }

  @Test
  void manyStreams_fillUpEarly_untilTheOthersClose() {
    List<ResponseQueue<WatchResponse>> others = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      others.add(stream(new ArrayList<>()));
      send(others.get(i), SendBudget.STREAM_MAX);
    }
    List<Boolean> reported = new ArrayList<>();
    send(stream(reported), SendBudget.SMALL);
    assertThat(reported).containsExactly(true);

    others.forEach(ResponseQueue::close);
    List<Boolean> notifiedLater = new ArrayList<>();
    send(stream(notifiedLater), SendBudget.SMALL);
    assertThat(notifiedLater).isEmpty();
  }

  @Test
  void responsesPassedToASink_count_untilItIsReadyAgain() {
    AtomicBoolean isReady = new AtomicBoolean(true);
    ResponseQueue<WatchResponse> others = new ResponseQueue<>(takingOne(isReady), budget);
    send(others, 3 * SendBudget.STREAM_MAX);
    assertThat(isReady).isFalse();
    assertThat(budget.isScarce()).isTrue();

    isReady.set(true);
    others.drain();
    assertThat(budget.isScarce()).isFalse();
  }

  @Test
  void manyUnreadResponses_holdBackTheNextRequest_untilHalfAreRead() {
    AtomicBoolean isReady = new AtomicBoolean();
    ResponseQueue<WatchResponse> responses = new ResponseQueue<>(takingOne(isReady), budget);
    for (int i = 0; i <= 2 * ResponseQueue.WAITING_MAX; i++) {
      assertThat(responses.whenRead()).isDone();
      send(responses, 1);
    }

    CompletableFuture<Boolean> read = responses.whenRead();
    for (int i = 0; i <= ResponseQueue.WAITING_MAX; i++) {
      assertThat(read).isNotDone();
      isReady.set(true);
      responses.drain();
    }
    assertThat(read).isDone();
  }

  private static ResponseQueue.Sink<WatchResponse> takingOne(AtomicBoolean isReady) {
    return new ResponseQueue.Sink<>() {
      @Override
      public boolean isReady() {
        return isReady.get();
      }

      @Override
      public void send(WatchResponse response) {
        isReady.set(false);
      }

      @Override
      public void end(Status status) {}
    };
  }

  @Test
  void budgetIsExhaustedByOthers_largeEventsAreDeferred_smallOnesAreAccepted() {
    ResponseQueue<WatchResponse> others = stream(new ArrayList<>());
    send(others, 5 * SendBudget.STREAM_MAX);
    ResponseQueue<WatchResponse> responses = stream(new ArrayList<>());
    assertThat(responses.sendAll(List.of(response(100)))).isTrue();
    assertThat(responses.sendAll(List.of(response(SendBudget.STREAM_MAX)))).isFalse();

    others.close();
    assertThat(responses.sendAll(List.of(response(SendBudget.STREAM_MAX)))).isTrue();
  }

  @Test
  void manyWaitForSpace_onlyThoseThatFitProceed() {
    ResponseQueue<WatchResponse> others = stream(new ArrayList<>());
    send(others, 5 * SendBudget.STREAM_MAX);
    List<Subscription> rooms = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      stream(new ArrayList<>()).awaitBudget(rooms::add);
    }
    assertThat(rooms).isEmpty();

    others.close();
    assertThat(rooms).hasSize(4);
    rooms.get(0).close();
    rooms.get(0).close();
    assertThat(rooms).hasSize(5);
  }

  @Test
  void largeResponseIsBeingBuilt_othersWait() {
    ResponseQueue<WatchResponse> responses = stream(new ArrayList<>());
    List<Subscription> rooms = new ArrayList<>();
    boolean isBuilt =
        stream(new ArrayList<>())
            .makeLarge(bytesMax -> {
              assertThat(responses.makeLarge(any -> true)).isFalse();
              responses.awaitBudget(rooms::add);
              return rooms.isEmpty();
            });
    assertThat(isBuilt).isTrue();
    assertThat(rooms).hasSize(1);
    assertThat(responses.makeLarge(any -> true)).isTrue();
  }

  @Test
  void noClientReads_waitersAreRejected_butNotWhileSomeGetSpace() {
    ResponseQueue<WatchResponse> others = stream(new ArrayList<>());
    send(others, 5 * SendBudget.STREAM_MAX);
    List<ResponseQueue<WatchResponse>> waiting = new ArrayList<>();
    List<Subscription> rooms = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      waiting.add(stream(new ArrayList<>()));
      waiting.get(i).awaitBudget(rooms::add);
    }
    budget.abortStalled();
    others.close();
    assertThat(rooms).hasSize(4);
    budget.abortStalled();
    assertThat(waiting).allMatch(one -> one.ending().equals(Status.CANCELLED));

    budget.abortStalled();
    assertThat(waiting.get(3).ending()).isEqualTo(Status.CANCELLED);
    assertThat(waiting.get(4).ending().getDescription()).contains("too many requests");
  }
}
