package io.culver.http.netty;

import io.culver.http.api.Problems;
import io.culver.http.web.Request;
import io.culver.http.web.Response;
import io.culver.http.web.Site;
import io.culver.model.MailError;
import io.culver.model.MailException;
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
    private final NettyHttpRequest<?> received;
    private final Channel channel;
    private final HttpConnections.Connection connection;
    private final InputStream body;

    /** To be called on the thread of the connection, which owns the body until then. */
    Exchange(NettyHttpRequest<?> received, Channel channel, HttpConnections.Connection connection) {
        this.received = received;
        this.channel = channel;
        this.connection = connection;
        this.body = new AwaitedBody(received.byteBody().toInputStream());
    }

    /** Blocks. */
    HttpResponse<?> answer() {
        connection.working.incrementAndGet();
        try (body) {
            Request request = request();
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
            case Response.Whole(var octets) ->
                    octets.size() == 0 ? head : head.body(octets.toArray());
            case Response.Streamed streamed -> stream(head, new ResponsePipe(streamed, channel));
        };
    }

    /** Micronaut drops the header Content-Length of a plain stream. */
    private static HttpResponse<?> stream(MutableHttpResponse<Object> head, InputStream octets) {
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
        }

        @Override
        protected void afterRead(int count) {
            connection.hasProgress.set(true);
            connection.working.incrementAndGet();
        }
    }
}
