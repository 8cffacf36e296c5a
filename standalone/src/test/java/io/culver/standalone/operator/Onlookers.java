package io.culver.standalone.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.culver.node.Operations;
import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.TextForms;
import io.culver.testkit.Eventually;
import io.culver.testkit.imap.ImapClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Users, support and administrators read the same from both twins. They call each operation that
 * only reads, also a new one.
 */
final class Onlookers {
    /** A stream that never ends, and what shows the processes instead of their data. */
    private static final Set<String> NOT_COMPARED =
            Set.of("event follow", "session list", "cluster figures");

    /** Of an account, a session or a device; a port. */
    private static final Pattern RANDOM_ID =
            Pattern.compile(
                    "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\"\\p{XDigit}{8}\"|127.0.0.1:\\d+");

    /**
     * Size and position of an index depend on when it was last written. Its count of messages is
     * compared.
     */
    private static final String INDEX_FILES =
            "\"octets\":\\d+,\"files\":\\d+|\"index\":\\{\"change\":\\d+";

    /** Kept mail takes room, which administrators of all domains can see, as the manual says. */
    private static final String BUCKET_SIZE = "\"objects\":\\d+,\"octets\":\\d+";

    private static final List<OperationType> READS =
            Operations.ALL.stream()
                    .filter(it -> it.description().reads() && !NOT_COMPARED.contains(it.name()))
                    .toList();

    private final Instant beginning;
    private final Duration patience;

    /**
     * @param patience how long a twin may be behind with what it writes in the background
     */
    Onlookers(Instant beginning, Duration patience) {
        this.beginning = beginning;
        this.patience = patience;
    }

    /**
     * The answer without its random ids, and without the numbers of tasks: searches and exports
     * leave gaps in those, as the manual says.
     */
    static String comparable(JsonNode answer) {
        return RANDOM_ID
                .matcher(answer.toString())
                .replaceAll("ID")
                .replaceAll(INDEX_FILES, "FILES")
                .replaceAll(BUCKET_SIZE, "OBJECTS")
                .replaceAll("\"task\":\\d+", "TASK");
    }

    /** Compares all that a caller can read about these names, and about no account. */
    void compare(Twins twins, String caller, Collection<String> names) {
        for (OperationType type : READS) {
            for (Map<String, Object> arguments :
                    names.stream()
                            .flatMap(
                                    it -> arguments(type, it, twins.held.site.idOf(it).isPresent()))
                            .distinct()
                            .toList()) {
                requireSame(
                        twins,
                        "%s %s of %s".formatted(type.name(), arguments, caller),
                        it -> comparable(it.call(caller, type.name(), arguments)));
            }
        }
    }

    private void requireSame(Twins twins, String question, Function<Twin, String> answer) {
        long end = System.nanoTime() + patience.toNanos();
        Eventually.eventually(() -> {
            String free = answer.apply(twins.free);
            String held = answer.apply(twins.held);
            if (System.nanoTime() > end) {
                assertEquals(free, held, "a hold shows in " + question);
            }
            return free.equals(held);
        });
    }

    /** The required arguments, alone and with each switch or option that reaches into the past. */
    private Stream<Map<String, Object>> arguments(
            OperationType type, String account, boolean exists) {
        Map<String, Object> least = new TreeMap<>();
        type.arguments().stream()
                .filter(Field::isRequired)
                .forEach(it -> least.put(it.name(), value(it, account)));
        List<Map<String, Object>> all = new ArrayList<>(List.of(least));
        for (Field field : type.arguments()) {
            if (field.type() == boolean.class
                    || field.name().matches("accounts?|since|mailbox|messageId")) {
                Map<String, Object> more = new TreeMap<>(least);
                more.put(
                        field.name(),
                        field.isList() ? List.of(value(field, account)) : value(field, account));
                all.add(more);
            }
        }
        return exists || !least.containsKey("account") ? all.stream() : Stream.of(least);
    }

    private Object value(Field field, String account) {
        if (field.type().isEnum()) {
            return TextForms.format(field.type().getEnumConstants()[0]);
        }
        return switch (field.type().getSimpleName()) {
            case "LoginName" -> account;
            case "DomainName" -> Twins.DOMAIN;
            case "GroupName" -> "staff@" + Twins.DOMAIN;
            case "MailboxName" -> "INBOX";
            case "ReceiverName" -> "hook";
            case "Instant" -> beginning.toString();
            case "boolean" -> true;
            case "int", "long", "Integer", "Long" -> 1;
            default ->
                    switch (field.name()) {
                        case "matter" -> "matter1";
                        case "messageId" -> "<word1x@example.com>";
                        default -> "example";
                    };
        };
    }

    /**
     * Compares what the user's mail program sees, also one that has been away from the beginning.
     * Returns the words of their mail.
     */
    static Set<String> compareMail(Twins twins, String name) {
        String seen = seenByImap(twins.held, name);
        assertEquals(seenByImap(twins.free, name), seen, "a hold shows in IMAP");
        return Letters.wordsIn(seen);
    }

    private static String seenByImap(Twin twin, String name) {
        var seen = new StringBuilder();
        try (ImapClient client = twin.site.logIn(name)) {
            for (String command :
                    List.of(
                            "ENABLE QRESYNC",
                            "LIST \"\" * RETURN (STATUS (MESSAGES SIZE UIDNEXT HIGHESTMODSEQ))",
                            "GETQUOTAROOT INBOX")) {
                seen.append(text(client, command));
            }
            for (String mailbox : List.of("INBOX", "Trash", Letters.FOLDER)) {
                if (client.command("EXAMINE " + mailbox).status().startsWith("OK")) {
                    seen.append(text(client, "UID SEARCH BODY about"));
                    seen.append(
                            text(
                                    client,
                                    "UID FETCH 1:* (FLAGS ENVELOPE) (CHANGEDSINCE 1 VANISHED)"));
                }
            }
        }
        return seen.toString();
    }

    private static String text(ImapClient client, String command) {
        return client.command(command).orThrow().untagged().stream()
                .map(it -> it.text() + "\n")
                .collect(Collectors.joining());
    }
}
