/** What the driver's connections need of Netty. */
@NullMarked
package io.culver.storage.cassandra.netty;

import org.jspecify.annotations.NullMarked;
