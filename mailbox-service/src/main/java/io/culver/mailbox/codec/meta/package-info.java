/** Message metas as they are stored, parts cut out of them, and the sort keys beside them. */
@NullMarked
package io.culver.mailbox.codec.meta;

import org.jspecify.annotations.NullMarked;
