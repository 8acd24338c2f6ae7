package io.replistore.core.internal.recipes.runtime;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Creates unique tokens, called marks. A value that contains a mark can only have been written by
 * the call that created it.
 */
public final class Nonces {
  private static final HexFormat HEX = HexFormat.of();

  /** Identifies this process by 64 random bits. */
  private static final String ORIGIN = HEX.toHexDigits(new SecureRandom().nextLong());

  private static final AtomicLong NUMBER = new AtomicLong();

  private Nonces() {}

  /** A new mark of 33 characters. The marks of one process are ascending. */
  public static String next() {
    return ORIGIN + "-" + HEX.toHexDigits(NUMBER.incrementAndGet());
  }
}
