package io.culver.node.admin.encryption;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.store.AccountLog;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.model.AccountId;
import io.culver.model.Octets;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Optional;

/**
 * The accounts that a restore has named as closed, because the later backup lacks their keys. The
 * record only decides how they are reported. ADR 0134
 */
public record ClosedByRestore(Registry registry, AccountLog logs) {
    private static final String ROW = "closed-by-restore";

    /** Further accounts are reported as any others that lack their keys. */
    private static final int MOST = Registry.VALUE_OCTETS / Long.BYTES;

    private Optional<Registry.Row> row() {
        return registry.find(KeyRows.CHAIN_SECTION, ROW);
    }

    /** Replaces the record. For a store that nobody uses yet. */
    public void write(Collection<AccountId> accounts) {
        var _ = row().map(registry::delete);
        if (!accounts.isEmpty()) {
            var digests = ByteBuffer.allocate(Math.min(accounts.size(), MOST) * Long.BYTES);
            accounts.stream().limit(MOST).forEach(it -> digests.putLong(digest(it)));
            var _ =
                    registry.add(
                            new Registry.Row(
                                    KeyRows.CHAIN_SECTION, ROW, Octets.wrap(digests.array())));
        }
    }

    /** False once the account has had its key again. */
    public boolean contains(AccountId account) {
        long wanted = digest(account);
        ByteBuffer digests = row().map(Registry.Row::value).orElse(Octets.EMPTY).asReadOnlyBuffer();
        while (digests.remaining() >= Long.BYTES) {
            if (digests.getLong() == wanted) {
                return true;
            }
        }
        return false;
    }

    /**
     * It names nobody, and changes with the account's log, which is renewed when the key is back.
     */
    private long digest(AccountId account) {
        long seq = logs.head(account).map(it -> it.seq().value()).orElse(0L);
        return account.value().getMostSignificantBits()
                ^ account.value().getLeastSignificantBits()
                ^ seq;
    }
}
