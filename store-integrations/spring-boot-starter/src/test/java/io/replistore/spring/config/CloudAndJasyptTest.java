package io.replistore.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.ulisesbocchio.jasyptspringboot.annotation.EnableEncryptableProperties;
import com.ulisesbocchio.jasyptspringboot.crypto.StringEncryptor;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.coordination.QueueWorker;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.spring.LiveConfigurations;
import io.replistore.spring.OnLeader;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.config.ScheduledTaskHolder;

class CloudAndJasyptTest extends StoredPropertiesFixture {
  @ConfigurationProperties("flags")
  public static class Flags {
    private boolean beta;

    public boolean isBeta() {
      return beta;
    }

    public void setBeta(boolean beta) {
      this.beta = beta;
    }
  }

  @ConfigurationProperties("db")
  record Db(String password, int pin) {}

  @RefreshScope
  public static class Job {
    private final Cloud application;
    private final String title;

    Job(Cloud application, Environment environment) {
      this.application = application;
      this.title = environment.getProperty("job.title", "none");
      application.created.incrementAndGet();
    }

    @Scheduled(fixedDelayString = "${job.delay:10ms}")
    public void run() {
      application.lastRun = title;
    }
  }

  @RefreshScope
  public static class Client {
    Client(Cloud application) {
      application.created.incrementAndGet();
    }
  }

  @EnableScheduling
  @EnableConfigurationProperties({Flags.class, Db.class})
  @ImportAutoConfiguration({
    RefreshAutoConfiguration.class,
    ConfigurationPropertiesRebinderAutoConfiguration.class
  })
  static class Cloud {
    final AtomicInteger created = new AtomicInteger();
    volatile String lastRun = "";
  }

  @EnableEncryptableProperties
  @EnableConfigurationProperties(Db.class)
  static class Jasypt {
    @Value("${db.password:}")
    String password;
  }

  private ConfigurableApplicationContext startCloud() {
    return application(store, Cloud.class, Job.class).run();
  }

  @Test
  void refreshedBeanWithoutJobs_isNotCreatedBeforeItsNextCall() {
    try (var context = application(store, Cloud.class, Client.class).run()) {
      put(context, "flags/beta", "true");
      assertThat(context.getBean(Cloud.class).created).hasValue(1);
    }
  }

  @Test
  void logLevel_refreshesNoBean() {
    try (var context = startCloud()) {
      put(context, "logging/level/com.example", "debug");
      context.getBean(Job.class).run();
      assertThat(context.getBean(Cloud.class).created).hasValue(1);
      assertThat(isInEffect()).isTrue();
    }
  }

  @Test
  void refreshedJob_continuesWithTheNewValues_orShowsInHealth() {
    try (var context = startCloud()) {
      put(context, "job/title", "sales");
      await().until(() -> context.getBean(Cloud.class).lastRun.equals("sales"));

      put(context, "job/delay", "5min");
      assertThat(health(context)).isEqualTo(stale("DEGRADED", "job.delay"));
      assertThat(isInEffect()).isFalse();

      put(context, "job/delay", "20ms");
      assertThat(health(context).details()).isEmpty();
      assertThat(isInEffect()).isTrue();
    }
  }

  @ConfigurationProperties("digest")
  public static class Digest {
    @Scheduled(fixedDelay = 86_400_000)
    @OnLeader("digest")
    public void send() {}
  }

  @Test
  void reboundPropertiesBean_keepsOneCopyOfItsJob() {
    try (var context = application(store, Cloud.class, Digest.class).run()) {
      put(context, "flags/beta", "true");

      assertThat(context.getBean(ScheduledTaskHolder.class).getScheduledTasks()).hasSize(1);
    }
  }

  static class Mail {
    @Bean
    @RefreshScope
    QueueWorker mails(Coordination shared, Environment environment) {
      int concurrency = environment.getProperty("mail.concurrency", Integer.class, 1);
      return shared.queue("mail").worker(claim -> {}, o -> o.concurrency(concurrency));
    }
  }

  @Test
  void refreshedWorker_continues_orShowsInHealth() {
    try (var context = application(store, Cloud.class, Mail.class).run()) {
      put(context, "mail/concurrency", "0");
      assertThat(health(context)).isEqualTo(stale("DEGRADED", "mail.concurrency"));

      put(context, "mail/concurrency", "2");
      assertThat(health(context).details()).isEmpty();
      SharedQueue queue = store.coordination().queue("mail");
      queue.add("a");
      await().until(() -> queue.size() == 0);
    }
  }

  static class FailingListener {
    @EventListener(RefreshScopeRefreshedEvent.class)
    void fail() {
      throw new IllegalStateException("no database");
    }
  }

  @Test
  void refreshedJob_continuesIfAListenerThrows() {
    try (var context = application(store, Cloud.class, Job.class, FailingListener.class).run()) {
      put(context, "job/title", "sales");

      await().until(() -> context.getBean(Cloud.class).lastRun.equals("sales"));
    }
  }

  @Test
  void change_isInEffectOnlyIfTheBeanHasIt() {
    try (var context = startCloud()) {
      Flags flags = context.getBean(Flags.class);
      put(context, "flags/beta", "true");
      assertThat(flags.isBeta()).isTrue();
      assertThat(isInEffect()).isTrue();

      store.kv().delete("/app/flags/beta");
      awaitApplied(context);
      assertThat(flags.isBeta()).isFalse();
      assertThat(isInEffect()).isTrue();

      put(context, "flags/beta", "false");
      assertThat(isInEffect()).isTrue();
      put(context, "db/pin", "1");
      assertThat(health(context)).isEqualTo(stale("UP", "db.pin"));
    }
  }

  @Test
  void encryptedValues_areDecryptedForChecksBeansAndLiveViews() {
    String key = "--jasypt.encryptor.password=test";
    try (var context = application(store, Jasypt.class).run(key)) {
      StringEncryptor encryptor = context.getBean(StringEncryptor.class);
      put(context, "db/password", "ENC(" + encryptor.encrypt("hunter2") + ")");
      put(context, "db/pin", "ENC(" + encryptor.encrypt("4711") + ")");
      assertThat(context.getEnvironment().getProperty("db.pin")).isEqualTo("4711");
    }
    try (var context = application(store, Jasypt.class).run(key);
        var view = context.getBean(LiveConfigurations.class).view("/app/db/", Db.class)) {
      assertThat(context.getBean(Jasypt.class).password).isEqualTo("hunter2");
      assertThat(context.getBean(Db.class))
          .isEqualTo(new Db("hunter2", 4711))
          .isEqualTo(view.value());

      put(context, "db/password", "ENC(foreign)");
      assertThat(status().rejection()).isEmpty();
      assertThat(view.value().password()).isEqualTo("ENC(foreign)");
    }
  }
}
