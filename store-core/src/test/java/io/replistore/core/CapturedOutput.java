package io.replistore.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.function.Consumer;

/** Collects what a program prints. */
public final class CapturedOutput {
  private CapturedOutput() {}

  /** The lines that {@code program} prints to the stream that it is given. */
  public static List<String> of(Consumer<PrintStream> program) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    program.accept(new PrintStream(bytes, true, UTF_8));
    return bytes.toString(UTF_8).lines().toList();
  }

  /** The lines that {@code main} prints to {@link System#out}. */
  public static List<String> ofMain(Consumer<String[]> main) {
    PrintStream before = System.out;
    return of(out -> {
      System.setOut(out);
      try {
        main.accept(new String[0]);
      } finally {
        System.setOut(before);
      }
    });
  }
}
