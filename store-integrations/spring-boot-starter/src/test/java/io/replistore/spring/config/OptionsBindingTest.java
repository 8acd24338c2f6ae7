package io.replistore.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.admin.PageOptions;
import io.replistore.api.backup.BackupOptions;
import io.replistore.api.config.ConfigOptions;
import io.replistore.api.coordination.ElectionOptions;
import io.replistore.api.coordination.JobOptions;
import io.replistore.api.coordination.PartitionOptions;
import io.replistore.api.coordination.QueueOptions;
import io.replistore.api.coordination.SequenceOptions;
import io.replistore.api.coordination.SessionOptions;
import io.replistore.api.coordination.WorkerOptions;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.api.kv.CompactOptions;
import io.replistore.api.kv.DeleteOptions;
import io.replistore.api.kv.PutOptions;
import io.replistore.api.kv.TxnOptions;
import io.replistore.api.registry.RegistrationOptions;
import io.replistore.api.stm.StmOptions;
import io.replistore.api.topic.TopicOptions;
import io.replistore.api.view.ViewOptions;
import io.replistore.gateway.GatewayAuth;
import io.replistore.gateway.GatewayLimits;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DataObjectPropertyName;
import org.springframework.context.ConfigurableApplicationContext;

/** An application keeps Replistore's options records in its own properties classes. */
class OptionsBindingTest extends StoredPropertiesFixture {
  private static final Duration TIMEOUT = Duration.ofSeconds(7);

  @ConfigurationProperties(prefix = "mail", ignoreUnknownFields = false)
  record Mail(WorkerOptions worker, List<QueueOptions> queues) {}

  @ConfigurationProperties("post")
  public static class Post {
    private WorkerOptions worker = WorkerOptions.DEFAULT.drainTimeout(TIMEOUT);

    public WorkerOptions getWorker() {
      return worker;
    }

    public void setWorker(WorkerOptions worker) {
      this.worker = worker;
    }
  }

  @EnableConfigurationProperties({Mail.class, Post.class})
  static class Application {}

  /** Without auto-configuration, as in a test slice. */
  private static ConfigurableApplicationContext start(String... arguments) {
    return new SpringApplicationBuilder(Application.class)
        .web(WebApplicationType.NONE)
        .registerShutdownHook(false)
        .properties("spring.main.banner-mode=off")
        .run(arguments);
  }

  /**
   * Spring Boot cannot convert a component of the others, such as a function or an optional
   * revision.
   */
  static Stream<Class<?>> records() {
    return Stream.of(
        PageOptions.class,
        BackupOptions.class,
        ConfigOptions.class,
        ElectionOptions.class,
        JobOptions.class,
        PartitionOptions.class,
        QueueOptions.class,
        SequenceOptions.class,
        SessionOptions.class,
        WorkerOptions.class,
        CompactOptions.class,
        DeleteOptions.class,
        PutOptions.class,
        TxnOptions.class,
        RegistrationOptions.class,
        StmOptions.class,
        TopicOptions.class,
        ViewOptions.class,
        GatewayAuth.class,
        GatewayLimits.class);
  }

  @ParameterizedTest
  @MethodSource("records")
  void everyOptionsRecord_isBound(Class<?> type) throws ReflectiveOperationException {
    Object defaults = type.getField("DEFAULT").get(null);
    try (var context = start(arguments("--options", defaults).toArray(String[]::new))) {
      BindHandler handler = BindHandler.DEFAULT;
      for (var advisor : context.getBeanProvider(ConfigurationPropertiesBindHandlerAdvisor.class)) {
        handler = advisor.apply(handler);
      }

      Object bound =
          Binder.get(context.getEnvironment()).bind("options", Bindable.of(type), handler).get();

      assertThat(bound).isInstanceOf(type).isNotSameAs(defaults);
    }
  }

  /** An argument for each component that can be written as text. */
  private static List<String> arguments(String name, Object value)
      throws ReflectiveOperationException {
    List<String> all = new ArrayList<>();
    if (value instanceof Record) {
      for (RecordComponent part : value.getClass().getRecordComponents()) {
        String below = name + "." + DataObjectPropertyName.toDashedForm(part.getName());
        if (List.of("timeout", "keepFor", "safetyMargin").contains(part.getName())) {
          all.add(below + "=7s");
        } else {
          all.addAll(arguments(below, part.getAccessor().invoke(value)));
        }
      }
    } else if (value != null && !(value instanceof Optional)) {
      all.add(name + "=" + value);
    }
    return all;
  }

  @Test
  void componentsWithoutAProperty_keepTheirValues() {
    try (var context =
        start(
            "--mail.worker.concurrency=8",
            "--mail.worker.itemTimeout=2h",
            "--mail.queues[0].size-max=5",
            "--mail.queues[1].deliveries-max=3",
            "--post.worker.concurrency=2")) {
      assertThat(context.getBean(Mail.class))
          .isEqualTo(
              new Mail(
                  WorkerOptions.DEFAULT.concurrency(8).itemTimeout(Duration.ofHours(2)),
                  List.of(QueueOptions.DEFAULT.sizeMax(5), QueueOptions.DEFAULT.deliveriesMax(3))));
      assertThat(context.getBean(Post.class).getWorker())
          .isEqualTo(WorkerOptions.DEFAULT.concurrency(2).drainTimeout(TIMEOUT));
    }
  }

  @Test
  void singleProperty_keepsTheDefaultsOfTheOtherComponents() {
    try (var context = start("--mail.worker.concurrency=4")) {
      assertThat(context.getBean(Mail.class).worker())
          .isEqualTo(WorkerOptions.DEFAULT.concurrency(4));
    }
  }

  @Test
  void invalidValue_failsTheStart() {
    assertThatThrownBy(() -> start("--post.worker.concurrency=0"))
        .hasRootCauseInstanceOf(InvalidArgumentException.class);
  }

  @Test
  void storedValues_areBoundAndChecked() {
    store.kv().put("/app/mail.worker.concurrency", "8");
    try (var context = application(store, Application.class).run()) {
      assertThat(context.getBean(Mail.class).worker().concurrency()).isEqualTo(8);
      assertThat(store.coordination().admin().settings("/app/"))
          .extracting(one -> one.name() + " " + one.state())
          .contains("mail.worker.concurrency IN_EFFECT");

      put(context, "mail.worker.concurrency", "0");
      assertThat(status().rejection()).isPresent();
    }
  }
}
