package io.replistore.spring.internal.actuator;

import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/** The views and operations of a client, which has none for the cluster. */
@EndpointWebExtension(endpoint = ClientEndpoint.class)
public final class ClientExtension extends AdminExtension {
  public ClientExtension(AdminAccess access) {
    super(access);
  }
}
