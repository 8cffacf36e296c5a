package io.culver.node.feature.webhook.domain;

import io.culver.model.DomainName;
import io.culver.model.LoginName;
import io.culver.model.Secret;
import java.net.URI;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A program that gets events.
 *
 * @param number of its positions in the logs; those in the alarms have the next one
 * @param address absent if it fetches its events
 * @param key signs the calls to its address
 * @param isRemoved whether its positions are being deleted
 * @param owner absent for the operator, and if a version before 0.4 has added it
 * @param sharesPositions false if it has rows of its own, which version 0.3 knows
 */
public record EventReceiver(
        Name name,
        int number,
        Set<EventKind> kinds,
        Optional<URI> address,
        Secret key,
        Instant added,
        boolean isRemoved,
        Optional<Owner> owner,
        boolean sharesPositions,
        Optional<FormerKey> formerKey) {
    /** A key that was replaced, and until when it signs calls, too. */
    public record FormerKey(Secret key, Instant end) {}

    /**
     * Identifies a receiver. Each domain has names of its own.
     *
     * @param domain absent for a receiver of all domains
     */
    public record Name(String value, Optional<DomainName> domain) {
        private static final Pattern VALID = Pattern.compile("[a-z0-9][a-z0-9._-]{0,63}");

        public Name {
            if (!VALID.matcher(value).matches()) {
                throw new IllegalArgumentException(
                        "a receiver's name has 1 to 64 of the characters a-z 0-9 . _ - and begins with a letter or digit");
            }
        }

        /** Reads the result of {@link #toString}. */
        public static Name parse(String text) {
            String[] parts = text.split("@", 2);
            return new Name(parts[0], Stream.of(parts).skip(1).findAny().map(DomainName::new));
        }

        @Override
        public String toString() {
            return domain.map(it -> value + "@" + it).orElse(value);
        }
    }

    /**
     * The administrator who added it, or has taken it over.
     *
     * @param key identifies them, also after their name was given to another
     */
    public record Owner(String key, LoginName name) {}

    /** Why it did not get events. */
    public record Failure(Instant time, String reason) {}

    public EventReceiver {
        kinds = Set.copyOf(kinds);
    }

    /** With its first key. */
    public EventReceiver(
            Name name,
            int number,
            Set<EventKind> kinds,
            Optional<URI> address,
            Secret key,
            Instant added,
            boolean isRemoved,
            Optional<Owner> owner,
            boolean sharesPositions) {
        this(
                name,
                number,
                kinds,
                address,
                key,
                added,
                isRemoved,
                owner,
                sharesPositions,
                Optional.empty());
    }

    public EventReceiver removed() {
        return new EventReceiver(
                name, number, kinds, address, key, added, true, owner, sharesPositions, formerKey);
    }

    public EventReceiver ownedBy(Optional<Owner> other) {
        return new EventReceiver(
                name,
                number,
                kinds,
                address,
                key,
                added,
                isRemoved,
                other,
                sharesPositions,
                formerKey);
    }

    public EventReceiver withKey(Secret next, Instant endOfFormer) {
        return new EventReceiver(
                name,
                number,
                kinds,
                address,
                next,
                added,
                isRemoved,
                owner,
                sharesPositions,
                Optional.of(new FormerKey(key, endOfFormer)));
    }

    /** The keys that sign a call. */
    public Stream<Secret> keysAt(Instant now) {
        return Stream.concat(
                Stream.of(key),
                formerKey.filter(it -> now.isBefore(it.end)).map(FormerKey::key).stream());
    }

    /** Of its shared positions. */
    public AccountPositions.FeedKey positionKey(boolean ofAlarms) {
        return new AccountPositions.FeedKey(ofAlarms ? number + 1 : number, name.domain());
    }
}
