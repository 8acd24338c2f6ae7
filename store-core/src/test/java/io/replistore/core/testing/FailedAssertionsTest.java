package io.replistore.core.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.codec.Codec;
import io.replistore.api.coordination.Schedule;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicStart;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class FailedAssertionsTest {
  private static final AssertionError FAILED = new AssertionError("expected by this test");

  @AutoClose private final TestStore test = TestStore.open();
  private final ReplicatedStore store = test.store();

  private static void fail() {
    throw FAILED;
  }

  private static class FailingSubscriber implements TopicListener<String> {
    @Override
    public void onMessages(TopicBatch<String> batch) {
      fail();
    }

    @Override
    public void onGap(TopicGap gap) {}

    @Override
    public void onClosed(Throwable cause) {}
  }

  static Stream<Named<Consumer<ReplicatedStore>>> listeners() {
    return Stream.of(
        Named.of("watch", s -> s.watch().key("/k", _ -> fail())),
        Named.of("view", s -> s.watch().view(KeyRange.prefix("/k")).addListener(_ -> fail())),
        Named.of("observer", s -> s.coordination().election("e").observe(_ -> fail())),
        Named.of(
            "topic",
            s ->
                s.coordination()
                    .topic("t", Codec.utf8())
                    .subscribe(TopicStart.now(), new FailingSubscriber())),
        Named.of("cluster", s -> s.cluster().addListener((_, _) -> fail())));
  }

  @ParameterizedTest
  @MethodSource("listeners")
  void close_afterAnAssertionInAListener_throwsItOnce(Consumer<ReplicatedStore> register) {
    register.accept(test.instance("b").store().namespace(Bytes.utf8("/n")));

    store.kv().put("/n/k", "");
    store.namespace(Bytes.utf8("/n")).coordination().topic("t", Codec.utf8()).publish("");
    test.instance("b").crash();

    assertThatThrownBy(test::close).isSameAs(FAILED);
  }

  @Test
  void close_afterAnAssertionInAQueueHandler_throwsIt() {
    var queue = test.instance("b").store().coordination().queue("q", o -> o.deliveriesMax(1));
    queue.add("");
    var _ = queue.worker(_ -> fail(), o -> o);
    await().until(() -> queue.deadLetters().size() == 1);

    assertThatThrownBy(test::close).isSameAs(FAILED);
  }

  @Test
  void close_afterAnAssertionInALeaderHandler_throwsIt() {
    var election = store.coordination().election("e");
    var _ = election.worker(_ -> fail());
    await().until(() -> election.leader().isEmpty());

    assertThatThrownBy(test::close).isSameAs(FAILED);
  }

  @Test
  void failedListener_affectsNeitherTheWriterNorOtherListeners_andTheFirstIsKept() {
    List<String> received = new ArrayList<>();
    store.watch().key("/k", _ -> fail());
    store.watch().key("/later", _ -> assertThat(received).isNull());
    store.watch().key("/k", signal -> signal.events().forEach(_ -> received.add("put")));

    store.kv().put("/k", "");
    store.kv().put("/later", "");

    assertThat(received).containsExactly("put");
    assertThatThrownBy(test::close).isSameAs(FAILED);
  }

  @Test
  void close_afterAnotherException_orWithAListenerThatExpectsOnlyEvents_returns() {
    store.watch().key("/k", _ -> Integer.parseInt("not a number"));
    store.watch().key("/k", signal -> assertThat(signal.events()).hasSize(1));
    store.kv().put("/k", "");

    test.close();
  }

  @Test
  void close_afterAdvanceHasThrownTheAssertionOfAJob_returns() {
    var _ = store.coordination().schedule("j", Schedule.every(Duration.ofHours(1)), _ -> fail());
    assertThatThrownBy(() -> test.clock().advance(Duration.ofSeconds(1))).isSameAs(FAILED);

    test.close();
  }
}
