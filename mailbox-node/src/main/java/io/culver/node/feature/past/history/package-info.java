/**
 * Lists the retained past of an account, and restores mail from it.
 *
 * <p>{@link io.culver.node.feature.past.history.MailVisitor}s read the past, each for one call.
 * What is to come back becomes a {@link io.culver.node.feature.past.history.RecoveryPlan}, which is
 * counted for a preview, or carried out.
 */
@NullMarked
package io.culver.node.feature.past.history;

import org.jspecify.annotations.NullMarked;
