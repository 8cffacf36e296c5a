/** Events and their receivers. */
@NullMarked
package io.culver.node.feature.webhook;

import org.jspecify.annotations.NullMarked;
