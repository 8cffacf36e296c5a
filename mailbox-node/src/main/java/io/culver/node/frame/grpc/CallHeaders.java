package io.culver.node.frame.grpc;

import io.culver.node.frame.api.Audit;
import io.grpc.Metadata;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;

/** What a call says about its caller. */
final class CallHeaders {
    /** The action for the audit log of a call that is refused before its arguments are known. */
    static final Metadata.Key<String> ACTION = key("culver-action");

    static final Metadata.Key<String> TOKEN = key("culver-token");

    /** The address and port of the HTTP client, with a space between them. */
    static final Metadata.Key<String> CLIENT = key("culver-client");

    /** Must be 3. Without it, a node of 0.7 returns results in a form that is no longer read. */
    static final Metadata.Key<String> RESULTS = key("culver-results");

    private CallHeaders() {}

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    static String encode(InetSocketAddress client) {
        return client.getAddress().getHostAddress().replaceFirst("%.*", "")
                + " "
                + client.getPort();
    }

    static Optional<InetSocketAddress> client(Metadata headers) {
        return Optional.ofNullable(headers.get(CLIENT))
                .map(it -> it.split(" ", -1))
                .map(it ->
                        new InetSocketAddress(
                                InetAddress.ofLiteral(it[0]), Integer.parseInt(it[1])));
    }

    static Audit announced(Metadata headers) {
        return Audit.of(
                Optional.ofNullable(headers.get(ACTION))
                        .filter(it -> it.matches("[a-z-]{1,40}"))
                        .orElse("run"));
    }
}
