package io.replistore.api.kv;

import io.replistore.api.Bytes;
import io.replistore.api.KeyRange;
import io.replistore.api.Revision;
import io.replistore.api.lease.LeaseId;
import java.util.Objects;

/**
 * A condition of a transaction on one key, or on every key of a range.
 *
 * <p>For a key that does not exist, the version, the revisions and the lease are zero, and every
 * comparison of its value is false, even "not equal". A condition on a range holds if it holds for
 * every key in it; if there is no key in the range, the condition is evaluated once, as for a key
 * that does not exist. The semantics are those of etcd v3.
 *
 * <pre>{@code
 * store.txn()
 *     .when(Compare.notExists("/lock/x"))
 *     .then(Op.put("/lock/x", "me"))
 *     .commit();
 * }</pre>
 */
public sealed interface Compare {
  /** Returns the keys that the condition applies to. */
  KeyRange range();

  /** Returns the operator that compares the stored value with the operand. */
  Operator operator();

  /** A comparison operator. The stored value is on the left, the operand on the right. */
  enum Operator {
    /** The stored value equals the operand. */
    EQUAL,
    /** The stored value is greater than the operand. */
    GREATER,
    /** The stored value is less than the operand. */
    LESS,
    /** The stored value differs from the operand. */
    NOT_EQUAL;

    /**
     * Returns whether this operator accepts {@code comparison}, the result of comparing the stored
     * value with the operand.
     */
    public boolean holds(int comparison) {
      return switch (this) {
        case EQUAL -> comparison == 0;
        case GREATER -> comparison > 0;
        case LESS -> comparison < 0;
        case NOT_EQUAL -> comparison != 0;
      };
    }
  }

  /** The numeric fields of an entry that can be compared. */
  enum Target {
    /** The number of puts since the key was created. */
    VERSION,
    /** The revision at which the key was created. */
    CREATE_REVISION,
    /** The revision at which the key was last modified. */
    MOD_REVISION,
    /** The ID of the lease that the key is attached to. */
    LEASE
  }

  /**
   * A condition on a numeric field.
   *
   * @param range the keys
   * @param target the field to compare
   * @param operator the comparison operator
   * @param operand the right side of the comparison
   */
  record OfNumber(KeyRange range, Target target, Operator operator, long operand)
      implements Compare {
    /** Checks that no component is null. */
    public OfNumber {
      Objects.requireNonNull(range, "range");
      Objects.requireNonNull(target, "target");
      Objects.requireNonNull(operator, "operator");
    }
  }

  /**
   * A condition on the value, which is compared as unsigned bytes.
   *
   * @param range the keys
   * @param operator the comparison operator
   * @param operand the right side of the comparison
   */
  record OfValue(KeyRange range, Operator operator, Bytes operand) implements Compare {
    /** Checks that no component is null. */
    public OfValue {
      Objects.requireNonNull(range, "range");
      Objects.requireNonNull(operator, "operator");
      Objects.requireNonNull(operand, "operand");
    }
  }

  /**
   * A condition that a recipe supplies, such as the guard of a lock. It keeps its meaning in every
   * namespace of the recipe's store; {@link #range} has the keys as the recipe's namespace sees
   * them. A transaction throws {@link io.replistore.api.error.InvalidArgumentException} for a guard
   * of another store, and for any other implementation of this interface.
   */
  non-sealed interface Guard extends Compare {}

  /** Holds if the key exists. */
  static Compare exists(String key) {
    return exists(Bytes.utf8(key));
  }

  /** Holds if the key exists. */
  static Compare exists(Bytes key) {
    return exists(KeyRange.single(key));
  }

  /** Holds if the range contains at least one key. */
  static Compare exists(KeyRange range) {
    return version(range).isGreaterThan(0);
  }

  /** Holds if the key does not exist. */
  static Compare notExists(String key) {
    return notExists(Bytes.utf8(key));
  }

  /** Holds if the key does not exist. */
  static Compare notExists(Bytes key) {
    return notExists(KeyRange.single(key));
  }

  /** Holds if the range contains no key. */
  static Compare notExists(KeyRange range) {
    return version(range).isEqualTo(0);
  }

  /** Compares the version of a key; zero if it does not exist. */
  static NumberCompare version(String key) {
    return version(Bytes.utf8(key));
  }

  /** Compares the version of a key; zero if it does not exist. */
  static NumberCompare version(Bytes key) {
    return version(KeyRange.single(key));
  }

  /** Compares the version of every key in a range. */
  static NumberCompare version(KeyRange range) {
    return new NumberCompare(range, Target.VERSION);
  }

  /** Compares the create revision of a key; zero if it does not exist. */
  static NumberCompare createRevision(String key) {
    return createRevision(Bytes.utf8(key));
  }

  /** Compares the create revision of a key; zero if it does not exist. */
  static NumberCompare createRevision(Bytes key) {
    return createRevision(KeyRange.single(key));
  }

  /** Compares the create revision of every key in a range. */
  static NumberCompare createRevision(KeyRange range) {
    return new NumberCompare(range, Target.CREATE_REVISION);
  }

