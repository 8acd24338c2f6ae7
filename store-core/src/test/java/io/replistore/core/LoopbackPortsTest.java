package io.replistore.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@NeedsSockets
class LoopbackPortsTest {
  @Test
  void take_reservedPort_neverDisturbsItsOwner() throws IOException {
    int port = LoopbackPorts.free();

    CompletableFuture<Boolean> taken =
        CompletableFuture.supplyAsync(
            () -> IntStream.range(0, 5_000).anyMatch(_ -> LoopbackPorts.take(port)));
    while (!taken.isDone()) {
      new ServerSocket(port, 1, InetAddress.getLoopbackAddress()).close();
    }

    assertThat(taken.join()).isFalse();
  }
}
