/**
 * The replicated member table and the rules for changing it. Independent of storage, the log and
 * threads.
 */
@NullMarked
package io.replistore.core.internal.store.members;

import org.jspecify.annotations.NullMarked;
