package io.replistore.gateway;

import io.replistore.api.ReplicatedStore;
import io.replistore.raft.TlsConfig;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;

/** The snippets of the manual. They are compiled but not run, because the ports may be in use. */
final class DocumentedGateway {
  private DocumentedGateway() {}

  static void open(ReplicatedStore store) {
    EtcdGateway gateway =
        EtcdGateway.open(store, GatewayConfig.builder().listen("127.0.0.1:2379").build());
    gateway.close();
  }

  static GatewayConfig.Builder withCertificates(Path certificate, Path key, Path trustedCa) {
    return GatewayConfig.builder()
        .listen("0.0.0.0:2379")
        .tls(new GatewayTls(TlsConfig.pemFiles(certificate, key, trustedCa)::sslContext, true))
        .viewFor((store, shown) -> isOperator(shown) ? store : store.readOnly())
        .allowHosts(List.of("orders.example"));
  }

  static GatewayConfig.Builder withConsole() {
    return GatewayConfig.builder().listen("127.0.0.1:2379").console();
  }

  private static boolean isOperator(List<X509Certificate> shown) {
    return shown.get(0).getSubjectX500Principal().getName().contains("CN=operator");
  }
}
