package io.culver.node.feature.bucket.read;

import io.culver.model.EmailId;
import io.culver.node.feature.bucket.domain.Extent;
import io.culver.node.feature.bucket.domain.Location;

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
