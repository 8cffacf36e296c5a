/** Compares the parts of one account with a later record, for a restore, an unpack and a rescue. */
@NullMarked
package io.culver.node.feature.takeover.later;

import org.jspecify.annotations.NullMarked;
