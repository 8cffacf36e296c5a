/**
 * Old mail in object storage (ADR 0053). A node has an {@link
 * io.culver.mailbox.objects.ObjectStorage} only if a bucket is configured; without one, nothing
 * below this package runs.
 */
@NullMarked
package io.culver.mailbox.objects;

import org.jspecify.annotations.NullMarked;
