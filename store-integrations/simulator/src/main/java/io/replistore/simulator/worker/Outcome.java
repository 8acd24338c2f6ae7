package io.replistore.simulator.worker;

import io.replistore.simulator.device.Tally;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.util.Base64;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The result of one seed.
 *
 * @param trace a hash of all thread switches, which is the same whenever the seed is repeated
 * @param cpuNanos the CPU time of the worker JVM
 * @param faults the kinds of the random faults that were injected, by number
 * @param output the end of what the run has printed
 * @param endsWorker whether the worker cannot run another seed
 */
public record Outcome(
    long seed,
    long trace,
    long switches,
    long simulatedNanos,
    long cpuNanos,
    @Nullable Throwable failure,
    List<String> timeline,
    SortedMap<Integer, String> faults,
    Tally tally,
    String output,
    boolean endsWorker)
    implements Serializable {

  /** One line of text. */
  String encode() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ObjectOutputStream out =
        new ObjectOutputStream(bytes) {
          {
            enableReplaceObject(true);
          }

          // An exception may refer to anything.
          @Override
          protected @Nullable Object replaceObject(Object object) {
            return object instanceof Serializable ? object : null;
          }
        }) {
      out.writeObject(this);
    }
    return Base64.getEncoder().encodeToString(bytes.toByteArray());
  }

  static Outcome decode(String line) throws IOException {
    byte[] bytes = Base64.getDecoder().decode(line);
    try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
      return (Outcome) in.readObject();
    } catch (ClassNotFoundException e) {
      throw new IOException(e);
    }
  }
}
