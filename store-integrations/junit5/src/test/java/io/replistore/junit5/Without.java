package io.replistore.junit5;

/**
 * Hides an optional module and the extension's classes, so that a child loader defines the latter
 * without that module.
 */
final class Without extends ClassLoader {
  private final String packagePrefix;

  Without(String packagePrefix) {
    super(Without.class.getClassLoader());
    this.packagePrefix = packagePrefix;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (name.startsWith(packagePrefix) || name.startsWith("io.replistore.junit5.")) {
      throw new ClassNotFoundException(name);
    }
    return super.loadClass(name, resolve);
  }
}
