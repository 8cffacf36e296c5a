/**
 * What left its place in an account, in bursts of one device, and the plans that take a burst back.
 */
@NullMarked
package io.culver.node.past.timeline;

import org.jspecify.annotations.NullMarked;
