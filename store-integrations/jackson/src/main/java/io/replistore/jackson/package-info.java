/**
 * JSON serialization of store responses, and JSON codecs for values. The classes with a 2 in their
 * names are for Jackson 2, the others for Jackson 3; only the version in use is required.
 */
@NullMarked
package io.replistore.jackson;

import org.jspecify.annotations.NullMarked;
