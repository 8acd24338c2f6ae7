package io.replistore.bench.compare;

import java.util.List;

/** Servers that a {@link RollingRestart} replaces one by one. */
interface Restartable extends AutoCloseable {
  int clientPort(int index);

  /** The index of the leader. */
  int leader() throws Exception;

  /** Stops a server gracefully, and waits until its process has exited. */
  void stop(int index) throws Exception;

  /** Starts a new process with the data of the stopped one. */
  void start(int index) throws Exception;

  /** Must be called once after each start, including the first. */
  void awaitReady(int index) throws Exception;

  List<ProcessHandle> processes();
}
