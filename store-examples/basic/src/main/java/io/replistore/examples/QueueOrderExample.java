package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.Claim;
import io.replistore.api.coordination.ItemQueue;
import io.replistore.api.coordination.QueueConsumer;
import io.replistore.api.coordination.SharedDelayQueue;
import io.replistore.api.coordination.SharedPriorityQueue;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A priority queue and a delay queue. */
public final class QueueOrderExample {
  private QueueOrderExample() {}

  /** Prints the order in which items become available. */
  public static void main(String[] args) {
    ManualTicker clock = new ManualTicker();
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(clock))) {
      SharedPriorityQueue jobs = store.coordination().priorityQueue("jobs");
      jobs.add("clean up", 9);
      jobs.add("call back", 1);
      System.out.println("by priority: " + takeAll(jobs));

      SharedDelayQueue reminders = store.coordination().delayQueue("reminders");
      reminders.add("second reminder", Duration.ofDays(14));
      reminders.add("first reminder", Duration.ofDays(7));
      System.out.println("today: " + takeAll(reminders));
      clock.advance(Duration.ofDays(8));
      System.out.println("in a week: " + takeAll(reminders));
    }
  }

  private static List<String> takeAll(ItemQueue queue) {
    List<String> taken = new ArrayList<>();
    try (QueueConsumer consumer = queue.consumer()) {
      for (Optional<Claim> next = consumer.poll(); next.isPresent(); next = consumer.poll()) {
        taken.add(next.get().utf8());
        next.get().complete();
      }
    }
    return taken;
  }
}
