package io.replistore.history;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.watch.Event;
import java.util.Collection;
import java.util.OptionalLong;

/** What the transactions of a workload preserve holds in every state: T5. */
public final class InvariantCheck implements RevisionVisitor {
  /** Below this, the numbers of all keys have always the same sum. */
  public static final String ACCOUNTS = "bank/";

  /** Below this, each value is the one before it and the tag of its own writer. */
  public static final String LISTS = "append/";

  /** What stands between the parts of a list. */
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

  /** Empty if what is in one of the accounts is no number. */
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
