/** The history of access: who has changed the ways into an account, or taken its mail. ADR 0086 */
@NullMarked
package io.culver.node.frame.audit;

import org.jspecify.annotations.NullMarked;
