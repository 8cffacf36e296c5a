package io.culver.model.email;

import io.culver.model.Quota;
import io.culver.model.QuotaResource;
import io.culver.model.sieve.UserScripts;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state of a type with few objects: each id with a hash of its object, so changes need no
 * history. Front ends return it, and mailbox nodes push it. RFC 8620 §5.1
 */
public record HashedState(Map<String, String> hashes) {
    public static final HashedState EMPTY = new HashedState(Map.of());

    public static String hash(String text) {
        return HexFormat.of()
                .toHexDigits(
                        UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                                .getLeastSignificantBits(),
                        12);
    }

    /**
     * What a guest's state of mailboxes ends with, given the names there that they have subscribed
     * to.
     */
    public static String suffix(Stream<String> subscribed) {
        String all = subscribed.sorted().collect(Collectors.joining("\n"));
        return all.isEmpty() ? "" : "~" + hash(all);
    }

    /** Each resource with a limit is an object. */
    public static HashedState of(Quota quota) {
        Map<String, String> hashes = new HashMap<>();
        for (QuotaResource it : QuotaResource.values()) {
            quota.limits()
                    .of(it)
                    .ifPresent(limit ->
                            hashes.put(
                                    it.name().toLowerCase(Locale.ROOT),
                                    hash(quota.usage().getOrDefault(it, 0L) + " " + limit)));
        }
        return new HashedState(hashes);
    }

    public static HashedState of(UserScripts scripts) {
        Map<String, String> hashes = new HashMap<>();
        scripts.ids()
                .forEach((name, id) -> {
                    boolean isActive = scripts.active().equals(Optional.of(name));
                    hashes.put(id, hash(isActive + " " + name + "\n" + scripts.text(name)));
                });
        return new HashedState(hashes);
    }

    public static HashedState of(VacationResponse vacation) {
        return new HashedState(Map.of("singleton", hash(vacation.toString())));
    }

    public static HashedState of(Collection<SenderIdentity> identities) {
        return new HashedState(
                identities.stream()
                        .collect(Collectors.toMap(SenderIdentity::id, HashedState::hashOf)));
    }

    private static String hashOf(SenderIdentity identity) {
        String stored = new String(identity.stored().shared(), StandardCharsets.ISO_8859_1);
        return hash(identity.address() + stored);
    }

    public static Optional<HashedState> parse(String text) {
        if (!text.matches("s(?:\\.\\w++-\\w{12}){0,1000}+")) {
            return Optional.empty();
        }
        Map<String, String> hashes = new TreeMap<>();
        Stream.of(text.split("\\.", -1))
                .skip(1)
                .map(it -> it.split("-", 2))
                .forEach(it -> hashes.put(it[0], it[1]));
        return Optional.of(new HashedState(hashes));
    }

    @Override
    public String toString() {
        return new TreeMap<>(hashes)
                .entrySet().stream()
                        .map(it -> "." + it.getKey() + "-" + it.getValue())
                        .collect(Collectors.joining("", "s", ""));
    }
}
