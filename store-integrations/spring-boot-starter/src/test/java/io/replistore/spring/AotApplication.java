package io.replistore.spring;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.AotDetector;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplicationAotProcessor;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.aot.AbstractAotProcessor.Settings;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.PropertySource;

/** The application of {@link SpringAotTest}. Spring AOT needs a top-level class. */
@Configuration(proxyBeanMethods = false)
@ImportAutoConfiguration({
  ReplistoreAutoConfiguration.class,
  ReplistoreJacksonAutoConfiguration.class,
  ReplistoreActuatorAutoConfiguration.class
})
public class AotApplication {
  private static final Set<String> READ = ConcurrentHashMap.newKeySet();

  @Bean
  ReplicatedStore store() {
    return InMemoryStore.create();
  }

  public static void main(String[] arguments) {
    start(arguments).close();
  }

  /** Returns the names of the properties that the build has read. */
  static List<String> process(Path sources, Path classes) {
    Settings settings =
        Settings.builder()
            .sourceOutput(sources)
            .resourceOutput(classes)
            .classOutput(classes)
            .groupId("shop")
            .artifactId("shop")
            .build();
    String[] arguments = {"--replistore.mode=memory", "--replistore.gateway.enabled=true"};
    new SpringApplicationAotProcessor(AotApplication.class, settings, arguments).process();
    return List.copyOf(READ);
  }

  static List<String> beansWithAot(String argument) {
    SpringProperties.setFlag(AotDetector.AOT_ENABLED);
    return beans(argument);
  }

  static List<String> beans(String argument) {
    try (ConfigurableApplicationContext context = start(argument)) {
      return Stream.of(context.getBeanDefinitionNames())
          .filter(name -> name.startsWith("replistore"))
          .toList();
    }
  }

  private static ConfigurableApplicationContext start(String... arguments) {
    PropertySource<Object> recorder =
        new PropertySource<>("recorder") {
          @Override
          public @Nullable Object getProperty(String property) {
            READ.add(property);
            return null;
          }
        };
    return new SpringApplicationBuilder(AotApplication.class)
        .main(AotApplication.class)
        .web(WebApplicationType.NONE)
        .bannerMode(Banner.Mode.OFF)
        .registerShutdownHook(false)
        .properties(
            "management.endpoints.web.exposure.include=replistore",
            "replistore.registration.address=127.0.0.1:8080")
        .initializers(context -> context.getEnvironment().getPropertySources().addFirst(recorder))
        .run(arguments);
  }
}
