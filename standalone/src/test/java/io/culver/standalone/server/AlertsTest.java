package io.culver.standalone.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.Secret;
import io.culver.standalone.config.Settings;
import io.culver.testkit.Eventually;
import io.culver.testkit.imap.ImapClient;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.ReservedPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shipped rules, with what real processes report. */
@Tag("slow")
class AlertsTest {
    @TempDir private Path folder;
    private final int mailboxPort = ReservedPort.next();
    private final Map<String, Integer> metrics = new HashMap<>();
    private final Closers closers = new Closers();

    @AfterEach
    void stop() {
        closers.close();
    }

    private CulverServer start(String role) throws IOException {
        Map<String, Object> all = new HashMap<>();
        all.put("culver.role", role);
        all.put("culver.warm-up", false);
        all.put("culver.store", "memory");
        all.put("culver.data", folder.resolve(role).toString());
        all.put("culver.imap.port", 0);
        all.put("culver.imap.insecure-plaintext-login", true);
        all.put("culver.lmtp.port", 0);
        all.put("culver.lmtp.enabled", true);
        all.put("culver.mailbox.port", mailboxPort);
        all.put("culver.mailbox.target", "127.0.0.1:" + mailboxPort);
        all.put("culver.search.target", "127.0.0.1:" + ReservedPort.next());
        all.put("culver.management.enabled", true);
        all.put("culver.management.port", metrics.computeIfAbsent(role, _ -> ReservedPort.next()));
        all.put(
                "culver.management.expected-processes",
                Files.writeString(
                                folder.resolve("expected"),
                                "search: 0\nfrontend-imap: 0\nlmtp: 1\n")
                        .toString());
        all.put("culver.limits.trusted-networks", "192.0.2.1");
        all.put("culver.limits.login-delay", "1ms");
        all.put("culver.limits.login-delay-max", "2ms");
        all.put("culver.limits.guesses-per-address", 1000);
        return CulverServer.start(Settings.of(all));
    }

    private Map<String, Double> scrape(String... roles) throws IOException {
        Map<String, Double> all = new HashMap<>();
        for (String role : roles) {
            all.putAll(Alerts.scrape(Objects.requireNonNull(metrics.get(role))));
        }
        return all;
    }

    private ImapClient connect(CulverServer server) {
        var client =
                closers.add(
                        ImapClient.connect(
                                server.frontend().orElseThrow().address().orElseThrow()));
        client.read();
        return client;
    }

    @Test
    void anOutageIsCriticalAndASingleFailureIsNot() throws Exception {
        CulverServer imap = closers.add(start("frontend-imap"));
        CulverServer lmtp = closers.add(start("lmtp"));
        ImapClient session = connect(imap);
        Map<String, Double> before;
        try (CulverServer mailbox = start("mailbox")) {
            mailbox.administration()
                    .orElseThrow()
                    .addAccount(new LoginName("ada"), Secret.of("secret"));
            imap.awaitMailboxNode();
            lmtp.awaitMailboxNode();
            session.login("ada", "secret").orThrow();
            before = scrape("frontend-imap", "lmtp");
        }

        ImapClient late = connect(imap);
        try (var mta = new LmtpClient(lmtp.lmtp().orElseThrow().address());
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var login = threads.submit(() -> late.login("ada", "secret"));
            var command = threads.submit(() -> session.command("STATUS INBOX (MESSAGES)"));
            mta.greet();
            mta.send("MAIL FROM:<>\r\nRCPT TO:<ada@example.org>\r\n");
            assertTrue(mta.reply().startsWith("250"));
            assertTrue(mta.reply().startsWith("451"));
            assertFalse(login.get().isOk() || command.get().isOk());
        }

        assertEquals(
                1,
                lmtp.meters()
                        .get("lmtp_delivery_seconds")
                        .tag("result", "deferred")
                        .timer()
                        .count());
        Map<String, Double> after = scrape("frontend-imap", "lmtp");
        assertEquals(
                Set.of(
                        "CulverLoginsFail",
                        "CulverCommandsFail",
                        "CulverDeliveriesFail",
                        "CulverNoMailboxNode"),
                new Alerts(folder).fired("critical", before, after, true));
        assertEquals(
                Set.of("CulverNoMailboxNode"),
                new Alerts(folder).fired("critical", before, after, false));
    }

    @Test
    void aRoleWithoutAnyProcessIsCritical() throws IOException, InterruptedException {
        var present =
                closers.add(start("mailbox"))
                        .meters()
                        .get("culver_cluster_processes")
                        .tag("part", "lmtp")
                        .gauge();
        Map<String, Double> before;
        try (var _ = start("lmtp")) {
            Eventually.eventually(() -> present.value() == 1);
            before = scrape("mailbox");
        }
        Eventually.eventually(() -> present.value() == 0);
        // The search node never starts.
        Map<String, Double> after = scrape("mailbox");
        Stream.of(before, after)
                .forEach(it -> it.keySet().removeIf(name -> name.contains("part=\"search\"")));

        assertEquals(Set.of(), new Alerts(folder).fired("critical", before, before, true));
        assertEquals(
                Set.of("CulverRoleMissing"),
                new Alerts(folder).fired("critical", before, after, true));
        assertEquals(
                Set.of("CulverAbsent"),
                new Alerts(folder).fired("critical", before, Map.of(), true));
    }

    @Test
    void theFirstSignOfMisuseIsNoticed() throws IOException, InterruptedException {
        CulverServer server = closers.add(start("all"));
        server.administration().orElseThrow().addAccount(new LoginName("ada"), Secret.of("secret"));
        Map<String, Double> before = scrape("all");
        for (int i = 0; i < 22; i++) {
            try (ImapClient client = connect(server)) {
                assertFalse(client.login("user" + i, "wrong").isOk());
            }
        }

        assertEquals(
                Set.of("CulverMisuse"),
                new Alerts(folder).fired("warning", before, scrape("all"), false));
    }

    @Test
    void eachCounterOfWhichOneEventMattersBeginsAtZero() throws IOException {
        closers.add(start("all"));
        Set<String> series = scrape("all").keySet();
        List<String> late = new ArrayList<>();
        for (MatchResult it :
                Pattern.compile("increase\\((\\w+)(?:\\{[^}]*?(\\w+=\"[^\"]*\")})?")
                        .matcher(Files.readString(Alerts.RULES))
                        .results()
                        .toList()) {
            if (series.stream()
                    .noneMatch(name ->
                            name.startsWith(it.group(1) + "{")
                                    && name.contains(Objects.toString(it.group(2), "")))) {
                late.add(it.group(1));
            }
        }

        // These have no label that varies, and begin with their feature, which is off here.
        late.removeIf(it -> it.matches("culver_(objects|spam|route)_.*"));
        assertEquals(List.of(), late);
    }
}
