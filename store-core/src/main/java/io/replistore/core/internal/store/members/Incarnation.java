package io.replistore.core.internal.store.members;

import io.replistore.api.cluster.MemberId;
import java.util.Comparator;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * A member together with its data directory. A name identifies a member but not its state: a member
 * that lost its directory returns as a new incarnation, and the votes of the old one never count
 * again.
 *
 * @param id the member's name
 * @param number {@link #FIRST} for the members that bootstrapped the cluster and for all members of
 *     older releases; otherwise random
 */
public record Incarnation(MemberId id, int number) implements Comparable<Incarnation> {
  /** The number of an initial member. */
  public static final int FIRST = 1;

  private static final Comparator<Incarnation> ORDER =
      Comparator.comparing(Incarnation::id).thenComparingInt(Incarnation::number);

  /** A random number for a new directory, to distinguish it from the member's earlier ones. */
  public static int newNumber(Random random) {
    return FIRST + 1 + random.nextInt(Integer.MAX_VALUE - 1);
  }

  /** A member that has never lost its data. */
  public static Incarnation first(MemberId id) {
    return new Incarnation(id, FIRST);
  }

  @Override
  public int compareTo(Incarnation other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return number == FIRST ? id.name() : id.name() + ":" + number;
  }

  // Written out, because linking the generated methods slows down startup.
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Incarnation that && id.equals(that.id) && number == that.number;
  }

  @Override
  public int hashCode() {
    return 31 * id.hashCode() + number;
  }
}
