package io.replistore.examples.orders.soak;

import io.replistore.core.LoopbackPorts;
import io.replistore.core.PlantedBug;
import io.replistore.examples.orders.OrderService;
import java.io.File;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.springframework.boot.ssl.SslBundle;
import org.springframework.boot.ssl.jks.JksSslStoreBundle;
import org.springframework.boot.ssl.jks.JksSslStoreDetails;

/** What all instances share: the unpacked service, its AOT caches and a certificate. */
final class Image {
  static final int HEAP_MIB = 256;
  private static final String PASSWORD = "changeit";

  private final Path directory;
  private final Path log;
  private final Path keyStore;
  private final List<String> classPath = new ArrayList<>();

  /** Each has its own cache. */
  enum Mode {
    MEMBER,
    CLIENT
  }

  /** Builds it from Spring Boot's executable {@code jar}. */
  Image(Path directory, Path jar, Optional<PlantedBug> bug) throws IOException {
    this.directory = Files.createDirectories(directory);
    log = directory.resolve("build.log");
    keyStore = directory.resolve("tls.p12");
    if (bug.isPresent()) {
      plant(bug.get());
    }
    Path unpacked = directory.resolve("service");
    Programs.run(
        log,
        List.of(
            Programs.ofJdk("java"),
            "-Djarmode=tools",
            "-jar",
            jar.toString(),
            "extract",
            "--destination",
            unpacked.toString()));
    classPath.add(unpacked.resolve(jar.getFileName()).toString());
    createCertificate();
    train();
    for (Mode mode : Mode.values()) {
      createCache(mode);
    }
  }

  private void plant(PlantedBug bug) throws IOException {
    Path classes = Files.createDirectory(directory.resolve("bug"));
    bug.compile(classes);
    Programs.run(
        log, List.of(Programs.ofJdk("jar"), "cf", classes + ".jar", "-C", classes.toString(), "."));
    classPath.add(classes + ".jar");
  }

  private void createCertificate() {
    List<String> command = new ArrayList<>(List.of(Programs.ofJdk("keytool"), "-genkeypair"));
    command.addAll(List.of("-keyalg", "EC", "-dname", "CN=orders", "-ext", "san=ip:127.0.0.1"));
    command.addAll(List.of("-keystore", keyStore.toString(), "-storepass", PASSWORD));
    Programs.run(log, command);
  }

  /**
   * A member and its client serve an order, and record their classes when they exit. Without the
   * client, a new member would load gRPC while the first clients fail over to it.
   */
  private void train() {
    int gateway = LoopbackPorts.free();
    Instance member =
        trainee(
            Mode.MEMBER,
            gateway,
            Fleet.memberOptions(LoopbackPorts.free(), gateway, directory.resolve("data")));
    Instance client = trainee(Mode.CLIENT, 0, Fleet.clientOptions("127.0.0.1:" + gateway));
    try {
      for (Instance instance : List.of(member, client)) {
        instance.start();
        instance.awaitReady();
        Http.PLAIN.send("PUT", instance.url("/orders/" + instance.name + "?amount=1"), "");
        Http.VIEWER.send("GET", instance.url("/actuator/prometheus"), "");
      }
      secureHttp().send("POST", member.gatewayUrl("/v3/maintenance/status"), "{}");
      client.stop();
      member.stop();
    } finally {
      client.kill();
      member.kill();
    }
  }

  /** A separate step, because it would not fit into the grace period of a trainee's shutdown. */
  private void createCache(Mode mode) {
    Programs.run(log, training(mode, "-XX:AOTMode=create", "-XX:AOTCache=" + cache(mode)));
  }

  private Path cache(Mode mode) {
    return directory.resolve(mode + ".aot");
  }

  private List<String> training(Mode mode, String... step) {
    List<String> options = new ArrayList<>(List.of(step));
    options.add("-XX:AOTConfiguration=" + directory.resolve(mode + ".aotconfig"));
    options.addAll(
        List.of(
            "-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching", "-XX:-AOTRecordTraining"));
    return command(options);
  }

  private Instance trainee(Mode mode, int gatewayPort, List<String> options) {
    List<String> command = training(mode, "-XX:AOTMode=record");
    command.addAll(options);
    command.add("--orders.ledger=" + directory.resolve("ledger.txt"));
    return new Instance(mode.name().toLowerCase(Locale.ROOT), directory, gatewayPort, command);
  }

  /** A mutable command line, without the options of one instance. */
  List<String> command(Mode mode) {
    return command(List.of("-XX:AOTMode=on", "-XX:AOTCache=" + cache(mode)));
  }

  private List<String> command(List<String> cacheOptions) {
    List<String> command = new ArrayList<>(List.of(Programs.ofJdk("java")));
    command.addAll(cacheOptions);
    // The whole heap is resident, so that the rest of the RSS is native memory.
    command.addAll(
        List.of("-Xms" + HEAP_MIB + "m", "-Xmx" + HEAP_MIB + "m", "-XX:+AlwaysPreTouch"));
    // As in a small container. The optimizing JIT would not pay off between two deployments.
    command.addAll(List.of("-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    // By default, a full collection may leave some garbage in place.
    command.add("-XX:MarkSweepDeadRatio=0");
    command.addAll(
        List.of("-cp", String.join(File.pathSeparator, classPath), OrderService.class.getName()));
    for (String store : List.of("keystore", "truststore")) {
      command.add("--spring.ssl.bundle.jks.store." + store + ".location=" + keyStore.toUri());
      command.add("--spring.ssl.bundle.jks.store." + store + ".password=" + PASSWORD);
    }
    command.addAll(Http.PASSWORDS);
    return command;
  }

  /** For the gateways, which require the certificate. */
  Http secureHttp() {
    JksSslStoreDetails file =
        JksSslStoreDetails.forLocation(keyStore.toUri().toString()).withPassword(PASSWORD);
    return new Http(
        HttpClient.newBuilder()
            .sslContext(SslBundle.of(new JksSslStoreBundle(file, file)).createSslContext()));
  }
}
