package io.replistore.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Runs an application as an application server does: in its own loader, on a thread that stays. */
public final class Redeployment {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private Redeployment() {}

  /** The class of {@code argument} must be one of the JDK's, which both loaders share. */
  public static <T> void assertLoaderIsCollected(
      Class<? extends Consumer<T>> application, T argument) throws Exception {
    assertLoaderIsCollected(application, argument, () -> {});
  }

  /** The same, once the server has run {@code next}. */
  public static <T> void assertLoaderIsCollected(
      Class<? extends Consumer<T>> application, T argument, Runnable next) throws Exception {
    WeakReference<ClassLoader> stopped = runInLoaderOfItsOwn(application, argument);

    next.run();
    runInLoaderOfItsOwn(Neighbour.class, "");
    await()
        .atMost(TIMEOUT)
        .until(() -> {
          System.gc();
          return stopped.get() == null;
        });
  }

  @SuppressWarnings("unchecked")
  private static <T> WeakReference<ClassLoader> runInLoaderOfItsOwn(
      Class<? extends Consumer<T>> type, T argument) throws Exception {
    Thread thread = Thread.currentThread();
    ClassLoader ofTheServer = thread.getContextClassLoader();
    try (URLClassLoader loader =
        new URLClassLoader(classPath(), ClassLoader.getPlatformClassLoader())) {
      thread.setContextClassLoader(loader); // as application servers do
      Object application = loader.loadClass(type.getName()).getConstructor().newInstance();
      ((Consumer<T>) application).accept(argument);
      return new WeakReference<>(loader);
    } finally {
      thread.setContextClassLoader(ofTheServer);
    }
  }

  private static URL[] classPath() throws IOException {
    List<URL> urls = new ArrayList<>();
    for (String path : System.getProperty("java.class.path").split(File.pathSeparator)) {
      urls.add(Path.of(path).toUri().toURL());
    }
    return urls.toArray(URL[]::new);
  }

  /**
   * Compares and hashes records. For each of the two, the JDK retains a component type of the last
   * record class until another class takes its place or until memory is low.
   */
  public static final class Neighbour implements Consumer<String> {
    private record Compared(Neighbour component) {}

    @Override
    public void accept(String unused) {
      assertThat(new Compared(this)).isEqualTo(new Compared(this));
      assertThat(new Compared(this)).hasSameHashCodeAs(new Compared(this));
    }
  }
}
