package io.culver.node.frame.access;

import io.culver.accounts.store.PasswordHash;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A password that an account has had. Its fields are stored.
 *
 * @param phc as in {@link PasswordHash}
 */
public record FormerPassword(String phc, Instant replaced) {
    /** For one account. Each costs a hash when the user chooses a password. */
    static final int KEPT = 10;

    /** For this time, further changes displace no password. An intruder could make many. */
    static final Duration PROTECTED = Duration.ofDays(90);

    public PasswordHash hash() {
        return new PasswordHash(phc);
    }

    /** The list with this one as its newest. */
    List<FormerPassword> addTo(List<FormerPassword> earlier) {
        List<FormerPassword> all = new ArrayList<>(earlier);
        all.removeIf(it -> it.phc.equals(phc));
        if (all.size() >= KEPT) {
            boolean isProtected = all.getFirst().replaced.plus(PROTECTED).isAfter(replaced);
            all.remove(isProtected ? all.size() - 1 : 0);
        }
        all.add(this);
        return List.copyOf(all);
    }

    /** Hides the hash, from which weak passwords can be guessed. */
    @Override
    public String toString() {
        return "replaced " + replaced;
    }
}
