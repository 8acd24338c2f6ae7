/**
 * Validates and proposes writes, and executes reads. Declares what replication has to implement,
 * such as proposing a command and waiting until a read is linearizable.
 */
@NullMarked
package io.replistore.core.internal.engine.request;

import org.jspecify.annotations.NullMarked;
