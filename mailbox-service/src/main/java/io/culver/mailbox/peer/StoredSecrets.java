package io.culver.mailbox.peer;

import io.culver.accounts.store.Registry;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.storage.codec.SealingKeys;
import java.nio.charset.StandardCharsets;

/** Seals the rows of the registry that have a secret, with the operator's keys for credentials. */
public record StoredSecrets(SealingKeys keys) {
    public static final StoredSecrets NONE = new StoredSecrets(SealingKeys.none());

    /** Returns the value as it is without keys. */
    public Octets seal(String section, String name, Octets value) {
        return keys.isEmpty() ? value : keys.seal(value, place(section, name));
    }

    /**
     * The value of a row, which need not be sealed. Fails with {@code UNAVAILABLE} if no key opens
     * it.
     */
    public Octets open(Registry.Row row) {
        return keys.open(row.value(), place(row.section(), row.name()))
                .orElseThrow(() ->
                        new MailException(
                                MailError.UNAVAILABLE,
                                "A key for credentials is missing: a row of "
                                        + row.section()
                                        + " is sealed with it"));
    }

    private static byte[] place(String section, String name) {
        return (section + "\0" + name).getBytes(StandardCharsets.UTF_8);
    }
}
