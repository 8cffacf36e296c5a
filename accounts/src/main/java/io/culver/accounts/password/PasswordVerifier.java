package io.culver.accounts.password;

import io.culver.model.Secret;

/** A stored hash that passwords can be compared with, in constant time. */
@FunctionalInterface
public interface PasswordVerifier {
    boolean matches(Secret password);
}
