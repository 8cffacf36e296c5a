package io.culver.http.netty;

import io.culver.http.api.Problems;
import io.culver.http.web.HttpLimits;
import io.culver.http.web.Request;
import io.culver.http.web.Response;
import io.culver.http.web.Site;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Network;
import io.culver.model.Octets;
import io.culver.runtime.memory.Lease;
import io.culver.runtime.memory.TransferClient;
import io.culver.runtime.memory.TransferMemory;
import io.culver.runtime.schedule.Effort;
import io.micronaut.core.io.buffer.ByteArrayBufferFactory;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MutableHttpResponse;
import io.micronaut.http.body.ByteBodyFactory;
import io.micronaut.http.body.stream.InputStreamByteBody;
import io.micronaut.http.server.netty.NettyHttpRequest;
import io.netty.channel.Channel;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import org.apache.commons.io.input.ProxyInputStream;

/** One request and its response, between Micronaut and a {@link Site}. */
final class Exchange {
    private static final int PIECE = 32 << 10;

    private final NettyHttpRequest<?> received;
    private final Channel channel;
    private final HttpConnections.Connection connection;
    private final InputStream body;
    private final TransferClient client;
    private final Lease upload;
    private long uploaded;

    /** Whether a {@link ResponsePipe} has taken over the client, which it then closes. */
    private boolean isStreaming;

    /** To be called on the thread of the connection, which owns the body until then. */
    Exchange(NettyHttpRequest<?> received, Channel channel, HttpConnections.Connection connection) {
        this.received = received;
        this.channel = channel;
        this.connection = connection;
        client = new TransferClient(TransferMemory.OF_THIS_PROCESS, channel, this::disconnect);
        upload = client.lease();
        this.body = new AwaitedBody(received.byteBody().toInputStream());
    }

    /** Blocks. */
    HttpResponse<?> answer() {
        return Effort.of(() -> !channel.isActive()).get(() -> client.answer(this::answerInTurn));
    }

    private HttpResponse<?> answerInTurn() {
        connection.working.incrementAndGet();
        try (body) {
            Request request = request();
            client.chargeTo(Network.ofClient(request.client().getAddress()));
            return convert(
                    request.isSecure() || connection.peer.getAddress().isLoopbackAddress()
                            ? connection.site.answer(request)
                            : Problems.of(
                                    400,
                                    "TLS_REQUIRED",
                                    "this port takes only https from other machines"));
        } catch (MailException refusal) {
            return convert(Problems.of(refusal));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            upload.close();
            if (!isStreaming) {
                client.close();
            }
            connection.hasProgress.set(true);
            connection.working.decrementAndGet();
        }
    }

    private Request request() {
        Map<String, String> headers = new HashMap<>();
        received.getHeaders()
                .forEachValue((name, value) ->
                        headers.merge(
                                name.toLowerCase(Locale.ROOT),
                                value,
                                (one, other) ->
                                        one
                                                + (name.equalsIgnoreCase("cookie") ? "; " : ", ")
                                                + other));
        boolean isProxied = connection.config.isProxy(connection.peer.getAddress());
        URI target = received.getUri();
        String query = Objects.requireNonNullElse(target.getRawQuery(), "");
        if (query.chars().anyMatch(it -> it > '~')) { // Netty has read its octets as Latin-1
            throw new MailException(
                    MailError.INVALID, "percent-encode what is not ASCII in the query");
        }
        return new Request(
                received.getMethodName().equals("HEAD") ? "GET" : received.getMethodName(),
                Objects.requireNonNullElse(target.getRawPath(), ""),
                Request.fields(query),
                headers,
                body,
                isProxied
                        ? forwarded(headers.getOrDefault("x-forwarded-for", ""))
                        : connection.peer,
                connection.hasTls
                        || (isProxied
                                && "https".equalsIgnoreCase(headers.get("x-forwarded-proto"))));
    }

