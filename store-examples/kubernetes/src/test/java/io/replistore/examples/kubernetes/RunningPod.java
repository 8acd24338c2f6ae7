package io.replistore.examples.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** A server process, managed as Kubernetes manages a pod. */
record RunningPod(String name, String ip, int httpPort, Process process, Manifest manifest) {
  private static final int UNREACHED = 0;
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  /** The result of the manifest's readiness probe. */
  boolean isReady() {
    return get(manifest.container().text("readinessProbe", "httpGet", "path")) == 200;
  }

  /** The result of the manifest's liveness probe. */
  boolean isLive() {
    return get(manifest.container().text("livenessProbe", "httpGet", "path")) == 200;
  }

  /** The status of a GET; 0 if there is no response. */
  int get(String path) {
    return query(HttpRequest.newBuilder(uri(path)).build());
  }

  /** The status of a PUT; 0 if there is no response. */
  int put(String path) {
    return query(HttpRequest.newBuilder(uri(path)).PUT(BodyPublishers.ofString(path)).build());
  }

  private URI uri(String path) {
    return URI.create("http://" + ip + ":" + httpPort + path);
  }

  private static int query(HttpRequest request) {
    try {
      HttpResponse<Void> response =
          CLIENT
              .sendAsync(request, BodyHandlers.discarding())
              .orTimeout(RESPONSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
              .join();
      return response.statusCode();
    } catch (CompletionException e) {
      return UNREACHED;
    }
  }

  /** Terminates the pod as the kubelet does. It must close its member within the grace period. */
  void stop() throws InterruptedException {
    process.destroy();
    int seconds =
        manifest.number("spec", "template", "spec", "terminationGracePeriodSeconds")
            - manifest.container().number("lifecycle", "preStop", "sleep", "seconds");
    assertThat(process.waitFor(seconds, TimeUnit.SECONDS)).as("%s has exited", name).isTrue();
  }

  /** Kills the pod, as a node failure would. */
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }
}
