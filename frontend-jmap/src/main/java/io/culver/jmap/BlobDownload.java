package io.culver.jmap;

import io.culver.http.web.Request;
import io.culver.http.web.Response;
import io.culver.imap.store.Account;
import io.culver.jmap.core.RequestError;
import io.culver.jmap.core.RequestRooms;
import io.culver.jmap.login.SharedLogin;
import io.culver.jmap.message.Blobs;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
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
        String type =
                request.query().getOrDefault("type", List.of()).stream()
                        .filter(it -> !it.isEmpty())
                        .findFirst()
                        .orElse("application/octet-stream");
        if (!type.matches("[\\w.+!#$&^-]+/[\\w.+!#$&^-]+(;[ -~]*)?")) {
            throw new RequestError(400, "type must be a media type");
        }
        String name = URLDecoder.decode(path.group(3).replace("+", "%2B"), StandardCharsets.UTF_8);
        InputStream octets =
                new Blobs(login.own().emails().user(), Long.MAX_VALUE)
                        .find(account.emails(), path.group(2))
                        .orElseThrow(BlobDownload::notFound)
                        .get();
        return Response.streamed(
                        type, out -> send(octets, out, login), rooms.beginStream(login.own().id()))
                .asFile(name)
                .with("Cache-Control", "private, immutable, max-age=31536000");
    }

    private static void send(InputStream octets, OutputStream out, SharedLogin login) {
        try (octets) {
            byte[] piece = new byte[64 << 10];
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
