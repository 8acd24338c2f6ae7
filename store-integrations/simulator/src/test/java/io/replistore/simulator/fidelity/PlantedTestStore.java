package io.replistore.simulator.fidelity;

import io.replistore.core.testing.TestStore;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Loads the package of {@link TestStore} again, and prefers the classes in a directory. */
final class PlantedTestStore extends URLClassLoader {
  private static final String DEPLOYMENT = TestStoreDeployment.class.getName();

  PlantedTestStore(Path classes) throws MalformedURLException {
    super(
        new URL[] {
          classes.toUri().toURL(), homeOf(TestStore.class), homeOf(TestStoreDeployment.class)
        },
        TestStore.class.getClassLoader());
  }

  private static URL homeOf(Class<?> type) {
    return type.getProtectionDomain().getCodeSource().getLocation();
  }

  List<String> transcript(List<Step> script) throws Exception {
    Object opened = loadClass(DEPLOYMENT).getConstructor(Duration.class).newInstance(Script.TTL);
    try (var _ = (AutoCloseable) opened) {
      return Transcript.of(script, (Deployment) opened);
    }
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (!name.startsWith(TestStore.class.getPackageName()) && !name.equals(DEPLOYMENT)) {
      return super.loadClass(name, resolve);
    }
    synchronized (getClassLoadingLock(name)) {
      Class<?> loaded = findLoadedClass(name);
      return loaded != null ? loaded : findClass(name);
    }
  }
}
