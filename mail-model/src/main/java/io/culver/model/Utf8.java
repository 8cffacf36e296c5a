package io.culver.model;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Decodes UTF-8 strictly, where {@link String}'s constructor would replace errors. RFC 3629 §4 */
public final class Utf8 {
    private Utf8() {}

    /** Absent if the octets are not well-formed. A byte order mark stays. */
    public static Optional<String> decode(byte[] octets) {
        try {
            return Optional.of(
                    StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(octets)).toString());
        } catch (CharacterCodingException _) {
            return Optional.empty();
        }
    }
}
