/**
 * Histories and their checks. A history has the requests and responses of clients and the signals
 * of watchers. This package uses only the public interfaces, so it can check any store.
 *
 * <p>The reference is the log of changes, as delivered by watches of all keys on all members.
 * Replaying it gives the state after each revision. Responses must agree with that state, in an
 * order that agrees with real time.
 */
package io.replistore.history;
