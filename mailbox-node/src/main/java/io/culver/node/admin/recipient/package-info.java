/**
 * Mail for unknown addresses, which waits in the MTA while the store may lack accounts. ADR 0126
 */
@NullMarked
package io.culver.node.admin.recipient;

import org.jspecify.annotations.NullMarked;
