package io.culver.model.email;

import io.culver.model.AnnotationName;
import io.culver.model.Octets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * An address that a user may send from, with their settings for it. RFC 8621 §6
 *
 * <p>Each address of an account has a first identity, for which nothing needs to be stored. If the
 * user changes that identity, or adds another one, its JSON is stored in an annotation that is
 * named after its id.
 *
 * <p>An annotation gives no right to send: it is ignored unless the account has its address.
 *
 * @param id {@code i} and 12 hexadecimal digits
 * @param address one of the account's addresses
 * @param stored the JSON that the user has set; empty if they have set none
 */
public record SenderIdentity(String id, String address, Octets stored) {
    private static final String PREFIX = "/private/vendor/culver/identity/";

    /** The id of an address's first identity. It is derived, so that it need not be stored. */
    public static String idOf(String address) {
        return "i" + HashedState.hash(address);
    }

    /** The name of the annotation that stores the identity with this id. */
    public static AnnotationName annotationOf(String id) {
        return new AnnotationName(PREFIX + id);
    }

    /** Whether an annotation of this name stores an identity. */
    public static boolean isStoredIn(AnnotationName name) {
        return name.value().startsWith(PREFIX) && name.value().matches(PREFIX + "i[0-9a-f]{12}");
    }

    /**
     * The identities of an account by their ids. The first identities are in the order of the
     * addresses; the added ones follow in the order of their ids.
     *
     * @param addresses those that the account has now
     * @param annotations those of the account; any that store no identity are skipped
     * @param addressIn reads the property {@code email} of a stored value
     */
    public static Map<String, SenderIdentity> all(
            List<String> addresses,
            Map<AnnotationName, Octets> annotations,
            Function<Octets, String> addressIn) {
        Map<String, SenderIdentity> byId = new LinkedHashMap<>();
        for (String address : addresses) {
            String id = idOf(address);
            byId.put(id, new SenderIdentity(id, address, Octets.EMPTY));
        }
        for (Map.Entry<AnnotationName, Octets> annotation : new TreeMap<>(annotations).entrySet()) {
            if (!isStoredIn(annotation.getKey())) {
                continue;
            }
            String id = annotation.getKey().value().substring(PREFIX.length());
            String address = addressIn.apply(annotation.getValue());
            if (addresses.contains(address)) {
                // A first identity that the user has changed is replaced, and keeps its position.
                byId.put(id, new SenderIdentity(id, address, annotation.getValue()));
            }
        }
        return byId;
    }
}
