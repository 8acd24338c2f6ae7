/** Topics, built only on the public interfaces. */
@NullMarked
package io.replistore.core.internal.recipes.topic;

import org.jspecify.annotations.NullMarked;
