package io.replistore.micrometer;

/** Runs one {@link BackgroundReading}. Its requests are not traced. */
final class ReadingThread extends Thread {
  /** Inherits no thread locals, which may hold the trace or the user of the scrape. */
  private ReadingThread(Runnable reading) {
    super(null, reading, "replistore-metrics", 0, false);
    setDaemon(true);
  }

  static void execute(Runnable reading) {
    new ReadingThread(reading).start();
  }

  static boolean isCurrent() {
    return Thread.currentThread() instanceof ReadingThread;
  }
}
