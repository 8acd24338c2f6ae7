/**
 * Inspecting and repairing an application's locks, jobs, queues and configurations.
 *
 * <p>These limits apply to {@code Admin}, and so to the actuator, the console and {@code ctl}:
 *
 * <ul>
 *   <li>A page, a redrive or a discard: 1,000 items. Dead letters that are claimed are skipped.
 *   <li>A lock: The first 20 holders and 20 waiters are listed. Those of a semaphore have no
 *       instance.
 *   <li>A queue: 1 KiB of a dead letter's value is shown. The oldest item is searched in at least
 *       the first 64 priorities.
 *   <li>A job's failures: Per partition, the last 8 series of equally spaced runs with the same
 *       outcome, and 1,000 ticks of one outage. A frequent job's failure can be repeated once it is
 *       recorded. A full store rejects a rerun.
 *   <li>A rerun of a series: The oldest 1,000 runs of the range per request. Repeat the request
 *       once those have succeeded.
 *   <li>A configuration's history: 20 versions by default and at most 100, and 512 KiB of old and
 *       new values; a single larger change discards the earlier versions. It is deleted about a day
 *       after the last value. A prefix that covers {@code /coordination-history/}, such as {@code
 *       /}, has none.
 *   <li>Recording changes: Rapid changes can merge; after a burst of 60, a view records one per 5
 *       s. Changes that are made while no view is open become one version. If those changes are
 *       compacted before a view opens, and the configuration exceeds 16 KiB, the history starts
 *       again.
 *   <li>A change or a revert: 4,000 differing values by default. A value that had a lease is not
 *       restored. Without a history, the check for concurrent changes misses a direct delete that
 *       has since been compacted. In a full store, only a member can change or revert.
 *   <li>Unread keys: 100 are listed per configuration.
 *   <li>Settings: 10,000 names without a value that a reader has asked for. Up to 100 unread keys
 *       get the closest name, the latest put first, if both have at most 200 characters. That
 *       search ends after 10 million character comparisons, so with thousands of names, few keys
 *       get one. A change returns 20 warnings.
 *   <li>Usage: The 100 largest parts; exact up to about 300,000 versions, then sampled, so a
 *       narrower prefix is more precise. It needs read access to the whole prefix.
 *   <li>Calls for usage: Each takes up to 9 s and is not cached, so do not poll. A member runs one
 *       and queues 3; more get {@code OverloadedException}.
 * </ul>
 *
 * <p>{@code Admin.problems} covers up to 100 namespaces. A member finds them by searching about
 * 6,400 keys. If the store has more keys to search, the member adds the namespaces in which it has
 * used recipes, and lists an {@code UNCHECKED} entry named {@code keys}. A client does not search:
 * it checks the namespaces that it has used, and always lists that entry.
 */
@NullMarked
package io.replistore.api.admin;

import org.jspecify.annotations.NullMarked;
