package io.replistore.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.Bytes;
import io.replistore.api.error.StoreException;
import io.replistore.api.internal.KeyText;
import io.replistore.cli.Output.NotWrittenException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.UnmatchedArgumentException;

/** The entry point of the {@code replistore} CLI. */
@Command(
    name = "replistore",
    description = "Manages backups and the data directories of stopped members.",
    synopsisSubcommandLabel = "COMMAND",
    versionProvider = Replistore.Release.class,
    footer = {
      "",
      "Exit status: 0 on success, 1 for a negative result, 2 on error.",
      "Run 'replistore COMMAND --help' for details on a command."
    })
@SuppressWarnings("unused") // picocli reads the options.
public final class Replistore {
  /** The command succeeded. */
  static final int DONE = 0;

  /** A negative result: the backup is corrupt, the backups differ, or the key does not exist. */
  static final int NO = 1;

  /** The command failed. */
  static final int FAILED = 2;

  /** The JVM substitutes this for bytes in an argument that it cannot decode. */
  private static final char UNREADABLE = '\ufffd';

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Show this help.")
  private boolean wantsHelp;

  @Option(
      names = {"-V", "--version"},
      versionHelp = true,
      description = "Show the version.")
  private boolean wantsVersion;

  private Replistore() {}

  /** Runs the command in {@code arguments}, and exits. */
  public static void main(String[] arguments) {
    OutputStream out = new FileOutputStream(FileDescriptor.out);
    OutputStream errors = new FileOutputStream(FileDescriptor.err);
    System.exit(run(out, errors, arguments));
  }

  /** Runs a command, and returns the exit status. */
  static int run(OutputStream to, OutputStream errorsTo, String... arguments) {
    Output out = new Output(to);
    PrintWriter errors = new PrintWriter(errorsTo, true, UTF_8);
    if (Arrays.stream(arguments).anyMatch(one -> one.indexOf(UNREADABLE) >= 0)) {
      errors.println(message("cannot decode an argument in this locale; set LC_ALL=C.UTF-8"));
      return FAILED;
    }
    try {
      int status = commands(out, to, errors).execute(arguments);
      out.flush();
      return status;
    } catch (NotWrittenException e) {
      return notWritten(e, errors);
    } catch (OutOfMemoryError e) {
      // The JVM would exit with 1, which means that a backup is corrupt.
      long heapMib = Runtime.getRuntime().maxMemory() >> 20;
      errors.println(
          message(
              "out of memory with a heap of " + heapMib + " MiB; raise it with -Xmx in JAVA_OPTS"));
      return FAILED;
    }
  }

  private static CommandLine commands(Output out, OutputStream to, PrintWriter errors) {
    return new CommandLine(new Replistore())
        .addSubcommand(new VerifyCommand(out, errors))
        .addSubcommand(new InspectCommand(out, errors))
        .addSubcommand(new DiffCommand(out))
        .addSubcommand(new BackupCommand(out))
        .addSubcommand(new AssembleCommand(out, errors))
        .addSubcommand(new RestoreCommand(out))
        .addSubcommand(new RecoverCommand(out))
        .addSubcommand(new ExportCommand(out))
        .registerConverter(Bytes.class, ByteText::parse)
        .setOut(new PrintWriter(to, true, UTF_8))
        .setErr(errors)
        .setColorScheme(CommandLine.Help.defaultColorScheme(Ansi.OFF))
        // A key may begin with @.
        .setExpandAtFiles(false)
        .setParameterExceptionHandler(Replistore::misused)
        .setExecutionExceptionHandler(Replistore::failed);
  }

  private static int misused(ParameterException wrong, String[] arguments) {
    CommandLine command = wrong.getCommandLine();
    PrintWriter errors = command.getErr();
    errors.println(unknownOption(wrong).map(Replistore::message).orElseGet(() -> message(wrong)));
    if (!UnmatchedArgumentException.printSuggestions(wrong, errors)) {
      errors.println("Try '" + command.getCommandSpec().qualifiedName() + " --help'.");
    }
    return FAILED;
  }

  /** Omits what follows the option, which may be a password. */
  private static Optional<String> unknownOption(ParameterException wrong) {
    List<String> words =
        wrong instanceof UnmatchedArgumentException e ? e.getUnmatched() : List.of();
    return words.stream()
        .filter(word -> word.matches("(?s)--?[a-zA-Z].*"))
        .findFirst()
        .map(word -> word.startsWith("--") ? word.split("=", 2)[0] : word.substring(0, 2))
        .map(name -> "Unknown option: '" + name + "'");
  }

  private static int failed(Exception failure, CommandLine command, ParseResult parsed) {
    if (failure instanceof NotWrittenException full) {
      return notWritten(full, command.getErr());
    }
    if (failure instanceof StoreException) {
      command.getErr().println(message(failure));
    } else {
      failure.printStackTrace(command.getErr());
    }
    return FAILED;
  }

  /** A closed pipe, as with {@code head}, is not an error. A failed write to a regular file is. */
  private static int notWritten(NotWrittenException failure, PrintWriter errors) {
    Path out = Path.of("/dev/stdout");
    if (Files.exists(out) && !Files.isRegularFile(out)) {
      return DONE;
    }
    errors.println(message(failure));
    return FAILED;
  }

  static String message(Throwable failure) {
    return message(StoreException.describe(failure));
  }

  /** Escapes {@code text} and prefixes it with the program name. */
  static String message(String text) {
    return "replistore: " + ByteText.ofMessage(KeyText.hide(text));
  }

  /** Reads the version from the jar's manifest. */
  static final class Release implements IVersionProvider {
    @Override
    public String[] getVersion() {
      String release = Replistore.class.getPackage().getImplementationVersion();
      return new String[] {"replistore " + (release == null ? "unreleased" : release)};
    }
  }
}
