/** The stored form of data keys, and of the list of master keys. */
@NullMarked
package io.culver.mailbox.store.encryption.codec;

import org.jspecify.annotations.NullMarked;
