package io.replistore.server.ctl;

import io.replistore.gateway.shaded.google.gson.JsonArray;
import io.replistore.gateway.shaded.google.gson.JsonElement;
import io.replistore.gateway.shaded.google.gson.JsonObject;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Prints the result of an admin command, as a table or as JSON. */
record Output(PrintStream out, PrintStream err, boolean isJson) {
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]");
  private static final Pattern SHELL_WORD = Pattern.compile("[\\p{L}\\p{N}_@%+:,./-]+");
  private static final Set<String> SECONDS = Set.of("heldFor", "age", "oldestAge");

  /** A longer cell is printed in full, but does not widen the other rows. */
  private static final int WIDTH_MAX = 60;

  /** Escapes as JSON does, so that stored text can neither forge a row nor control the terminal. */
  static String printable(String text) {
    return UNPRINTABLE
        .matcher(text)
        .replaceAll(match ->
            match
                .group()
                .chars()
                .mapToObj(c -> "\\\\u" + HexFormat.of().toHexDigits((char) c))
                .collect(Collectors.joining()));
  }

  /** {@code text} as one word of a POSIX shell; control characters need Bash's or Zsh's quotes. */
  static String shellWord(String text) {
    if (SHELL_WORD.matcher(text).matches()) {
      return text;
    }
    return UNPRINTABLE.matcher(text).find()
        ? "$'" + printable(text.replace("\\", "\\\\").replace("'", "\\'")) + "'"
        : "'" + text.replace("'", "'\\''") + "'";
  }

  static JsonObject object(String field, JsonElement value) {
    JsonObject object = new JsonObject();
    object.add(field, value);
    return object;
  }

  /** Prints the result of an operation. */
  void done(JsonElement result, String text) {
    out.println(printable(isJson ? object("result", result).toString() : text));
  }

  /**
   * Also prints the warnings of {@code response}, and why nothing has changed, apart from the text
   * that scripts read.
   */
  void doneWithWarnings(JsonObject response, String text) {
    JsonObject json = object("result", response.get("result"));
    if (response.get("warnings") instanceof JsonArray warnings && !warnings.isEmpty()) {
      json.add("warnings", warnings);
    }
    if (response.has("unchanged")) {
      json.add("unchanged", response.get("unchanged"));
    }
    out.println(printable(isJson ? json.toString() : text));
    if (!isJson && json.has("unchanged")) {
      err.println(printable("Nothing was written: " + json.get("unchanged").getAsString()));
    }
    if (!isJson && json.get("warnings") instanceof JsonArray warnings) {
      warnings.forEach(warning -> err.println(printable("Warning: " + warning.getAsString())));
    }
  }

  /** Prints a line under a table. */
  void note(String text) {
    if (!isJson) {
      out.println(printable(text));
    }
  }

  void table(JsonElement items, String columns) {
    table(object("items", items), "items", columns);
  }

  /**
   * Prints the array {@code rows} of {@code result}.
   *
   * @param columns separated by spaces; each is a path of fields such as {@code holders.token},
   *     optionally after a heading and {@code =}. An array takes one line per element.
   */
  void table(JsonObject result, String rows, String columns) {
    if (isJson || result.getAsJsonArray(rows).isEmpty()) {
      out.println(isJson ? printable(result.toString()) : "None");
      return;
    }
    List<String> paths = List.of(columns.split(" ", -1));
    List<List<String>> lines = new ArrayList<>();
    lines.add(paths.stream().map(Output::heading).toList());
    for (JsonElement row : result.getAsJsonArray(rows)) {
      List<List<String>> cells = paths.stream().map(path -> cell(row, path)).toList();
      int height = cells.stream().mapToInt(List::size).max().orElse(0);
      for (int i = 0; i < height; i++) {
        int line = i;
        lines.add(cells.stream().map(cell -> line < cell.size() ? cell.get(line) : "").toList());
      }
    }
    print(lines);
  }

  private void print(List<List<String>> lines) {
    StringBuilder format = new StringBuilder();
    for (int i = 0; i < lines.getFirst().size(); i++) {
      int column = i;
      int width = lines.stream().mapToInt(line -> line.get(column).length()).max().orElseThrow();
      format.append("%-").append(Math.min(width, WIDTH_MAX)).append("s  ");
    }
    lines.forEach(line -> out.println(format.toString().formatted(line.toArray()).stripTrailing()));
  }

  private static String heading(String column) {
    return column
        .replaceAll("=.*", "")
        .replaceAll(".*\\.", "")
        .replaceAll("[A-Z]", "_$0")
        .toUpperCase(Locale.ROOT);
  }

  private static List<String> cell(JsonElement row, String column) {
    String[] path = column.replaceAll(".*=", "").split("\\.", 2);
    JsonElement value = row.getAsJsonObject().get(path[0]);
    if (value == null || (value instanceof JsonArray array && array.isEmpty())) {
      return List.of("-");
    }
    if (path.length > 1) {
      List<JsonElement> parts = value instanceof JsonArray array ? array.asList() : List.of(value);
      return parts.stream().flatMap(part -> cell(part, path[1]).stream()).toList();
    }
    String text = value.isJsonPrimitive() ? value.getAsString() : value.toString();
    // The name of a job's problem is the job's ID.
    boolean isId =
        path[0].equals("id") || (path[0].equals("name") && row.getAsJsonObject().has("severity"));
    if (isId && !text.isEmpty()) {
      return List.of(shellWord(text));
    }
    return List.of(
        text.isEmpty() ? "\"\"" : printable(text) + (SECONDS.contains(path[0]) ? "s" : ""));
  }
}
