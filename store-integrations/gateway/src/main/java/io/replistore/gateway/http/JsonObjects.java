package io.replistore.gateway.http;

import java.util.Iterator;
import java.util.NoSuchElementException;

/**
 * Iterates over concatenated JSON objects, optionally separated by whitespace. Anything else is
 * returned with the rest of the text, so that the parser can report the error.
 */
final class JsonObjects implements Iterator<String> {
  private final String text;
  private int position;

  JsonObjects(String text) {
    this.text = text;
  }

  @Override
  public boolean hasNext() {
    while (position < text.length() && Character.isWhitespace(text.charAt(position))) {
      position++;
    }
    return position < text.length();
  }

  @Override
  public String next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    int begin = position;
    position = end();
    return text.substring(begin, position);
  }

  /** The end of the object that starts here. */
  private int end() {
    int depth = 0;
    boolean isQuoted = false;
    for (int i = position; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"') {
        isQuoted = !isQuoted;
      } else if (isQuoted) {
        i += c == '\\' ? 1 : 0;
      } else if (c == '{') {
        depth++;
      } else if (c == '}' && --depth <= 0) {
        return i + 1;
      }
    }
    return text.length();
  }
}
