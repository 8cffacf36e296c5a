package io.culver.sieve.extension;

import io.culver.mime.EncodedWords;
import io.culver.model.Optionals;
import io.culver.model.sieve.MailLines;
import io.culver.sieve.delivery.Action;
import io.culver.sieve.delivery.Action.Notify.Field;
import io.culver.sieve.language.Arguments;
import io.culver.sieve.language.Command;
import io.culver.sieve.language.Condition;
import io.culver.sieve.language.Grammar;
import io.culver.sieve.language.MailAddress;
import io.culver.sieve.language.Matching;
import io.culver.sieve.language.Run;
import io.culver.sieve.language.Template;
import io.culver.sieve.syntax.SieveException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** {@code enotify}: notifications by mail. RFC 5435, RFC 5436 */
public final class NotifyExtension implements Grammar.Extension {
    /** The scheme of the only method. */
    public static final String METHOD = "mailto";

    private static final String CAPABILITY = "enotify";
    private static final Pattern OPTION = Pattern.compile("[A-Za-z0-9][-A-Za-z0-9._]*+=[^\r\n]*+");

    /** Characters of a subject; a longer one is cut. RFC 5436 §2.6 */
    private static final int SUBJECT_MAX = 500;

    /** Steps for parsing a character of a URI. */
    private static final int STEPS_EACH = 100;

    @Override
    public void extend(Grammar grammar) {
        grammar.capability(CAPABILITY)
                .command("notify", NotifyExtension::notify)
                .test("valid_notify_method", NotifyExtension::validMethod)
                .test("notify_method_capability", NotifyExtension::methodCapability);
    }

    /**
     * {@code notify [":from" string] [":importance" <"1" / "2" / "3">] [":options" string-list]
     * [":message" string] <method: string>} RFC 5435 §3
     */
    private static Command notify(Arguments in) {
        Optional<Template> from = in.text("from", CAPABILITY);
        from.flatMap(Template::constant).ifPresent(it -> author(it, in::error));
        List<Field> importance = importance(in);
        for (Template option : in.texts("options", CAPABILITY).orElse(List.of())) {
            if (option.constant().filter(it -> !OPTION.matcher(it).matches()).isPresent()) {
                throw in.error("not an option such as name=value: \"" + option.written() + "\"");
            }
        }
        Optional<Template> message = in.text("message", CAPABILITY);
        // Deviates from RFC 5435 §8: as in Pigeonhole, the URI may have text from the message.
        Template method = in.text("a URI");
        // Other methods fail only when they are used, as a test may guard them. RFC 5435 §3.2
        method.constant().filter(MailtoUri::hasScheme).ifPresent(it -> uri(it, in::error));
        return Command.of(run -> {
            MailtoUri uri = uri(paid(run, method), run::error);
            String author = author(run, from);
            if (!ReplyRules.isAutoSubmitted(run)) { // RFC 5436 §2.7
                Optional<String> text = message.map(it -> it.expand(run));
                run.actions().addNotification(notification(run, uri, author, text, importance));
            }
        });
    }

    private static List<Field> importance(Arguments in) {
        return switch (in.constant("importance", CAPABILITY).orElse("2")) {
            case "1" -> List.of(new Field("Importance", "high"));
            case "2" -> List.of();
            case "3" -> List.of(new Field("Importance", "low"));
            default -> throw in.error(":importance must be \"1\", \"2\" or \"3\"");
        };
    }

    /** An author outside of the user's domain is ignored. RFC 5435 §3.3 */
    private static String author(Run run, Optional<Template> from) {
        String own = run.delivery().recipient();
        return from.map(it -> paid(run, it))
                .filter(it -> author(it, run::error).hasDomainOf(MailAddress.ofEnvelope(own)))
                .orElse(own);
    }

    private static MailAddress author(String text, Function<String, SieveException> error) {
        return MailAddress.parse(text)
                .orElseThrow(() -> error.apply("not an address: \"" + text + "\""));
    }

    private static Action.Notify notification(
            Run run, MailtoUri uri, String from, Optional<String> message, List<Field> importance) {
        Optional<String> subject = message.or(uri::subject);
        var fields = new ArrayList<Field>();
        fields.add(new Field("Subject", cut(subject.orElseGet(() -> field(run, "Subject")))));
        fields.addAll(importance);
        fields.addAll(uri.fields());
        // Who writes a subject of their own may not want the message's to leave the server.
        String text =
                uri.body()
                        .or(() -> subject)
                        .orElseGet(() ->
                                "From: "
                                        + field(run, "From")
                                        + "\r\nSubject: "
                                        + field(run, "Subject"));
        List<String> recipients = Stream.concat(uri.to().stream(), uri.cc().stream()).toList();
        return new Action.Notify(recipients, from, uri.to(), uri.cc(), fields, text);
    }

    private static String field(Run run, String name) {
        return run.header().all(run, name).stream()
                .findFirst()
                .map(field -> cut(EncodedWords.decode(field.value())))
                .orElse("");
    }

    private static String cut(String text) {
        String beginning = text.substring(0, Math.min(text.length(), 2 * SUBJECT_MAX));
        return MailLines.wrap(beginning, SUBJECT_MAX).getFirst();
    }

    /** {@code valid_notify_method <notification-uris: string-list>} RFC 5435 §4 */
    private static Condition validMethod(Arguments in) {
        List<Template> uris = in.texts("a list of URIs");
        return run -> uris.stream().allMatch(uri -> isValid(run, uri));
    }

    /**
     * {@code notify_method_capability [COMPARATOR] [MATCH-TYPE] <notification-uri: string>
     * <notification-capability: string> <key-list: string-list>} RFC 5435 §5, RFC 5436 §2.2
     */
    private static Condition methodCapability(Arguments in) {
        Matching matching = Matching.parse(in);
        Template uri = in.text("a URI");
        Template capability = in.text("the name of a capability");
        List<Template> keys = matching.keys(in, "a list of texts");
        return run ->
                isValid(run, uri)
                        && capability.expand(run).equalsIgnoreCase("online")
                        && matching.matches(run, List.of("maybe"), keys);
    }

    private static boolean isValid(Run run, Template uri) {
        return Optionals.ifValid(() -> MailtoUri.parse(paid(run, uri))).isPresent();
    }

    private static MailtoUri uri(String text, Function<String, SieveException> error) {
        try {
            return MailtoUri.parse(text);
        } catch (IllegalArgumentException wrong) {
            throw error.apply(
                    "cannot notify by this URI, as " + wrong.getMessage() + ": \"" + text + "\"");
        }
    }

    /** Expands a text, and spends the steps for parsing it. */
    private static String paid(Run run, Template template) {
        String text = template.expand(run);
        run.spend(STEPS_EACH * (1L + text.length()));
        return text;
    }
}
