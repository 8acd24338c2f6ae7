package io.replistore.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The result of a command.
 *
 * @param status the exit status
 * @param out its standard output
 * @param errors its standard error
 */
record CommandRun(int status, String out, String errors) {
  private static final String PROGRAM =
      "replistore() { \"$JAVA\" -Xmx128m -XX:TieredStopAtLevel=1 "
          + Replistore.class.getName()
          + " \"$@\"; }\n";

  /** Runs a command in this process. Paths and numbers become text. */
  static CommandRun of(Object... arguments) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream errors = new ByteArrayOutputStream();
    String[] texts = Arrays.stream(arguments).map(Object::toString).toArray(String[]::new);
    int status = Replistore.run(out, errors, texts);
    // Messages have the platform's line ends, whereas data always has LF.
    return new CommandRun(
        status, out.toString(UTF_8), errors.toString(UTF_8).replace(System.lineSeparator(), "\n"));
  }

  /** Runs {@code script} in a shell that defines {@code replistore}. */
  static CommandRun ofShell(Path directory, String script) throws Exception {
    Path out = directory.resolve("stdout");
    Path errors = directory.resolve("stderr");
    ProcessBuilder shell =
        new ProcessBuilder("bash", "-c", PROGRAM + script)
            .directory(directory.toFile())
            .redirectOutput(out.toFile())
            .redirectError(errors.toFile());
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    shell.environment().put("JAVA", java.toString());
    shell.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    int status = shell.start().waitFor();
    return new CommandRun(status, Files.readString(out), Files.readString(errors));
  }
}
