package io.culver.storage;

/**
 * Something about a store that works, but endangers mail.
 *
 * @param name of the node or rack
 */
public record StoreRisk(Kind kind, String name) {
    public enum Kind {
        /** A node whose release or settings can lose acknowledged mail. */
        UNFIT_NODE,

        /** A rack without which some rows have no quorum. */
        VITAL_RACK
    }
}
