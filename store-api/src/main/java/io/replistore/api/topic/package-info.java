/** Topics: publish-subscribe with ordered delivery and bounded retention. */
@NullMarked
package io.replistore.api.topic;

import org.jspecify.annotations.NullMarked;
