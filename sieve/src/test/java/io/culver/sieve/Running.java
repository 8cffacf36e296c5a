package io.culver.sieve;

import io.culver.mime.MessageReader;
import io.culver.model.MailboxName;
import io.culver.model.RawText;
import io.culver.sieve.delivery.Action;
import io.culver.sieve.delivery.Delivery;
import io.culver.sieve.delivery.Environment;
import io.culver.sieve.delivery.Outcome;
import io.culver.sieve.delivery.RunLimits;
import io.culver.sieve.syntax.SieveException;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs scripts in tests, and shows what they decide as text. */
final class Running {
    /** A Friday. */
    static final Clock CLOCK =
            Clock.fixed(Instant.parse("2026-01-02T12:30:45Z"), ZoneId.of("Europe/Vienna"));

    static final Environment ENVIRONMENT =
            new Environment(
                    "mail.example.org",
                    "1.2",
                    "IPv6:2001:db8::1",
                    new Environment.Scanners("X-Spam-Status", 10, "X-Virus-Status"),
                    4,
                    RunLimits.STANDARD);

    private Running() {}

    static Delivery delivery(String sender, String recipient, String mail) {
        byte[] octets = mail.getBytes(StandardCharsets.UTF_8);
        var reader = new MessageReader();
        reader.accept(octets, 0, octets.length);
        return new Delivery(
                reader.finish(),
                () -> new ByteArrayInputStream(octets),
                sender,
                recipient,
                MailboxName.INBOX,
                ENVIRONMENT);
    }

    /** The result of a script: a line for each action, or the error. */
    static String result(String script, Delivery delivery) {
        Outcome outcome = run(List.of(ScriptSequence.Member.own(script)), delivery);
        return outcome.failure().map(Running::shown).orElseGet(() -> actions(outcome));
    }

    static Outcome run(List<ScriptSequence.Member> scripts, Delivery delivery) {
        return new ScriptSequence(scripts).run(delivery, new TestAccount(Set.of()), CLOCK);
    }

    /** A line for each action. */
    static String actions(Outcome outcome) {
        return outcome.actions().isEmpty()
                ? "discard\n"
                : outcome.actions().stream().map(Running::shown).collect(Collectors.joining());
    }

    /** Any other exception is a fault of the interpreter. */
    private static String shown(Outcome.Failure failure) {
        if (!(failure.cause() instanceof SieveException error)) {
            throw failure.cause();
        }
        return error.getMessage() + "\n";
    }

    private static String shown(Action action) {
        return switch (action) {
            case Action.Store store ->
                    line(
                                    "store " + store.mailbox(),
                                    store.isCreated() ? "create" : "",
                                    store.use().map(use -> "as " + use.attribute()).orElse(""),
                                    store.flags().isEmpty() ? "" : "flags " + store.flags())
                            + shown(store.header());
            case Action.Redirect redirect ->
                    line("redirect " + redirect.address()) + shown(redirect.header());
            case Action.Reject reject ->
                    line(reject.isProtocol() ? "ereject" : "reject") + indented(reject.reason());
            case Action.Reply reply ->
                    line(
                                    "reply to " + reply.to(),
                                    "from " + reply.from(),
                                    "after " + reply.interval())
                            + indented("Subject: " + reply.subject() + "\n\n" + reply.text());
            case Action.Notify notify ->
                    line("notify " + String.join(" ", notify.recipients()), "from " + notify.from())
                            + indented(
                                    notify.fields().stream()
                                                    .map(field ->
                                                            field.name()
                                                                    + ": "
                                                                    + field.value()
                                                                    + "\n")
                                                    .collect(Collectors.joining())
                                            + "\n"
                                            + notify.text());
        };
    }

    private static String line(String... words) {
        return List.of(words).stream()
                        .filter(word -> !word.isEmpty())
                        .collect(Collectors.joining(" "))
                + "\n";
    }

    private static String shown(Optional<RawText> header) {
        return header.map(RawText::toBytes)
                .map(octets -> new String(octets, StandardCharsets.UTF_8))
                .map(text -> indented(text.stripTrailing()))
                .orElse("");
    }

    private static String indented(String text) {
        return text.lines()
                .map(line -> ("  " + line).stripTrailing() + "\n")
                .collect(Collectors.joining());
    }
}
