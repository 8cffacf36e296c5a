package io.culver.proto;

/** Limits on protobuf messages. Encoders stay within them, and decoders check them. */
final class CodecLimits {
    /** Nesting of SEARCH keys: twice what a front end accepts. */
    static final int CRITERIA_DEPTH = 64;

    /** SEARCH keys: five times what a front end accepts in one command. */
    static final int CRITERIA_KEYS = 5_000;

    /**
     * Nesting of MIME parts: a little more than the 100 levels that the MIME parser distinguishes.
     */
    static final int PART_DEPTH = 128;

    /** MIME parts: a little more than the 10,000 that the MIME parser distinguishes. */
    static final int PARTS = 16_384;

    private CodecLimits() {}
}
