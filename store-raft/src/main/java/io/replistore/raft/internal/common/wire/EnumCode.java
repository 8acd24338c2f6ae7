package io.replistore.raft.internal.common.wire;

import java.util.List;

/**
 * Encodes the constants of an enum as numbers. A number is the position in an explicit list, which
 * is part of the message format, so it does not depend on the order of the constants in the enum.
 */
final class EnumCode<E extends Enum<E>> {
  private final String what;
  private final List<E> constants;

  EnumCode(String what, List<E> inFormatOrder) {
    this.what = what;
    this.constants = List.copyOf(inFormatOrder);
  }

  HessianWriter write(HessianWriter out, E constant) {
    int code = constants.indexOf(constant);
    if (code < 0) {
      throw new AssertionError(constant);
    }
    return out.putInt(code);
  }

  E read(HessianReader in) {
    int code = in.takeInt(what);
    if (code < 0 || code >= constants.size()) {
      throw HessianReader.malformed(what);
    }
    return constants.get(code);
  }
}
