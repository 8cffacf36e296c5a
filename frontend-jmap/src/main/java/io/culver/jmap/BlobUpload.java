package io.culver.jmap;

import io.culver.http.web.Request;
import io.culver.imap.store.OctetWriter;
import io.culver.jmap.core.Ijson;
import io.culver.jmap.core.JmapLimits;
import io.culver.jmap.core.RequestError;
import io.culver.jmap.core.RequestRooms;
import io.culver.jmap.login.SharedLogin;
import io.culver.jmap.mail.ApiRequest;
import io.culver.jmap.message.Blobs;
import io.culver.model.time.Clocks;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import tools.jackson.databind.JsonNode;

/** Passes the body of a request on to the user's mailbox node. RFC 8620 §6.1 */
final class BlobUpload implements OctetWriter {
    static final String PREFIX = "/jmap/upload/";
    private final Request request;
    private final SharedLogin login;
    private final ApiRequest.Server server;
    private long size;

    BlobUpload(Request request, SharedLogin login, ApiRequest.Server server) {
        this.request = request;
        this.login = login;
        this.server = server;
    }

    JsonNode run(RequestRooms rooms) {
        String account = request.path().substring(PREFIX.length()).replaceFirst("/$", "");
        if (!login.accounts().containsKey(account)) {
            throw new RequestError(404, "The session has no such account");
        }
        if (login.own().isReadOnly()) {
            throw new RequestError(403, "This login may only read");
        }
        request.header("content-length")
                .filter(it -> it.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .ifPresent(this::requireFits);
        Runnable end = rooms.beginUpload(login.own().id());
        try {
            String id = new Blobs(login.own().emails().user(), 0).upload(this);
            return Ijson.object()
                    .put("accountId", account)
                    .put("blobId", id)
                    .put("type", request.header("content-type").orElse("application/octet-stream"))
                    .put("size", size);
        } catch (UncheckedIOException _) {
            throw new RequestError(400, "The body is incomplete");
        } finally {
            end.run();
        }
    }

    private void requireFits(long octets) {
        if (octets > server.messageOctets()) {
            throw RequestError.limit("maxSizeUpload").withStatus(413);
        }
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        Instant end = Clocks.monotonic(server.clock()).instant().plus(JmapLimits.UPLOAD_TIME);
        byte[] piece = new byte[16 << 10];
        for (int count = request.body().read(piece);
                count >= 0;
                count = request.body().read(piece)) {
            size += count;
            requireFits(size);
            if (Clocks.monotonic(server.clock()).instant().isAfter(end) || !login.use()) {
                throw new RequestError(408, "The body has taken too long");
            }
            out.write(piece, 0, count);
        }
    }
}
