package io.replistore.client;

import io.replistore.core.NeedsSockets;

@NeedsSockets
class GatewayRecipesTest extends RecipesOnServer {
  GatewayRecipesTest() {
    super(Server.Kind.GATEWAY);
  }
}
