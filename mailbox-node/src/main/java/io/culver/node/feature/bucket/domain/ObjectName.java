package io.culver.node.feature.bucket.domain;

import io.culver.model.AccountId;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of an object: {@code prefix/account/id-part}. Names are never used again.
 *
 * @param id of a parcel, or of the blob of an index file
 * @param part counts the objects with that id, from 0
 */
public record ObjectName(AccountId account, UUID id, int part) {
    /** Servers limit the requests for each prefix, and nodes divide the prefixes between them. */
    public static final int PREFIXES = 256;

    private static final String ID = "([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})";
    private static final Pattern NAME =
            Pattern.compile("[0-9a-f]{2}/" + ID + "/" + ID + "-([0-9]{1,9})");

    /** Empty for objects of others. */
    public static Optional<ObjectName> parse(String name) {
        Matcher parts = NAME.matcher(name);
        return parts.matches()
                ? Optional.of(
                                new ObjectName(
                                        new AccountId(UUID.fromString(parts.group(1))),
                                        UUID.fromString(parts.group(2)),
                                        Integer.parseInt(parts.group(3))))
                        .filter(it -> it.toString().equals(name))
                : Optional.empty();
    }

    /** The number of an account's prefix. */
    public static int hash(AccountId account) {
        return Math.floorMod(account.value().hashCode(), PREFIXES);
    }

    public static String prefix(int hash) {
        return HexFormat.of().toHexDigits((byte) hash) + "/";
    }

    /** What the names of all objects of an account begin with. */
    public static String prefix(AccountId account) {
        return prefix(hash(account)) + account.value() + "/";
    }

    @Override
    public String toString() {
        return prefix(account) + id + "-" + part;
    }
}
