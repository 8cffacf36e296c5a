package io.culver.jmap;

import io.culver.http.web.Request;
import io.culver.http.web.Response;
import io.culver.imap.store.Account;
import io.culver.jmap.core.RequestError;
import io.culver.jmap.core.RequestRooms;
import io.culver.jmap.login.SharedLogin;
import io.culver.jmap.message.BlobOctets;
import io.culver.jmap.message.Blobs;
import io.culver.model.Span;
import io.culver.runtime.schedule.Effort;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sends a blob, as a file that no browser runs. RFC 8620 §6.2 */
final class BlobDownload {
    static final String PREFIX = "/jmap/download/";

    private static final Pattern PATH = Pattern.compile(PREFIX + "([^/]+)/([^/]+)/(.*)");

    private BlobDownload() {}

    static Response of(Request request, SharedLogin login, RequestRooms rooms) {
        Matcher path = PATH.matcher(request.path());
        Account account = path.matches() ? login.accounts().get(path.group(1)) : null;
        if (account == null) {
            throw notFound();
        }
        String type = typeOf(request);
        String name = URLDecoder.decode(path.group(3).replace("+", "%2B"), StandardCharsets.UTF_8);
        BlobOctets blob =
                new Blobs(login.own().emails().user(), Long.MAX_VALUE)
                        .toDownload(
                                login.own().id(), path.group(1), account.emails(), path.group(2))
                        .orElseThrow(BlobDownload::notFound);
        long size = measure(blob, rooms.beginStream(login.own().id()));
        String tag = "\"" + path.group(2) + "\"";
        Optional<Span> range =
                request.header("range")
                        .filter(_ -> request.header("if-range").orElse(tag).equals(tag))
                        .flatMap(it -> ByteRange.parse(it, size));
        if (range.isPresent() && range.get().length() == 0) {
            return new RequestError(416, "The range is beyond the end of the blob")
                    .toResponse()
                    .with("Content-Range", "bytes */" + size);
        }
        Span sent = range.orElseGet(() -> new Span(0, size));
        var body =
                new Response.Streamed(
                        out -> send(() -> blob.open(sent), out, login),
                        rooms.beginStream(login.own().id()));
        Response response =
                new Response(range.isPresent() ? 206 : 200, List.of(), body)
                        .with("Content-Type", type)
                        .with("Content-Length", String.valueOf(sent.length()))
                        // Compression would remove the length, and ranges would no longer fit.
                        .with("Content-Encoding", "identity")
                        .with("Accept-Ranges", "bytes")
                        .with("ETag", tag)
                        .asFile(name)
                        .with("Cache-Control", "private, immutable, max-age=31536000");
        return range.isEmpty()
                ? response
                : response.with(
                        "Content-Range",
                        "bytes %s-%s/%s".formatted(sent.offset(), sent.end() - 1, size));
    }

    private static String typeOf(Request request) {
        String type =
                request.query().getOrDefault("type", List.of()).stream()
                        .filter(it -> !it.isEmpty())
                        .findFirst()
                        .orElse("application/octet-stream");
        if (!type.matches("[\\w.+!#$&^-]+/[\\w.+!#$&^-]+(;[ -~]*)?")) {
            throw new RequestError(400, "type must be a media type");
        }
        return type;
    }

    /** Counts as one of the user's streams, as it may read the whole blob. */
    private static long measure(BlobOctets blob, Runnable endOfStream) {
        try {
            return Effort.read(Effort.UNLIMITED, blob::size);
        } finally {
            endOfStream.run();
        }
    }

    private static void send(Supplier<InputStream> blob, OutputStream out, SharedLogin login) {
        try (InputStream octets = blob.get()) {
            byte[] piece = new byte[16 << 10];
            for (int count = octets.readNBytes(piece, 0, piece.length);
                    count > 0;
                    count = octets.readNBytes(piece, 0, piece.length)) {
                if (!login.use()) {
                    throw new IOException("the login has ended");
                }
                login.admitted().connection().countSent(count);
                out.write(piece, 0, count);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static RequestError notFound() {
        return new RequestError(404, "There is no such blob");
    }
}
