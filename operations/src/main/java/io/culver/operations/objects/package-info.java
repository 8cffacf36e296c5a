/** Old mail in object storage. */
@NullMarked
package io.culver.operations.objects;

import org.jspecify.annotations.NullMarked;
