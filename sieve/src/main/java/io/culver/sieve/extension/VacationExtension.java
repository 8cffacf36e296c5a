package io.culver.sieve.extension;

import io.culver.mime.EncodedWords;
import io.culver.mime.HeaderField;
import io.culver.sieve.delivery.Action;
import io.culver.sieve.language.Arguments;
import io.culver.sieve.language.Command;
import io.culver.sieve.language.Grammar;
import io.culver.sieve.language.MailAddress;
import io.culver.sieve.language.MailHeader;
import io.culver.sieve.language.Run;
import io.culver.sieve.language.Template;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** {@code vacation} and {@code vacation-seconds}: automatic replies. RFC 5230, RFC 6131 */
public final class VacationExtension implements Grammar.Extension {
    private static final Duration DEFAULT = Duration.ofDays(7);

    /** Longer times are shortened to this. RFC 5230 §4.1 recommends more than 30 days. */
    private static final Duration MAX = Duration.ofDays(90);

    private static final long SECONDS_OF_DAY = 86_400;

    @Override
    public void extend(Grammar grammar) {
        grammar.capability("vacation").command("vacation", VacationExtension::parse);
        grammar.capability("vacation-seconds").implies("vacation"); // RFC 6131 §2
    }

    /**
     * {@code vacation [":days" number / ":seconds" number] [":subject" string] [":from" string]
     * [":addresses" string-list] [":mime"] [":handle" string] <reason: string>} RFC 5230 §4
     */
    private static Command parse(Arguments in) {
        Duration interval = interval(in);
        Optional<Template> subject = in.text("subject", "vacation");
        Optional<Template> from = in.text("from", "vacation");
        from.flatMap(Template::constant)
                .filter(text -> MailAddress.parse(text).isEmpty())
                .ifPresent(text -> {
                    throw in.error(refusal(text));
                });
        List<Template> addresses = in.texts("addresses", "vacation").orElse(List.of());
        boolean isMime = in.flag("mime");
        Optional<Template> handle = in.text("handle", "vacation");
        Template reason = in.text("a text");
        // The texts as written, because variables may differ for each message. RFC 5230 §4.2
        String options =
                ShortId.of(
                        "reply",
                        reason.written(),
                        subject.map(Template::written).orElse(""),
                        from.map(Template::written).orElse(""));
        return Command.of(run -> {
            String text = reason.expand(run);
            String about = subject.map(given -> given.expand(run)).orElse("");
            String sender = from.map(given -> given.expand(run)).orElse("");
            if (!sender.isEmpty() && MailAddress.parse(sender).isEmpty()) {
                throw run.error(refusal(sender));
            }
            String key =
                    handle.map(given -> ShortId.of("handle", given.expand(run))).orElse(options);
            var reply =
                    new Action.Reply(
                            run.delivery().sender(),
                            sender.isEmpty() ? run.delivery().recipient() : sender,
                            MailHeader.value(about.isEmpty() ? subject(run) : about),
                            text,
                            isMime,
                            key,
                            interval);
            run.actions().reply(reply, ReplyRules.allow(run, expanded(run, addresses)));
        });
    }

    private static String refusal(String text) {
        return "not an address: \"" + text + "\"";
    }

    private static Duration interval(Arguments in) {
        Optional<Long> days = in.number("days", "vacation");
        Optional<Long> seconds = in.number("seconds", "vacation-seconds");
        if (days.isPresent() && seconds.isPresent()) {
            throw in.error("vacation has only one of :days and :seconds");
        }
        // ":days 0" means one day. RFC 5230 §4.1
        return seconds.or(() ->
                        days.map(count -> SECONDS_OF_DAY * Math.clamp(count, 1L, MAX.toDays())))
                .map(count -> Durations.ofSeconds(count, MAX))
                .orElse(DEFAULT);
    }

    private static List<String> expanded(Run run, List<Template> addresses) {
        return addresses.stream().map(address -> address.expand(run)).toList();
    }

    /** RFC 5230 §5 */
    private static String subject(Run run) {
        return run.header().all(run, "Subject").stream()
                .map(HeaderField::value)
                .map(EncodedWords::decode)
                .findFirst()
                .map(subject -> "Auto: " + subject)
                .orElse("Automated reply");
    }
}
