/**
 * A single-member store without replication. It implements the engine's replication interfaces
 * trivially: proposals are applied immediately, and every read is up to date.
 */
@NullMarked
package io.replistore.core.internal.engine.standalone;

import org.jspecify.annotations.NullMarked;
