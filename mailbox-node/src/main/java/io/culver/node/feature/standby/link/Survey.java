package io.culver.node.feature.standby.link;

import io.culver.model.AccountId;
import io.culver.model.GroupName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Octets;
import io.culver.node.frame.record.AccountRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * What a former primary has of some accounts and records.
 *
 * @param found in the order of the request
 * @param heard when its standby last confirmed a pass
 */
public record Survey(List<Found> found, Instant heard) {
    /**
     * One account or record.
     *
     * @param groups of the account's user
     * @param damage why it cannot be read
     */
    public record Found(
            RecordKey key,
            Optional<Primary.Account> account,
            Optional<Set<GroupName>> groups,
            Optional<Octets> row,
            Optional<String> damage) {
        /** Asks by a call of its own. */
        public static Found at(
                Primary site, RecordKey key, Function<AccountId, Set<GroupName>> groups) {
            try {
                if (!key.isAccount()) {
                    return new Found(
                            key,
                            Optional.empty(),
                            Optional.empty(),
                            site.row(key),
                            Optional.empty());
                }
                Primary.Account account = site.account(key.id(), Optional.empty(), true);
                return new Found(
                        key,
                        Optional.of(account),
                        Optional.of(groups.apply(key.id())),
                        Optional.empty(),
                        Optional.empty());
            } catch (MailException failure) {
                failure.rethrowUnless(MailError.CORRUPTION);
                return new Found(
                        key,
                        Optional.empty(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(String.valueOf(failure.getMessage())));
            }
        }

        public Optional<AccountRecord> record() {
            return account.flatMap(Primary.Account::record);
        }

        public boolean exists() {
            return row.isPresent() || damage.isPresent() || record().isPresent();
        }
    }
}
