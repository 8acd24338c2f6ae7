/** Loads keys and certificates from files, and reloads them when the files change. */
@NullMarked
package io.replistore.core.tls;

import org.jspecify.annotations.NullMarked;
