/** The values of events and their receivers. */
@NullMarked
package io.culver.node.feature.webhook.domain;

import org.jspecify.annotations.NullMarked;
