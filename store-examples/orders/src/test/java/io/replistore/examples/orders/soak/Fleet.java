package io.replistore.examples.orders.soak;

import io.replistore.core.FaultyProxy;
import io.replistore.core.LoopDisk;
import io.replistore.core.LoopbackPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/** Three members and two clients, and one more of each for scaling. Clients use one address. */
final class Fleet implements AutoCloseable {
  private static final int VOTERS = 3;
  private static final int CLIENTS = 2;

  private final Path directory;
  private final List<Instance> members = new ArrayList<>();
  private final List<Instance> clients = new ArrayList<>();
  private final List<LoopDisk> volumes = new ArrayList<>();
  private final FaultyProxy balancer =
      new FaultyProxy(() -> anyOf(members).map(member -> member.gatewayPort).orElse(0));

  Fleet(Path directory) {
    this.directory = directory;
  }

  void provision(Image image, Duration backupInterval, Retention retention, Volume volume)
      throws IOException {
    Files.createDirectory(backups());
    List<Integer> ports = LoopbackPorts.free(VOTERS + 1);
    String peers =
        IntStream.range(0, VOTERS)
            .mapToObj(i -> "orders-" + i + "=127.0.0.1:" + ports.get(i))
            .collect(Collectors.joining(","));
    for (int i = 0; i <= VOTERS; i++) {
      String name = "orders-" + i;
      volumes.add(
          LoopDisk.create(
              directory.resolve(name + ".image"), directory.resolve(name), volume.bytes()));
      int gateway = LoopbackPorts.free();
      List<String> command = command(image, Image.Mode.MEMBER);
      command.addAll(memberOptions(ports.get(i), gateway, dataOn(volumes.get(i))));
      command.addAll(retention.memberOptions());
      command.add("--replistore.voters=" + VOTERS);
      command.add("--replistore.backup.directory=" + backups());
      command.add("--replistore.backup.every=" + backupInterval.toSeconds() + "s");
      command.addAll(
          i < VOTERS
              ? List.of("--replistore.peers=" + peers, "--replistore.restore-from=" + backups())
              : List.of("--replistore.join=" + peers));
      members.add(new Instance(name, directory, gateway, command));
    }
    for (int i = 0; i <= CLIENTS; i++) {
      List<String> command = command(image, Image.Mode.CLIENT);
      command.addAll(clientOptions(balancer.url()));
      clients.add(new Instance("client-" + i, directory, 0, command));
    }
  }

  private List<String> command(Image image, Image.Mode mode) {
    List<String> command = image.command(mode);
    command.add("--orders.ledger=" + ledger());
    return command;
  }

  static List<String> memberOptions(int port, int gatewayPort, Path data) {
    return List.of(
        "--replistore.address=127.0.0.1:" + port,
        "--replistore.data-directory=" + data,
        "--replistore.tls.bundle=store",
        "--replistore.gateway.listen=127.0.0.1:" + gatewayPort,
        "--replistore.gateway.tls.bundle=store");
  }

  static List<String> clientOptions(String endpoint) {
    return List.of(
        "--replistore.mode=client",
        "--replistore.client.tls.bundle=store",
        "--replistore.client.endpoints=" + endpoint);
  }

  private static Path dataOn(LoopDisk volume) {
    return volume.root().resolve("store");
  }

  Path backups() {
    return directory.resolve("backups");
  }

  Path ledger() {
    return directory.resolve("ledger.txt");
  }

  List<Instance> all() {
    return Stream.concat(members.stream(), clients.stream()).toList();
  }

  List<Instance> inService() {
    return all().stream().filter(Instance::isInService).toList();
  }

  Instance any() {
    return anyOf(all()).orElseThrow();
  }

  Instance anyMember() {
    return anyOf(members).orElseThrow();
  }

  Instance anyClient() {
    return anyOf(clients).orElseThrow();
  }

  private static Optional<Instance> anyOf(List<Instance> instances) {
    List<Instance> ready = instances.stream().filter(Instance::isInService).toList();
    return ready.isEmpty()
        ? Optional.empty()
        : Optional.of(ready.get(ThreadLocalRandom.current().nextInt(ready.size())));
  }

  Instance named(String name) {
    return all().stream()
        .filter(one -> one.name.equals(name))
        .findAny()
        .orElseThrow(() -> new AssertionError("no instance '" + name + "'"));
  }

  List<LogLine> log() throws IOException {
    List<LogLine> log = new ArrayList<>();
    for (Instance instance : all()) {
      log.addAll(LogLine.parse(instance.name, instance.logLines()));
    }
    return log;
  }

  long diskBytesMax() {
    return volumes.stream()
        .map(volume -> volume.root().toFile())
        .mapToLong(root -> root.getTotalSpace() - root.getFreeSpace())
        .max()
        .orElseThrow();
  }

  void start() {
    start(members.subList(0, VOTERS));
    start(clients.subList(0, CLIENTS));
  }

  private static void start(List<Instance> instances) {
    instances.forEach(Instance::start);
    instances.forEach(Instance::awaitReady);
  }

  void deploy() {
    for (Instance instance : inService()) {
      instance.stop();
      start(List.of(instance));
    }
  }

  void scaleUp() {
    extras().forEach(extra -> start(List.of(extra)));
  }

  void scaleDown() {
    extras().forEach(Instance::stop);
  }

  private List<Instance> extras() {
    return List.of(members.get(VOTERS), clients.get(CLIENTS));
  }

  /** Kills the members and deletes their data. The clients keep running. */
  void loseAllDisks() throws IOException {
    members.forEach(Instance::kill);
    for (LoopDisk volume : volumes) {
      FileSystemUtils.deleteRecursively(dataOn(volume));
    }
  }

  void restore() {
    start(members.subList(0, VOTERS));
    clients.subList(0, CLIENTS).forEach(Instance::awaitReady);
  }

  @Override
  public void close() {
    all().forEach(Instance::kill);
    balancer.close();
    volumes.forEach(LoopDisk::close);
  }
}
