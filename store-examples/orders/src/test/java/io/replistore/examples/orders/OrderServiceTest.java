package io.replistore.examples.orders;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.admin.Admin;
import io.replistore.api.admin.DeadItem;
import io.replistore.api.admin.QueueKind;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpStatus;

/** The service in this process, with its store in memory. */
class OrderServiceTest {
  @Test
  void declinedOrder_isShippedOnce_afterTheFlagIsCorrectedAndItIsRedriven(@TempDir Path directory)
      throws Exception {
    Path ledger = Files.createFile(directory.resolve("ledger"));
    try (ConfigurableApplicationContext context =
        SpringApplication.run(
            OrderService.class,
            "--replistore.mode=memory",
            "--spring.main.web-application-type=none",
            "--spring.main.banner-mode=off",
            "--logging.level.root=error",
            "--orders.settlement.cron=* * * * * *",
            "--orders.ledger=" + ledger)) {
      OrderController orders = context.getBean(OrderController.class);
      ReplicatedStore store = context.getBean(ReplicatedStore.class);
      Admin admin = store.coordination().admin();

      assertThat(orders.place("large", 2_000).getStatusCode()).isEqualTo(HttpStatus.CREATED);
      assertThat(orders.place("large", 2_000).getStatusCode()).isEqualTo(HttpStatus.OK);
      List<DeadItem> dead =
          await()
              .until(
                  () -> admin.deadLetters(QueueKind.FIFO, "payments", o -> o).items(),
                  items -> !items.isEmpty());
      store.kv().put("/flags/amount-max", "5000\n");
      await().until(() -> context.getBean(OrderFlags.class).amountMax() == 5_000);
      admin.redrive(QueueKind.FIFO, "payments", List.of(dead.get(0).id()));

      await().untilAsserted(() -> assertThat(ledger).content().contains("shipped", "settled"));
    }
    assertThat(ledger).content().containsOnlyOnce("shipped large");
  }
}
