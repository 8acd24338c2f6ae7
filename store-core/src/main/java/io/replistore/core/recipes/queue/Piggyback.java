package io.replistore.core.recipes.queue;

import io.replistore.api.kv.Op;
import io.replistore.api.kv.TxnRequest;
import io.replistore.api.kv.TxnResult;
import io.replistore.core.recipes.request.RecipeStore;
import io.replistore.core.recipes.request.RequestTimeouts;
import io.replistore.core.recipes.request.Txns;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The completion of a worker's previous item, which shares the next write of its thread. It is in
 * both branches of that write and has its own guard, so neither depends on the other.
 */
record Piggyback(@Nullable StoreClaim finished) {
  static final Piggyback NONE = new Piggyback(null);

  boolean isPending() {
    return finished != null && finished.isFinished();
  }

  /** Commits {@code request}. The result may have one more entry at its end. */
  TxnResult commit(RecipeStore store, TxnRequest request, RequestTimeouts timing) {
    if (finished == null || !finished.isFinished()) {
      return Txns.commit(store, request, timing);
    }
    Op completion = finished.completing();
    TxnRequest both =
        new TxnRequest(
            request.compares(),
            with(request.success(), completion),
            with(request.failure(), completion));
    TxnResult result = Txns.commit(store, both, timing);
    finished.onCompletion((TxnResult) result.results().get(result.results().size() - 1));
    return result;
  }

  private static List<Op> with(List<Op> ops, Op last) {
    return Stream.concat(ops.stream(), Stream.of(last)).toList();
  }

  /** Commits the completion alone, because the thread has nothing else to write. */
  void commitAlone(RecipeStore store, RequestTimeouts timing) {
    commit(store, new TxnRequest(List.of(), List.of(), List.of()), timing);
  }

  /** Leaves the completion to the background, if it is not confirmed. */
  void leave() {
    if (finished != null) {
      finished.completeInBackground();
    }
  }
}
