/** The code shown in docs/guide, one class per page. */
@NullMarked
package io.replistore.examples.guide;

import org.jspecify.annotations.NullMarked;
