package io.culver.http.console.page;

import gg.jte.Content;
import io.culver.http.console.text.Words;
import io.culver.node.admin.domain.AuditValue;
import io.culver.node.admin.domain.DomainAudit;
import io.culver.node.admin.mailbox.RightLetters;
import io.culver.node.frame.access.Access;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The lines of a domain's audit in words: the text {@code audit.ACTION}, and then the values. */
public record AuditSentences(Words words) {
    private static final Set<String> TIMES = Set.of("at", "expires", "since", "until");

    /** Values that people have chosen freely, and so are never translated. */
    private static final Set<String> NAMES =
            Set.of("displayName", "into", "mailbox", "name", "newName", "person", "prefix");

    public Content of(DomainAudit.Line line) {
        Content sentence =
                words.say(
                        key(line),
                        name(line.account()),
                        name(line.other()),
                        name(line.group()),
                        line.action());
        List<Content> values = new ArrayList<>();
        for (AuditValue it : line.values()) {
            String key = "audit.value." + it.name();
            boolean isInSentence = it.name().equals("state") && !line.action().startsWith("set-");
            if (!isInSentence && words.language().has(key)) { // a later version may record more
                values.add(words.say(key, value(it, line)));
            }
        }
        line.share().ifPresent(it -> values.add(share(it)));
        return values.isEmpty()
                ? words.say("audit.plain", sentence)
                : words.say("audit.with-values", sentence, values);
    }

    /** Several operations have the action {@code set-metadata}. */
    private String key(DomainAudit.Line line) {
        String general = "audit." + line.action();
        String exact = general + "." + line.operation().orElse("").replace(' ', '-');
        return Stream.of(exact, general)
                .filter(words.language()::has)
                .findFirst()
                .orElse("audit.other");
    }

    private Content name(Optional<?> name) {
        if (name.isEmpty()) {
            return words.say("audit.the-domain");
        }
        return name.get().toString().endsWith(Access.HIDDEN.value())
                ? words.say("audit.hidden")
                : words.name(name.get());
    }

    private Content share(DomainAudit.SharedWith with) {
        return words.say(
                with.negative() ? "audit.denied-to" : "audit.given-to",
                with.name().isEmpty() ? words.say("sharing.anyone") : name(with.name()));
    }

    private Content value(AuditValue value, DomainAudit.Line line) {
        String text = value.text();
        if (text.isEmpty()) {
            return words.say("audit.empty");
        }
        if (NAMES.contains(value.name())) {
            return words.say("audit.quoted", text);
        }
        if (TIMES.contains(value.name())) {
            return words.name(Instant.parse(text));
        }
        if (value.name().equals("rights") && line.share().isPresent()) {
            return SharingPage.Level.of(new RightLetters(text))
                    .map(it -> words.say("audit.quoted", words.text("sharing.level", it)))
                    .orElse(words.name(text));
        }
        String word = "audit.word." + text;
        return words.language().has(word) ? words.say(word) : words.name(text);
    }
}
