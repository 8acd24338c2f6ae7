package io.replistore.examples;

import io.replistore.api.KeyRange;
import io.replistore.api.ReplicatedStore;
import io.replistore.api.error.NotPermittedException;
import io.replistore.core.InMemoryStore;
import io.replistore.core.time.ManualTicker;

/** Gives each part of an application its own namespace of one store. */
public final class NamespaceExample {
  private NamespaceExample() {}

  /** Prints what two teams see of a shared store, and a write that is rejected. */
  public static void main(String[] args) {
    try (ReplicatedStore store = InMemoryStore.create(o -> o.ticker(new ManualTicker()))) {
      ReplicatedStore teamA = store.namespace("/team-a/");
      ReplicatedStore teamB = store.namespace("/team-b/");
      teamA.kv().put("rate", "100");
      teamB.kv().put("rate", "7");
      System.out.println("team a: " + entries(teamA) + ", team b: " + entries(teamB));
      System.out.println("all: " + entries(store));

      teamB.kv().delete(KeyRange.all()); // only the keys of this namespace
      System.out.println("all: " + entries(store));

      ReplicatedStore report = teamA.readOnly();
      System.out.println("report: " + report.kv().get("rate").utf8());
      try {
        report.kv().put("rate", "0");
      } catch (NotPermittedException e) {
        System.out.println(e.getMessage());
      }
    }
  }

  private static String entries(ReplicatedStore store) {
    return store.kv().range(KeyRange.all()).keyValues().stream()
        .map(entry -> entry.keyUtf8() + "=" + entry.valueUtf8())
        .toList()
        .toString();
  }
}
