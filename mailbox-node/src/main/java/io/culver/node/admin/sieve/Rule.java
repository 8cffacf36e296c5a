package io.culver.node.admin.sieve;

import io.culver.model.MailboxName;
import io.culver.node.frame.api.TextForms;
import io.culver.sieve.syntax.Call;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A simple filter: one comparison, which ignores case, and what happens to the messages that match.
 *
 * @param forward an address that gets a copy; with {@code discard}, the only one
 */
public record Rule(
        Part field,
        Match match,
        String value,
        Optional<MailboxName> fileInto,
        boolean markRead,
        boolean flag,
        boolean discard,
        Optional<String> forward) {
    private static final String SEEN = "\\Seen";
    private static final String FLAGGED = "\\Flagged";

    /** The part of a message's header that is compared. */
    public enum Part {
        FROM("\"From\""),
        TO("[\"To\", \"Cc\"]"),
        SUBJECT("\"Subject\""),
        LIST("\"List-Id\"");

        private final String fields;

        Part(String fields) {
            this.fields = fields;
        }
    }

    /** How it is compared. */
    public enum Match {
        /** Anywhere in the field, also in a display name. */
        CONTAINS,
        /** A whole address, the whole subject, or the whole id of a list. */
        IS
    }

    /** The same for equal rules, so that it stays when others are added or removed. */
    public String id() {
        return UUID.nameUUIDFromBytes(script("").getBytes(StandardCharsets.UTF_8))
                .toString()
                .replace("-", "")
                .substring(0, 12);
    }

    /** Whether no later rule or script gets the message. */
    boolean stops() {
        return discard || fileInto.isPresent();
    }

    /**
     * Stored scripts are recognized by this text, so it must stay as it is.
     *
     * @param beforeStop a command for messages that are filed
     */
    String script(String beforeStop) {
        List<String> commands = new ArrayList<>();
        if (markRead) {
            commands.add("addflag " + SieveText.quoted(SEEN));
        }
        if (flag) {
            commands.add("addflag " + SieveText.quoted(FLAGGED));
        }
        forward.ifPresent(
                it -> commands.add("redirect " + (discard ? "" : ":copy ") + SieveText.quoted(it)));
        fileInto.ifPresent(it ->
                commands.addAll(
                        List.of("fileinto :create " + SieveText.quoted(it.value()), beforeStop)));
        if (discard) {
            commands.add("discard");
        }
        if (stops()) {
            commands.add("stop");
        }
        return "if " + test() + " {\n    " + String.join(";\n    ", commands) + ";\n}\n";
    }

    private String test() {
        if (field == Part.LIST
                && match == Match.IS) { // a description may precede the id. RFC 2919 §3
            return "header :matches "
                    + field.fields
                    + " "
                    + SieveText.quoted("*<" + value.replaceAll("[*?\\\\]", "\\\\$0") + ">*");
        }
        return "%s :%s :comparator \"i;unicode-casemap\" %s %s"
                .formatted(
                        match == Match.IS && field != Part.SUBJECT ? "address" : "header",
                        TextForms.format(match),
                        field.fields,
                        SieveText.quoted(value));
    }

    /**
     * The rule that an {@code if} is, provided that {@link #script} has written it.
     *
     * @throws IllegalArgumentException if its mailbox is not valid
     */
    static Rule read(Call test, List<Call> block) {
        List<String> strings = SieveText.strings(test);
        String name = SieveText.quoted(strings.size() < 2 ? "" : strings.get(strings.size() - 2));
        Part field =
                Stream.of(Part.values())
                        .filter(it -> it.fields.contains(name))
                        .findFirst()
                        .orElse(Part.FROM);
        String value = SieveText.last(test);
        if (SieveText.has("matches", test) && value.length() >= 4) {
            value = value.substring(2, value.length() - 2).replaceAll("\\\\([*?\\\\])", "$1");
        }
        List<String> flags = arguments("addflag", block).toList();
        return new Rule(
                field,
                SieveText.has("contains", test) ? Match.CONTAINS : Match.IS,
                value,
                arguments("fileinto", block).findFirst().map(MailboxName::new),
                flags.contains(SEEN),
                flags.contains(FLAGGED),
                arguments("discard", block).findAny().isPresent(),
                arguments("redirect", block).findFirst());
    }

    private static Stream<String> arguments(String command, List<Call> block) {
        return block.stream().filter(it -> it.name().equals(command)).map(SieveText::last);
    }
}
