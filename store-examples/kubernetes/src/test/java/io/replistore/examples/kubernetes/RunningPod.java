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

  /** The status is 0 if there is no response, and the body is then the reason. */
  record Response(int status, String body) {}

  /** The response to the manifest's readiness probe. */
  Response readiness() {
    String path = manifest.container().text("readinessProbe", "httpGet", "path");
    return query(HttpRequest.newBuilder(uri(path)).build());
  }

  boolean isReady() {
    return readiness().status() == 200;
  }

  /** The result of the manifest's liveness probe. */
  boolean isLive() {
    return get(manifest.container().text("livenessProbe", "httpGet", "path")) == 200;
  }

  /** The status of a GET; 0 if there is no response. */
  int get(String path) {
    return query(HttpRequest.newBuilder(uri(path)).build()).status();
  }

  /** The status of a PUT; 0 if there is no response. */
  int put(String path) {
    return query(HttpRequest.newBuilder(uri(path)).PUT(BodyPublishers.ofString(path)).build())
        .status();
  }

  private URI uri(String path) {
    return URI.create("http://" + ip + ":" + httpPort + path);
  }

  private static Response query(HttpRequest request) {
    try {
      HttpResponse<String> response =
          CLIENT
              .sendAsync(request, BodyHandlers.ofString())
              .orTimeout(RESPONSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
              .join();
      return new Response(response.statusCode(), response.body());
    } catch (CompletionException e) {
      return new Response(UNREACHED, String.valueOf(e.getCause()));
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
