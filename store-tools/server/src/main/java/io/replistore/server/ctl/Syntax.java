package io.replistore.server.ctl;

import static io.replistore.api.internal.MessageText.MASK;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ExecutionException;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.UnmatchedArgumentException;

/** The commands and flags. As in etcdctl, a flag may precede its command. */
final class Syntax {
  private static final List<String> SECRETS = List.of("--user", "--password");
  private static final List<String> CONNECTION =
      List.of("endpoints", "cacert", "cert", "key", "command-timeout", "user", "password");
  private static final List<String> ETCD_VALUES = List.of("limit", "rev", "lease", "peer-urls");
  private static final List<String> ETCD_SWITCHES =
      List.of("prefix", "from-key", "keys-only", "print-value-only", "prev-kv", "learner");
  private static final List<String> ETCD_COMMANDS =
      List.of(
          "get",
          "put",
          "del",
          "watch",
          "endpoint",
          "member",
          "alarm",
          "move-leader",
          "snapshot",
          "finalize-upgrade");
  private static final String HELP =
      """
      get KEY [END]     [--prefix --from-key --rev N --limit N --keys-only --print-value-only]
      put KEY [VALUE]   [--lease ID --prev-kv]  (without VALUE, reads standard input)
      del KEY [END]     [--prefix --from-key]
      watch KEY [END]   [--prefix --from-key --rev N --prev-kv]
      compact [REVISION]  (discards older history; by default, all of it)
      endpoint health | status
      member list | add --peer-urls=URL [--learner] | promote ID | remove ID
      alarm list
      move-leader ID
      snapshot save FILE
      finalize-upgrade  (ends the rollback window; cannot be undone)

      Global flags: --endpoints HOST:PORT,...  --cacert FILE  --cert FILE  --key FILE
      --command-timeout 5s  --user NAME:PASSWORD

      Admin commands need the gateway's console. Start with problems; see COMMAND --help.
      """;

  private final CommandLine root;
  private final Map<String, CommandLine> adminCommands;

  Syntax(AdminCommands admin) {
    root = new CommandLine(admin);
    adminCommands = Map.copyOf(root.getSubcommands());
    adminCommands.values().forEach(command -> addAdminFlags(command.getCommandSpec()));
    addAdminFlags(withEtcdFlags(withWords(root.getCommandSpec())));
    for (String name : ETCD_COMMANDS) {
      root.addSubcommand(name, withEtcdFlags(withWords(CommandSpec.create())));
    }
    root.addSubcommand("compact", withWords(CommandSpec.create()));
    addHidden(root.getCommandSpec(), CONNECTION, String.class);
    root.getSubcommands()
        .values()
        .forEach(command -> addHidden(command.getCommandSpec(), CONNECTION, String.class));
    // Keys, values and passwords are arbitrary text, such as -1, @file or the name of a command.
    root.setExpandAtFiles(false)
        .setUnmatchedOptionsArePositionalParams(true)
        .setAllowOptionsAsOptionParameters(true)
        .setAllowSubcommandsAsOptionParameters(true)
        .setOverwrittenOptionsAllowed(true)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .registerConverter(boolean.class, "true"::equals);
  }

  private static CommandSpec withWords(CommandSpec command) {
    command.usageMessage().hidden(true);
    return command.addPositional(
        PositionalParamSpec.builder().index("0..*").arity("0..*").type(String[].class).build());
  }

  private static CommandSpec withEtcdFlags(CommandSpec command) {
    addHidden(command, ETCD_VALUES, String.class);
    addHidden(command, ETCD_SWITCHES, boolean.class);
    return command;
  }

  private static void addHidden(CommandSpec command, List<String> flags, Class<?> type) {
    flags.forEach(
        flag -> command.addOption(OptionSpec.builder("--" + flag).type(type).hidden(true).build()));
  }

  private static void addAdminFlags(CommandSpec command) {
    command
        .addOption(OptionSpec.builder("--json").description("Prints all fields as JSON.").build())
        .addOption(OptionSpec.builder("--reveal").description("Shows masked values.").build())
        .addOption(
            OptionSpec.builder("--namespace")
                .type(String.class)
                .paramLabel("PREFIX")
                .description("The namespace of the recipe.")
                .build());
  }

  String help(List<String> arguments) {
    return arguments.stream()
        .map(adminCommands::get)
        .filter(Objects::nonNull)
        .findFirst()
        .map(command -> command.getUsageMessage(Ansi.OFF))
        .orElseGet(() -> HELP + root.getHelp().commandList());
  }

