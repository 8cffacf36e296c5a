package io.culver.standalone.filter;

import static io.culver.testkit.Eventually.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.ScriptText;
import io.culver.node.admin.account.Switch;
import io.culver.node.admin.mailbox.ListMailboxes;
import io.culver.node.admin.sieve.ActivateScript;
import io.culver.node.admin.sieve.AddRule;
import io.culver.node.admin.sieve.GetScript;
import io.culver.node.admin.sieve.PutScript;
import io.culver.node.admin.sieve.Rule.Match;
import io.culver.node.admin.sieve.Rule.Part;
import io.culver.node.admin.sieve.SetAbsence;
import io.culver.standalone.Acting;
import io.culver.standalone.Commands;
import io.culver.standalone.server.CulverServer;
import io.culver.testkit.net.LmtpClient;
import io.culver.testkit.net.SmtpSink;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A server with a relay, and a new account for each test to which mail is delivered. */
abstract class FilteredMailRig {
    static final String LINE = "\"q\" \\ \\\" ${x} ${hex:41} *? \u202Eab\u200F <b> 100%s */ #; }";
    static final String NOTE = LINE + "\n.\n..\ntext:\n\n\tGrüße\"; discard; #\\";
    static final ScriptName RULES = new ScriptName("culver-rules");
    static final ScriptName ABSENCE = new ScriptName("culver-absence");
    static final ScriptName OWN = new ScriptName("my \"own\" ${x}");
    static final String FILES =
            "require [\"fileinto\", \"variables\"]; if header :contains \"Subject\" \"old\" { fileinto \"Archive\"; }";

    /** The different addresses to which an account's filters may send in an hour. */
    static final int LIMIT = 20;

    @TempDir static Path data;
    static SmtpSink relay;
    static CulverServer server;
    static Acting operator;

    LoginName ada;

    @BeforeAll
    static void start() throws IOException {
        relay = new SmtpSink(0, "8BITMIME", "SMTPUTF8");
        server =
                Commands.serve(
                        data,
                        Map.of(
                                "culver.store",
                                "memory",
                                "culver.lmtp.enabled",
                                true,
                                "culver.lmtp.port",
                                0,
                                "culver.sieve.enabled",
                                true,
                                "culver.sieve.port",
                                0,
                                "culver.sieve.addresses-per-hour",
                                LIMIT,
                                "culver.lmtp.relay",
                                "127.0.0.1:" + relay.address().getPort()));
        operator = Acting.asOperator(server);
    }

    @AfterAll
    static void stop() throws IOException {
        server.close();
        relay.close();
    }

    @BeforeEach
    void addAccount() {
        ada = operator.addAccount(UUID.randomUUID() + "@example.org");
    }

    void deliver(String sender, String fields) throws IOException {
        try (var mta = new LmtpClient(server.lmtp().orElseThrow().address())) {
            mta.greet();
            mta.play(
                    "C: MAIL FROM:<%s>\nS: 250\nC: RCPT TO:<%s>\nS: 250\nC: DATA\nS: 354"
                            .formatted(sender, ada));
            String to = fields.startsWith("To:") ? "" : "To: " + ada + "\r\n";
            String reply = mta.sendMessage((to + fields + "\r\n\r\nText\r\n").getBytes(UTF_8));
            assertTrue(reply.startsWith("250"), reply);
        }
    }

    void deliver(String fields) throws IOException {
        deliver("eve@example.com", fields);
    }

    /** The mailboxes that have messages, with their number. */
    Map<String, Long> counts() {
        return operator
                .run(new ListMailboxes(ada, Optional.empty(), Optional.empty()))
                .mailboxes()
                .stream()
                .filter(it -> it.messages() > 0)
                .collect(Collectors.toMap(it -> it.name().value(), it -> it.messages()));
    }

    List<SmtpSink.Mail> sent() {
        return relay.accepted().stream().filter(it -> it.text().contains(ada.value())).toList();
    }

    /** Waits for the reply to a last sender, and returns to whom replies were sent. */
    Set<String> answeredUpTo(String last) throws IOException {
        deliver(last, "Subject: last");
        eventually(() -> sent().stream().anyMatch(it -> it.rcpt().contains(last)));
        return sent().stream()
                .map(it -> it.rcpt().replaceAll(".*<|>.*", ""))
                .collect(Collectors.toSet());
    }

    SetAbsence away(String text, Optional<Instant> from, Optional<Instant> until) {
        return new SetAbsence(ada, Switch.ON, Optional.empty(), Optional.of(text), from, until);
    }

    SetAbsence away(String text) {
        return away(text, Optional.empty(), Optional.empty());
    }

    SetAbsence keeping(Switch state) {
        return new SetAbsence(
                ada, state, Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    AddRule filing(Part field, Match match, String value, String mailbox) {
        return new AddRule(
                ada,
                field,
                match,
                value,
                Optional.of(new MailboxName(mailbox)),
                false,
                false,
                false,
                Optional.empty(),
                Optional.empty());
    }

    AddRule flagging(String subject) {
        return new AddRule(
                ada,
                Part.SUBJECT,
                Match.CONTAINS,
                subject,
                Optional.empty(),
                true,
                true,
                false,
                Optional.empty(),
                Optional.empty());
    }

    AddRule forwarding(String subject, String address, boolean discards) {
        return new AddRule(
                ada,
                Part.SUBJECT,
                Match.IS,
                subject,
                Optional.empty(),
                false,
                false,
                discards,
                Optional.of(address),
                Optional.empty());
    }

    void activate(ScriptName name, String script) {
        operator.run(new PutScript(ada, name, new ScriptText(script), Optional.empty()));
        operator.run(new ActivateScript(ada, name, Optional.empty()));
    }

    String script(ScriptName name) {
        return operator.run(new GetScript(ada, name)).script().value();
    }

    List<String> command(String... words) {
        return Commands.run(
                0,
                Stream.concat(Stream.of(words), Stream.of("--data=" + data))
                        .toArray(String[]::new));
    }
}
