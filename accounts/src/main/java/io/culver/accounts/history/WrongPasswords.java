package io.culver.accounts.history;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.accounts.limits.LoginHistoryLimits;
import io.culver.model.Secret;
import io.culver.model.login.LoginRequest;
import io.culver.runtime.memory.HeapShare;
import java.util.random.RandomGenerator;

/**
 * Recognizes a wrong password that a program repeats, from any address. It keeps only digests,
 * whose key stays in this process. Thread-safe.
 */
final class WrongPasswords {
    private final Secret key;
    private final Cache<Long, Boolean> seen =
            Caffeine.newBuilder()
                    .maximumSize(
                            HeapShare.WRONG_PASSWORDS.entries(LoginHistoryLimits.COUNTED_OCTETS))
                    .executor(Runnable::run)
                    .build();

    WrongPasswords(RandomGenerator random) {
        byte[] octets = new byte[32];
        random.nextBytes(octets);
        key = Secret.of(octets);
    }

    /** Notes a failed login. */
    boolean isRepeated(LoginRequest failed) {
        return failed.attempt()
                .filter(it -> seen.asMap().put(it.fingerprint(key), true) != null)
                .isPresent();
    }
}
