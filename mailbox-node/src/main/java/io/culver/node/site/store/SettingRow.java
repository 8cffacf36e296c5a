package io.culver.node.site.store;

import io.culver.node.site.link.RecordKey;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The shipped rows of the registry that a command sets. All others are journals, or follow from
 * these and from accounts.
 */
public enum SettingRow {
    ADMINISTRATOR("administrator"),
    RECEIVER("receiver|receivers-of @.*"),
    DOMAIN("domain .*"),
    BRAND("domain-brand @.*"),
    SUSPENSION("suspended-domains"),
    GROUP_ADDRESS("group-addresses @.*"),
    PERSON("person-..."),
    SENDERS("journal-senders-..."),
    DEMANDS("journal-demands-...");

    private final Pattern sections;

    SettingRow(String sections) {
        this.sections = Pattern.compile(sections);
    }

    public static Optional<SettingRow> of(RecordKey key) {
        if (key.kind() != RecordKey.Kind.REGISTRY || key.name().equals("@generation")) {
            return Optional.empty();
        }
        return Stream.of(values())
                .filter(it -> it.sections.matcher(key.section()).matches())
                .findAny();
    }
}
