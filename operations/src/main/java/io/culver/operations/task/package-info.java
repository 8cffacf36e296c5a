/** Long work, which has a number. */
@NullMarked
package io.culver.operations.task;

import org.jspecify.annotations.NullMarked;
