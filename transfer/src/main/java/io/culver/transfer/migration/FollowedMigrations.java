package io.culver.transfer.migration;

import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.LoginName;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.MailboxStatus;
import io.culver.model.sieve.ScriptLanguage;
import io.culver.transfer.InvalidInputException;
import io.culver.transfer.grpc.FollowCall;
import io.culver.transfer.grpc.FollowedAccount;
import io.culver.transfer.grpc.ServiceConnection;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Imports accounts with their UIDs, several at the same time, and opens them. */
public final class FollowedMigrations {

    private static final Logger log = LoggerFactory.getLogger(FollowedMigrations.class);

    private final ServiceConnection client;
    private final SourceRecords records;
    private final ScriptLanguage language;
    private final Migrations.Listener listener;

    public FollowedMigrations(
            ServiceConnection client,
            SourceRecords records,
            ScriptLanguage language,
            Migrations.Listener listener) {
        this.client = client;
        this.records = records;
        this.language = language;
        this.listener = listener;
    }

    /** Is notified of each account that was to be opened, by several threads at once. */
    public interface Openings {
        void opened(LoginName account, Map<MailboxName, MailboxStatus> mailboxes);

        void refused(LoginName account, String reason);
    }

    /** Makes the accounts equal to their sources, and returns whether all of them are. */
    public boolean follow(FollowSource source, List<Migrations.Account> accounts, int atOnce) {
        if (accounts.stream().map(Migrations.Account::here).distinct().count() < accounts.size()) {
            throw new InvalidInputException(
                    "an account is listed twice: it can keep the UIDs of one user only");
        }
        records.requireEncryption();
        Set<Migrations.Account> refused = ConcurrentHashMap.newKeySet();
        var _ = Migrations.inParallel(accounts, atOnce, it -> close(source, it) || refused.add(it));
        return Migrations.inParallel(
                accounts, atOnce, it -> !refused.contains(it) && follow(source, it));
    }

    /** Comes before all copying, so that an interrupted import leaves no account empty and open. */
    private boolean close(FollowSource source, Migrations.Account account) {
        try {
            AccountId id = client.findAccount(account.here());
            if (!isRecorded(id)) {
                try (var call = new FollowCall(client.channel())) {
                    call.begin(account.here(), FollowedAccount.UNKNOWN, Optional.empty(), false);
                    var _ = call.end(false, true, Optional.empty());
                }
                records.put(id, new FollowSource.Recorded(source, account));
            }
            return true;
        } catch (IOException | RuntimeException e) {
            listener.ended(
                    account,
                    new AccountMigration.Report(0, 0, 0, 0, 0, 0),
                    Optional.of(reason(account.here(), e)));
            return false;
        }
    }

    /** A record that is incomplete is written again. */
    private boolean isRecorded(AccountId account) throws IOException {
        try {
            return records.find(account).isPresent();
        } catch (InvalidInputException _) {
            return false;
        }
    }

    private boolean follow(FollowSource source, Migrations.Account account) {
        var follower = new AccountFollower(source, account, language, listener.listenTo(account));
        FollowCall.Result result = FollowCall.Result.NOTHING;
        Optional<String> failure;
        try {
            AccountId id = client.findAccount(account.here());
            result = follower.run(client.channel(), false);
            records.put(id, new FollowSource.Recorded(source, account));
            failure = follower.failure();
        } catch (IOException | RuntimeException e) {
            failure = Optional.of(reason(account.here(), e));
        }
        listener.ended(
                account,
                new AccountMigration.Report(
                        result.added(),
                        result.octets(),
                        result.known(),
                        result.changed(),
                        result.removed(),
                        follower.leftOut()),
                failure);
        return failure.isEmpty() && follower.leftOut() == 0;
    }

    private static String reason(LoginName account, Exception e) {
        if (e instanceof IOException
                || e instanceof MailException
                || e instanceof InvalidInputException) {
            return String.valueOf(e.getMessage());
        }
        log.atError().setCause(e).addKeyValue("account", account).log("Command failed");
        return e.toString();
    }

    /**
     * Opens the accounts that are equal to their sources, and returns whether all are open.
     *
     * @param isUnchecked whether they are opened as they are
     */
    public boolean open(List<LoginName> accounts, boolean isUnchecked, int atOnce, Openings out) {
        return Migrations.inParallel(
                accounts.stream().distinct().toList(),
                atOnce,
                account -> {
                    try {
                        AccountId id = client.findAccount(account);
                        Map<MailboxName, MailboxStatus> opened =
                                openUnlessDone(account, id, isUnchecked);
                        records.delete(id);
                        out.opened(account, opened);
                        return true;
                    } catch (IOException | RuntimeException e) {
                        out.refused(account, reason(account, e));
                        return false;
                    }
                });
    }

    /**
     * Returns no mailboxes if an interrupted attempt has opened the account, and left its record
     * with the password.
     */
    private Map<MailboxName, MailboxStatus> openUnlessDone(
            LoginName name, AccountId id, boolean isUnchecked) throws IOException {
        try {
            return isUnchecked ? FollowCall.open(client.channel(), name) : openIfEqual(name, id);
        } catch (MailException refusal) {
            if (refusal.has(Cause.ACCOUNT_OPEN) && isRecorded(id)) {
                return Map.of();
            }
            throw refusal;
        }
    }

    private Map<MailboxName, MailboxStatus> openIfEqual(LoginName name, AccountId id)
            throws IOException {
        FollowSource.Recorded recorded =
                records.find(id)
                        .orElseThrow(() ->
                                new InvalidInputException(
                                        "it is open, or it was not imported with --keep-uids and this data directory"));
        var account = new Migrations.Account(recorded.account().there(), name);
        var follower =
                new AccountFollower(
                        recorded.source(), account, language, listener.listenTo(account));
        Map<MailboxName, MailboxStatus> opened = follower.run(client.channel(), true).opened();
        if (opened.isEmpty()) {
            throw new InvalidInputException(
                    follower.failure()
                            .orElse("it is not equal to its source: run the import again"));
        }
        return opened;
    }
}
