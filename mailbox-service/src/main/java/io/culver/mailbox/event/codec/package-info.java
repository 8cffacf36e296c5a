/** The stored form of receivers. */
@NullMarked
package io.culver.mailbox.event.codec;

import org.jspecify.annotations.NullMarked;
