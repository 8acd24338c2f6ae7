package io.replistore.examples.orders;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.HeldLock;
import io.replistore.api.coordination.QueueAddition;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.IndeterminateException;
import io.replistore.api.error.StoreException;
import io.replistore.api.error.UnavailableException;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnResult;
import java.time.Duration;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestParam;
import org.springframework.web.bind.annotation.RestController;

/** Accepts each order once, however often the caller repeats it. */
@RestController
class OrderController {
  private static final Duration LOCK_TIMEOUT = Duration.ofSeconds(5);

  private final ReplicatedStore store;
  private final SharedQueue unpaid;
  private final OrderFlags flags;
  private final Partners partners;

  OrderController(ReplicatedStore store, SharedQueue unpaid, OrderFlags flags, Partners partners) {
    this.store = store;
    this.unpaid = unpaid;
    this.flags = flags;
    this.partners = partners;
  }

  /** Responds with 201 for a new order, and with 200 for a repeated one. */
  @PutMapping("/orders/{id:[\\w-]{1,64}}")
  ResponseEntity<Void> place(@PathVariable String id, @RequestParam long amount)
      throws InterruptedException {
    if (amount < 0) {
      return ResponseEntity.badRequest().build();
    }
    Order order = new Order(id, amount);
    try (HeldLock held = store.coordination().lock("order/" + id).lock(LOCK_TIMEOUT)) {
      partners.reserveStock(order);
      return ResponseEntity.status(accept(order, held)).build();
    }
  }

  private HttpStatus accept(Order order, HeldLock held) {
    String idempotencyKey = "/requests/" + order.id();
    do {
      QueueAddition payment = unpaid.addition(order.encode());
      TxnResult result =
          store
              .txn()
              .when(held.guard(), Compare.notExists(idempotencyKey))
              .when(payment.guard())
              .then(Op.put(idempotencyKey, "", o -> o.ttl(flags.idempotencyTtl())))
              .then(payment.operations())
              .orElse(Op.get(idempotencyKey))
              .commit();
      if (result.succeeded()) {
        return HttpStatus.CREATED;
      }
      if (result.range(0).count() > 0) {
        return HttpStatus.OK;
      }
    } while (held.isHeld()); // Then the queue's guard has failed; a full queue throws.
    return HttpStatus.SERVICE_UNAVAILABLE;
  }

  /** The request is safe to repeat even if it was applied. */
  @ExceptionHandler({UnavailableException.class, IndeterminateException.class})
  ResponseEntity<String> unavailable(StoreException e) {
    return ResponseEntity.status(HttpStatus.SERVICE_UNAVAILABLE)
        .contentType(MediaType.TEXT_PLAIN)
        .body(e.getMessage());
  }
}
