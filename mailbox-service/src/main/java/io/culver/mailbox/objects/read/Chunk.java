package io.culver.mailbox.objects.read;

import io.culver.mailbox.objects.domain.Extent;
import io.culver.mailbox.objects.domain.Location;
import io.culver.model.EmailId;

/**
 * A chunk that is wanted from a parcel.
 *
 * @param isAlone whether the caller needs no further chunks of the message
 */
record Chunk(Location location, int index, boolean isAlone) {
    EmailId email() {
        return location.message().email();
    }

    /** What is requested for it. */
    Extent extent() {
        return isAlone ? location.extent(index) : location.around(index);
    }
}
