package io.replistore.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.List;

/**
 * One process of the application in a {@link Deployment}. It embeds a member or connects to one
 * server, and responds to each line of its input: to {@link #LEADS}, or to an {@link Order} as a
 * {@link Host} does.
 */
final class Instance {
  /** The command that returns whether the embedded member is the leader. */
  static final String LEADS = "leads";

  static final Shape SHAPE = Shape.USUAL.keys(10_000);

  private static final ObjectMapper JSON = new ObjectMapper();

  private Instance() {}

  /**
   * Runs until the input ends.
   *
   * @param args the {@link Deployment.Kind}, the {@link Place} as JSON, the index of this instance,
   *     and the address of its server
   */
  public static void main(String[] args) throws Exception {
    Deployment.Kind kind = Deployment.Kind.valueOf(args[0]);
    Place place = JSON.readValue(args[1], Place.class);
    try (Client client =
        switch (kind) {
          case EMBEDDED, BASELINE -> Replistore.member(place, Integer.parseInt(args[2]));
          case CLIENT -> ReplistoreClient.remote(List.of(args[3]));
          case ZOOKEEPER -> new ZooKeeperClient(new ZooKeeperServers(args[3]));
          case ETCD -> new EtcdClient(new EtcdServers(place, List.of(args[3])));
        }) {
      BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
      // The first command comes to one instance at a time, so only one loads the data.
      String line = input.readLine();
      Stage stage = new Stage(Target.FOLLOWER, client, place, SHAPE);
      for (; line != null; line = input.readLine()) {
        System.out.println(response(stage, line));
      }
    }
    System.exit(0); // third-party clients leave threads running
  }

  private static String response(Stage stage, String line) throws Exception {
    try {
      return JSON.writeValueAsString(
          line.equals(LEADS)
              ? stage.client().isOnLeader()
              : ClosedLoop.measure(JSON.readValue(line, Order.class), stage));
    } catch (UnsupportedOperationException e) {
      return "";
    }
  }
}
