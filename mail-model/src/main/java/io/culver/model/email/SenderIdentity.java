package io.culver.model.email;

import io.culver.model.AnnotationName;
import io.culver.model.Octets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * An account has one identity for each address, and those that the user adds. RFC 8621 §6
 *
 * @param stored the JSON that the user has set, or nothing. It is an annotation, which gives no
 *     right to send.
 */
public record SenderIdentity(String id, String address, Octets stored) {
    private static final String PREFIX = "/private/vendor/culver/identity/";

    /** The id of an address's first identity. */
    public static String idOf(String address) {
        return "i" + HashedState.hash(address);
    }

    public static AnnotationName annotationOf(String id) {
        return new AnnotationName(PREFIX + id);
    }

    public static boolean isStoredIn(AnnotationName name) {
        return name.value().startsWith(PREFIX) && name.value().matches(PREFIX + "i[0-9a-f]{12}");
    }

    /**
     * Those of an account by their ids, in the order of the addresses.
     *
     * @param addressIn reads the property {@code email} of a stored value
     */
    public static Map<String, SenderIdentity> all(
            List<String> addresses,
            Map<AnnotationName, Octets> annotations,
            Function<Octets, String> addressIn) {
        Map<String, SenderIdentity> all = new LinkedHashMap<>();
        Stream.concat(
                        addresses.stream()
                                .map(it -> new SenderIdentity(idOf(it), it, Octets.EMPTY)),
                        new TreeMap<>(annotations)
                                .entrySet().stream()
                                        .filter(it -> isStoredIn(it.getKey()))
                                        .map(it ->
                                                new SenderIdentity(
                                                        it.getKey()
                                                                .value()
                                                                .substring(PREFIX.length()),
                                                        addressIn.apply(it.getValue()),
                                                        it.getValue())))
                .filter(it -> addresses.contains(it.address))
                .forEach(it -> all.put(it.id, it));
        return all;
    }
}
