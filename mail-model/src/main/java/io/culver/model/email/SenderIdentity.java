package io.culver.model.email;

import io.culver.model.AnnotationName;
import io.culver.model.DomainSpelling;
import io.culver.model.Octets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;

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
 * @param address one of the account's addresses, or {@link #isFormOf another form} of it
 * @param stored the JSON that the user has set; empty if they have set none
 */
public record SenderIdentity(String id, String address, Octets stored) {
    private static final String PREFIX = "/private/vendor/culver/identity/";

    /** RFC 5233 §1; RFC 5321 §4.5.3.1.1 */
    private static final Pattern DETAIL =
            Pattern.compile("(\\+[^\\p{C}\\p{Z}()<>\\[\\]:;@\\\\,\"]{0,62})?");

    /** The id of an address's first identity. It is derived, so that it need not be stored. */
    public static String idOf(String address) {
        return "i" + HashedState.hash(address);
    }

    /**
     * Whether an address is the account's own one, perhaps with a detail or the other spelling of
     * its domain. The right to send under it is checked for each message.
     */
    public static boolean isFormOf(String address, String own) {
        return detail(address, own).isPresent();
    }

    /** What a form adds to the local part, such as {@code +shop}. Absent for any other address. */
    public static Optional<String> detail(String address, String own) {
        int at = address.lastIndexOf('@');
        int ownAt = own.lastIndexOf('@');
        if (ownAt < 1 || at < ownAt || !address.regionMatches(true, 0, own, 0, ownAt)) {
            return Optional.empty();
        }
        boolean isSameDomain =
                DomainSpelling.unicode(address.substring(at + 1))
                        .equalsIgnoreCase(DomainSpelling.unicode(own.substring(ownAt + 1)));
        return Optional.of(address.substring(ownAt, at))
                .filter(it -> isSameDomain && DETAIL.matcher(it).matches())
                .filter(it ->
                        it.isEmpty() || !own.contains("+")); // a detail begins at the first plus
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
            if (addresses.stream().anyMatch(it -> isFormOf(address, it))) {
                // A first identity that the user has changed is replaced, and keeps its position.
                byId.put(id, new SenderIdentity(id, address, annotation.getValue()));
            }
        }
        return byId;
    }
}
