package io.replistore.history.traffic;

import io.replistore.api.codec.Codec;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.keyspace.KeySpace;
import io.replistore.api.kv.Op;
import io.replistore.api.stm.StmContext;
import io.replistore.history.InvariantCheck;
import io.replistore.history.Operation.Incarnation;
import io.replistore.history.Tags;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Moves money between the accounts of {@link BankClient}, by transactional memory. */
final class StmClient extends RecipeClient {
  StmClient(Traffic traffic, String workload, int number) {
    super(traffic, workload, number);
  }

  @Override
  void use(Incarnation incarnation, Coordination recipes) {
    KeySpace<String, String> accounts =
        recipes.keySpace(InvariantCheck.ACCOUNTS, Codec.utf8(), Codec.utf8());
    int from = random().nextInt(BankClient.ACCOUNTS);
    int to = (from + 1 + random().nextInt(BankClient.ACCOUNTS - 1)) % BankClient.ACCOUNTS;
    int amount = 1 + random().nextInt(BankClient.AMOUNT_MAX);
    String tag = tag();
    List<Op> written = new ArrayList<>();
    change(
        incarnation,
        () ->
            recipes
                .stm()
                .run(tx -> {
                  written.clear(); // of an attempt that conflicted
                  written.addAll(add(tx, accounts, String.valueOf(from), tag, -amount));
                  written.addAll(add(tx, accounts, String.valueOf(to), tag, amount));
                })
                .revision(),
        written);
  }

  /** Changes an account if it exists, and returns what was written. */
  private static List<Op> add(
      StmContext tx, KeySpace<String, String> accounts, String account, String tag, int amount) {
    Optional<String> before = tx.get(accounts, account);
    if (before.isEmpty()) {
      return List.of();
    }
    long now = Long.parseLong(Tags.content(accounts.valueOf(before.get()))) + amount;
    String value = Tags.value(tag, String.valueOf(now));
    tx.put(accounts, account, value);
    return List.of(Op.put(accounts.keyOf(account), accounts.valueOf(value)));
  }
}
