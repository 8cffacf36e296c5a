package io.culver.accounts.intent;

import io.culver.accounts.codec.IntentCodec;
import io.culver.accounts.limits.IntentLimits;
import io.culver.accounts.store.AccountSections;
import io.culver.accounts.store.DirectorySlice;
import io.culver.accounts.store.Intent;
import io.culver.accounts.store.Registry;
import io.culver.model.AccountId;
import io.culver.model.MailException;
import io.culver.model.Octets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The stored intents, one for each account at most. */
record IntentRows(Registry registry) {
    private static final Logger log = LoggerFactory.getLogger(IntentRows.class);

    /** An intent as it was read. */
    record Stored(Registry.Row row, Intent intent) {}

    Optional<Stored> find(AccountId account) {
        return registry.find(section(account), account.toString()).map(IntentRows::read);
    }

    List<Stored> list(DirectorySlice slice) {
        String section = AccountSections.INTENTS.at(slice.index()).text();
        return Registry.scan(registry, section, IntentLimits.PAGE).map(IntentRows::read).toList();
    }

    List<Stored> listIfReadable(DirectorySlice slice) {
        try {
            return list(slice);
        } catch (MailException _) {
            return List.of();
        }
    }

    /** Returns false if the stored intent is no longer the expected one. */
    boolean swap(Optional<Stored> expected, Intent next) {
        Octets value = IntentCodec.encode(next);
        var row = new Registry.Row(section(next.account()), next.account().toString(), value);
        return Registry.put(registry, expected.map(Stored::row), row);
    }

    boolean delete(Stored expected) {
        return registry.delete(expected.row);
    }

    private static String section(AccountId account) {
        return AccountSections.INTENTS.of(account).text();
    }

    /** A damaged row must not lock its account for ever. */
    private static Stored read(Registry.Row row) {
        var account = new AccountId(UUID.fromString(row.name()));
        try {
            return new Stored(row, IntentCodec.decode(account, row.value()));
        } catch (MailException _) {
            log.atWarn()
                    .addKeyValue("account", account)
                    .log(
                            "Record of an unfinished operation is damaged; run 'culver account verify'");
            return new Stored(row, Intent.of(account, Intent.Kind.NONE, List.of(), Instant.EPOCH));
        }
    }
}
