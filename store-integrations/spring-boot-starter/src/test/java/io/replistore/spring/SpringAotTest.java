package io.replistore.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.error.InvalidConfigException;
import io.replistore.core.NeedsSockets;
import io.replistore.spring.internal.properties.SwitchedBeans;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.core.SpringProperties;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.test.util.ReflectionTestUtils;

/** An application that Spring AOT has processed gets its properties when it starts. */
@NeedsSockets
class SpringAotTest {
  @TempDir static Path folder;

  private static List<String> readInTheBuild;

  /** Has all classes, because the generated ones use package-private members. */
  private static URLClassLoader built;

  @BeforeAll
  static void build() throws IOException, ClassNotFoundException {
    Path sources = folder.resolve("sources");
    Path classes = Files.createDirectory(folder.resolve("classes"));
    String path = classes + File.pathSeparator + System.getProperty("java.class.path");
    List<URL> urls = new ArrayList<>();
    for (String entry : path.split(File.pathSeparator, -1)) {
      // With a validator, Spring AOT would need an expression language too.
      if (!entry.contains("hibernate-validator")) {
        urls.add(Path.of(entry).toUri().toURL());
      }
    }
    built = new URLClassLoader(urls.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());

    readInTheBuild = callBuilt("process", sources, classes);
    try (Stream<Path> files = Files.walk(sources)) {
      String[] options =
          Stream.concat(
                  Stream.of("-proc:none", "-nowarn", "-d", classes.toString(), "-cp", path),
                  files.filter(Files::isRegularFile).map(Path::toString))
              .toArray(String[]::new);
      assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, options)).isZero();
    }
  }

  private static List<String> callBuilt(String method, Object... arguments)
      throws ClassNotFoundException {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(built);
    try {
      return ReflectionTestUtils.invokeMethod(
          built.loadClass(AotApplication.class.getName()), method, arguments);
    } finally {
      thread.setContextClassLoader(before);
    }
  }

  @AfterAll
  static void close() throws IOException {
    built.close();
  }

  /** A property that fails this test is frozen: make it a {@code Switch}, or read it in a bean. */
  @Test
  void build_dependsOnNoFurtherProperty() {
    assertThat(readInTheBuild)
        .filteredOn(name -> name.contains("replistore"))
        .containsExactlyInAnyOrder(
            "replistore.enabled",
            // A post-processor, which each start creates again.
            "replistore.worker-start",
            // Spring Boot's own condition for each endpoint.
            "management.endpoint.replistore.access",
            "management.endpoint.replistore.enabled");
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          replistore.gateway.enabled=false,                   replistoreGateway,              false
          replistore.gateway.listen=127.0.0.1:0,              replistoreGateway,              true
          replistore.config.prefix=/config/,                  replistorePropertySource,       true
          replistore.registration.service=shop,               replistoreRegistration,         true
          replistore.mode=client,                             replistoreClientEndpoint,       true
          replistore.enabled=false,                           replistoreElections,            false
          management.health.replistore.enabled=false,         replistoreHealthIndicator,      false
          management.endpoint.replistore.access=unrestricted, replistoreMembershipOperations, true
          """)
  void property_atTheStart_hasTheSameEffectAsWithoutAot(
      String property, String bean, boolean isPresent) throws ClassNotFoundException {
    List<String> expected = AotApplication.beans("--" + property);
    assertThat(expected.contains(bean)).isEqualTo(isPresent);
    assertThat(callBuilt("beansWithAot", "--" + property))
        .containsExactlyInAnyOrderElementsOf(expected);
  }

  @Test
  void store_disabledInTheBuild_mustStayDisabled() {
    MockEnvironment environment = new MockEnvironment();
    SwitchedBeans switches = new SwitchedBeans(environment);
    DefaultListableBeanFactory withoutStore = new DefaultListableBeanFactory();
    SpringProperties.setFlag(AotDetector.AOT_ENABLED);
    try {
      assertThatThrownBy(() -> switches.postProcessBeanDefinitionRegistry(withoutStore))
          .isInstanceOf(InvalidConfigException.class)
          .hasMessageContainingAll("replistore.enabled", "AOT");

      environment.setProperty("replistore.enabled", "false");
      switches.postProcessBeanDefinitionRegistry(withoutStore);
    } finally {
      SpringProperties.setProperty(AotDetector.AOT_ENABLED, null);
    }
  }
}
