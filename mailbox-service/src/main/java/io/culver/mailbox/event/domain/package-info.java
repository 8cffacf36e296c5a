/** The values of events and their receivers. */
@NullMarked
package io.culver.mailbox.event.domain;

import org.jspecify.annotations.NullMarked;
