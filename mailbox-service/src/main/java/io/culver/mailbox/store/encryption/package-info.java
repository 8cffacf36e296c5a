/**
 * Encryption at rest: a layer below all ports of a store, which returns the octets that it was
 * given.
 */
@NullMarked
package io.culver.mailbox.store.encryption;

import org.jspecify.annotations.NullMarked;
