/** The project's files as the house rules read them, and the report on the times of tests. */
@NullMarked
package io.culver.house;

import org.jspecify.annotations.NullMarked;
