package io.replistore.core.internal.recipes.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.LossReason;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.HoldLostException;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.kv.Op;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Items, and the claims on them. */
class StoreQueueTest extends QueueFixture {
  private static String text(Claim claim) {
    return claim.utf8();
  }

  @Test
  void items_areDeliveredInRevisionOrder() {
    Revision first = queue.add("a");
    queue.add("b");
    queue.add(Bytes.utf8("c"));

    Claim a = consumer.poll().orElseThrow();
    Claim b = consumer.take(TIMEOUT).orElseThrow();
    Claim c = consumer.take(TIMEOUT).orElseThrow();

    assertThat(List.of(a, b, c)).extracting(StoreQueueTest::text).containsExactly("a", "b", "c");
    assertThat(a.added()).isEqualTo(first);
    assertThat(a.token()).isLessThan(b.token());
    assertThat(consumer.poll()).isEmpty();
    assertThat(queue.size()).isEqualTo(3);
    List.of(a, b, c).forEach(Claim::complete);
    assertThat(queue.size()).isZero();
    assertThat(keys()).isZero();
  }

  @Test
  void poll_emptyQueue_isEmpty() {
    assertThat(consumer.poll()).isEmpty();
    assertThat(consumer.peek()).isEmpty();
    assertThat(queue.size()).isZero();
    assertThat(queue.name()).isEqualTo("q");
  }

  @Test
  void peek_claimsNothing() {
    Revision added = queue.add("a");
    queue.add("b");

    assertThat(consumer.peek().orElseThrow().utf8()).isEqualTo("a");
    assertThat(consumer.peek().orElseThrow().added()).isEqualTo(added);
    consumer.poll();
    assertThat(consumer.peek().orElseThrow().utf8()).isEqualTo("b");
  }

  @Test
  void release_returnsTheItemToItsPosition() {
    queue.add("a");
    queue.add("b");
    Claim a = consumer.poll().orElseThrow();
    Taking other = taking(queue.consumer());
    assertThat(other.claim().utf8()).isEqualTo("b");

    a.close();

    assertThat(a.isHeld()).isFalse();
    assertThatThrownBy(a::complete).isInstanceOf(HoldLostException.class);
    Claim again = consumer.poll().orElseThrow();
    assertThat(again.utf8()).isEqualTo("a");
    assertThat(again.token()).isGreaterThan(a.token());
    a.release();
    assertThat(again.isHeld()).isTrue();
  }

  @Test
  void claim_exceptionInTryBlock_releasesTheItem() {
    queue.add("a");

    assertThatThrownBy(
            () -> {
              try (Claim claim = consumer.poll().orElseThrow()) {
                throw new IllegalStateException("failed with " + claim.utf8());
              }
            })
        .hasMessage("failed with a");

    assertThat(consumer.poll()).isPresent();
  }

  @Test
  void complete_twice_doesNothingMore() {
    queue.add("a");
    Claim claim = consumer.poll().orElseThrow();
    claim.complete();
    Revision then = store.status().revision();

    claim.complete();
    claim.close();

    assertThat(claim.isHeld()).isFalse();
    assertThat(store.status().revision()).isEqualTo(then);
  }

  @Test
  void completion_inOneTransactionWithTheWork_removesTheItem() {
    queue.add("a");
    List<LossReason> losses = new ArrayList<>();
    try (Claim claim = consumer.poll().orElseThrow()) {
      claim.onLost(losses::add);
      boolean done =
          store
              .txn()
              .when(claim.guard())
              .then(Op.put("result", claim.utf8()))
              .then(claim.completion().toArray(Op[]::new))
              .commit()
              .succeeded();
      assertThat(done).isTrue();
      assertThat(claim.isHeld()).isFalse();
      claim.complete();
    }

    assertThat(queue.size()).isZero();
    assertThat(store.kv().get("result").utf8()).isEqualTo("a");
    assertThat(losses).isEmpty();
  }

  @Test
  void claimDeleted_isReportedAsLost() {
    queue.add("a");
    Claim claim = consumer.poll().orElseThrow();
    List<LossReason> losses = new ArrayList<>();
    claim.onLost(losses::add);

    store.kv().delete(KeyRange.prefix("/coordination/queue/q/claim/"));

    assertThat(losses).containsExactly(LossReason.DELETED);
    assertThat(claim.isHeld()).isFalse();
    assertThatThrownBy(claim::complete)
        .isInstanceOfSatisfying(
            HoldLostException.class, e -> assertThat(e.reason()).isEqualTo(LossReason.DELETED));
    assertThat(consumer.poll()).isPresent();
  }

  @Test
  void readOnly_readsAndRejectsWrites() {
    queue.add("a");
    SharedQueue view = store.readOnly().coordination().queue("q");
    QueueConsumer reader = view.consumer();

    assertThat(view.size()).isEqualTo(1);
    assertThat(reader.peek().orElseThrow().utf8()).isEqualTo("a");
    assertThatThrownBy(() -> view.add("b")).isInstanceOf(NotPermittedException.class);
    assertThatThrownBy(reader::poll).isInstanceOf(NotPermittedException.class);
    assertThatThrownBy(() -> reader.take(TIMEOUT)).isInstanceOf(NotPermittedException.class);
    assertThat(store.leases().list().leases()).isEmpty();
  }

  @Test
  void namespace_isIsolated() {
    SharedQueue part = store.namespace("/p/").coordination().queue("q");
    queue.add("whole");
    part.add("part");
    QueueConsumer ofPart = part.consumer();

    Claim claim = ofPart.poll().orElseThrow();
    assertThat(claim.utf8()).isEqualTo("part");
    assertThat(ofPart.poll()).isEmpty();
    assertThat(
            store
                .namespace("/p/")
                .txn()
                .when(claim.guard())
                .then(claim.completion().toArray(Op[]::new))
                .commit()
                .succeeded())
        .isTrue();
    assertThat(part.size()).isZero();
    assertThat(queue.size()).isEqualTo(1);
  }
}
