package io.culver.http.netty;

import io.micronaut.http.HttpRequest;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.annotation.RequestFilter;
import io.micronaut.http.annotation.ServerFilter;
import io.micronaut.http.server.annotation.PreMatching;
import io.micronaut.http.server.netty.NettyHttpRequest;
import io.netty.channel.Channel;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Takes all requests of the {@link HttpPort} before routing, so that it has no route of management.
 */
@ServerFilter(ServerFilter.MATCH_ALL_PATTERN)
final class SiteFilter {
    /** Returns nothing for requests of the management port, which then continue. */
    @RequestFilter
    @PreMatching
    CompletableFuture<Optional<HttpResponse<?>>> answer(HttpRequest<?> request) {
        var received = (NettyHttpRequest<?>) request;
        Channel channel = received.getChannelHandlerContext().channel();
        HttpConnections.Connection connection = channel.attr(HttpConnections.KEY).get();
        if (connection == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        var exchange = new Exchange(received, channel, connection);
        return CompletableFuture.supplyAsync(
                () -> Optional.of(exchange.answer()), Thread::startVirtualThread);
    }
}