  /** Compares the revision at which a key was last modified; zero if it does not exist. */
  static NumberCompare modRevision(String key) {
    return modRevision(Bytes.utf8(key));
  }

  /** Compares the revision at which a key was last modified; zero if it does not exist. */
  static NumberCompare modRevision(Bytes key) {
    return modRevision(KeyRange.single(key));
  }

  /** Compares the mod revision of every key in a range. */
  static NumberCompare modRevision(KeyRange range) {
    return new NumberCompare(range, Target.MOD_REVISION);
  }

  /** Compares the lease of a key; zero if it has none or does not exist. */
  static NumberCompare lease(String key) {
    return lease(Bytes.utf8(key));
  }

  /** Compares the lease of a key; zero if it has none or does not exist. */
  static NumberCompare lease(Bytes key) {
    return lease(KeyRange.single(key));
  }

  /** Compares the lease of every key in a range. */
  static NumberCompare lease(KeyRange range) {
    return new NumberCompare(range, Target.LEASE);
  }

  /** Compares the value of a key; never true if it does not exist. */
  static ValueCompare value(String key) {
    return value(Bytes.utf8(key));
  }

  /** Compares the value of a key; never true if it does not exist. */
  static ValueCompare value(Bytes key) {
    return value(KeyRange.single(key));
  }

  /** Compares the value of every key in a range. */
  static ValueCompare value(KeyRange range) {
    return new ValueCompare(range);
  }

  /** The left side of a numeric comparison. Each method completes the condition. */
  final class NumberCompare {
    private final KeyRange range;
    private final Target target;

    private NumberCompare(KeyRange range, Target target) {
      this.range = Objects.requireNonNull(range, "range");
      this.target = target;
    }

    /** Holds if the field equals {@code operand}. */
    public Compare isEqualTo(long operand) {
      return new OfNumber(range, target, Operator.EQUAL, operand);
    }

    /** Holds if the revision equals {@code operand}. */
    public Compare isEqualTo(Revision operand) {
      return isEqualTo(operand.value());
    }

    /** Holds if the lease equals {@code operand}. */
    public Compare isEqualTo(LeaseId operand) {
      return isEqualTo(operand.value());
    }

    /** Holds if the field differs from {@code operand}. */
    public Compare isNotEqualTo(long operand) {
      return new OfNumber(range, target, Operator.NOT_EQUAL, operand);
    }

    /** Holds if the revision differs from {@code operand}. */
    public Compare isNotEqualTo(Revision operand) {
      return isNotEqualTo(operand.value());
    }

    /** Holds if the lease differs from {@code operand}; no lease counts as {@link LeaseId#NONE}. */
    public Compare isNotEqualTo(LeaseId operand) {
      return isNotEqualTo(operand.value());
    }

    /** Holds if the field is greater than {@code operand}. */
    public Compare isGreaterThan(long operand) {
      return new OfNumber(range, target, Operator.GREATER, operand);
    }

    /** Holds if the revision is later than {@code operand}. */
    public Compare isGreaterThan(Revision operand) {
      return isGreaterThan(operand.value());
    }

    /** Holds if the field is less than {@code operand}. */
    public Compare isLessThan(long operand) {
      return new OfNumber(range, target, Operator.LESS, operand);
    }

    /** Holds if the revision is earlier than {@code operand}; a missing key has revision zero. */
    public Compare isLessThan(Revision operand) {
      return isLessThan(operand.value());
    }
  }

  /** The left side of a value comparison. Each method completes the condition. */
  final class ValueCompare {
    private final KeyRange range;

    private ValueCompare(KeyRange range) {
      this.range = Objects.requireNonNull(range, "range");
    }

    /** Holds if the value equals {@code operand}. */
    public Compare isEqualTo(Bytes operand) {
      return new OfValue(range, Operator.EQUAL, operand);
    }

    /** Holds if the value equals the UTF-8 encoding of {@code operand}. */
    public Compare isEqualTo(String operand) {
      return isEqualTo(Bytes.utf8(operand));
    }

    /** Holds if the value differs from {@code operand}. */
    public Compare isNotEqualTo(Bytes operand) {
      return new OfValue(range, Operator.NOT_EQUAL, operand);
    }

    /** Holds if the value differs from the UTF-8 encoding of {@code operand}. */
    public Compare isNotEqualTo(String operand) {
      return isNotEqualTo(Bytes.utf8(operand));
    }

    /** Holds if the value sorts after {@code operand}, compared as unsigned bytes. */
    public Compare isGreaterThan(Bytes operand) {
      return new OfValue(range, Operator.GREATER, operand);
    }

    /** Holds if the value sorts after the UTF-8 encoding of {@code operand}. */
    public Compare isGreaterThan(String operand) {
      return isGreaterThan(Bytes.utf8(operand));
    }

    /** Holds if the value sorts before {@code operand}, compared as unsigned bytes. */
    public Compare isLessThan(Bytes operand) {
      return new OfValue(range, Operator.LESS, operand);
    }

    /** Holds if the value sorts before the UTF-8 encoding of {@code operand}. */
    public Compare isLessThan(String operand) {
      return isLessThan(Bytes.utf8(operand));
    }
  }
}
