package io.replistore.api.coordination;

/**
 * A number that lets other systems detect and reject a former holder of a lock. Each later holder
 * has a larger one. Send it with every request to such a system, which must remember the largest
 * token that it has seen and reject requests with a smaller one. The token is the revision at which
 * the holder joined the queue. Tokens of different locks are not comparable.
 *
 * <pre>{@code
 * printer.print(page, held.token().value()); // the printer rejects stale tokens
 * }</pre>
 *
 * @param value positive; strictly increasing from holder to holder
 */
public record FencingToken(long value) implements Comparable<FencingToken> {
  @Override
  public int compareTo(FencingToken other) {
    return Long.compare(value, other.value);
  }

  /** The number. */
  @Override
  public String toString() {
    return Long.toString(value);
  }
}
