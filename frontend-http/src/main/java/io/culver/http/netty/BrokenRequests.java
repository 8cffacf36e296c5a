package io.culver.http.netty;

import io.culver.http.api.Problems;
import io.culver.http.web.Response;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.micronaut.http.netty.channel.ChannelPipelineCustomizer;
import io.micronaut.http.server.netty.NettyServerCustomizer;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.TooLongFrameException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.ReferenceCountUtil;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/**
 * Closes a connection at a malformed chunk, which Micronaut would take for the end of the body.
 * Answers a malformed head with a problem, in place of Micronaut's own error.
 */
final class BrokenRequests extends ChannelInboundHandlerAdapter implements NettyServerCustomizer {
    private final Channel channel;
    private boolean isRefused;

    BrokenRequests(Channel channel) {
        this.channel = channel;
    }

    @Override
    public void onStreamPipelineBuilt() {
        channel.pipeline()
                .addAfter(
                        ChannelPipelineCustomizer.HANDLER_HTTP_SERVER_CODEC,
                        "broken-requests",
                        this);
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (!isRefused && message instanceof HttpRequest head) {
            problem(head).ifPresent(it -> refuse(context, it));
        }
        if (isRefused) {
            ReferenceCountUtil.release(message);
        } else if (message instanceof HttpContent part
                && !(message instanceof HttpRequest)
                && part.decoderResult().isFailure()) {
            part.release();
            var _ = context.close();
        } else {
            context.fireChannelRead(message);
        }
    }

    private static Optional<Response> problem(HttpRequest head) {
        if (head.decoderResult().cause() instanceof TooLongFrameException) {
            return Optional.of(
                    Problems.of(
                            new MailException(
                                    MailError.TOO_BIG,
                                    "the address or the header of the request is too long")));
        }
        try {
            var _ = new URI(head.uri());
            return Optional.empty();
        } catch (URISyntaxException wrong) {
            return Optional.of(
                    Problems.of(
                            new MailException(
                                    MailError.INVALID,
                                    "the address of the request is malformed: "
                                            + wrong.getReason())));
        }
    }

    private void refuse(ChannelHandlerContext context, Response problem) {
        isRefused = true;
        byte[] body = ((Response.Whole) problem.body()).octets().toArray();
        var response =
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1,
                        HttpResponseStatus.valueOf(problem.status()),
                        Unpooled.wrappedBuffer(body));
        problem.headers().forEach(it -> response.headers().add(it.getKey(), it.getValue()));
        response.headers().add("Content-Length", body.length).add("Connection", "close");
        context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
    }
}
