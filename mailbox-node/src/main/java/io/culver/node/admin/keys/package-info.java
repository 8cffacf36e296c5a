/** Notices when a node lacks one of the operator's keys that its store needs. ADR 0113 */
@NullMarked
package io.culver.node.admin.keys;

import org.jspecify.annotations.NullMarked;
