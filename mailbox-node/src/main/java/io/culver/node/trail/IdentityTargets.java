package io.culver.node.trail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.LogReceiver;
import io.culver.model.AnnotationName;
import io.culver.model.Octets;
import io.culver.model.email.SenderIdentity;
import io.culver.node.trail.AccessTrail.Kind;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The addresses to which the identities of JMAP direct copies and replies. RFC 8621 §6 */
public final class IdentityTargets {
    private static final ObjectMapper JSON = new ObjectMapper();

    private IdentityTargets() {}

    /** The addresses in one property of an identity. */
    public record Target(AnnotationName identity, String property, List<String> addresses) {
        public String text() {
            return (property.equals("bcc") ? "Bcc: " : "Reply-To: ") + String.join(", ", addresses);
        }

        /** The name and the signatures stay. */
        public Request removal(AccountState state) {
            Optional<Octets> rest =
                    Optional.ofNullable(state.annotations().values().get(identity))
                            .map(it -> read(it).putNull(property).toString())
                            .map(it -> Octets.wrap(it.getBytes(StandardCharsets.UTF_8)));
            return new Request.SetMetadata(Optional.empty(), Map.of(identity, rest));
        }
    }

    public static List<Target> of(AccountState state) {
        List<Target> all = new ArrayList<>();
        for (var it : state.annotations().values().entrySet()) {
            if (SenderIdentity.isStoredIn(it.getKey())) {
                JsonNode identity = read(it.getValue());
                for (String name : List.of("bcc", "replyTo")) {
                    List<String> addresses = identity.path(name).findValuesAsText("email");
                    all.add(new Target(it.getKey(), name, addresses));
                }
            }
        }
        all.removeIf(it -> it.addresses.isEmpty());
        return all;
    }

    private static ObjectNode read(Octets stored) {
        try {
            return JSON.readTree(stored.shared()) instanceof ObjectNode it
                    ? it
                    : JSON.createObjectNode();
        } catch (IOException _) {
            return JSON.createObjectNode(); // programs get none of it either
        }
    }

    public static List<AccessEvent> eventsIn(LogReceiver.Decided step) {
        return Stream.concat(
                        onlyIn(step.before(), step.after())
                                .map(it -> AccessEvent.of(Kind.FORWARD_REMOVED, it)),
                        onlyIn(step.after(), step.before())
                                .map(it -> AccessEvent.of(Kind.FORWARD_ADDED, it)))
                .toList();
    }

    public static boolean areAddedIn(LogReceiver.Decided step) {
        return !of(step.before()).containsAll(of(step.after()));
    }

    private static Stream<String> onlyIn(AccountState one, AccountState other) {
        List<String> known = of(other).stream().map(Target::text).toList();
        return of(one).stream().map(Target::text).filter(it -> !known.contains(it));
    }
}
