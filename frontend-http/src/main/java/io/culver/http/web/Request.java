package io.culver.http.web;

import io.culver.model.MailError;
import io.culver.model.MailException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A request of a client.
 *
 * @param method GET for HEAD, too
 * @param path as it was sent
 * @param query decoded, in the order of the request
 * @param headers by their names in lower case; the values of repeated ones are joined
 * @param body arrives as it is read
 * @param client the address of the client, also behind a trusted proxy
 * @param isSecure whether the client uses TLS
 */
public record Request(
        String method,
        String path,
        Map<String, List<String>> query,
        Map<String, String> headers,
        InputStream body,
        InetSocketAddress client,
        boolean isSecure) {
    /** The header with this name in lower case. */
    public Optional<String> header(String name) {
        return Optional.ofNullable(headers.get(name));
    }

    /** RFC 6265 §5.4 */
    public Optional<String> cookie(String name) {
        return header("cookie").stream()
                .flatMap(it -> Stream.of(it.split(";", -1)))
                .map(String::strip)
                .filter(it -> it.startsWith(name + "="))
                .map(it -> it.substring(name.length() + 1))
                .findFirst();
    }

    /** The whole body. Fails with {@code TOO_BIG} if it has more octets. */
    public byte[] octets(int most) {
        try {
            byte[] octets = body.readNBytes(most + 1);
            if (octets.length > most) {
                throw new MailException(
                        MailError.TOO_BIG, "the body has more than " + most + " octets");
            }
            return octets;
        } catch (IOException _) {
            throw new MailException(MailError.INVALID, "the body is incomplete");
        }
    }

    /** Decodes a query or a form. Fails with {@code INVALID}. */
    public static Map<String, List<String>> fields(String encoded) {
        Map<String, List<String>> fields = new LinkedHashMap<>();
        for (String pair : encoded.split("&", -1)) {
            String[] parts = pair.split("=", 2);
            if (!pair.isEmpty()) {
                fields.computeIfAbsent(decode(parts[0]), _ -> new ArrayList<>())
                        .add(parts.length == 1 ? "" : decode(parts[1]));
            }
        }
        return fields;
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            throw new MailException(
                    MailError.INVALID, "a % is not followed by two hexadecimal digits");
        }
    }
}
