package io.replistore.client;

import io.replistore.core.NeedsProcesses;
import org.junit.jupiter.api.Tag;

@NeedsProcesses
@Tag("third-party")
class EtcdRecipesTest extends RecipesOnServer {
  EtcdRecipesTest() {
    super(Server.Kind.ETCD);
  }
}
