/** The life of an account's mail: its creation, settings, verification, sweeping and removal. */
@NullMarked
package io.culver.mailbox.upkeep;

import org.jspecify.annotations.NullMarked;
