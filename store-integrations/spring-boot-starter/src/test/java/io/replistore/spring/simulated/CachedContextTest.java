package io.replistore.spring.simulated;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.NeedsProcesses;
import io.replistore.simulator.Simulated;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.LongConsumer;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.TestContextManager;

/** Spring caches the context of a test, but the context's threads end with each seed. */
@NeedsProcesses
class CachedContextTest {
  static class Mailer implements LongConsumer {
    final List<Long> sent = new CopyOnWriteArrayList<>();

    @Override
    public void accept(long number) {
      sent.add(number);
    }
  }

  @SpringBootTest(
      classes = {BillingApplication.class, Mailer.class},
      properties = {"replistore.mode=memory", "spring.main.web-application-type=none"})
  static class Sample {
    @Autowired Mailer mailer;
  }

  @Simulated(seeds = 2)
  void eachSeed_getsANewContextWhoseJobsRun() throws Exception {
    // What SpringExtension does, which in Spring 7 needs JUnit 6.
    Sample sample = new Sample();
    new TestContextManager(Sample.class).prepareTestInstance(sample);
    Mailer mailer = sample.mailer;
    assertThat(mailer.sent).hasSizeLessThan(2);

    await().until(() -> mailer.sent.size() >= 2);

    assertThat(mailer.sent).startsWith(1L, 2L);
  }
}
