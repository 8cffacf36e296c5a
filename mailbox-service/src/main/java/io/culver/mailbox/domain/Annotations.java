package io.culver.mailbox.domain;

import io.culver.model.AnnotationName;
import io.culver.model.Octets;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.pcollections.TreePMap;

/**
 * The annotations of a mailbox, or of the account itself, in the order of their names. Immutable.
 * RFC 5464 §3.1
 */
public final class Annotations {
    public static final Annotations NONE = new Annotations(TreePMap.empty());

    /** Storage overhead of an annotation, in octets. */
    private static final long OVERHEAD = 16;

    /** The value of {@link AnnotationName#SHARED_SEEN} if each user has a \Seen of their own. */
    static final Octets NO = Octets.ofAscii("false");

    /** Those of a mailbox where each user has a \Seen of their own. */
    public static final Annotations OWN_SEEN =
            of(new TreeMap<>(Map.of(AnnotationName.SHARED_SEEN, NO)));

    private final TreePMap<AnnotationName, Octets> values;
    private final long octets;

    private Annotations(TreePMap<AnnotationName, Octets> values) {
        this.values = values;
        this.octets =
                values.entrySet().stream()
                        .mapToLong(it ->
                                OVERHEAD + it.getKey().value().length() + it.getValue().size())
                        .sum();
    }

    public static Annotations of(SortedMap<AnnotationName, Octets> values) {
        return values.isEmpty() ? NONE : new Annotations(TreePMap.from(values));
    }

    public Map<AnnotationName, Octets> values() {
        return values;
    }

    public boolean isEmpty() {
        return values.isEmpty();
    }

    /** The size of all names and values, with some overhead. */
    public long octets() {
        return octets;
    }

    /** The changes that differ from the present values. */
    SortedMap<AnnotationName, Optional<Octets>> differences(
            Map<AnnotationName, Optional<Octets>> changes) {
        SortedMap<AnnotationName, Optional<Octets>> differences = new TreeMap<>();
        changes.forEach((name, value) -> {
            if (!value.equals(Optional.ofNullable(values.get(name)))) {
                differences.put(name, value);
            }
        });
        return differences;
    }

    /** Whether each user of the mailbox has a \Seen of their own. */
    boolean haveOwnSeen() {
        Octets shared = values.get(AnnotationName.SHARED_SEEN);
        return shared != null && shared.equals(NO);
    }

    /** The one of this name, in lower case; none if there is no such annotation. */
    public Annotations only(String name) {
        SortedMap<AnnotationName, Octets> found = new TreeMap<>();
        values.forEach((each, value) -> {
            if (each.value().equals(name)) {
                found.put(each, value);
            }
        });
        return of(found);
    }

    /** Those that other users see, too. */
    Annotations shared() {
        SortedMap<AnnotationName, Octets> shared = new TreeMap<>(values);
        shared.keySet().removeIf(it -> !it.isShared());
        return of(shared);
    }

    /** With these values set; a name with an absent value is removed. */
    public Annotations with(Map<AnnotationName, Optional<Octets>> changes) {
        TreePMap<AnnotationName, Octets> after = values;
        for (var it : changes.entrySet()) {
            after =
                    it.getValue().isPresent()
                            ? after.plus(it.getKey(), it.getValue().get())
                            : after.minus(it.getKey());
        }
        return new Annotations(after);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Annotations it && values.equals(it.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    @Override
    public String toString() {
        return values.keySet().toString();
    }
}
