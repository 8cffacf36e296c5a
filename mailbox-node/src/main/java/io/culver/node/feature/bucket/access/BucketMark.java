package io.culver.node.feature.bucket.access;

import io.culver.model.Octets;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.bucket.BucketException;
import io.culver.storage.bucket.BucketFault;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A small object by which a bucket is recognized.
 *
 * @param installation the id of the store that has written it
 * @param number tells buckets apart in {@link #ID}; the store's token in {@link #OWNER}
 */
record BucketMark(UUID installation, long number) {
    /** Written once. As the oldest object, it is the first that a rule deletes. */
    static final String ID = "culver-id";

    /** Replaced every hour. */
    static final String OWNER = "culver-owner";

    /** Its number is when another copy of the store may last have run, in milliseconds. */
    static final String SHARED = "culver-shared";

    static final int LENGTH = 64;

    private static final Pattern TEXT =
            Pattern.compile("([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}) ([0-9a-f]{16})\n");

    /** Fails if the object has anything else. */
    static BucketMark parse(Bucket bucket, Octets octets) {
        Matcher text = TEXT.matcher(new String(octets.shared(), StandardCharsets.ISO_8859_1));
        if (!text.matches()) {
            throw new BucketException(
                    bucket, BucketFault.FORGETS, "wrong octets in " + ID + " or " + OWNER);
        }
        return new BucketMark(
                UUID.fromString(text.group(1)), HexFormat.fromHexDigitsToLong(text.group(2)));
    }

    Octets octets() {
        return Octets.ofAscii(installation + " " + HexFormat.of().toHexDigits(number) + "\n");
    }
}
