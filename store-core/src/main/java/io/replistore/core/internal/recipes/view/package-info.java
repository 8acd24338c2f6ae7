/**
 * Live views, built only on the public interfaces: an immutable tree of entries, list-then-watch,
 * and listener notification.
 */
@NullMarked
package io.replistore.core.internal.recipes.view;

import org.jspecify.annotations.NullMarked;
