/** Tests of the backups of a cluster that need no Cassandra. */
@NullMarked
package io.culver.standalone.backup;

import org.jspecify.annotations.NullMarked;
