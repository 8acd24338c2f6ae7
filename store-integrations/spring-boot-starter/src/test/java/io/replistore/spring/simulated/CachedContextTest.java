package io.replistore.spring.simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.simulator.Simulated;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Tag;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;

/** Spring caches the context of a test, but the context's threads end with each seed. */
@Tag("heavy")
@SpringBootTest(
    classes = {BillingApplication.class, CachedContextTest.Mailer.class},
    properties = {"replistore.mode=memory", "spring.main.web-application-type=none"})
class CachedContextTest {
  static class Mailer implements LongConsumer {
    final List<Long> sent = new CopyOnWriteArrayList<>();

    @Override
    public void accept(long number) {
      sent.add(number);
    }
  }

  @Autowired private Mailer mailer;

  @Simulated(seeds = 2)
  void eachSeed_getsANewContextWhoseJobsRun() {
    int before = mailer.sent.size();

    await().until(() -> mailer.sent.size() >= before + 2);

    assertThat(before).isLessThan(2);
    assertThat(mailer.sent).startsWith(1L, 2L);
  }
}
