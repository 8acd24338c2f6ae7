package io.replistore.server;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Receives notifications as systemd does. Java has no Unix datagram sockets, but Python has. */
final class NotifySocket implements AutoCloseable {
  private static final String RECEIVER =
      """
      import socket, struct, sys
      s = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
      s.setsockopt(socket.SOL_SOCKET, socket.SO_PASSCRED, 1)
      s.bind(sys.argv[1])
      while True:
          state, credentials, _, _ = s.recvmsg(999, socket.CMSG_SPACE(12))
          pid = struct.unpack("3i", credentials[0][2])[0]
          sys.stdout.write("%s from %d\\n" % (state.decode(), pid))
          sys.stdout.flush()
      """;

  private final Process receiver;
  private final Path output;

  private NotifySocket(Process receiver, Path output) {
    this.receiver = receiver;
    this.output = output;
  }

  /** Creates a socket in {@code directory}, and passes it to {@code program}. */
  static NotifySocket open(Path directory, ProcessBuilder program) throws IOException {
    assumeTrue(isInstalled("python3"));
    Path socket = directory.resolve("notify");
    Path output = directory.resolve("notifications");
    Process receiver =
        new ProcessBuilder("python3", "-c", RECEIVER, socket.toString())
            .redirectOutput(output.toFile())
            .start();
    await().until(() -> Files.exists(socket));
    program.environment().put("NOTIFY_SOCKET", socket.toString());
    return new NotifySocket(receiver, output);
  }

  static boolean isInstalled(String command) {
    return List.of(System.getenv("PATH").split(":")).stream()
        .anyMatch(folder -> Files.isExecutable(Path.of(folder, command)));
  }

  /** Each as {@code STATE from PID}. */
  List<String> messages() throws IOException {
    return Files.readAllLines(output);
  }

  @Override
  public void close() {
    receiver.destroyForcibly();
  }
}
