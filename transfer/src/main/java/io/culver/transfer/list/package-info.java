/**
 * Lists that an operator types or a spreadsheet saves, such as those of accounts. {@link
 * io.culver.transfer.list.ListFile} reads their rows.
 */
@NullMarked
package io.culver.transfer.list;

import org.jspecify.annotations.NullMarked;
