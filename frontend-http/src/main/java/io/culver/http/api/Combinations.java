package io.culver.http.api;

import io.culver.node.frame.api.Field;
import io.culver.node.frame.api.OperationType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The arguments that do not go together. They are stated by {@code not}, which does not change the
 * classes of generated clients.
 */
final class Combinations {
    private static final String ONE_OR_ALL = "account all, !account !all";
    private static final String BLANK_CRITERION =
            Stream.of("custodians", "from", "to", "address", "subject", "text")
                    .map(it -> it + "~^[\\s\\x1c-\\x1f]*$")
                    .collect(Collectors.joining(", "));
    private static final String ONE_OR_FILE =
            "account from, !account !from, account domain, from password, from hash, from none, password hash, password none, hash none, account !password !hash !none";

    /**
     * By a pattern for the names of operations. In each combination, the arguments are given, or
     * with {@code !} are not. A pattern for the value can follow a tilde.
     */
    private static final Map<String, String> REFUSED =
            Map.ofEntries(
                    Map.entry("hold (search|export)", BLANK_CRITERION),
                    Map.entry(
                            "account (resync|verify|restored-folders)|search (rebuild|verify|status)",
                            ONE_OR_ALL),
                    Map.entry(
                            "account add",
                            ONE_OR_FILE
                                    + ", from storage, from messages, from mailboxes, preview !from"),
                    Map.entry("account retention", "now !period~^0+[a-z]+$"),
                    Map.entry(
                            "account password",
                            ONE_OR_FILE + ", account presentPassword !password"),
                    Map.entry(
                            "account app-password add",
                            "readOnly noSend, readOnly sendOnly, noSend sendOnly"),
                    Map.entry(
                            "account move",
                            ONE_OR_ALL + ", to cancel, token cancel, !to !cancel, !token !cancel"),
                    Map.entry(
                            "account names",
                            "reset separator, prefix !separator, noUtf8 !separator, prefix~/$ !separator~/, prefix~[.]$ separator~/"),
                    Map.entry("account open", "accounts all, !accounts !all"),
                    Map.entry("account undo", "!sessions !credential !program !guest"),
                    Map.entry(
                            "administrator add",
                            "support content, rights support, rights content, rights~system domains"),
                    Map.entry("dialogue (start|stop)", "account address, !account !address"),
                    Map.entry(
                            "filter add",
                            "discard fileInto, discard markRead, discard flag, !discard !fileInto !markRead !flag !forward"),
                    Map.entry(
                            "import",
                            "file from, !file !from, from !user, from !password, file user, file password"),
                    Map.entry("hold add", "!accounts"),
                    Map.entry("message list", "loss mailbox, !loss !mailbox, loss at"),
                    Map.entry("message story", "emailId messageId, !emailId !messageId"),
                    Map.entry("site give-up", "id all, !id !all"),
                    Map.entry("site rescue", "invitation !from"),
                    Map.entry("site promote", "resync !force"),
                    Map.entry("site reinit", ONE_OR_ALL + ", keep discard, !keep !discard"));

    private Combinations() {}

    /**
     * The schema of the arguments that an operation refuses; absent if it takes all combinations.
     */
    static Optional<Map<String, Object>> refused(OperationType type) {
        return REFUSED.entrySet().stream()
                .filter(it -> type.name().matches(it.getKey()))
                .findAny()
                .map(it ->
                        Json.object(
                                "anyOf",
                                Stream.of(it.getValue().split(", ", -1))
                                        .map(names ->
                                                Json.object(
                                                        "allOf",
                                                        Stream.of(names.split(" ", -1))
                                                                .map(name -> condition(type, name))
                                                                .toList()))
                                        .toList()));
    }

    private static Map<String, Object> condition(OperationType type, String name) {
        if (name.startsWith("!")) {
            return Json.object("not", condition(type, name.substring(1)));
        }
        String[] parts = name.split("~", 2);

        Field field =
                type.arguments().stream()
                        .filter(it -> it.name().equals(parts[0]))
                        .findAny()
                        .orElseThrow();
        Map<String, Object> given = Json.object("required", List.of(field.name()));
        if (parts.length == 2) {
            Map<String, Object> matching = Json.object("pattern", parts[1]);
            // OpenAPI 3.0 lacks "contains".
            given.put(
                    "properties",
                    Json.object(
                            field.name(),
                            field.isList()
                                    ? Json.object(
                                            "not",
                                            Json.object("items", Json.object("not", matching)))
                                    : matching));
        } else if (field.isList() || field.type() == boolean.class) {
            given.put(
                    "properties",
                    Json.object(
                            name,
                            field.isList()
                                    ? Json.object("minItems", 1)
                                    : Json.object("enum", List.of(true))));
        }
        return given;
    }
}
