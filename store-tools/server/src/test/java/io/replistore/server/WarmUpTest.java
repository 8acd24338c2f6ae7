package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.replistore.core.NeedsProcesses;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WarmUpTest {
  @TempDir Path directory;

  @Test
  @NeedsProcesses
  void ready_aCallGotAResponse_andChangedNothing() throws Exception {
    try (ServerProcess server = ServerProcess.start(directory, "http")) {
      URI metrics = URI.create("http://127.0.0.1:" + server.clientPort() + "/metrics");
      String text =
          HttpClient.newHttpClient()
              .send(HttpRequest.newBuilder(metrics).build(), BodyHandlers.ofString())
              .body();
      assertThat(text)
          .containsPattern("grpc_server_handled_total\\{grpc_code=\"OK\",grpc_method=\"Txn\".* 1\n")
          .contains("etcd_debugging_mvcc_current_revision 1\n");
    }
  }
}
