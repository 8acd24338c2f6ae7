package io.replistore.history;

import io.replistore.history.traffic.Endpoint;
import java.util.function.UnaryOperator;

/** A bug that is injected into a store, and the check that must detect it. */
enum LiveBug {
  READS_ARE_STALE(Check.K3, ResponseBugs.staleReads()),
  SERIALIZABLE_READS_GO_BACK(Check.K12, ResponseBugs.serializableGoesBack()),
  IGNORES_READ_REVISION(Check.K10, ResponseBugs.ignoresReadRevision()),
  COUNTS_ENTRIES_TWICE(Check.K4, ResponseBugs.countsEntriesTwice()),
  APPLIES_TWICE(Check.K8, ResponseBugs.appliesTwice()),
  RETRIES_UNKNOWN_OUTCOMES(Check.K8, ResponseBugs.retriesUnknownOutcomes()),
  REJECTS_APPLIED_WRITES(Check.K8, ResponseBugs.rejectsAppliedWrites()),
  LOSES_PUTS(Check.K7, ResponseBugs.losesPuts()),
  OMITS_PREVIOUS_ENTRY(Check.K6, ResponseBugs.omitsPrevious()),
  LOSES_THE_END_OF_TRANSACTIONS(Check.T2, ResponseBugs.losesTheEndOfTransactions()),
  IGNORES_CONDITIONS(Check.T1, ResponseBugs.ignoresConditions()),
  COMPACTS_NOTHING(Check.K11, ResponseBugs.compactsNothing()),
  ENDS_LEASES_EARLY(Check.L1, ResponseBugs.endsLeasesEarly()),
  RENEWS_EXPIRED_LEASES(Check.L4, ResponseBugs.renewsExpiredLeases()),
  ENDS_LEASES_KEY_BY_KEY(Check.L3, ResponseBugs.endsLeasesKeyByKey()),
  NEVER_DETACHES(Check.K7, ResponseBugs.neverDetaches()),
  DROPS_SIGNALS(Check.W6, WatchBugs.dropsSignals()),
  REPEATS_SIGNALS(Check.W3, WatchBugs.repeatsSignals()),
  DIVIDES_REVISIONS(Check.W4, WatchBugs.dividesRevisions()),
  REVERSES_EVENTS(Check.T2, WatchBugs.reversesEvents()),
  PROMISES_PROGRESS(Check.W5, WatchBugs.promisesProgress()),
  REPORTS_WRONG_PREVIOUS_ENTRIES(Check.W8, WatchBugs.reportsWrongPrevious()),
  IGNORES_FILTERS(Check.W1, WatchBugs.ignoresFilters()),
  BEGINS_EARLY(Check.W7, WatchBugs.beginsEarly()),
  BEGINS_LATE(Check.W7, WatchBugs.beginsLate()),
  ENDS_WATCHES_AS_COMPACTED(Check.W10, WatchBugs.isCompactedAtOnce()),
  FALLS_SILENT(Check.W12, WatchBugs.fallsSilent()),
  REUSES_A_TOKEN(Check.O3, RecipeBugs.reusesAToken()),
  LETS_MANY_HOLD_A_LOCK(Check.O5, RecipeBugs.isHeldByMany()),
  STM_OVERWRITES(Check.T5, RecipeBugs.stmOverwrites()),
  KEY_SPACE_OVERWRITES(Check.T5, RecipeBugs.keySpaceOverwrites());

  private final Check expected;
  private final UnaryOperator<Endpoint> bug;

  LiveBug(Check expected, UnaryOperator<Endpoint> bug) {
    this.expected = expected;
    this.bug = bug;
  }

  Check expected() {
    return expected;
  }

  UnaryOperator<Endpoint> bug() {
    return bug;
  }
}
