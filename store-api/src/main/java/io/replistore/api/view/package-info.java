/** Live views: in-memory copies of key ranges that are kept up to date automatically. */
@NullMarked
package io.replistore.api.view;

import org.jspecify.annotations.NullMarked;
