package io.culver.mailbox.store.encryption;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.CoreSections;
import io.culver.mailbox.store.DataKey;
import io.culver.mailbox.store.KeyChain;
import io.culver.mailbox.store.encryption.codec.KeyCodec;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Keeps retired master keys from opening the rows of data keys. ADR 0132 */
public final class KeyForms {
    private KeyForms() {}

    /**
     * To be called after a row was written. The writer may have hung while the chain changed, and
     * the walks of that rotation and retirement have then missed the row.
     *
     * @param used the chain by which it was written
     */
    public static void catchUp(KeyRows rows, AccountId account, KeyChain used) {
        KeyChain latest = rows.chain().orElse(used);
        if (!latest.equals(used)) {
            rows.change(account, it -> rows.rotated(it, latest));
            catchUp(rows, account, latest);
        }
    }

    /** Drops the forms for the chain's retired keys. Adds the active one only if none is left. */
    public static void dropRetired(KeyRows rows, AccountId account, KeyChain chain) {
        rows.change(
                account,
                key -> {
                    Map<String, Octets> rest = new HashMap<>(key.forms());
                    chain.retired().forEach(rest::remove);
                    return rest.isEmpty() ? rows.rotated(key, chain) : key.withForms(rest);
                });
    }

    /** For an account that needs no key: the damage may have spared a form. */
    public static void deleteIfDamaged(KeyRows rows, AccountId account) {
        Optional<Registry.Row> row =
                rows.registry().find(CoreSections.DATA_KEY.of(account).text(), account.toString());
        try {
            var _ = row.map(it -> KeyCodec.decodeKey(account, it.value()));
        } catch (MailException damage) {
            if (!damage.has(Cause.NEWER_FORMAT)) {
                row.ifPresent(rows.registry()::delete);
            }
        }
    }

    public static boolean hasRetired(DataKey key, KeyChain chain) {
        return chain.retired().stream().anyMatch(key.forms()::containsKey);
    }
}
