package io.replistore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.Revision;
import io.replistore.api.error.CompactedException;
import io.replistore.api.watch.WatchSignal;
import io.replistore.core.CompactionWarnings;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The client and the gateway share this JVM's log. */
@NeedsSockets
class CompactedWatchTest {
  private static final Revision COMPACTED = Revision.of(2);

  private final ReplicatedStore member = InMemoryStore.create();
  private final Server server = Server.gateway(member, o -> o);
  private final ReplicatedStore client = server.client();
  private final CompactionWarnings warnings = new CompactionWarnings();

  @BeforeEach
  void compact() {
    client.kv().put("/key", "old");
    client.kv().compact(client.kv().put("/key", "new").revision());
  }

  @AfterEach
  void close() {
    warnings.close();
    client.close();
    server.close();
  }

  @Test
  void plainListener_isLoggedByTheClient_andNotByTheGateway() {
    CompletableFuture<WatchSignal> last = new CompletableFuture<>();
    client.watch().key("/key", o -> o.from(COMPACTED), last::complete);

    assertThat(last)
        .succeedsWithin(Duration.ofMinutes(1))
        .isInstanceOf(WatchSignal.Compacted.class);
    assertThat(warnings.lines())
        .singleElement()
        .asString()
        .contains("range=[/key] requested=2 compactRevision=3");
  }

  @Test
  void watchThatExplainsAFailedRead_isNotLogged() {
    assertThatThrownBy(() -> client.kv().get("/key", o -> o.atRevision(COMPACTED)))
        .isInstanceOf(CompactedException.class);

    assertThat(warnings.lines()).isEmpty();
  }
}
