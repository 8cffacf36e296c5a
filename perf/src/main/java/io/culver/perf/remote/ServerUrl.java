package io.culver.perf.remote;

import io.culver.perf.day.Endpoint;
import io.culver.perf.day.Endpoint.Encryption;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.stream.Collectors;

/** The schemes of the addresses in {@code --server} and {@code --lmtp}. */
record ServerUrl(String scheme, int port, Encryption encryption) {
    private static final int MAX_PORT = 65_535;

    private static final List<ServerUrl> IMAP =
            List.of(
                    new ServerUrl("imaps", 993, Encryption.IMPLICIT),
                    new ServerUrl("imap", 143, Encryption.STARTTLS),
                    new ServerUrl("imap+plain", 143, Encryption.NONE));
    private static final List<ServerUrl> LMTP =
            List.of(
                    new ServerUrl("lmtp", 1024, Encryption.STARTTLS),
                    new ServerUrl("lmtp+plain", 1024, Encryption.NONE));

    static Endpoint imap(String text) {
        return parse("--server", IMAP, text);
    }

    static Endpoint lmtp(String text) {
        return parse("--lmtp", LMTP, text);
    }

    /** An address without a scheme has the first one. */
    private static Endpoint parse(String option, List<ServerUrl> kinds, String text) {
        String wrong =
                option
                        + " takes HOST[:PORT] after one of %s; not %s"
                                .formatted(
                                        kinds.stream()
                                                .map(it -> it.scheme + "://")
                                                .collect(Collectors.joining(", ")),
                                        text);
        URI url;
        try {
            url = new URI(text.contains("://") ? text : kinds.getFirst().scheme + "://" + text);
        } catch (URISyntaxException e) {
            throw new CannotRun(wrong, e);
        }
        if (url.getHost() == null
                || url.getUserInfo() != null
                || url.getPath().length() > 1
                || url.getPort() == 0
                || url.getPort() > MAX_PORT) {
            throw new CannotRun(wrong);
        }
        ServerUrl kind =
                kinds.stream()
                        .filter(it -> it.scheme.equals(url.getScheme()))
                        .findFirst()
                        .orElseThrow(() -> new CannotRun(wrong));
        return new Endpoint(
                url.getHost(), url.getPort() < 0 ? kind.port : url.getPort(), kind.encryption);
    }
}
