package io.replistore.examples.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.replistore.api.cluster.MemberId;
import io.replistore.raft.RaftStoreConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The manifests agree with the Kubernetes schema, the server and its image. */
class ManifestTest {
  private static final String IP = "10.1.2.3";

  @ParameterizedTest
  @ValueSource(strings = {"orders.yaml", "readers.yaml", "rescue.yaml"})
  void objects_asJson_matchTheKubernetesSchema(String file) throws IOException {
    for (Manifest object : Manifest.read(file)) {
      JsonElement json = new Gson().toJsonTree(object.yaml());
      switch (object.text("apiVersion") + " " + object.text("kind")) {
        case "v1 Service" -> V1Service.validateJsonElement(json);
        case "v1 Pod" -> V1Pod.validateJsonElement(json);
        case "apps/v1 StatefulSet" -> V1StatefulSet.validateJsonElement(json);
        case "policy/v1 PodDisruptionBudget" -> V1PodDisruptionBudget.validateJsonElement(json);
        default -> throw new AssertionError("no schema for " + object);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"orders.yaml,orders-1", "readers.yaml,orders-reader-1"})
  void environment_ofAPod_isWhatTheProgramReads(String file, String pod) throws IOException {
    Manifest set = Manifest.read(file, "StatefulSet");
    Map<String, String> environment = set.environment(pod, IP);

    RaftStoreConfig config = config(environment);

    assertThat(config.bindHost()).isEqualTo(IP);
    assertThat(config.tls()).isPresent();
    assertThat(config.electionTimeout()).hasSeconds(1);
    Manifest container = set.container();
    assertThat(config.bindPort()).isEqualTo(port(container, "store"));
    assertThat(Integer.parseInt(OrderService.HTTP_PORT)).isEqualTo(port(container, "http"));
    assertThat(config.dataDirectory().getParent())
        .hasToString(container.text("volumeMounts", "data", "mountPath"));
    assertThat(environment.get("REPLISTORE_TLS_CERTIFICATE"))
        .startsWith(container.text("volumeMounts", "certificates", "mountPath"));
    Manifest certificate = Manifest.read("certificate.yaml", "Certificate");
    String names = certificate.list("spec", "dnsNames").get(0).yaml().toString();
    assertThat(config.selfAddress()).matches(names.replace("*", "[^.]+") + ":7400");
  }

  /** Other names of a pod, such as one made of its IP address, depend on the DNS provider. */
  @ParameterizedTest
  @ValueSource(strings = {"orders.yaml", "readers.yaml"})
  void address_ofAPod_isTheNameThatKubernetesSpecifies(String file) throws IOException {
    Manifest set = Manifest.read(file, "StatefulSet");
    Manifest service = Manifest.read("orders.yaml", "Service");
    String pod = set.text("metadata", "name") + "-0";

    assertThat(service.text("spec", "clusterIP")).isEqualTo("None");
    assertThat(set.text("spec", "serviceName")).isEqualTo(service.text("metadata", "name"));
    assertThat(config(set.environment(pod, IP)).selfAddress())
        .isEqualTo(pod + "." + set.text("spec", "serviceName") + ".default.svc:7400");
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders.yaml", "readers.yaml"})
  void environment_ofAPod_hasNoVariablesOfServices(String file) throws IOException {
    Manifest pod = Manifest.read(file, "StatefulSet").at("spec", "template", "spec");
    assertThat(pod.text("enableServiceLinks")).isEqualTo("false");
  }

  @Test
  void ca_whenRenewed_keepsItsKey_andLastsForYears() throws IOException {
    Manifest ca =
        Manifest.read("certificate.yaml").stream()
            .filter(object -> object.text("kind").equals("Certificate"))
            .filter(object -> object.text("metadata", "name").equals("orders-authority"))
            .findFirst()
            .orElseThrow()
            .at("spec");

    assertThat(ca.text("isCA")).isEqualTo("true");
    assertThat(ca.text("privateKey", "rotationPolicy")).isEqualTo("Never");
    assertThat(Duration.parse("PT" + ca.text("duration"))).isGreaterThan(Duration.ofDays(5 * 365));
  }

  private static RaftStoreConfig config(Map<String, String> environment) {
    return RaftStoreConfig.builder().settings(environment).build();
  }

  private static int port(Manifest container, String name) {
    return container.number("ports", name, "containerPort");
  }

  @Test
  void voters_ofTheStatefulSet_bootstrapWithoutReaders() throws IOException {
    Manifest set = Manifest.read("orders.yaml", "StatefulSet");
    RaftStoreConfig voter = config(set.environment("orders-1", IP));
    RaftStoreConfig reader =
        config(Manifest.read("readers.yaml", "StatefulSet").environment("orders-reader-0", IP));

    assertThat(voter.peers()).hasSize(set.number("spec", "replicas"));
    assertThat(voter.voters()).hasValue(voter.peers().size());
    assertThat(voter.peers())
        .containsEntry(MemberId.of("orders-0"), "orders-0.orders-store.default.svc:7400");
    assertThat(reader.peers()).isEmpty();
    assertThat(reader.contacts()).isEqualTo(voter.peers());
    assertThat(reader.neverVotes()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders.yaml", "readers.yaml"})
  void selectors_ofServicesAndBudget_findThePods(String file) throws IOException {
    Manifest set = Manifest.read(file, "StatefulSet");
    Map<String, String> labels = set.texts("spec", "template", "metadata", "labels");
    assertThat(set.texts("spec", "selector", "matchLabels")).isEqualTo(labels);
    for (Manifest object : Manifest.read("orders.yaml")) {
      if (object.text("kind").equals("Service")) {
        assertThat(labels).containsAllEntriesOf(object.texts("spec", "selector"));
      }
      if (object.text("kind").equals("PodDisruptionBudget")) {
        assertThat(object.texts("spec", "selector", "matchLabels").equals(labels))
            .isEqualTo(file.equals("orders.yaml"));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"orders.yaml", "readers.yaml"})
  void user_ofThePods_isThatOfTheImage(String file) throws IOException {
    Manifest user =
        Manifest.read(file, "StatefulSet").at("spec", "template", "spec", "securityContext");
    assertThat(Files.readAllLines(Path.of("Dockerfile")))
        .contains("USER " + user.text("runAsUser") + ":" + user.text("runAsGroup"));
    assertThat(user.text("fsGroup")).isEqualTo(user.text("runAsGroup"));
  }

  @Test
  void rescuePod_hasTheVolumeOfAVoter_andItsUser() throws IOException {
    Manifest rescue = Manifest.read("rescue.yaml", "Pod").at("spec");
    Manifest set = Manifest.read("orders.yaml", "StatefulSet");
    Manifest voter = set.at("spec", "template", "spec");
    String claim = set.list("spec", "volumeClaimTemplates").get(0).text("metadata", "name");

    assertThat(rescue.text("volumes", "data", "persistentVolumeClaim", "claimName"))
        .isEqualTo(claim + "-" + set.text("metadata", "name") + "-0");
    assertThat(rescue.at("volumes", "certificates")).isEqualTo(voter.at("volumes", "certificates"));
    assertThat(rescue.at("securityContext")).isEqualTo(voter.at("securityContext"));
  }

  @Test
  void readers_apartFromTheirRole_matchTheVoters() throws IOException {
    Manifest voter = Manifest.read("orders.yaml", "StatefulSet").container();
    Manifest reader = Manifest.read("readers.yaml", "StatefulSet").container();
    for (String same : List.of("image", "ports", "resources", "readinessProbe", "volumeMounts")) {
      assertThat(reader.at(same)).isEqualTo(voter.at(same));
    }
  }
}
