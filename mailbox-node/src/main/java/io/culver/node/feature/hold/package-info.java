/**
 * Legal holds: placing, showing and releasing them, and the approval by a second officer. An
 * <i>officer</i> is the operator, or an administrator with the right {@code holds}. ADR 0097
 */
@NullMarked
package io.culver.node.feature.hold;

import org.jspecify.annotations.NullMarked;
