/** Old mail in a bucket, also with a full disk and after a restore. */
@NullMarked
package io.culver.standalone.bucket;

import org.jspecify.annotations.NullMarked;
