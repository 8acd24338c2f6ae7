package io.replistore.client;

import org.junit.jupiter.api.Tag;

@Tag("heavy")
class EtcdRecipesTest extends RecipesOnServer {
  EtcdRecipesTest() {
    super(Server.Kind.ETCD);
  }
}
