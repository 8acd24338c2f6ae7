/** The application that docs/guide/getting-started.md builds. */
@NullMarked
package io.replistore.examples.shop;

import org.jspecify.annotations.NullMarked;
