/**
 * What each operation runs in: its form, its caller's rights, the audit trail, tasks, files and
 * work on all accounts. Begin with {@code io.culver.node.frame.api}.
 */
@NullMarked
package io.culver.node.frame;

import org.jspecify.annotations.NullMarked;
