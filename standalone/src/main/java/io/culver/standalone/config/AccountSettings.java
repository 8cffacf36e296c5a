package io.culver.standalone.config;

import io.culver.node.account.PasswordRules;
import io.micronaut.context.annotation.Property;
import jakarta.inject.Singleton;

/** The names and passwords of accounts. */
@Singleton
public record AccountSettings(
        @Property(name = "culver.accounts.default-domain") String defaultDomain,
        @Property(name = "culver.accounts.password-length") int passwordLength) {
    private static final int PASSWORD_LENGTH_MAX = 128;

    /** Fails with {@link ConfigurationException}. */
    public PasswordRules passwordRules() {
        return new PasswordRules(
                NumberRange.between(
                        1, PASSWORD_LENGTH_MAX, "culver.accounts.password-length", passwordLength));
    }

    /**
     * Checks the default domain, which may be empty.
     *
     * @throws ConfigurationException if it is not a domain
     */
    public String checkedDomain() {
        if (!defaultDomain.matches("[^@\\s]{0,200}")) {
            throw new ConfigurationException(
                    "culver.accounts.default-domain is %s: give a domain such as example.org"
                            .formatted(defaultDomain));
        }
        return defaultDomain;
    }
}
