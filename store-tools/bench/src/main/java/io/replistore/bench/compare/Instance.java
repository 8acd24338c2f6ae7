package io.replistore.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * One process of the application in a {@link Deployment}. It embeds a member or connects to one
 * server, and responds with one line to each {@link Command}.
 */
final class Instance {
  static final Shape SHAPE = Shape.USUAL.keys(10_000);

  private static final int WRITER_PUTS_PER_SECOND = 50;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** A line of the input, followed by its argument as JSON. */
  enum Command {
    /** Opens a member or a connection at a {@link Location}. */
    OPEN,
    /** Loads the data if it is missing. */
    LOAD,
    /** Returns whether the embedded member is the leader. */
    LEADS,
    /** Calls {@link Client#age} with a number of keys. */
    AGE,
    /** Returns the {@link Measurement} of an {@link Order}, or nothing if it is unsupported. */
    MEASURE,
    /** The same while one of the listed keys is overwritten at a fixed rate. */
    MEASURE_BESIDE_WRITER,
    /** Returns the latencies for the {@link FirstMinuteTable}, after a number of milliseconds. */
    FIRST_MINUTE,
    /** Starts {@link PacedPuts} with a number of puts per second. */
    START_PUTS,
    STOP_PUTS,
    /** Returns the calls of the stopped puts. */
    CALLS,
    /** Records from now on when a watcher sees those puts. */
    WATCH,
    /** Waits for a number of such times, and returns them. */
    EVENTS,
    CLOSE;

    void send(ChildProcess instance, Object argument) throws IOException {
      instance.send(this + " " + JSON.writeValueAsString(argument));
    }

    String query(ChildProcess instance, Object argument) throws IOException {
      send(instance, argument);
      return instance.receive();
    }

    <T> T query(ChildProcess instance, Object argument, Class<T> type) throws IOException {
      return JSON.readValue(query(instance, argument), type);
    }
  }

  /**
   * {@code server} has the addresses to connect to, separated by commas. For an embedded member, it
   * is the address of its own gateway, or empty.
   */
  record Location(Deployment.Kind kind, Place place, int index, String server) {
    Client open() throws Exception {
      List<String> servers = List.of(server.split(",", -1));
      return switch (kind) {
        case EMBEDDED, CACHED, BASELINE -> Replistore.member(place, index, server);
        case CLIENT -> ReplistoreClient.remote(servers, place.tls());
        case ZOOKEEPER -> new ZooKeeperClient(new ZooKeeperServers(place, server));
        case ETCD -> new EtcdClient(new EtcdServers(place, servers));
      };
    }
  }

  private @Nullable Client client;
  private @Nullable Stage stage;
  private @Nullable PacedPuts puts;
  private @Nullable EventTimes events;

  private Instance() {}

  /** Starts a JVM with the classes of {@code kind}. */
  static ChildProcess start(Deployment.Kind kind) throws IOException {
    List<String> command = ChildProcess.javaCommand(List.of(), Instance.class, List.of());
    return ChildProcess.interactive(kind.withClassPath(command));
  }

  /** The index of the instance that embeds the leader. */
  static int leader(List<ChildProcess> instances) throws IOException {
    for (int i = 0; i < instances.size(); i++) {
      if (Boolean.parseBoolean(Command.LEADS.query(instances.get(i), ""))) {
        return i;
      }
    }
    throw new IllegalStateException("the cluster has no leader");
  }

  /** Runs until the input ends. */
  public static void main(String[] args) {
    Instance instance = new Instance();
    try (BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8))) {
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        String[] words = line.split(" ", 2);
        System.out.println(instance.response(Command.valueOf(words[0]), words[1]));
      }
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1);
    }
    System.exit(0); // third-party clients leave threads running
  }

  private String response(Command command, String argument) throws Exception {
    String response = "";
    switch (command) {
      case OPEN -> client = JSON.readValue(argument, Location.class).open();
      case LOAD ->
          stage =
              new Stage(Target.FOLLOWER, client(), JSON.readValue(argument, Place.class), SHAPE);
      case LEADS -> response = Boolean.toString(client().isOnLeader());
      case AGE -> client().age(stage().listedKey(), Long.parseLong(argument));
      case MEASURE -> response = measure(argument);
      case MEASURE_BESIDE_WRITER -> response = measureBesideWriter(argument);
      case FIRST_MINUTE ->
          response =
              JSON.writeValueAsString(FirstMinuteTable.run(stage(), Long.parseLong(argument)));
      case START_PUTS -> puts = new PacedPuts(stage(), Long.parseLong(argument));
      case STOP_PUTS -> Objects.requireNonNull(puts).stop();
      case CALLS -> response = JSON.writeValueAsString(Objects.requireNonNull(puts).calls());
      case WATCH -> events().clear();
      case EVENTS -> response = JSON.writeValueAsString(events().take(Integer.parseInt(argument)));
      case CLOSE -> client().close();
    }
    return response;
  }

  private String measure(String order) throws Exception {
    try {
      return JSON.writeValueAsString(
          ClosedLoop.measure(JSON.readValue(order, Order.class), stage()));
    } catch (UnsupportedOperationException e) {
      return "";
    }
  }

  private String measureBesideWriter(String order) throws Exception {
    OpenLoop writer =
        new OpenLoop(
            () -> client().putAsync(stage().listedKey(), stage().value()), WRITER_PUTS_PER_SECOND);
    CompletableFuture<String> measured = new CompletableFuture<>();
    Future<OpenLoop.Result> written = Callers.THREADS.submit(() -> writer.runUntil(measured));
    measured.complete(measure(order));
    if (written.get().errors() > 0) {
      System.err.println(written.get().errors() + " puts of the writer failed");
    }
    return measured.get();
  }

  private EventTimes events() throws Exception {
    if (events == null) {
      events = new EventTimes(stage());
    }
    return events;
  }

  private Client client() {
    return Objects.requireNonNull(client);
  }

  private Stage stage() {
    return Objects.requireNonNull(stage);
  }
}
