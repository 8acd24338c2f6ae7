package io.replistore.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.replistore.api.ReplicatedStore;
import io.replistore.api.coordination.QueueAddition;
import io.replistore.api.coordination.SharedQueue;
import io.replistore.api.error.InvalidArgumentException;
import io.replistore.core.InMemoryStore;
import io.replistore.core.NeedsSockets;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Which clients accept the guard and the operations of a queue's addition. */
@NeedsSockets
class GuardsOnClientsTest {
  @AutoClose private final ReplicatedStore member = InMemoryStore.create();

  private static void assertAdds(ReplicatedStore origin, ReplicatedStore scope) {
    SharedQueue queue = origin.coordination().queue("q");
    long before = queue.size();
    QueueAddition addition = queue.addition("item");

    scope.txn().when(addition.guard()).then(addition.operations()).commit();

    assertThat(queue.size()).isEqualTo(before + 1);
  }

  private static void assertRejects(ReplicatedStore origin, ReplicatedStore scope) {
    assertThatThrownBy(() -> assertAdds(origin, scope))
        .isInstanceOf(InvalidArgumentException.class)
        .hasMessageContaining("another store");
  }

  @Test
  void firstRequestOfAClient_acceptsOnlyItsOwnCluster() {
    try (Server server = Server.gateway(member, o -> o);
        ReplicatedStore client = RemoteStore.open(server.config().build());
        ReplicatedStore second = RemoteStore.open(server.config().build());
        ReplicatedStore other = InMemoryStore.create()) {
      assertAdds(member, client.namespace("/a/"));
      assertRejects(other, second);
      assertAdds(client.namespace("/a/"), second);
      assertAdds(client, member.namespace("/a/"));
    }
  }

  @Test
  void roleThatCoversOnlyANamespace_usesItsRecipes() {
    try (Server server = Server.gateway(member, o -> o);
        Users users = new Users(server)) {
      users.add("app", "/app/");
      try (ReplicatedStore client =
          Server.ready(server.config().user("app", Users.PASSWORD::toCharArray))) {
        assertAdds(client.namespace("/app/"), client.namespace("/app/"));
        assertAdds(client.namespace("/app/"), client.namespace("/app/orders/"));
      }
    }
  }
}
