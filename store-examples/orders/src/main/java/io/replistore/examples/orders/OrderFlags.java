package io.replistore.examples.orders;

import java.time.Duration;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** Configuration that can be changed at runtime, under {@code /flags/}. */
interface OrderFlags {
  /** Larger payments are declined. */
  long amountMax();

  /** How long a repeated request is recognized. */
  Duration idempotencyTtl();

  /** The flags as they are in the store. */
  record Stored(@DefaultValue("1000") long amountMax, @DefaultValue("5m") Duration idempotencyTtl)
      implements OrderFlags {
    public Stored {
      if (idempotencyTtl.toSeconds() < 1) {
        throw new IllegalArgumentException("idempotency-ttl must be at least 1s");
      }
    }
  }
}
