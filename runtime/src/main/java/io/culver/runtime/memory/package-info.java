/** Shares the memory of a process among its purposes and its users. ADR 0111, ADR 0141 */
@NullMarked
package io.culver.runtime.memory;

import org.jspecify.annotations.NullMarked;
