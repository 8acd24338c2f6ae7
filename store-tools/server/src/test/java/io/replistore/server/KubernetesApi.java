package io.replistore.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.replistore.core.LoopbackPorts;
import io.replistore.raft.TlsConfig;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * The Kubernetes API server, which stores its objects in the members, and a client of it. All of
 * them present the same certificate.
 */
final class KubernetesApi implements AutoCloseable {
  static final String PROGRAM = "kube-apiserver";

  private static final Path CERTIFICATE = file("member.pem");
  private static final Path KEY = file("member.key.pem");
  private static final Path CA = file("ca.pem");

  private final Process process;
  private final String url;
  private final HttpClient client;

  private KubernetesApi(Process process, int port) {
    this.process = process;
    this.url = "https://127.0.0.1:" + port;
    this.client =
        HttpClient.newBuilder()
            .sslContext(TlsConfig.pemFiles(CERTIFICATE, KEY, CA).sslContext())
            .build();
  }

  private static Path file(String name) {
    try {
      return Path.of(KubernetesApi.class.getResource("/tls/" + name).toURI());
    } catch (URISyntaxException e) {
      throw new AssertionError(e);
    }
  }

  /**
   * The flags that make members accept the API server, and reject clients without a certificate.
   */
  static String[] flagsOfMembers() {
    return new String[] {
      "--client-cert-auth",
      "--cert-file=" + CERTIFICATE,
      "--key-file=" + KEY,
      "--trusted-ca-file=" + CA
    };
  }

  /** The environment in which etcdctl is accepted by such members. */
  static Map<String, String> environmentOfEtcdctl() {
    return Map.of(
        "ETCDCTL_CERT", CERTIFICATE.toString(),
        "ETCDCTL_KEY", KEY.toString(),
        "ETCDCTL_CACERT", CA.toString());
  }

  /**
   * Starts the API server, and waits until it is ready. It compacts every second, and events expire
   * after a few seconds.
   */
  static KubernetesApi start(Path directory, List<String> members) throws IOException {
    int port = LoopbackPorts.free();
    Path output = directory.resolve("output");
    Process process =
        new ProcessBuilder(
                PROGRAM,
                "--secure-port=" + port,
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--service-cluster-ip-range=10.0.0.0/24",
                "--authorization-mode=AlwaysAllow",
                "--cert-dir=" + directory,
                "--tls-cert-file=" + CERTIFICATE,
                "--tls-private-key-file=" + KEY,
                "--client-ca-file=" + CA,
                "--service-account-issuer=https://127.0.0.1",
                "--service-account-key-file=" + CERTIFICATE,
                "--service-account-signing-key-file=" + KEY,
                "--etcd-servers="
                    + members.stream().map("https://"::concat).collect(Collectors.joining(",")),
                "--etcd-cafile=" + CA,
                "--etcd-certfile=" + CERTIFICATE,
                "--etcd-keyfile=" + KEY,
                "--etcd-compaction-interval=1s",
                // Otherwise it serves old pages from its cache, and checks for compactions only
                // every 15 s.
                "--feature-gates=ListFromCacheSnapshot=false",
                "--http2-max-streams-per-connection=1000",
                "--event-ttl=2s")
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    KubernetesApi started = new KubernetesApi(process, port);
    await().until(() -> started.isReady() || !process.isAlive());
    assertThat(process.isAlive()).as(() -> read(output)).isTrue();
    return started;
  }

  private static String read(Path output) {
    try {
      return Files.readString(output);
    } catch (IOException e) {
      return e.toString();
    }
  }

  private boolean isReady() throws InterruptedException {
    try {
      return get("/readyz").statusCode() == 200;
    } catch (IOException e) {
      return false; // it does not listen yet
    }
  }

  private HttpRequest.Builder request(String path) {
    return HttpRequest.newBuilder(URI.create(url + path))
        .header("Content-Type", "application/json");
  }

  HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return client.send(request(path).build(), BodyHandlers.ofString());
  }

  HttpResponse<String> put(String path, String object) throws IOException, InterruptedException {
    HttpRequest put = request(path).PUT(BodyPublishers.ofString(object)).build();
    return client.send(put, BodyHandlers.ofString());
  }

  HttpResponse<String> delete(String path) throws IOException, InterruptedException {
    return client.send(request(path).DELETE().build(), BodyHandlers.ofString());
  }

  /** Creates an object, and returns the HTTP status. */
  CompletableFuture<Integer> create(String path, String object) {
    HttpRequest post = request(path).POST(BodyPublishers.ofString(object)).build();
    return client.sendAsync(post, BodyHandlers.ofString()).thenApply(HttpResponse::statusCode);
  }

  /** Streams the changes below {@code path} after {@code revision}. */
  List<String> watch(String path, long revision) {
    List<String> changes = new CopyOnWriteArrayList<>();
    HttpRequest watch = request(path + "?watch=true&resourceVersion=" + revision).build();
    client
        .sendAsync(watch, BodyHandlers.ofLines())
        .thenAccept(response -> response.body().forEach(changes::add));
    return changes;
  }

  @Override
  public void close() {
    process.destroyForcibly();
  }
}
