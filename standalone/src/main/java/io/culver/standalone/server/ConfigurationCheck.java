package io.culver.standalone.server;

import io.culver.file.PrivateFiles;
import io.culver.imap.netty.Certificates;
import io.culver.standalone.config.ConfigurationException;
import io.culver.standalone.config.Role;
import io.culver.standalone.config.Settings;
import io.culver.storage.bucket.Bucket;
import io.culver.storage.codec.MasterKeys;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks a configuration by starting a server with it, on free ports and without its data. So it
 * can run beside the real one.
 */
public final class ConfigurationCheck {
    private static final Logger log = LoggerFactory.getLogger(ConfigurationCheck.class);

    private ConfigurationCheck() {}

    /**
     * Checks everything but whether other services can be reached.
     *
     * @throws ConfigurationException if the configuration cannot be used
     */
    public static void run(Map<String, Object> values) throws IOException {
        Map<String, Object> harmless = new HashMap<>(values);
        try (Settings settings = Settings.of(values)) {
            settings.readAll();
            var _ = settings.handover();
            var _ = settings.encryption().allowsPlain();
            checkData(Path.of(settings.server().data()));
            checkCertificates(settings);
            checkNeighbours(settings);
            var _ = Addresses.of("culver.http.port", "127.0.0.1", settings.http().port());
            harmless.put("culver.http.port", 0);
            var _ = Addresses.of("culver.jmap.port", "127.0.0.1", settings.jmap().port());
            harmless.put("culver.jmap.port", 0);
            if (!settings.site().port().isEmpty()) {
                var _ =
                        Addresses.of(
                                "culver.site.port",
                                "127.0.0.1",
                                Integer.parseInt(settings.site().port()));
                harmless.put("culver.site.port", 0);
            }
            harmless.putAll(MtaQuestions.harmless(settings));
            Buckets.open(settings.objects(), Clock.systemUTC())
                    .ifPresent(it -> it.buckets().forEach(Bucket::close));
            Map.of(
                            "culver.imap.port",
                            settings.imap().port(),
                            "culver.imap.tls-port",
                            settings.imap().tlsPort(),
                            "culver.pop3.port",
                            settings.pop3().port(),
                            "culver.pop3.tls-port",
                            settings.pop3().tlsPort(),
                            "culver.lmtp.port",
                            settings.lmtp().port(),
                            "culver.sieve.port",
                            settings.sieve().port(),
                            "culver.mailbox.port",
                            settings.mailbox().port(),
                            "culver.search.port",
                            settings.search().port(),
                            "culver.administration.port",
                            settings.administration().port(),
                            "culver.management.port",
                            settings.management().port())
                    .forEach((key, port) -> {
                        var _ = Addresses.of(key, "127.0.0.1", port);
                        harmless.put(key, 0);
                    });
        }
        startAndStop(harmless);
    }

    private static void startAndStop(Map<String, Object> harmless) throws IOException {
        Path data = Files.createTempDirectory("culver-check-");
        try {
            harmless.put("culver.data", data.toString());
            harmless.put("culver.store", "memory");
            // The real nodes would take this server for a member, and one with another store.
            harmless.put("culver.mailbox.target", "127.0.0.1:0");
            harmless.keySet().removeIf(it -> it.startsWith("culver.objects."));
            harmless.put("culver.mailbox.successor-time", "0s");
            harmless.put("culver.warm-up", false);
            harmless.put("culver.lmtp.socket", "");
            if (!String.valueOf(harmless.getOrDefault(MasterKeys.SETTING, "")).isEmpty()) {
                // The log would say that a store was encrypted.
                harmless.put("culver.mailbox.encrypt-new-store", false);
            }
            CulverServer.start(Settings.of(harmless)).close();
        } finally {
            PrivateFiles.deleteDirectory(data);
        }
    }

    /** A server starts without the pairs of its directory that cannot be used. */
    private static void checkCertificates(Settings settings) throws IOException {
        String directory = settings.imap().certificates();
        boolean usesThem =
                switch (Role.parse(settings.server().role())) {
                    case ALL, FRONTEND_IMAP, LMTP -> true;
                    case FRONTEND_HTTP -> settings.http().certificate().isEmpty();
                    case MAILBOX, SEARCH -> false;
                };
        if (usesThem && !directory.isEmpty() && Files.isDirectory(Path.of(directory))) {
            List<String> failures = Certificates.failuresIn(Path.of(directory));
            if (!failures.isEmpty()) {
                throw new ConfigurationException(String.join("; ", failures));
            }
        }
    }

    private static void checkNeighbours(Settings settings) {
        // The other roles share the store's settings in a cluster, but do not get its password.
        if (Set.of(Role.ALL, Role.MAILBOX).contains(Role.parse(settings.server().role()))) {
            Stores.check(settings);
        }
        ServiceNodes.check("culver.mailbox.target", settings.mailbox().target());
        checkRelay(settings.lmtp().relay());
    }

    /** An unknown name may be a typing error, but also a container that is not up yet. */
    private static void checkRelay(String relay) {
        if (relay.isEmpty()) {
            return;
        }
        String host = Addresses.parseHost("culver.lmtp.relay", relay).getHostString();
        if (new InetSocketAddress(host, 0).isUnresolved()) {
            log.atWarn()
                    .addKeyValue("host", host)
                    .log(
                            "The name in culver.lmtp.relay is unknown; no mail is sent until it resolves");
        }
    }

    /** Whether the directory can be used, or created in the nearest one that exists. */
    private static void checkData(Path data) {
        Path existing = data.toAbsolutePath();
        while (existing.getParent() != null && Files.notExists(existing)) {
            existing = existing.getParent();
        }
        if (!Files.isDirectory(existing) || !Files.isWritable(existing)) {
            throw new ConfigurationException(
                    "culver.data is %s: %s is no directory in which Culver can write"
                            .formatted(data, existing));
        }
    }
}
