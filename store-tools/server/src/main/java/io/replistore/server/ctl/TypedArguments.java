package io.replistore.server.ctl;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Restores arguments that the JVM has garbled. It decodes them in the locale's charset, which is
 * ASCII in most containers, and silently replaces the bytes that do not fit.
 *
 * @param charset the one that the JVM has used
 * @param commandLine a file with the process's arguments, each ended by a zero byte
 */
record TypedArguments(Charset charset, Path commandLine) {
  private static final char REPLACEMENT = 0xFFFD;

  static TypedArguments ofThisProcess() {
    String name = System.getProperty("sun.jnu.encoding", "UTF-8");
    return new TypedArguments(
        Charset.isSupported(name) ? Charset.forName(name) : UTF_8, Path.of("/proc/self/cmdline"));
  }

  /** Throws if an argument cannot be restored. */
  List<String> restore(List<String> arguments) {
    List<String> typed = new ArrayList<>(arguments);
    for (int i = 0; i < typed.size(); i++) {
      String decoded = typed.get(i);
      if (decoded.indexOf(REPLACEMENT) < 0) {
        continue;
      }
      // The JVM may have taken the arguments from a file instead.
      Optional<byte[]> bytes =
          fromEnd(typed.size() - i).filter(raw -> new String(raw, charset).equals(decoded));
      if (bytes.isPresent()) {
        typed.set(i, utf8(bytes.get(), i));
      } else if (!charset.equals(UTF_8)) { // In UTF-8, the character itself can be typed.
        throw failure(
            i, "is not text in the locale's charset, " + charset + "; set LC_ALL=C.UTF-8");
      }
    }
    return typed;
  }

  private Optional<byte[]> fromEnd(int position) {
    try {
      String[] all = Files.readString(commandLine, ISO_8859_1).split("\0", -1);
      int index = all.length - 1 - position;
      return index < 0 ? Optional.empty() : Optional.of(all[index].getBytes(ISO_8859_1));
    } catch (IOException e) {
      return Optional.empty(); // Only Linux has the file.
    }
  }

  private static String utf8(byte[] bytes, int index) {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException e) {
      throw failure(index, "is not valid UTF-8; use a UTF-8 terminal, or etcdctl for binary data");
    }
  }

  /** The argument may be a secret. */
  private static CtlException failure(int index, String problem) {
    return new CtlException("nothing was sent: argument " + (index + 1) + " of ctl " + problem);
  }
}
