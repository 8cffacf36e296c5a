package io.culver.http.web;

import io.culver.model.Octets;
import java.io.OutputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A response. Its headers keep their order, and may repeat. */
public record Response(int status, List<Map.Entry<String, String>> headers, Body body) {
    /** What follows the headers. */
    public sealed interface Body {}

    /** A body that is there. */
    public record Whole(Octets octets) implements Body {}

    /**
     * A body that is written after the headers were sent. Each write is sent at once, waits for a
     * slow client, and fails if the client has gone. If the writer fails, the response breaks off.
     *
     * @param end runs when the writer has ended, or when the client has gone, to stop it
     */
    public record Streamed(Consumer<OutputStream> writer, Runnable end) implements Body {}

    public Response {
        headers = List.copyOf(headers);
    }

    public static Response of(int status, String type, byte[] octets) {
        return new Response(
                status, List.of(Map.entry("Content-Type", type)), new Whole(Octets.wrap(octets)));
    }

    public static Response of(int status, String type, String text) {
        return of(status, type, text.getBytes(StandardCharsets.UTF_8));
    }

    public static Response streamed(String type, Consumer<OutputStream> writer, Runnable end) {
        return new Response(
                200, List.of(Map.entry("Content-Type", type)), new Streamed(writer, end));
    }

    /** RFC 9110 §15.4.4 */
    public static Response seeOther(String location) {
        return new Response(303, List.of(Map.entry("Location", location)), new Whole(Octets.EMPTY));
    }

    /** With a further header. */
    public Response with(String name, String value) {
        return new Response(
                status,
                Stream.concat(headers.stream(), Stream.of(Map.entry(name, value))).toList(),
                body);
    }

    /** Lets a browser save it under this name. RFC 6266 §4.3 */
    public Response asFile(String name) {
        return with(
                "Content-Disposition",
                "attachment; filename*=UTF-8''"
                        + URLEncoder.encode(name, StandardCharsets.UTF_8)
                                .replace("+", "%20")
                                .replace("*", "%2A"));
    }
}
