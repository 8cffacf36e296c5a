package io.culver.model;

/** The parts of a {@link MessageMeta} that can be requested separately. */
public enum MetaPart {
    ENVELOPE,
    STRUCTURE,
    /**
     * The header. If it is too long to be stored in the meta, the structure is returned instead: it
     * has the header's position in the message.
     */
    HEADER,
    /** As {@link #HEADER}, but it may have only the {@code ListedFields}, so it needs no bucket. */
    LISTED_FIELDS,
    PREVIEW,
    /** The envelope as FETCH sends it; if that is not stored, the envelope is returned instead. */
    ENVELOPE_TEXT,
    /** The structure as BODYSTRUCTURE; if that is not stored, the structure is returned instead. */
    STRUCTURE_TEXT
}
