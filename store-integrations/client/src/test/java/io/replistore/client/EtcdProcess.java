package io.replistore.client;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.replistore.api.StoreLimits;
import io.replistore.core.LoopbackPorts;
import io.replistore.core.internal.store.storage.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** A single etcd member in a temporary directory. */
final class EtcdProcess implements Server {
  private final int port = LoopbackPorts.free();
  private final Path directory;
  private final Process process;

  EtcdProcess(StoreLimits limits, Duration tokenLifetime) {
    String program = System.getProperty(ETCD, "");
    assumeTrue(!program.isEmpty(), "needs -D" + ETCD + "=<the path of etcd 3.5.13 or later>");
    String url = "http://" + url();
    String peerUrl = "http://127.0.0.1:" + LoopbackPorts.free();
    try {
      directory = Files.createTempDirectory("etcd");
      process =
          new ProcessBuilder(
                  program,
                  "--data-dir=" + directory.resolve("data"),
                  "--listen-client-urls=" + url,
                  "--advertise-client-urls=" + url,
                  "--listen-peer-urls=" + peerUrl,
                  "--initial-advertise-peer-urls=" + peerUrl,
                  "--initial-cluster=default=" + peerUrl,
                  "--max-txn-ops=" + limits.txnOpsMax(),
                  "--quota-backend-bytes=" + limits.quotaBytes(),
                  "--auth-token-ttl=" + tokenLifetime.toSeconds(),
                  "--bcrypt-cost=4",
                  "--unsafe-no-fsync",
                  "--log-level=error")
              .redirectErrorStream(true)
              .redirectOutput(directory.resolve("log").toFile())
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    awaitStart();
  }

  /** A client only sees refused connections, so a failure includes etcd's log. */
  private void awaitStart() {
    try {
      client().close();
    } catch (RuntimeException e) {
      String log = log();
      close();
      throw new IllegalStateException("etcd did not start; its log:\n" + log, e);
    }
  }

  private String log() {
    try {
      return Files.readString(directory.resolve("log"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public int port() {
    return port;
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
    try {
      DurableFiles.deleteTree(directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
