package io.replistore.simulator.fidelity;

import java.util.List;

/** What an {@link Application} can be asked to do. */
enum Call {
  PUT,
  PUT_WITH_TTL,
  DELETE,
  TXN,
  GET,
  GET_SERIALIZABLE,
  GET_AT_FIRST_REVISION,
  RANGE,
  GRANT,
  PUT_WITH_LEASE,
  KEEP_ALIVE,
  TIME_TO_LIVE,
  REVOKE,
  WATCH,
  VIEW,
  TRY_LOCK,
  UNLOCK,
  WRITE_UNDER_LOCK,
  JOIN,
  WITHDRAW,
  ELECTED_LEADER,
  WRITE_AS_LEADER,
  HEALTH;

  /** The calls that always write to the application's keys, and so use up a fault. */
  static final List<Call> WRITES = List.of(PUT, PUT_WITH_TTL, DELETE, TXN, PUT_WITH_LEASE);
}
