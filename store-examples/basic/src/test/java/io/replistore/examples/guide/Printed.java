package io.replistore.examples.guide;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Collects the lines that a sample prints, and lets a test inject a fault at one of them. */
final class Printed implements AutoCloseable {
  private final PrintStream before = System.out;
  private final List<String> lines = new ArrayList<>();
  private final Map<String, Runnable> faults = new HashMap<>();

  Printed() {
    System.setOut(
        new PrintStream(OutputStream.nullOutputStream(), false, UTF_8) {
          @Override
          public void println(String line) {
            lines.add(line);
            faults.getOrDefault(line, () -> {}).run();
          }

          @Override
          public void println(Object value) {
            println(String.valueOf(value));
          }
        });
  }

  /** Runs {@code fault} inside the call that prints {@code line}. */
  void at(String line, Runnable fault) {
    faults.put(line, fault);
  }

  /** The printed lines, except for primitive values. */
  List<String> lines() {
    return lines;
  }

  @Override
  public void close() {
    System.setOut(before);
  }
}