    /** The last address that is no proxy: clients can write what comes before it. */
    private InetSocketAddress forwarded(String addresses) {
        InetSocketAddress client = connection.peer;
        for (String each : List.of(addresses.split(",", -1)).reversed()) {
            try {
                if (connection.config.isProxy(client.getAddress())) {
                    client = new InetSocketAddress(InetAddress.ofLiteral(each.strip()), 0);
                }
            } catch (IllegalArgumentException _) {
                break;
            }
        }
        return client;
    }

    private HttpResponse<?> convert(Response response) {
        MutableHttpResponse<Object> head =
                HttpResponse.status(HttpStatus.valueOf(response.status()));
        response.headers().forEach(it -> head.header(it.getKey(), it.getValue()));
        return switch (response.body()) {
            case Response.Whole(var octets) -> whole(head, octets);
            case Response.Streamed streamed -> streamed(head, streamed);
        };
    }

    /**
     * Netty would copy a large body to memory outside the heap, and keep it there for as long as
     * the client takes.
     */
    private HttpResponse<?> whole(MutableHttpResponse<Object> head, Octets octets) {
        if (octets.size() <= HttpLimits.DOWNLOAD_OCTETS) {
            return octets.size() == 0 ? head : head.body(octets.toArray());
        }
        if (!client.lease().hold(octets.size())) {
            disconnect(); // a status would say that nothing was changed
            return head;
        }
        var pieces = new Response.Streamed(out -> writeInPieces(octets.shared(), out), () -> {});
        return stream(head.contentLength(octets.size()), pieces);
    }

    private static void writeInPieces(byte[] octets, OutputStream out) {
        try {
            for (int at = 0; at < octets.length; at += PIECE) {
                out.write(octets, at, Math.min(PIECE, octets.length - at));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private HttpResponse<?> streamed(MutableHttpResponse<Object> head, Response.Streamed streamed) {
        boolean isDownload =
                !"text/event-stream".equals(head.getHeaders().get("Content-Type"))
                        || head.getHeaders().contentLength().isPresent();
        if (isDownload && !client.lease().hold(HttpLimits.DOWNLOAD_OCTETS)) {
            streamed.end().run();
            throw TransferMemory.refusal();
        }
        return stream(head, streamed);
    }

    private void disconnect() {
        var _ = channel.close();
    }

    /** Gives a large body a lease for what has arrived, and for as much again behind it. */
    private void countUploaded(int count) {
        uploaded += count;
        client.count(count);
        if (uploaded > HttpLimits.SMALL_JSON_OCTETS) {
            upload.require(Math.min(2 * uploaded, HttpLimits.UPLOAD_OCTETS));
        }
    }

    /** Micronaut drops the header Content-Length of a plain stream. */
    private HttpResponse<?> stream(MutableHttpResponse<Object> head, Response.Streamed streamed) {
        client.doubtSpeedOf(HttpLimits.KERNEL_OCTETS);
        InputStream octets = new ResponsePipe(streamed, channel, client);
        isStreaming = true;
        OptionalLong length = head.getHeaders().contentLength();
        if (length.isEmpty()) {
            return head.body(octets);
        }
        var bodies = ByteBodyFactory.createDefault(ByteArrayBufferFactory.INSTANCE);
        return head.body(
                InputStreamByteBody.create(octets, length, Thread::startVirtualThread, bodies));
    }

    /** While it is read, the time is the client's. */
    private final class AwaitedBody extends ProxyInputStream {
        AwaitedBody(InputStream octets) {
            super(octets);
        }

        @Override
        protected void beforeRead(int count) {
            connection.working.decrementAndGet();
            client.beginWait();
        }

        @Override
        protected void afterRead(int count) {
            connection.hasProgress.set(true);
            connection.working.incrementAndGet();
            if (!client.endWait()) {
                throw TransferMemory.refusal();
            }
            if (count < 0) {
                upload.close();
            } else {
                countUploaded(count);
            }
        }
    }
}
