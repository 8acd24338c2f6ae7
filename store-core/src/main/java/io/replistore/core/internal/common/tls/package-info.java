/** Loads keys and certificates from files, and reloads them when the files change. */
@NullMarked
package io.replistore.core.internal.common.tls;

import org.jspecify.annotations.NullMarked;
