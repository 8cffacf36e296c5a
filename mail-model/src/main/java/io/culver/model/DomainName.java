package io.culver.model;

import java.util.Optional;

/** A domain of login names, in lower case, and in Unicode if it is internationalized. */
public record DomainName(String value) {
    public DomainName {
        if (value.isEmpty() || value.contains("@")) {
            throw new IllegalArgumentException("not a domain: " + value);
        }
        try {
            value = new LoginName("@" + value).unicode().value().substring(1);
        } catch (IllegalArgumentException wrong) {
            throw new IllegalArgumentException(
                    "domain is too long, or has a character that is not allowed", wrong);
        }
    }

    /** What follows the last at sign; empty if the name has no domain. */
    public static Optional<DomainName> of(LoginName name) {
        int start = name.value().lastIndexOf('@') + 1;
        return start == 0 || start == name.value().length()
                ? Optional.empty()
                : Optional.of(new DomainName(name.value().substring(start)));
    }

    @Override
    public String toString() {
        return value;
    }
}
