package io.replistore.simulator.campaign.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.codec.Codec;
import io.replistore.api.topic.Message;
import io.replistore.api.topic.Topic;
import io.replistore.api.topic.TopicBatch;
import io.replistore.api.topic.TopicGap;
import io.replistore.api.topic.TopicListener;
import io.replistore.api.topic.TopicStart;
import io.replistore.core.internal.common.value.Outcome;
import io.replistore.simulator.SimulatedCluster;
import io.replistore.simulator.SimulatedProcess;
import io.replistore.simulator.Simulation;
import io.replistore.simulator.campaign.Tuning;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Every subscriber receives every message once and in order, unless it is notified of a gap. */
final class TopicWorkload extends RecipeWorkload {
  private final int messagesMax;
  private final List<Outcome> outcomes = new ArrayList<>();

  /** By revision: what was acknowledged to a publisher or delivered to any subscriber. */
  private final NavigableMap<Revision, List<Long>> published = new TreeMap<>();

  private final List<Subscriber> subscribers = new ArrayList<>();
  private final Map<ReplicatedStore, Subscriber> latest = new IdentityHashMap<>();

  TopicWorkload(Simulation simulation, Tuning tuning) {
    super(simulation);
    // The messages of a long incident would fill a tiny quota.
    messagesMax = oneIn(2) || tuning.hasTinyQuota() ? 3 : 10_000;
  }

  private final class Subscriber implements TopicListener<Long> {
    final Revision first;
    final Set<Revision> received = new HashSet<>();
    final List<TopicGap> gaps = new ArrayList<>();
    final ReplicatedStore store;
    final long earlierRepairs;
    Revision next;
    boolean hasThrown;

    Subscriber(ReplicatedStore store, Revision first) {
      this.store = store;
      earlierRepairs = repairsOf(store);
      this.first = first;
      next = first;
    }

    @Override
    public void onMessages(TopicBatch<Long> batch) {
      try {
        defect.accept(store);
      } catch (IllegalStateException endsSubscription) {
        hasThrown = true;
        throw endsSubscription;
      }
      Map<Revision, List<Long>> commits = new LinkedHashMap<>();
      for (Message<Long> message : batch.messages()) {
        commits.computeIfAbsent(message.revision(), r -> new ArrayList<>()).add(message.value());
      }
      commits.forEach((revision, values) -> {
        check(!revision.isBefore(next), "received " + revision + " when at " + next);
        record(revision, values);
        received.add(revision);
        next = revision.next();
      });
      next = batch.resumeFrom();
    }

    @Override
    public void onGap(TopicGap gap) {
      if (received.isEmpty() && repairsOf(store) > earlierRepairs && gap.through().isBefore(next)) {
        return; // It had no message by which to find its position again. This excuses no loss.
      }
      check(messagesMax < outcomes.size(), gap + " although no message was removed");
      gaps.add(gap);
      next = gap.through().next();
    }

    boolean accountsFor(Revision revision) {
      return received.contains(revision)
          || gaps.stream()
              .anyMatch(gap -> !revision.isBefore(gap.from()) && !revision.isAfter(gap.through()));
    }
  }

  @Override
  public boolean hasCriticalSteps() {
    return true;
  }

  @Override
  void start(ReplicatedStore store) {
    Topic<Long> topic =
        store.coordination().topic("events", Codec.int64(), o -> o.messagesMax(messagesMax));
    subscribe(store, topic, Revision.of(1));
    repeat(
        1_200,
        () -> {
          Subscriber own = latest.get(store);
          if (own.hasThrown) {
            subscribe(store, topic, own.next);
          }
          criticalStep(store);
          publish(topic);
        });
    repeat(
        10_000,
        () -> {
          Subscriber any = subscribers.get(random.nextInt(subscribers.size()));
          subscribe(store, topic, oneIn(2) ? any.first : any.next);
        });
  }

  private void subscribe(ReplicatedStore store, Topic<Long> topic, Revision first) {
    Subscriber subscriber = new Subscriber(store, first);
    own(store, topic.subscribe(TopicStart.from(first), subscriber));
    subscribers.add(subscriber);
    latest.put(store, subscriber);
  }

  private void publish(Topic<Long> topic) {
    List<Long> messages = new ArrayList<>();
    do {
      messages.add((long) outcomes.size());
      outcomes.add(Outcome.UNKNOWN);
    } while (oneIn(3));
    Outcome outcome = attempt(() -> record(topic.publishAll(messages), messages));
    messages.forEach(message -> outcomes.set(message.intValue(), outcome));
  }

  private void record(Revision revision, List<Long> messages) {
    List<Long> known = published.computeIfAbsent(revision, r -> messages);
    check(known.equals(messages), "revision " + revision + " is " + known + " and " + messages);
  }

  @Override
  public void verify(SimulatedCluster cluster) {
    int before = published.size();
    eventually("a message is published", () -> published.size() > before);
    for (SimulatedProcess member : instances()) {
      eventually(member + " has subscribed again", () -> !ownOf(member, latest).hasThrown);
    }
    stop();
    for (SimulatedProcess member : instances()) {
      eventually(
          "the subscriber of " + member + " has caught up",
          () -> ownOf(member, latest).next.isAfter(published.lastKey()));
    }
    assertThat(published.values().stream().flatMap(List::stream))
        .doesNotHaveDuplicates()
        .noneMatch(message -> outcomes.get(message.intValue()) == Outcome.REJECTED);
    for (Subscriber subscriber : subscribers) {
      assertThat(published.subMap(subscriber.first, subscriber.next).keySet())
          .allMatch(subscriber::accountsFor, "received, or in a gap of " + subscriber.gaps);
    }
  }
}
