package io.replistore.junit5;

import io.replistore.api.ReplicatedStore;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import org.junit.jupiter.api.extension.ParameterResolutionException;

/** The gateway of a test; the only class that uses store-gateway, which is optional. */
final class GatewayOfTest implements TestObject {
  private final EtcdGateway gateway;
  private final EtcdEndpoint endpoint;

  GatewayOfTest(ReplicatedStore store) {
    requireModule();
    this.gateway = EtcdGateway.open(store, GatewayConfig.builder().listen("127.0.0.1:0").build());
    this.endpoint = new EtcdEndpoint(gateway.clientUrls().getFirst(), store);
  }

  private static void requireModule() {
    try {
      Class.forName("io.replistore.gateway.EtcdGateway");
    } catch (ClassNotFoundException e) {
      throw new ParameterResolutionException(
          "an EtcdEndpoint parameter needs io.replistore:store-gateway, which is not on the class"
              + " path; add it as a test dependency",
          e);
    }
  }

  EtcdEndpoint get() {
    return endpoint;
  }

  @Override
  public String report() {
    return "etcd endpoint: " + endpoint.url() + "\n";
  }

  @Override
  public void close() {
    gateway.close();
  }
}
