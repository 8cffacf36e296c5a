/** S3 servers on loopback: two real ones as processes, and a fake with faults. */
@NullMarked
package io.culver.testkit.bucket;

import org.jspecify.annotations.NullMarked;
