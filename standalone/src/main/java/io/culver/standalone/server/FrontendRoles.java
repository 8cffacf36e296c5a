package io.culver.standalone.server;

import io.culver.imap.ImapConfig;
import io.culver.imap.ImapFrontend;
import io.culver.imap.limits.FrontendLimits;
import io.culver.imap.netty.Certificates;
import io.culver.lmtp.LmtpConfig;
import io.culver.lmtp.LmtpFrontend;
import io.culver.lmtp.relay.Relay;
import io.culver.lmtp.relay.SmtpRelay;
import io.culver.model.OpId;
import io.culver.proto.routing.Nodes;
import io.culver.standalone.config.Settings;
import io.culver.standalone.server.netty.SharedTransport;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * Starts the servers that clients and MTAs connect to: IMAP with POP3, JMAP and ManageSieve, and
 * LMTP.
 */
final class FrontendRoles {
    private final ProcessParts process;
    private final Settings settings;
    private final Closers closers;
    private Optional<ImapFrontend> imap = Optional.empty();
    private Optional<Pop3Ports> pop3 = Optional.empty();
    private Optional<InetSocketAddress> scripts = Optional.empty();
    private Optional<LmtpFrontend> lmtp = Optional.empty();

    FrontendRoles(ProcessParts process) {
        this.process = process;
        this.settings = process.settings();
        this.closers = process.closers();
    }

    void startImap(Nodes mailbox) {
        ImapConfig config =
                ImapConfigs.config(
                        settings.imap(),
                        LoginConfigs.config(settings.login(), settings.oidc()),
                        settings.login().clientAuthority(),
                        settings.limits(),
                        settings.throttle().limits());
        process.warmUp();
        ImapFrontend started =
                new ImapFrontend(
                        config.with(
                                settings.names().form(),
                                settings.jmap()
                                        .checkedUrl()
                                        .filter(_ -> settings.jmap().enabled())
                                        .map(it -> it + "/.well-known/jmap")),
                        mailbox,
                        this::opId,
                        process.clock(),
                        process.random(),
                        process.meters(),
                        process.tracing().tracer());
        imap = Optional.of(closers.add(started));
        started.address().ifPresent(it -> process.listens("imap", it));
        started.tlsAddress().ifPresent(it -> process.listens("imaps", it));
        if (settings.pop3().enabled()) {
            Pop3Ports ports = Pop3Ports.listen(started, settings);
            pop3 = Optional.of(ports);
            process.listens("pop3", ports.address());
            ports.tlsAddress().ifPresent(it -> process.listens("pop3s", it));
        }
        if (settings.jmap().enabled()) {
            JmapPort.listen(process, started, config.uploads().message());
        }
        if (settings.sieve().enabled()) {
            InetSocketAddress address =
                    Addresses.of(
                            "culver.sieve", settings.imap().address(), settings.sieve().port());
            scripts = Optional.of(started.serveScripts(address, settings.filters().language()));
            scripts.ifPresent(it -> process.listens("managesieve", it));
        }
    }

    void startLmtp(Nodes mailbox) throws IOException {
        LmtpConfig config =
                LmtpConfigs.config(
                        settings.lmtp(),
                        settings.filters(),
                        settings.limits(),
                        settings.names().form(),
                        process.data(),
                        process.isStorePlain(mailbox));
        process.warmUp();
        var transport =
                new SharedTransport(
                        certificates(),
                        ImapConfigs.networks(
                                "culver.lmtp.tls-ended-by", settings.lmtp().tlsEndedBy()));
        lmtp =
                Optional.of(
                        closers.add(
                                new LmtpFrontend(
                                        config,
                                        transport,
                                        mailbox,
                                        relay(),
                                        this::opId,
                                        process.clock(),
                                        process.meters())));
        lmtp.flatMap(LmtpFrontend::port).ifPresent(it -> process.listens("lmtp", it));
    }

    /** Those of the IMAP server; a process without one loads them here. */
    private Optional<Certificates> certificates() {
        return imap.isPresent()
                ? imap.get().certificates()
                : ImapConfigs.certificate(settings.imap())
                        .map(files ->
                                closers.add(
                                        new Certificates(
                                                files,
                                                FrontendLimits.CERTIFICATE_CHECK,
                                                process.clock(),
                                                process.meters())));
    }

    private OpId opId() {
        return OpId.random(process.random());
    }

    Optional<ImapFrontend> imap() {
        return imap;
    }

    Optional<Pop3Ports> pop3() {
        return pop3;
    }

    Optional<InetSocketAddress> scripts() {
        return scripts;
    }

    Optional<LmtpFrontend> lmtp() {
        return lmtp;
    }

    private Relay relay() {
        return LmtpConfigs.relay(settings.lmtp(), process.networks())
                .<Relay>map(it -> new SmtpRelay(it, process.clock(), process.slowCalls()))
                .orElse(Relay.NONE);
    }
}
