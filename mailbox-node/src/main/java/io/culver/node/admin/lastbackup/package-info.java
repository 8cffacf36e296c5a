/**
 * The time of the last whole backup: each backup stores it, and each node reports it as a metric.
 */
@NullMarked
package io.culver.node.admin.lastbackup;

import org.jspecify.annotations.NullMarked;
