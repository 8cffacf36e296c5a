package io.culver.standalone.server.netty;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.server.annotation.PreMatching;
import io.micronaut.http.server.netty.NettyHttpRequest;
import io.netty.channel.Channel;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Takes all requests of the {@link HttpPort} before routing, so that it has no route of management.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
final class SiteFilter {
    /** Returns null for requests of the management port, which then continue. */
    @RequestFilter
    @PreMatching
    @Nullable CompletableFuture<HttpResponse<?>> answer(HttpRequest<?> request) {
        var received = (NettyHttpRequest<?>) request;
        Channel channel = received.getChannelHandlerContext().channel();
        HttpConnections.Connection connection = channel.attr(HttpConnections.KEY).get();
        if (connection == null) {
            return null;
        }
        return CompletableFuture.supplyAsync(
                new Exchange(received, channel, connection)::answer, Thread::startVirtualThread);
    }
}
