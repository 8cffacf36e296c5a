package io.culver.standalone.server.netty;

import io.culver.http.netty.HttpPort;
import io.culver.imap.limits.Timeouts;
import io.culver.imap.netty.Certificates;
import io.culver.imap.netty.ClientHelloGuard;
import io.netty.channel.ChannelHandler;

/** Lets the HTTP server start TLS as the IMAP server does. */
public record SharedTls(Certificates certificates) implements HttpPort.Tls {
    @Override
    public ChannelHandler newHandler() {
        return new ClientHelloGuard("http/1.1", certificates, Timeouts.STANDARD);
    }
}
