package io.culver.accounts.session;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import io.culver.accounts.access.ExtraCredential;
import io.culver.accounts.access.Grant;
import io.culver.accounts.access.LoginBasis;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.runtime.memory.HeapShare;
import java.time.Instant;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares grants with the present credentials. As with {@link SessionEnds}, one read serves all
 * sessions of an account. Thread-safe.
 */
final class GrantBases {
    private static final Logger log = LoggerFactory.getLogger(GrantBases.class);

    private static final int ENTRY_OCTETS = 400;

    private record Read(Instant time, PresentCredentials.Found found) {}

    private final PresentCredentials credentials;
    private final Cache<AccountId, Read> reads =
            Caffeine.newBuilder()
                    .maximumSize(HeapShare.GRANTS.entries(ENTRY_OCTETS))
                    .executor(Runnable::run)
                    .build();

    GrantBases(PresentCredentials credentials) {
        this.credentials = credentials;
    }

    /**
     * The grant with its basis for the next renewal; empty if its login must end.
     *
     * @param since the credentials are those of this time or later
     */
    Optional<Grant> check(Grant grant, Instant since) {
        try {
            Optional<Grant> next = compare(grant, since);
            if (next.isPresent()) {
                return next;
            }
            // Clocks differ, so the read may be older than the login.
            SessionEnds.accounts(grant).forEach(reads::invalidate);
            return compare(grant, since);
        } catch (MailException failure) {
            // One account whose rows cannot be read must not end the sessions of all others.
            log.atDebug()
                    .addKeyValue("account", grant.account())
                    .setCause(failure)
                    .log("Credentials not compared; the next renewal retries");
            return Optional.of(grant);
        }
    }

    private Optional<Grant> compare(Grant grant, Instant since) {
        LoginBasis basis = grant.basis();
        Optional<AccountId> acting = grant.identity().actingAccount();
        PresentCredentials.Found own = read(grant.account(), grant.user(), since);
        PresentCredentials.Found user = acting.map(it -> read(it, basis.user(), since)).orElse(own);
        boolean mayUse =
                own.isOpen()
                        && (acting.isEmpty()
                                || user.ids().contains(ExtraCredential.ActsForOthers.ID));
        return mayUse && user.bear(basis)
                ? Optional.of(grant.on(user.complete(basis)))
                : Optional.empty();
    }

    private PresentCredentials.Found read(AccountId account, LoginName name, Instant since) {
        Read known = reads.getIfPresent(account);
        if (known != null && !known.time.isBefore(since)) {
            return known.found;
        }
        PresentCredentials.Found found = credentials.find(account, name);
        if (found.password().isPresent()) { // or another session's name may find more
            reads.put(account, new Read(since, found));
        }
        return found;
    }
}
