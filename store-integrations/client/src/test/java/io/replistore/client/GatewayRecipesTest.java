package io.replistore.client;

import org.junit.jupiter.api.Tag;

@Tag("heavy")
class GatewayRecipesTest extends RecipesOnServer {
  GatewayRecipesTest() {
    super(Server.Kind.GATEWAY);
  }
}
