package io.culver.imap.netty;

import io.netty.buffer.ByteBuf;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a TLS client offers in its ClientHello. A collection is empty if the client has left out its
 * extension. RFC 8446 §4.1.2
 *
 * @param protocols by ALPN. RFC 7301 §3.1
 * @param signatures the signature schemes that it can verify. RFC 8446 §4.2.3
 * @param groups its curves. RFC 8422 §5.1.1
 */
record ClientOffer(
        List<String> protocols,
        boolean hasTls13,
        Set<Integer> cipherSuites,
        Set<Integer> signatures,
        Set<Integer> groups) {

    /** Of a client that does not speak TLS. */
    static final ClientOffer NOTHING =
            new ClientOffer(List.of(), false, Set.of(), Set.of(), Set.of());

    private static final int VERSION_AND_RANDOM = 2 + 32;
    private static final int SUPPORTED_GROUPS = 10;
    private static final int SIGNATURE_ALGORITHMS = 13;
    private static final int ALPN = 16;
    private static final int SUPPORTED_VERSIONS = 43;
    private static final int TLS_1_3 = 0x0304;

    /**
     * @param clientHello the message without its handshake header
     * @throws IndexOutOfBoundsException if it is truncated
     */
    static ClientOffer of(ByteBuf clientHello) {
        ByteBuf in = clientHello.duplicate();
        in.skipBytes(VERSION_AND_RANDOM);
        in.skipBytes(in.readUnsignedByte()); // session id
        Set<Integer> cipherSuites = numbers(in);
        in.skipBytes(in.readUnsignedByte()); // compression methods
        Map<Integer, ByteBuf> extensions = in.isReadable() ? extensions(vector(in)) : Map.of();
        return new ClientOffer(
                names(extensions.get(ALPN)),
                hasTls13(extensions.get(SUPPORTED_VERSIONS)),
                cipherSuites,
                numbers(extensions.get(SIGNATURE_ALGORITHMS)),
                numbers(extensions.get(SUPPORTED_GROUPS)));
    }

    private static ByteBuf vector(ByteBuf in) {
        return in.readSlice(in.readUnsignedShort());
    }

    private static Map<Integer, ByteBuf> extensions(ByteBuf in) {
        Map<Integer, ByteBuf> byType = new HashMap<>();
        while (in.isReadable()) {
            byType.putIfAbsent(in.readUnsignedShort(), vector(in));
        }
        return byType;
    }

    private static List<String> names(@Nullable ByteBuf extension) {
        if (extension == null) {
            return List.of();
        }
        ByteBuf list = vector(extension);
        List<String> names = new ArrayList<>();
        while (list.isReadable()) {
            names.add(list.readString(list.readUnsignedByte(), StandardCharsets.US_ASCII));
        }
        return List.copyOf(names);
    }

    private static boolean hasTls13(@Nullable ByteBuf versions) {
        return versions != null
                && shorts(versions.readSlice(versions.readUnsignedByte())).contains(TLS_1_3);
    }

    private static Set<Integer> numbers(@Nullable ByteBuf in) {
        return in == null ? Set.of() : shorts(vector(in));
    }

    private static Set<Integer> shorts(ByteBuf list) {
        Set<Integer> numbers = new HashSet<>();
        while (list.isReadable()) {
            numbers.add(list.readUnsignedShort());
        }
        return numbers;
    }
}
