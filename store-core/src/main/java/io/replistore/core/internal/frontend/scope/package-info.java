/**
 * Scoped views of a store, built only on the public interfaces: namespaces, which add a hidden key
 * prefix, and read-only views.
 */
@NullMarked
package io.replistore.core.internal.frontend.scope;

import org.jspecify.annotations.NullMarked;
