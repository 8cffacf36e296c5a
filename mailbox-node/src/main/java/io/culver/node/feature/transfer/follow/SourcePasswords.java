package io.culver.node.feature.transfer.follow;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.peer.StoredSecrets;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.util.Base64;

/** Encrypts the old server's password, which the command {@code import} keeps in a file. */
public record SourcePasswords(StoredSecrets secrets) {
    private static final String PREFIX = "{culver-sealed}";
    private static final String PLACE = "migration";

    /** Unchanged without a key. */
    public String seal(AccountId account, String password) {
        Octets plain = Octets.ofUtf8(password);
        Octets sealed = secrets.seal(PLACE, account.toString(), plain);
        return sealed.equals(plain)
                ? password
                : PREFIX + Base64.getEncoder().encodeToString(sealed.toArray());
    }

    public String open(AccountId account, String kept) {
        if (!kept.startsWith(PREFIX)) {
            return kept;
        }
        Octets sealed = Octets.wrap(Base64.getDecoder().decode(kept.substring(PREFIX.length())));
        return secrets.open(new Registry.Row(PLACE, account.toString(), sealed)).utf8();
    }
}
