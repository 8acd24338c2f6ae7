package io.replistore.history.traffic;

import io.replistore.api.Header;
import io.replistore.api.Result;
import io.replistore.api.Revision;
import io.replistore.api.Term;
import io.replistore.api.cluster.MemberId;
import io.replistore.api.coordination.Coordination;
import io.replistore.api.kv.Op;
import io.replistore.api.kv.OpResult;
import io.replistore.api.kv.PutResult;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.history.Operation.Incarnation;
import io.replistore.history.Request;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Uses a recipe, each time on another member. */
abstract class RecipeClient extends Client {
  private static final Duration PAUSE_WITHOUT_RECIPES = Duration.ofMillis(100);

  RecipeClient(Traffic traffic, String workload, int number) {
    super(traffic, workload, number);
  }

  @Override
  final void step() {
    move();
    Optional<Endpoint> endpoint = endpoint();
    Optional<Coordination> recipes = endpoint.flatMap(Endpoint::coordination);
    if (recipes.isEmpty()) {
      pause(PAUSE_WITHOUT_RECIPES);
      return;
    }
    endpoint.get().host(() -> use(endpoint.get().incarnation(), recipes.get()));
  }

  /** One round, with the recipes of that member. */
  abstract void use(Incarnation incarnation, Coordination recipes);

  /**
   * Writes through a recipe, and records the equivalent transaction.
   *
   * @param change returns the revision
   * @param puts all of its puts, in order; complete when {@code change} has returned
   */
  final void change(Incarnation incarnation, Supplier<Revision> change, List<Op> puts) {
    traffic()
        .recorder()
        .note(
            name(),
            workload(),
            incarnation,
            () -> response(change.get(), puts),
            () -> new Request.Kv(Op.nested(TxnRequest.when().then(puts.toArray(Op[]::new)))));
  }

  private static Result response(Revision revision, List<Op> puts) {
    Header header = new Header(MemberId.of("any"), revision, new Term(0));
    OpResult put = new PutResult(header, null);
    return new TxnResult(header, true, Collections.nCopies(puts.size(), put));
  }
}