  Arguments parse(List<String> arguments, Map<String, String> environment) {
    ParseResult leading = parse(arguments);
    List<String> unknown = words(leading);
    if (!unknown.isEmpty()) {
      throw new CtlException("unknown command " + unknown.getFirst() + "; see --help");
    }
    if (!leading.hasSubcommand()) {
      throw new CtlException("the command is missing");
    }
    ParseResult command = leading.subcommand();
    String name = command.commandSpec().name();
    for (OptionSpec flag : leading.matchedOptions()) {
      // A del that ignored --namespace would delete other keys.
      if (command.commandSpec().findOption(flag.longestName()) == null) {
        throw new CtlException(flag.longestName() + " does not apply to " + name);
      }
    }
    Map<String, String> flags = new HashMap<>();
    for (String flag : concat(CONNECTION, ETCD_VALUES)) {
      flags.computeIfAbsent(
          flag,
          absent -> environment.get("ETCDCTL_" + flag.toUpperCase(Locale.ROOT).replace('-', '_')));
    }
    for (OptionSpec flag : concat(leading.matchedOptions(), command.matchedOptions())) {
      flags.put(flag.longestName().substring(2), Objects.toString(flag.getValue()));
    }
    return new Arguments(concat(List.of(name), words(command)), flags);
  }

  private ParseResult parse(List<String> arguments) {
    try {
      return root.parseArgs(arguments.toArray(String[]::new));
    } catch (UnmatchedArgumentException e) {
      // Its message quotes the arguments, which may be a password or a part of a value.
      throw new CtlException(
          e.getUnmatched().stream()
                  .filter(word -> word.startsWith("-"))
                  .findFirst()
                  .map(flag -> "unknown flag " + flag.split("=", 2)[0])
                  .orElse("too many arguments")
              + "; see --help");
    } catch (ParameterException e) {
      if (e.getArgSpec() instanceof OptionSpec flag && flag.longestName().equals("--put")) {
        throw new CtlException("--put needs NAME=VALUE");
      }
      String last = arguments.getLast();
      boolean lacksValue =
          e instanceof MissingParameterException missing
              && missing.getMissing().getFirst() instanceof OptionSpec flag
              && flag.longestName().equals(last);
      throw new CtlException(
          lacksValue ? last + " needs a value" : e.getMessage() + "; see --help");
    }
  }

  /** A word may start with one dash, but with two only after {@code --}. */
  private static List<String> words(ParseResult command) {
    List<String> words =
        command.commandSpec().positionalParameters().stream()
            .flatMap(parameter -> parameter.originalStringValues().stream())
            .toList();
    for (String argument : command.originalArgs()) {
      if (argument.equals("--")) {
        break;
      }
      if (argument.startsWith("--") && words.contains(argument)) {
        throw new CtlException("unknown flag " + argument.split("=", 2)[0]);
      }
    }
    return words;
  }

  /**
   * Masks what may be a password in an error. A mistyped flag such as {@code -u} is taken for a
   * word, and so is its value, and many errors quote a word.
   */
  String withoutSecrets(String error, List<String> arguments) {
    for (int i = 0; i < arguments.size(); i++) {
      String[] flag = arguments.get(i).split("=", 2);
      boolean isKnown = isKnown(flag[0]);
      if (!flag[0].matches("(?s)--?[a-zA-Z].*") || (isKnown && !SECRETS.contains(flag[0]))) {
        continue;
      }
      if (flag.length > 1) {
        error = error.replace(arguments.get(i), flag[0] + "=" + MASK);
      } else if (!isKnown
          && i + 1 < arguments.size()
          && arguments.get(i + 1).matches("(?s)(?!--).+")) {
        String value = Pattern.quote(arguments.get(i + 1));
        error = error.replaceAll("(?<![\\w-])" + value + "(?![\\w-])", MASK);
      }
      if (!flag[0].startsWith("--") && flag[0].length() > 2) {
        error = error.replace(flag[0], flag[0].substring(0, 2) + MASK); // as in -uroot:password
      }
    }
    return error;
  }

  private boolean isKnown(String flag) {
    return root.getSubcommands().values().stream()
        .anyMatch(command -> command.getCommandSpec().optionsMap().containsKey(flag));
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /** Calls the method of {@link AdminCommands} that was parsed. */
  void runAdminCommand() {
    try {
      new RunLast().execute(root.getParseResult());
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException failure ? failure : e;
    }
  }
}
