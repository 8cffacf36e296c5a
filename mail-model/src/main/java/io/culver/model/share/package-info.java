/**
 * Shares a process among its users: {@link io.culver.model.share.Effort} the processor, {@link
 * io.culver.model.share.TransferMemory} the memory of downloads and uploads, and {@link
 * io.culver.model.share.HandleShare} the open files. ADR 0111, ADR 0124
 */
@NullMarked
package io.culver.model.share;

import org.jspecify.annotations.NullMarked;
