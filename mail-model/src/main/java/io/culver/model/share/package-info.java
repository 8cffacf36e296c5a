/**
 * Shares a process among its users: {@link io.culver.model.share.Effort} the processor, and {@link
 * io.culver.model.share.TransferMemory} the memory of downloads and uploads. ADR 0111
 */
@NullMarked
package io.culver.model.share;

import org.jspecify.annotations.NullMarked;
