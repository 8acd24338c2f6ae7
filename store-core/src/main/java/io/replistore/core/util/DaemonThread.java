package io.replistore.core.util;

import org.jspecify.annotations.Nullable;

/**
 * A shared pool thread. It inherits nothing from the thread that happened to start it: neither
 * inheritable thread locals, such as the user of a request, nor the context class loader.
 */
public class DaemonThread extends Thread {
  /**
   * Creates an unstarted thread.
   *
   * @param loader the context class loader, through which application code finds its classes
   */
  @SuppressWarnings("this-escape") // Escapes only to the JDK's own Thread methods.
  public DaemonThread(Runnable work, String name, @Nullable ClassLoader loader) {
    super(null, work, name, 0, false);
    super.setDaemon(true);
    super.setContextClassLoader(loader);
  }
}
