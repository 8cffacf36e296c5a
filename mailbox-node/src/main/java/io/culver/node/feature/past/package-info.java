/** The history of an account, and bringing mail back. */
@NullMarked
package io.culver.node.feature.past;

import org.jspecify.annotations.NullMarked;
