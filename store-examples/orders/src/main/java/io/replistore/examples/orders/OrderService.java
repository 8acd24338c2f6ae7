package io.replistore.examples.orders;

import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.spring.LiveConfigurations;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.scheduling.annotation.EnableScheduling;

/** Accepts orders, charges them, and ships each one once. Every instance does all of that. */
@SpringBootApplication
@EnableScheduling
public class OrderService {
  /** Starts one instance. */
  public static void main(String[] args) {
    SpringApplication.run(OrderService.class, args);
  }

  @Bean
  OrderFlags flags(LiveConfigurations live) {
    return live.bean("/flags/", OrderFlags.class, OrderFlags.Stored.class);
  }

  @Bean
  SharedQueue unpaid(Coordination shared) {
    return shared.queue("payments", o -> o.sizeMax(10_000).deliveriesMax(3));
  }

  /** As a bean, the worker claims items only while the application runs. */
  @Bean
  QueueWorker paymentWorker(SharedQueue unpaid, Payments payments) {
    return unpaid.worker(payments::charge, o -> o.concurrency(4));
  }
}
