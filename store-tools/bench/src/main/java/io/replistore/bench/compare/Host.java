package io.replistore.bench.compare;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.replistore.bench.engine.ScratchDirectory;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The process that measures one target, and hosts its embedded members. It reads {@link Order}s,
 * one JSON object per line, and responds to each with a {@link Measurement} or an {@link
 * OpenLoop.Result}, or an empty line if the target does not support it.
 */
final class Host implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Target target;
  private final ScratchDirectory scratch = new ScratchDirectory();
  private final Map<Shape, Place> places = new HashMap<>();
  private @Nullable Stage open;

  private Host(Target target) {
    this.target = target;
  }

  /**
   * Measures until the input ends.
   *
   * @param args the target
   */
  public static void main(String[] args) throws Exception {
    try (Host host = new Host(Target.valueOf(args[0]))) {
      BufferedReader input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        System.out.println(host.response(line));
      }
    }
    System.exit(0); // third-party clients leave threads running
  }

  private String response(String line) throws Exception {
    Order order = JSON.readValue(line, Order.class);
    try {
      return JSON.writeValueAsString(
          order.perSecond() > 0
              ? OpenLoop.measure(order, stage(order.run().shape()))
              : measure(order));
    } catch (UnsupportedOperationException e) {
      return "";
    }
  }

  private Measurement measure(Order order) throws Exception {
    Run run = order.run();
    Stage stage = stage(run.shape());
    if (run.workload() == Workload.RESTART) {
      closeTarget();
      return Restarts.measure(target, run, stage.place());
    }
    Measurement measurement = ClosedLoop.measure(order, stage);
    if (run.workload() == Workload.FAIL_OVER) {
      closeTarget(); // it has lost a member
    }
    return measurement;
  }

  private Stage stage(Shape shape) throws Exception {
    if (open == null || !open.shape().equals(shape)) {
      closeTarget();
      Place place = places.computeIfAbsent(shape, this::newPlace);
      open = new Stage(target, place, shape);
    }
    return open;
  }

  private Place newPlace(Shape shape) {
    return Place.in(scratch.path().resolve("shape-" + places.size()));
  }

  private void closeTarget() throws Exception {
    if (open != null) {
      open.close();
      open = null;
    }
  }

  @Override
  public void close() throws Exception {
    closeTarget();
    scratch.close();
  }
}
