package io.replistore.client;

import io.replistore.api.ReplicatedStore;
import io.replistore.core.FaultyProxy;
import io.replistore.gateway.EtcdGateway;
import io.replistore.gateway.GatewayConfig;
import io.replistore.raft.testing.TestCluster;
import io.replistore.raft.testing.TestMember;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Three members, each with a gateway behind a proxy. */
final class ServedCluster implements AutoCloseable {
  private final TestCluster cluster = TestCluster.open();
  private final Map<TestMember, EtcdGateway> gateways = new HashMap<>();
  private final Map<TestMember, FaultyProxy> proxies = new HashMap<>();
  private final List<ReplicatedStore> clients = new ArrayList<>();

  ServedCluster() {
    cluster.members().forEach(member -> proxies.put(member, new FaultyProxy(serve(member))));
  }

  private int serve(TestMember member) {
    EtcdGateway gateway =
        EtcdGateway.open(member.store(), GatewayConfig.builder().listen("127.0.0.1:0").build());
    gateways.put(member, gateway);
    return gateway.addresses().get(0).getPort();
  }

  TestCluster cluster() {
    return cluster;
  }

  FaultyProxy proxy(TestMember member) {
    return proxies.get(member);
  }

  /** A ready client of all members, which is closed with the cluster. */
  ReplicatedStore client(UnaryOperator<RemoteStoreConfig.Builder> options) {
    List<String> urls = proxies.values().stream().map(FaultyProxy::url).toList();
    ReplicatedStore client =
        Server.ready(options.apply(RemoteStoreConfig.builder().endpoints(urls)));
    clients.add(client);
    return client;
  }

  /** The member that has the traffic of {@code client}. */
  TestMember memberOf(ReplicatedStore client) {
    return cluster.member(client.kv().get("any").header().member().name());
  }

  void kill(TestMember member) {
    proxy(member).disconnect();
    member.kill();
    gateways.remove(member).close();
  }

  /** In the order in which {@code store-server} shuts down. */
  void stop(TestMember member) {
    gateways.remove(member).close();
    proxy(member).disconnect();
    member.stop();
  }

  void restart(TestMember member) {
    member.restart();
    proxy(member).redirect(serve(member));
  }

  @Override
  public void close() {
    proxies.values().forEach(FaultyProxy::resume);
    clients.forEach(ReplicatedStore::close);
    proxies.values().forEach(FaultyProxy::close);
    gateways.values().forEach(EtcdGateway::close);
    cluster.close();
  }
}
