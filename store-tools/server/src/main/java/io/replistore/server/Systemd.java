package io.replistore.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.internal.Log;
import io.replistore.core.internal.common.log.Slf4jLog;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;

/**
 * Reports readiness and shutdown to a systemd unit of {@code Type=notify}.
 *
 * <p>Java cannot open a Unix datagram socket. So the launcher connects one and passes it as
 * standard input. Without that, {@code systemd-notify} sends the message, but by default systemd
 * discards messages that do not come from the main process.
 */
final class Systemd {
  private static final Log log = Slf4jLog.of(Systemd.class);

  private final boolean isListening = !System.getenv().getOrDefault("NOTIFY_SOCKET", "").isEmpty();
  private final boolean hasSocket = Boolean.getBoolean("replistore.launcher.notifyOnStdin");

  private volatile boolean isStopping;

  void ready() {
    if (!isListening || isStopping) {
      return;
    }
    if (!hasSocket) {
      log.warn(
          "reporting readiness through systemd-notify, because the launcher was not used or could"
              + " not connect to NOTIFY_SOCKET with perl; the unit needs NotifyAccess=all");
    }
    send("READY=1");
  }

  void stopping() {
    isStopping = true;
    if (isListening) {
      send("STOPPING=1");
    }
  }

  private void send(String state) {
    try {
      if (hasSocket) {
        // Not closed, because the next message needs the descriptor.
        new FileOutputStream(FileDescriptor.in).write(state.getBytes(UTF_8));
      } else {
        sendThroughCommand(state);
      }
    } catch (IOException e) {
      log.warn(
          "cannot notify systemd; set Type=exec in the unit state={} reason={}",
          state,
          e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static void sendThroughCommand(String state) throws IOException, InterruptedException {
    Process command = new ProcessBuilder("systemd-notify", state).redirectErrorStream(true).start();
    String output = new String(command.getInputStream().readAllBytes(), UTF_8);
    if (command.waitFor() != 0) {
      throw new IOException("systemd-notify failed: " + output.strip());
    }
  }
}
