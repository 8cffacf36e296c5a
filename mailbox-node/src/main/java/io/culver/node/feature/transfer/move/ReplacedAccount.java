package io.culver.node.feature.transfer.move;

import io.culver.accounts.store.Registry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.domain.Confirmable;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.node.feature.takeover.later.LaterRestrictions;
import io.culver.node.feature.takeover.later.LaterRights;
import io.culver.node.frame.api.Table;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a repeated unpack needs of the deleted account, whose log and rows the first one deletes.
 * Its fields are stored. ADR 0139
 *
 * @param deleted the time of its deletion, unless that was for good
 * @param digests those of {@link LaterRights}; absent if its log could not be read
 */
public record ReplacedAccount(
        Optional<Instant> deleted,
        Optional<Digests> digests,
        Optional<LaterRestrictions> restrictions) {
    /** They fit into a row. A repeated unpack ends the shares beyond them. */
    private static final int MOST_DIGESTS = 10_000;

    /** Each is hexadecimal. */
    public record Digests(List<String> all) {
        static Digests of(LaterRights rights) {
            return new Digests(
                    rights.digests().stream()
                            .limit(MOST_DIGESTS)
                            .map(it -> HexFormat.of().toHexDigits(it.digest()))
                            .toList());
        }

        LaterRights sharedWith(AccountState packed) {
            return LaterRights.sharedWith(
                    packed,
                    all.stream()
                            .map(it -> new Confirmable(HexFormat.fromHexDigitsToLong(it)))
                            .collect(Collectors.toSet()));
        }
    }

    public static Optional<ReplacedAccount> find(Registry registry, AccountId account) {
        return table(registry, account).findIfSound(account.toString());
    }

    void store(Registry registry, AccountId account) {
        delete(registry, account); // it may be damaged
        try {
            table(registry, account).put(account.toString(), this);
        } catch (MailException doubtful) {
            delete(
                    registry,
                    account); // the arrival ends here, and the account can still be undeleted
            throw doubtful;
        }
    }

    static void delete(Registry registry, AccountId account) {
        table(registry, account).delete(account.toString());
    }

    private static Table<ReplacedAccount> table(Registry registry, AccountId account) {
        return new Table<>(registry, MoveSections.REPLACED.of(account), ReplacedAccount.class);
    }
}
