package io.culver.standalone.server;

import io.culver.imap.admission.AdmissionControl;
import io.culver.imap.limits.LimitHits;
import io.culver.imap.sasl.SharedSasl;
import io.culver.lmtp.QuestionServers;
import io.culver.lmtp.socket.Listener;
import io.culver.model.login.Sasl;
import io.culver.proto.routing.Nodes;
import io.culver.standalone.config.AuthSettings;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.LookupSettings;
import io.culver.standalone.config.Settings;
import java.nio.file.Path;
import java.util.Map;

/** Starts the servers of {@code culver.auth} and {@code culver.lookup}, if they are configured. */
final class MtaQuestions {
    static final String AUTH = "auth";
    static final String LOOKUP = "lookup";

    private final ProcessParts process;
    private final Settings settings;

    MtaQuestions(ProcessParts process) {
        this.process = process;
        this.settings = process.settings();
    }

    void start(Nodes mailbox) {
        AuthSettings auth = settings.auth();
        if (auth.enabled() || !auth.socket().isEmpty()) {
            Listener server = servers(mailbox).auth(sasl(), process.networks());
            listen(AUTH, server, auth.enabled(), auth.address(), auth.port(), auth.socket());
        }
        LookupSettings lookup = settings.lookup();
        if (lookup.enabled() || !lookup.socket().isEmpty()) {
            Listener server = servers(mailbox).lookup(settings.lmtp().rejectOverQuota());
            listen(
                    LOOKUP,
                    server,
                    lookup.enabled(),
                    lookup.address(),
                    lookup.port(),
                    lookup.socket());
        }
    }

    private QuestionServers servers(Nodes mailbox) {
        return new QuestionServers(mailbox, process.random(), process.meters());
    }

    private Sasl sasl() {
        var admission =
                new AdmissionControl(
                        ImapConfigs.admission(settings.limits(), settings.throttle().limits()),
                        process.clock(),
                        new LimitHits(process.meters()));
        var sasl =
                new SharedSasl(LoginConfigs.config(settings.login(), settings.oidc()), admission);
        if (sasl.mechanisms().isEmpty()) {
            throw new ConfigurationException(
                    "culver.login.mechanisms has none for an MTA: add PLAIN or SCRAM-SHA-256, or turn culver.auth off");
        }
        return sasl;
    }

    private void listen(
            String name, Listener server, boolean hasPort, String host, int port, String socket) {
        process.closers().add(server);
        if (hasPort) {
            process.listens(name, server.listen(Addresses.of("culver." + name, host, port)));
        }
        if (!socket.isEmpty()) {
            server.listen(Path.of(socket));
        }
    }

    /** Checks the ports, and returns keys with which the servers can start beside running ones. */
    static Map<String, Object> harmless(Settings settings) {
        var _ = Addresses.of("culver.auth.port", "127.0.0.1", settings.auth().port());
        var _ = Addresses.of("culver.lookup.port", "127.0.0.1", settings.lookup().port());
        return Map.of(
                "culver.auth.enabled",
                settings.auth().enabled() || !settings.auth().socket().isEmpty(),
                "culver.auth.port",
                0,
                "culver.auth.socket",
                "",
                "culver.lookup.port",
                0,
                "culver.lookup.socket",
                "");
    }
}
