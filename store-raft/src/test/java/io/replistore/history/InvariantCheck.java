package io.replistore.history;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.watch.Event;
import java.util.Collection;
import java.util.OptionalLong;

/** The invariants that the transactions of a workload preserve hold in every state: T5. */
public final class InvariantCheck implements RevisionVisitor {
  /** The values under this prefix have a constant sum. */
  public static final String ACCOUNTS = "bank/";

  /** Each value under this prefix is the previous value plus the tag of its writer. */
  public static final String LISTS = "append/";

  /** Separates the elements of a list. */
  public static final String SEPARATOR = ",";

  private final Report report;
  private OptionalLong sum = OptionalLong.empty();
  private boolean accountsChanged;

  InvariantCheck(Report report) {
    this.report = report;
  }

  @Override
  public void beforeChange(Change change, State before) {
    accountsChanged = false;
    for (Event event : change.events()) {
      accountsChanged |= event.keyValue().keyUtf8().startsWith(ACCOUNTS);
      if (event.keyValue().keyUtf8().startsWith(LISTS) && event.type() == Event.Type.PUT) {
        checkAppended(change.revision(), event.keyValue(), before.get(event.key()));
      }
    }
  }

  private void checkAppended(long revision, KeyValue now, KeyValue old) {
    report.check(Check.T5);
    String tag = Tags.tag(now.value());
    String expected = old == null ? tag : Tags.content(old.value()) + SEPARATOR + tag;
    if (!Tags.content(now.value()).equals(expected)) {
      report.violation(Check.T5, revision, "the list " + now + " follows " + old);
    }
  }

  @Override
  public void afterRevision(long revision, State after) {
    if (!accountsChanged) {
      return;
    }
    accountsChanged = false;
    report.check(Check.T5);
    OptionalLong now = sum(after.range(KeyRange.prefix(ACCOUNTS)).values());
    if (now.isEmpty()) {
      report.violation(Check.T5, revision, "an account holds no number");
      return;
    }
    if (sum.isPresent() && !sum.equals(now)) {
      report.violation(
          Check.T5, revision, "the accounts had " + sum.getAsLong() + ", now " + now.getAsLong());
    }
    sum = now;
  }

  /** Empty if an account's value is not a number. */
  private static OptionalLong sum(Collection<KeyValue> accounts) {
    long sum = 0;
    for (KeyValue account : accounts) {
      OptionalLong amount = Tags.number(account.value());
      if (amount.isEmpty()) {
        return amount;
      }
      sum += amount.getAsLong();
    }
    return OptionalLong.of(sum);
  }
}
