package io.replistore.examples.guide;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import org.junit.jupiter.api.Test;

class GreeterTest {
  @Test
  void remembersAVisitor() {
    try (ReplicatedStore store = InMemoryStore.create()) {
      assertEquals("Hello, Ann", Greeter.greet(store, "Ann"));
      assertEquals("Welcome back, Ann", Greeter.greet(store, "Ann"));
    }
  }
}
