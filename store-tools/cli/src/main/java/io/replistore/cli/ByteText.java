package io.replistore.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.replistore.api.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.util.HexFormat;
import java.util.function.IntPredicate;
import picocli.CommandLine.TypeConversionException;

/**
 * Escapes keys and values for a terminal. Printable text is unchanged. Invalid UTF-8 and control
 * characters become {@code \n}, {@code \t} or {@code \xff}, and a backslash is doubled. The result
 * is one line, and parses back to the same bytes.
 */
final class ByteText {
  private static final HexFormat HEX = HexFormat.of();

  private ByteText() {}

  /** Escapes {@code bytes}. */
  static String of(Bytes bytes) {
    StringBuilder shown = new StringBuilder(bytes.length());
    ByteBuffer in = bytes.asReadOnlyBuffer();
    CharBuffer out = CharBuffer.allocate(Math.max(2, bytes.length()));
    CharsetDecoder decoder = UTF_8.newDecoder();
    while (in.hasRemaining()) {
      boolean isText = decoder.reset().decode(in, out.clear(), true).isUnderflow();
      show(out.flip(), ByteText::isShown, shown);
      if (!isText) {
        // Only this byte: the next one may begin a character.
        escape(in.get(), shown);
      }
    }
    return shown.toString();
  }

  /** Escapes a message that may contain file names and keys, preserving line breaks. */
  static String ofMessage(String message) {
    StringBuilder shown = new StringBuilder(message.length());
    show(message, c -> c == '\n' || c == '\\' || isShown(c), shown);
    return shown.toString();
  }

  private static void show(CharSequence text, IntPredicate isShown, StringBuilder shown) {
    text.codePoints()
        .forEach(c -> {
          if (isShown.test(c)) {
            shown.appendCodePoint(c);
          } else {
            escape(c, shown);
          }
        });
  }

  /** Whether {@code c} is printable and does not affect neighbouring characters. */
  private static boolean isShown(int c) {
    return switch (Character.getType(c)) {
      case Character.CONTROL,
          Character.FORMAT,
          Character.LINE_SEPARATOR,
          Character.PARAGRAPH_SEPARATOR,
          Character.PRIVATE_USE,
          Character.SURROGATE,
          Character.UNASSIGNED ->
          false;
      default -> c != '\\';
    };
  }

  private static void escape(int c, StringBuilder shown) {
    switch (c) {
      case '\\' -> shown.append("\\\\");
      case '\n' -> shown.append("\\n");
      case '\r' -> shown.append("\\r");
      case '\t' -> shown.append("\\t");
      default -> {
        for (byte one : Character.toString(c).getBytes(UTF_8)) {
          escape(one, shown);
        }
      }
    }
  }

  private static void escape(byte one, StringBuilder shown) {
    shown.append("\\x").append(HEX.toHexDigits(one));
  }

  /**
   * The inverse of {@link #of}.
   *
   * @throws TypeConversionException if {@code text} has an invalid escape sequence
   */
  static Bytes parse(String text) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length());
    int at = 0;
    while (at < text.length()) {
      int backslash = text.indexOf('\\', at);
      int end = backslash < 0 ? text.length() : backslash;
      bytes.writeBytes(text.substring(at, end).getBytes(UTF_8));
      at = backslash < 0 ? end : unescape(text, backslash, bytes);
    }
    return Bytes.of(bytes.toByteArray());
  }

  /** Decodes the escape sequence at {@code backslash}, and returns the index after it. */
  private static int unescape(String text, int backslash, ByteArrayOutputStream bytes) {
    int next = backslash + 1;
    switch (next < text.length() ? text.charAt(next) : ' ') {
      case '\\' -> bytes.write('\\');
      case 'n' -> bytes.write('\n');
      case 'r' -> bytes.write('\r');
      case 't' -> bytes.write('\t');
      case 'x' -> {
        if (next + 3 > text.length()
            || !HexFormat.isHexDigit(text.charAt(next + 1))
            || !HexFormat.isHexDigit(text.charAt(next + 2))) {
          throw new TypeConversionException("\\x needs two hexadecimal digits");
        }
        bytes.write(HexFormat.fromHexDigits(text, next + 1, next + 3));
        return next + 3;
      }
      default -> throw new TypeConversionException("type \\\\ for a backslash");
    }
    return next + 1;
  }
}
