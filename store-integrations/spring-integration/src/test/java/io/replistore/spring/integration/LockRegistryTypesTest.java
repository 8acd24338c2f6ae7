package io.replistore.spring.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.InMemoryStore;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.integration.support.locks.LockRegistry;

/** Compiles and runs an application with the Spring Integration version on the class path. */
class LockRegistryTypesTest {
  private static final String APPLICATION =
      """
      import io.replistore.spring.integration.ReplistoreLockRegistry;
      import java.time.Duration;
      import java.util.concurrent.locks.Lock;
      import org.springframework.integration.support.locks.LockRegistry;

      public class Application extends java.util.ArrayList<String> {
        public Application(ReplistoreLockRegistry own, %s injected) throws Exception {
          Duration timeout = Duration.ofMinutes(1);
          add(own.executeLocked("k", () -> "a"));
          add(own.executeLocked("k", timeout, () -> "b"));
          own.executeLocked("k", () -> { add("c"); });
          own.executeLocked("k", timeout, () -> { add("d"); });
          add(injected.executeLocked("k", () -> "e"));
          %s assigned = own;
          add(assigned.executeLocked("k", () -> "f"));
        }
      }
      """;

  @Test
  void executeLocked_compilesWithoutWarnings_andRuns(@TempDir Path directory) throws Exception {
    Path source = directory.resolve("Application.java");
    Files.writeString(
        source,
        LockRegistry.class.getTypeParameters().length == 0
            ? APPLICATION.formatted("LockRegistry", "LockRegistry")
            : APPLICATION.formatted("LockRegistry<Lock>", "LockRegistry<?>"));
    String[] arguments = {
      "-proc:none",
      "-Xlint:unchecked,rawtypes",
      "-Werror",
      "-cp",
      System.getProperty("java.class.path"),
      source.toString()
    };
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();

    try (ReplicatedStore store = InMemoryStore.create();
        var loader = new URLClassLoader(new URL[] {directory.toUri().toURL()});
        var context = new AnnotationConfigApplicationContext()) {
      context.registerBean(ReplistoreLockRegistry.class, store.coordination());
      context.register(loader.loadClass("Application"));
      context.refresh();

      assertThat(context.getBean("application")).hasToString("[a, b, c, d, e, f]");
    }
  }
}
