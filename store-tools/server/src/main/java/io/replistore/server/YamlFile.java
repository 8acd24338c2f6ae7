package io.replistore.server;

import io.replistore.api.internal.Utf8Text;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.ReaderException;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Parses a YAML or JSON file into nodes. No objects are constructed from them, so a tag cannot load
 * a class, and a value such as {@code 010} or {@code no} keeps its text.
 */
final class YamlFile {
  static final int BYTES_MAX = 1 << 20;

  /** A node takes about 300 bytes of heap, and as little as 2 bytes of the file. */
  static final int NODES_MAX = 50_000;

  private static final int ALIASES_MAX = 50;
  private static final int DEPTH_MAX = 20;

  private final String file;

  YamlFile(String file) {
    this.file = file;
  }

  /** Empty if the file has no content. */
  Optional<Node> root() {
    String text = YamlLeniency.keepBackslashes(text());
    try {
      return parse(text);
    } catch (YAMLException e) {
      try {
        return parse(YamlLeniency.joinDocuments(text));
      } catch (YAMLException stillInvalid) {
        throw invalid(e, text);
      }
    }
  }

  /** The file and the line in which {@code node} starts. */
  String placeOf(Node node) {
    return place(node.getStartMark().getLine());
  }

  private String place(long linesBefore) {
    return file + ", line " + (linesBefore + 1);
  }

  private String text() {
    String text;
    try {
      text =
          Utf8Text.read(Path.of(file), BYTES_MAX)
              .orElseThrow(() ->
                  new UsageException(
                      file + " exceeds the limit of 1 MiB for a configuration file"));
    } catch (IOException | InvalidPathException e) {
      throw new UsageException("cannot read the configuration file: " + e);
    }
    if (Utf8Text.isGarbled(text)) {
      throw new UsageException(file + " is not in UTF-8; save it in that encoding");
    }
    return text.replaceAll("\r\n?", "\n");
  }

  private Optional<Node> parse(String text) {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(ALIASES_MAX);
    options.setNestingDepthLimit(DEPTH_MAX);
    ParserImpl parser = new BoundedParser(text, options);
    return Optional.ofNullable(new Composer(parser, new Resolver(), options).getSingleNode());
  }

  private UsageException invalid(YAMLException failure, String text) {
    if (failure instanceof ReaderException e) {
      long lines = text.codePoints().limit(e.getPosition()).filter(c -> c == '\n').count();
      return new UsageException(
          String.format("%s: remove the character U+%04X", place(lines), e.getCodePoint()));
    }
    if (!(failure instanceof MarkedYAMLException e)) {
      return new UsageException(file + ": invalid YAML: " + failure.getMessage());
    }
    Mark found = e.getProblemMark();
    Mark begun = e.getContextMark() == null ? found : e.getContextMark();
    // The parser notices these two only in a later line.
    if ("while scanning a quoted scalar".equals(e.getContext())) {
      return new UsageException(place(begun.getLine()) + ": unclosed quotation mark");
    }
    if ("while scanning a simple key".equals(e.getContext())) {
      return new UsageException(place(begun.getLine()) + ": expected \"name: value\"");
    }
    String context =
        begun.getLine() == found.getLine()
            ? ""
            : String.format(" (%s that starts in line %d)", e.getContext(), begun.getLine() + 1);
    return new UsageException(
        place(found.getLine()) + ": invalid YAML: " + e.getProblem() + context);
  }

  /** Rejects a file before its tree fills the heap. */
  private final class BoundedParser extends ParserImpl {
    private int nodes;

    /** A {@code %TAG} directive copies its prefix into every tag that uses it. */
    private int tagsLength;

    BoundedParser(String text, LoaderOptions options) {
      super(new StreamReader(new StringReader(text)), options);
    }

    @Override
    public Event getEvent() {
      Event event = super.getEvent();
      if (event instanceof NodeEvent && ++nodes > NODES_MAX) {
        throw tooLarge(event, "the file exceeds the limit of " + NODES_MAX + " names and values");
      }
      String tag =
          event instanceof ScalarEvent scalar
              ? scalar.getTag()
              : event instanceof CollectionStartEvent start ? start.getTag() : null;
      tagsLength += tag == null ? 0 : tag.length();
      if (tagsLength > BYTES_MAX) {
        throw tooLarge(event, "the tags exceed the limit of 1 MiB when they are expanded");
      }
      return event;
    }

    private UsageException tooLarge(Event event, String what) {
      return new UsageException(place(event.getStartMark().getLine()) + ": " + what);
    }
  }
}
