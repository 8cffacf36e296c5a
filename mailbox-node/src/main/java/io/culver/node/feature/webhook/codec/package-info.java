/** The stored form of receivers. */
@NullMarked
package io.culver.node.feature.webhook.codec;

import org.jspecify.annotations.NullMarked;
