package io.culver.proto.routing;

import io.culver.model.SickNeighbour;
import io.culver.model.SickNeighbour.Kind;
import java.util.List;
import java.util.stream.Stream;

/**
 * A {@link SickNeighbour} in a probe: the code of its kind, then a space and its name if it has
 * one. Kinds that only a later version knows are skipped.
 */
final class SickNeighbourCodec {
    /** Callers report only slow servers, and leave out this beginning of their codes. */
    private static final String SLOW = "slow ";

    private SickNeighbourCodec() {}

    static List<String> encode(List<SickNeighbour> all) {
        return all.stream().map(it -> (code(it.kind()) + " " + it.name()).strip()).toList();
    }

    static List<SickNeighbour> decode(List<String> sent) {
        return sent.stream().flatMap(SickNeighbourCodec::decode).toList();
    }

    private static Stream<SickNeighbour> decode(String sent) {
        return Stream.of(Kind.values())
                .filter(it -> (sent + " ").startsWith(code(it) + " "))
                .map(it -> new SickNeighbour(it, sent.substring(code(it).length()).strip()));
    }

    static List<String> encodeSlowServers(List<SickNeighbour> servers) {
        return encode(servers).stream().map(it -> it.substring(SLOW.length())).toList();
    }

    static List<SickNeighbour> decodeSlowServers(List<String> sent) {
        return decode(sent.stream().map(it -> SLOW + it).toList());
    }

    private static String code(Kind kind) {
        return switch (kind) {
            case SLOW_BUCKET -> "bucket";
            case MISSING_KEY -> "key";
            case PLAIN_STORE -> "plain";
            case FAILING_LDAP -> "ldap";
            case SLOW_LDAP -> SLOW + "ldap";
            case SLOW_RELAY -> SLOW + "relay";
            case SLOW_WEBHOOK -> SLOW + "webhook";
            case NO_SANDBOX -> "sandbox";
            case UNPROTECTED -> "unprotected";
            case REFUSED -> "refused";
        };
    }
}
