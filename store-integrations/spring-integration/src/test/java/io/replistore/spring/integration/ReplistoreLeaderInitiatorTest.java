package io.replistore.spring.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.SessionRecipes;
import io.replistore.core.InMemoryStore;
import io.replistore.spring.integration.ReplistoreLeaderInitiator.LeadershipContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.integration.leader.AbstractCandidate;
import org.springframework.integration.leader.Context;
import org.springframework.integration.leader.DefaultCandidate;
import org.springframework.integration.leader.event.OnGrantedEvent;
import org.springframework.integration.leader.event.OnRevokedEvent;

class ReplistoreLeaderInitiatorTest {
  @Test
  void leader_yields_nextOneIsGranted() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      List<Object> first = new CopyOnWriteArrayList<>();
      List<Object> second = new CopyOnWriteArrayList<>();
      ReplistoreLeaderInitiator a = start(store.coordination().openSession(), "a", first::add);
      await().until(() -> first.size() == 1);
      ReplistoreLeaderInitiator b = start(store.coordination().openSession(), "b", second::add);

      OnGrantedEvent granted = (OnGrantedEvent) first.get(0);
      assertThat(granted.getRole()).isEqualTo("billing");
      assertThat(granted.getContext().isLeader()).isTrue();
      assertThat(((LeadershipContext) granted.getContext()).leadership().token().value())
          .isPositive();
      granted.getContext().yield();

      await().until(() -> first.size() == 2 && second.size() == 1);
      assertThat(first.get(1)).isInstanceOf(OnRevokedEvent.class);
      b.stop();
      await().until(() -> first.size() == 3);
      a.stop();
      assertThat(a.isRunning()).isFalse();
    }
  }

  @Test
  void getContext_followsTheInstanceThroughItsLeaderships() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      ReplistoreLeaderInitiator a =
          new ReplistoreLeaderInitiator(store.coordination(), new DefaultCandidate("a", "billing"));
      Context context = a.getContext();
      context.yield();
      assertThat(context.isLeader()).isFalse();
      assertThat(context.getRole()).isEqualTo("billing");

      a.start();
      await().until(context::isLeader);
      ReplistoreLeaderInitiator b = start(store.coordination().openSession(), "b", event -> {});
      await()
          .until(() -> {
            context.yield(); // until b has joined, a is elected again
            return b.getContext().isLeader();
          });
      assertThat(context.isLeader()).isFalse();

      b.stop();
      assertThat(b.getContext().isLeader()).isFalse();
      await().until(context::isLeader);
      a.stop();
      assertThat(context.isLeader()).isFalse();
    }
  }

  @Test
  void stop_listenerIsSlow_returnsAfterItWasNotified() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      List<Object> events = new CopyOnWriteArrayList<>();
      CompletableFuture<Void> mayEnd = new CompletableFuture<>();
      ApplicationEventPublisher slow =
          event -> {
            events.add(event);
            if (event instanceof OnRevokedEvent) {
              mayEnd.join();
            }
          };
      ReplistoreLeaderInitiator initiator = start(store.coordination(), "a", slow);
      await().until(() -> events.size() == 1);

      AtomicBoolean stopped = new AtomicBoolean();
      initiator.stop(() -> stopped.set(true));
      await().until(() -> events.size() == 2);
      assertThat(stopped).isFalse();

      mayEnd.complete(null);
      await().untilTrue(stopped);
    }
  }

  @Test
  void stop_calledByListener_doesNotWaitForItself() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      List<Object> events = new CopyOnWriteArrayList<>();
      ApplicationEventPublisher stopping =
          event -> {
            ((ReplistoreLeaderInitiator) ((ApplicationEvent) event).getSource()).stop();
            events.add(event);
          };
      start(store.coordination(), "a", stopping);

      await().until(() -> events.size() == 2);
      assertThat(events.get(1)).isInstanceOf(OnRevokedEvent.class);
    }
  }

  @Test
  void candidateAndListenersThrow_allOfThemAreNotified() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      List<String> reported = new CopyOnWriteArrayList<>();
      ReplistoreLeaderInitiator initiator =
          new ReplistoreLeaderInitiator(store.coordination(), new ThrowingCandidate(reported));
      initiator.setApplicationEventPublisher(
          event -> notifyAndThrow(reported, event.getClass().getSimpleName()));
      initiator.start();
      await().until(() -> reported.size() >= 4);

      initiator.stop();

      assertThat(reported).startsWith("OnGrantedEvent", "granted", "revoked", "OnRevokedEvent");
    }
  }

  private static void notifyAndThrow(List<String> reported, String what) {
    reported.add(what);
    throw new IllegalStateException("as if");
  }

  private static final class ThrowingCandidate extends AbstractCandidate {
    private final List<String> reported;

    ThrowingCandidate(List<String> reported) {
      super("a", "billing");
      this.reported = reported;
    }

    @Override
    public void onGranted(Context context) {
      notifyAndThrow(reported, "granted");
    }

    @Override
    public void onRevoked(Context context) {
      notifyAndThrow(reported, "revoked");
    }
  }

  private static ReplistoreLeaderInitiator start(
      SessionRecipes recipes, String id, ApplicationEventPublisher publisher) {
    ReplistoreLeaderInitiator initiator =
        new ReplistoreLeaderInitiator(recipes, new DefaultCandidate(id, "billing"));
    initiator.setApplicationEventPublisher(publisher);
    initiator.start();
    return initiator;
  }
}
