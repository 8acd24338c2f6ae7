/**
 * The in-memory store for unit tests: {@link io.replistore.core.InMemoryStore}.
 *
 * <p>The subpackages contain the engine and what is built on it. They are not for applications.
 * {@code ArchitectureTest} enforces the dependencies between them.
 */
@NullMarked
package io.replistore.core;

import org.jspecify.annotations.NullMarked;
