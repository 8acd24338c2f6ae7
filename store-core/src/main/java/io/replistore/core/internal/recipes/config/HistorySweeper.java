package io.replistore.core.internal.recipes.config;

import io.replistore.api.KeyValue;
import io.replistore.api.admin.Page;
import io.replistore.api.admin.PageOptions;
import io.replistore.api.error.NotPermittedException;
import io.replistore.api.error.StoreException;
import io.replistore.api.kv.Op;
import io.replistore.core.internal.common.duty.Duty;
import io.replistore.core.internal.common.duty.DutyKind;
import io.replistore.core.internal.recipes.admin.AdminScope;
import io.replistore.core.internal.recipes.config.stored.Authorship;
import io.replistore.core.internal.recipes.config.stored.Fields;
import io.replistore.core.internal.recipes.config.stored.HistoryHead;
import io.replistore.core.internal.recipes.config.stored.HistoryKeys;
import io.replistore.core.internal.recipes.session.RecipeKind;
import java.time.Duration;
import java.util.Optional;

/** Deletes the histories of deleted configurations, also if no view has seen the deletion. */
record HistorySweeper(AdminScope scope) {

  /** How long the deletion of all values can be undone. */
  static final Duration RETENTION = Duration.ofDays(1);

  /** Visits all histories of the namespace. Blocks. */
  void sweep() {
    Duty duty = scope.sessions().context().duties().get(DutyKind.CONFIG_HISTORY);
    try {
      Optional<String> after = Optional.of("");
      while (after.isPresent()) {
        Page<HistoryKeys> page =
            scope.page(
                RecipeKind.CONFIG_HISTORY,
                PageOptions.DEFAULT.after(after.get()),
                name -> Optional.of(HistoryKeys.named(name)));
        page.items().forEach(this::visit);
        after = page.next();
      }
      duty.onSuccess();
    } catch (NotPermittedException e) {
      duty.onIdle(); // Roles need not include the history.
    } catch (StoreException e) {
      duty.onFailure(e);
    }
  }

  private void visit(HistoryKeys keys) {
    try {
      if (scope.firstKeys(keys.values(), 2).stream()
          .allMatch(one -> one.key().equals(keys.prefix()))) {
        expire(keys);
      }
    } catch (NotPermittedException e) {
      // It belongs to another application, whose instances sweep it.
    }
  }

  private void expire(HistoryKeys keys) {
    if (scope.firstKeys(keys.allButValid(), 1).isEmpty()) {
      return;
    }
    Optional<KeyValue> stored = keys.headIn(scope.stream(keys.heads()).toList());
    HistoryHead head = stored.flatMap(HistoryHead::decode).orElse(null);
    long now = scope.sessions().context().ticker().epochMillis();
    Op step;
    if (head != null && head.emptySince() == Authorship.NO_TIME) {
      KeyValue old = stored.orElseThrow();
      step =
          Op.put(
              old.key(),
              head.withEmptySince(now).encode(Fields.Layout.of(old.value())),
              o -> o.keepLease());
    } else if (head == null || now - head.emptySince() >= RETENTION.toMillis()) {
      step = Op.delete(keys.allButValid());
    } else {
      return;
    }

    scope.store().withReserve().txn().when(keys.isHead(stored)).then(step).commit();
  }
}
