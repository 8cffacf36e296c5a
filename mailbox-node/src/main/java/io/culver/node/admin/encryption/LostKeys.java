package io.culver.node.admin.encryption;

import io.culver.accounts.store.AccountDirectory;
import io.culver.mailbox.round.Pass;
import io.culver.mailbox.round.Round;
import io.culver.mailbox.store.Encryption;
import io.culver.mailbox.store.Store;
import io.culver.mailbox.store.encryption.KeyRows;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import java.time.Duration;
import java.util.Optional;

/** Finds the data keys that are lost, before any call has failed for them. */
final class LostKeys {
    /** So that the round costs the same in any store. In a large one, sweeping is faster. */
    private static final int PAGE = 200;

    private static final Duration BETWEEN_PAGES = Duration.ofSeconds(30);
    private static final Duration BETWEEN_WALKS = Duration.ofHours(1);

    private final Store store;
    private final AccountDirectory directory;
    private final KeyRows rows;

    /** Only for the round. */
    private Optional<LoginName> after = Optional.empty();

    LostKeys(Store store, AccountDirectory directory, KeyRows rows) {
        this.store = store;
        this.directory = directory;
        this.rows = rows;
    }

    private Encryption layer() {
        return store.encryption().orElseThrow();
    }

    /** As {@link Encryption#lacksKey}, also if only a master key is missing. */
    boolean lacksKey(AccountId account) {
        return Cause.MISSING_KEY.otherwise(() -> layer().lacksKey(account), true);
    }

    /** Fails if a new key of the installation would replace a lost one. */
    void requireNoneOfInstallationLost() {
        if (lacksKey(Encryption.INSTALLATION)
                && layer().recovery().isNeeded(Encryption.INSTALLATION)) {
            throw Cause.MISSING_KEY.because(
                    "that of the installation; run 'culver encryption recover-key --installation'");
        }
    }

    /** Notes the installation's key if it is lost, and stores cached keys again that are. */
    void checkKeysInUse() {
        try {

            layer().checkUsedKeys();
        } catch (MailException failure) {
            // The caller names missing master keys and a damaged chain.
            if (!failure.has(Cause.MISSING_KEY)) {
                failure.rethrowUnless(MailError.CORRUPTION);
            }
        }
    }

    /**
     * @param afterPage publishes what is missing
     */
    Round round(Runnable afterPage) {
        return Round.every(
                BETWEEN_PAGES,
                "data-keys",
                pass -> {
                    if (!rows.masters().isEmpty() && pass.leads() && rows.chain().isPresent()) {
                        checkPage(pass);
                        afterPage.run();
                    }
                });
    }

    private void checkPage(Pass pass) {
        AccountDirectory.Page page = directory.page(after, PAGE);
        after = page.next();
        if (after.isEmpty()) {
            pass.nextAfter(BETWEEN_WALKS);
        }
        page.entries()
                .forEach(it -> {
                    pass.giveWay();
                    var _ = lacksKey(it.entry().account());
                });
    }
}
