/** The figures of the whole installation in the last day, for the first page of the console. */
@NullMarked
package io.culver.node.admin.figures;

import org.jspecify.annotations.NullMarked;
