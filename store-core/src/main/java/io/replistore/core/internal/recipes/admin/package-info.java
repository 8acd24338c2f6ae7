/** What the views and repairs of all recipes share. */
@NullMarked
package io.replistore.core.internal.recipes.admin;

import org.jspecify.annotations.NullMarked;
