package io.replistore.history.traffic;

import io.replistore.api.KeyRange;
import io.replistore.api.KeyValue;
import io.replistore.api.kv.Compare;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.history.InvariantCheck;
import io.replistore.history.Tags;
import java.util.List;
import java.util.stream.IntStream;

/** Moves money from one account to another, if neither has changed since they were read. */
final class BankClient extends Client {
  static final int ACCOUNTS = 5;
  private static final int START = 100;
  static final int AMOUNT_MAX = 20;

  BankClient(Traffic traffic, String workload, int number) {
    super(traffic, workload, number);
  }

  @Override
  void step() {
    read((Op.Range) Op.range(KeyRange.prefix(InvariantCheck.ACCOUNTS)))
        .ifPresent(accounts -> {
          if (accounts.isEmpty()) {
            open();
          } else {
            transfer(accounts);
          }
        });
  }

  private static String account(int number) {
    return InvariantCheck.ACCOUNTS + number;
  }

  private void open() {
    String value = Tags.value(tag(), String.valueOf(START));
    query(
        TxnRequest.when(Compare.version(account(0)).isEqualTo(0))
            .then(
                IntStream.range(0, ACCOUNTS)
                    .mapToObj(i -> Op.put(account(i), value))
                    .toArray(Op[]::new)));
  }

  private void transfer(List<KeyValue> accounts) {
    int from = random().nextInt(accounts.size());
    int to = (from + 1 + random().nextInt(accounts.size() - 1)) % accounts.size();
    int amount = 1 + random().nextInt(AMOUNT_MAX);
    String tag = tag();
    query(
        TxnRequest.when(unchanged(accounts.get(from)), unchanged(accounts.get(to)))
            .then(put(accounts.get(from), tag, -amount), put(accounts.get(to), tag, amount)));
  }

  private static Compare unchanged(KeyValue account) {
    return Compare.modRevision(account.key()).isEqualTo(account.modRevision());
  }

  private static Op put(KeyValue account, String tag, int change) {
    long now = Long.parseLong(Tags.content(account.value())) + change;
    return Op.put(account.keyUtf8(), Tags.value(tag, String.valueOf(now)));
  }
}
