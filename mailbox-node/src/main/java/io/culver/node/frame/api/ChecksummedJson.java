package io.culver.node.frame.api;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.zip.CRC32C;

/**
 * Gives a stored JSON object a first field with a CRC-32C of its place and its other fields.
 * Objects that version 0.3 has written lack the field.
 */
public final class ChecksummedJson {
    private static final String START = "{\"crc32c\":\"";

    /** With the digits, their closing quote and the comma. */
    private static final int HEADER = START.length() + 10;

    private ChecksummedJson() {}

    static String seal(String json, String section, String name) {
        var crc = new CRC32C();
        crc.update((section + "\0" + name + "\0" + json).getBytes(StandardCharsets.UTF_8));
        return START
                + HexFormat.of().toHexDigits((int) crc.getValue())
                + (json.equals("{}") ? "\" " : "\",")
                + json.substring(1);
    }

    static boolean hasChecksum(String stored) {
        return stored.startsWith(START);
    }

    /** Whether the object has no checksum, or the right one for this place. */
    public static boolean isSound(String stored, String section, String name) {
        return !hasChecksum(stored)
                || (stored.length() > HEADER
                        && stored.equals(seal("{" + stored.substring(HEADER), section, name)));
    }
}
