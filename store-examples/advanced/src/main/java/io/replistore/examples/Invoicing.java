package io.replistore.examples;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.Session;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.GetResult;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.Txn;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/** Sends numbered invoices from every instance of a service. No number may be used twice. */
public final class Invoicing implements AutoCloseable {
  private static final String LAST = "/invoices/last";

  private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();
  private final ReplicatedStore store;
  private final LongConsumer mailer;

  /** {@code mailer} sends the invoice with the given number. */
  public Invoicing(ReplicatedStore store, LongConsumer mailer) {
    this.store = store;
    this.mailer = mailer;
  }

  /** Sends invoices in the background until {@link #close}. */
  public void start() {
    var _ = executor.scheduleWithFixedDelay(this::sendNext, 0, 1, TimeUnit.SECONDS);
  }

  private void sendNext() {
    try (Session session = store.coordination().openSession(o -> o.ttl(Duration.ofSeconds(3)));
        HeldLock held = session.lock("invoices").lock(Duration.ofSeconds(10))) {
      GetResult last = store.kv().get(LAST);
      long number = last.exists() ? Long.parseLong(last.utf8()) + 1 : 1;
      Thread.sleep(1_000); // Renders the invoice.
      Txn txn = store.txn();
      txn = txn.when(held.guard()); // Delete this line to see a simulation fail.
      if (txn.then(Op.put(LAST, Long.toString(number))).commit().succeeded()) {
        mailer.accept(number);
      }
    } catch (StoreException e) {
      System.out.println("no invoice was sent: " + e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}
