/** What ready and healthy mean ({@code MemberState}), and the expiry of certificates. */
@NullMarked
package io.replistore.core.internal.common.health;

import org.jspecify.annotations.NullMarked;
