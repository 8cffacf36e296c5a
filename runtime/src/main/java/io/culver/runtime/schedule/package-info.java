/** Shares the processor among the users of a process. ADR 0111 */
@NullMarked
package io.culver.runtime.schedule;

import org.jspecify.annotations.NullMarked;
