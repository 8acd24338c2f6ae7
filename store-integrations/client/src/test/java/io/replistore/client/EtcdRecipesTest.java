package io.replistore.client;

import io.replistore.core.NeedsProcesses;

@NeedsProcesses
class EtcdRecipesTest extends RecipesOnServer {
  EtcdRecipesTest() {
    super(Server.Kind.ETCD);
  }
}
