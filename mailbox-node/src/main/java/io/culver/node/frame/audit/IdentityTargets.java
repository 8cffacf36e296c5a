package io.culver.node.frame.audit;

import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Annotations;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.model.AnnotationName;
import io.culver.model.Octets;
import io.culver.model.email.SenderIdentity;
import io.culver.node.frame.audit.AccessTrail.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The addresses to which the identities of JMAP direct copies and replies. RFC 8621 §6 */
public final class IdentityTargets {
    private static final JsonMapper JSON = JsonMapper.builderWithJackson2Defaults().build();
    private static final List<String> ADDRESSES = List.of("bcc", "replyTo");
    private static final List<String> TEXTS = List.of("name", "textSignature", "htmlSignature");

    private IdentityTargets() {}

    /** One property of an identity: its addresses, or both ends of a text. */
    public record Target(AnnotationName identity, String property, List<String> values) {
        public String text() {
            String field =
                    switch (property) {
                        case "bcc" -> "Bcc: ";
                        case "replyTo" -> "Reply-To: ";
                        case "name" -> "Name: ";
                        default -> "Signature: ";
                    };
            return field + String.join(", ", values);
        }

        private Optional<JsonNode> wholeIn(AccountState state) {
            return Optional.ofNullable(state.annotations().values().get(identity))
                    .map(it -> read(it).path(property));
        }

        private boolean isKeptIn(Annotations later) {
            return Optional.ofNullable(later.values().get(identity))
                    .filter(it ->
                            IdentityTargets.values(read(it).path(property)).containsAll(values))
                    .isPresent();
        }

        private ObjectNode without(ObjectNode stored) {
            return TEXTS.contains(property) ? stored.put(property, "") : stored.putNull(property);
        }

        /** The other properties stay. */
        public Request removal(AccountState state) {
            Optional<Octets> rest =
                    Optional.ofNullable(state.annotations().values().get(identity))
                            .map(it -> without(read(it)).toString())
                            .map(Octets::ofUtf8);
            return new Request.SetMetadata(Optional.empty(), Map.of(identity, rest));
        }
    }

    /**
     * Also the names and signatures, as an intruder's can tell each recipient to write or pay
     * elsewhere.
     */
    public static List<Target> revocable(AccountState state) {
        return Stream.of(ADDRESSES, TEXTS).flatMap(it -> of(state, it).stream()).toList();
    }

    /** Those of {@link #revocable} with a value that a later record of the account lacks. */
    public static List<Target> revokedSince(AccountState state, Annotations later) {
        return revocable(state).stream().filter(it -> !it.isKeptIn(later)).toList();
    }

    private static List<String> values(JsonNode property) {
        if (!property.isString()) {
            return property.findValues("email").stream().map(it -> it.asString("")).toList();
        }
        String line = property.asString().replaceAll("[\\s\\p{Cc}]+", " ").strip();
        return line.isEmpty()
                ? List.of()
                : List.of(line.replaceFirst("(?s)^(.{200}).+(.{200})$", "$1…$2"));
    }

    private static List<Target> of(AccountState state) {
        return of(state, ADDRESSES);
    }

    private static List<Target> of(AccountState state, List<String> properties) {
        List<Target> all = new ArrayList<>();
        for (var it : state.annotations().values().entrySet()) {
            if (SenderIdentity.isStoredIn(it.getKey())) {
                JsonNode identity = read(it.getValue());
                for (String name : properties) {
                    all.add(new Target(it.getKey(), name, values(identity.path(name))));
                }
            }
        }
        all.removeIf(it -> it.values.isEmpty());
        return all;
    }

    private static ObjectNode read(Octets stored) {
        try {
            return JSON.readTree(stored.shared()) instanceof ObjectNode it
                    ? it
                    : JSON.createObjectNode();
        } catch (JacksonException _) {
            return JSON.createObjectNode(); // programs get none of it either
        }
    }

    public static List<AccessEvent> eventsIn(LogReceiver.Decided step) {
        List<AccessEvent> events = new ArrayList<>();
        onlyIn(step.before(), step.after())
                .forEach(it -> events.add(AccessEvent.of(Kind.FORWARD_REMOVED, it)));
        onlyIn(step.after(), step.before())
                .forEach(it -> events.add(AccessEvent.of(Kind.FORWARD_ADDED, it)));
        for (Target it : of(step.after(), TEXTS)) {
            if (!it.wholeIn(step.before()).equals(it.wholeIn(step.after()))) {
                // With a kind of its own, version 0.5 could not read the day's lines.
                events.add(AccessEvent.of(Kind.FILTER_CHANGED, it.text()));
            }
        }
        return events;
    }

    public static boolean areAddedIn(LogReceiver.Decided step) {
        return !of(step.before()).containsAll(of(step.after()));
    }

    private static Stream<String> onlyIn(AccountState one, AccountState other) {
        List<String> known = of(other).stream().map(Target::text).toList();
        return of(one).stream().map(Target::text).filter(it -> !known.contains(it));
    }
}
