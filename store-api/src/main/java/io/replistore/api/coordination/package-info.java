/**
 * Locks, elections, queues and other coordination recipes. They are built only on the keys, leases,
 * transactions and watches of the store.
 */
@NullMarked
package io.replistore.api.coordination;

import org.jspecify.annotations.NullMarked;
