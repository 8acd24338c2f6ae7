package io.replistore.examples.orders;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import io.replistore.api.Revision;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.stereotype.Component;

/**
 * Stands for the systems outside the store, by appending each message to the file {@code
 * orders.ledger}. No guard can fence these, so a crash can repeat a message. The receiver
 * recognizes that by its ID. A restore repeats the work since its backup with new IDs, so a real
 * receiver also checks the order or the period.
 */
@Component
class Partners {
  private final Path ledger;
  private final String outageFile;

  Partners(
      @Value("${orders.ledger:ledger.txt}") String ledger,
      @Value("${orders.outage-file:}") String outageFile) {
    this.ledger = Path.of(ledger);
    this.outageFile = outageFile;
  }

  /** Hangs for an amount of 0, so that you can practice freeing a lock. */
  void reserveStock(Order order) throws InterruptedException {
    if (order.amount() == 0) {
      Thread.sleep(Duration.ofHours(1).toMillis());
    }
  }

  /** Fails while the file {@code orders.outage-file} exists, to simulate a broken instance. */
  void charge(Order order) {
    if (!outageFile.isEmpty() && Files.exists(Path.of(outageFile))) {
      throw new IllegalStateException("cannot reach the payment provider for order " + order.id());
    }
  }

  void ship(String order, Revision messageId) {
    append("shipped " + order, messageId);
  }

  void settle(Instant period, Revision messageId) {
    append("settled " + period, messageId);
  }

  private void append(String message, Revision id) {
    try {
      Files.writeString(
          ledger, Instant.now() + " " + message + " " + id.value() + "\n", CREATE, APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
