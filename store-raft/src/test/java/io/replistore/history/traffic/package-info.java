/**
 * Clients that exercise all features of a store, and record their requests and responses. A seed
 * determines their choices, but not their timing.
 */
package io.replistore.history.traffic;
