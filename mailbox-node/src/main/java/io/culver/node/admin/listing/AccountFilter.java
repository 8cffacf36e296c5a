package io.culver.node.admin.listing;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.Cause;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Quota;
import io.culver.node.frame.access.Administrators;
import io.culver.node.frame.api.Call;
import io.culver.node.frame.api.Caller;
import io.culver.runtime.Parallel;
import io.culver.runtime.schedule.Step;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Gatherers;

/** The filters of {@link ListAccounts}. Keeps what it reads, for the result of one call. */
final class AccountFilter implements AccountWalk.Filter {

    private final ListAccounts wanted;
    private final Accounts accounts;
    private final AccountOwners owners;
    private final NearlyFull nearlyFull;
    private final People people;
    private final Administrators administrators;
    private final Caller caller;
    private final Map<AccountId, Instant> lastLogins = new HashMap<>();
    private final Map<AccountId, Quota> quotas = new HashMap<>();

    AccountFilter(ListAccounts wanted, Call<ListingTopic> on) {
        this.wanted = wanted;
        accounts = on.accounts();
        owners = on.topic().owners();
        nearlyFull = on.topic().nearlyFull();
        people = on.topic().people();
        administrators = on.topic().administrators();
        caller = on.caller();
    }

    @Override
    public boolean isSelective() {
        return wanted.disabled() || reads();
    }

    @Override
    public boolean reads() {
        return wanted.nearlyFull() || wanted.notLoggedInSince().isPresent();
    }

    @Override
    public List<DirectoryEntry> select(List<DirectoryEntry> entries) {
        List<DirectoryEntry> left =
                entries.stream().filter(it -> it.isDisabled() || !wanted.disabled()).toList();
        if (wanted.notLoggedInSince().isPresent()) {
            Instant since = wanted.notLoggedInSince().get();
            readLastLogins(left);
            left =
                    left.stream()
                            .filter(it ->
                                    lastLogins
                                            .getOrDefault(it.account(), Instant.MIN)
                                            .isBefore(since))
                            .toList();
        }
        if (wanted.nearlyFull()) {
            Map<AccountId, Boolean> found = readAll(left, nearlyFull::test);
            left = left.stream().filter(it -> found.getOrDefault(it.account(), false)).toList();
        }
        return left;
    }

    /** Selected accounts, with what was requested of them. */
    List<ListedAccount> describe(List<DirectoryEntry> entries) {
        if ((wanted.details() || wanted.usage()) && wanted.notLoggedInSince().isEmpty()) {
            readLastLogins(entries);
        }
        if (wanted.usage() || wanted.nearlyFull()) {
            quotas.putAll(
                    readAll(entries, wanted.nearlyFull() ? owners::currentQuota : owners::quota));
        }
        Map<AccountId, Optional<String>> names =
                wanted.usage() ? readAll(entries, people::nameOf) : Map.of();
        Map<AccountId, Optional<ListedAccount.Role>> roles =
                wanted.usage() ? readAll(entries, this::roleOf) : Map.of();
        return entries.stream()
                .map(it ->
                        ListedAccount.of(
                                it,
                                Optional.ofNullable(lastLogins.get(it.account())),
                                quota(it),
                                names.getOrDefault(it.account(), Optional.empty()),
                                roles.getOrDefault(it.account(), Optional.empty())))
                .toList();
    }

    private Optional<ListedAccount.Role> roleOf(AccountId account) {
        return administrators
                .of(account)
                .filter(it -> caller.hasAllDomains() || it.domains().stream().anyMatch(caller::has))
                .filter(it -> !administrators.hasExpired(it))
                .map(it ->
                        it.support()
                                ? ListedAccount.Role.SUPPORT
                                : ListedAccount.Role.ADMINISTRATOR);
    }

    private Optional<Quota> quota(DirectoryEntry entry) {
        return Optional.ofNullable(quotas.get(entry.account()));
    }

    private void readLastLogins(List<DirectoryEntry> entries) {
        entries.stream()
                .map(DirectoryEntry::account)
                .gather(Gatherers.windowFixed(ListingLimits.EXAMINED))
                .forEach(it -> lastLogins.putAll(accounts.lastLogins(it)));
    }

    /** Gives up the work slot meanwhile, as other nodes may be waiting for it. */
    private static <T> Map<AccountId, T> readAll(
            List<DirectoryEntry> entries, Function<AccountId, T> read) {
        Map<AccountId, T> all = new HashMap<>();
        Function<DirectoryEntry, Map<AccountId, T>> step = it -> tryReading(it.account(), read);
        Step.pause(() ->
                Parallel.map(MailboxLimits.QUOTAS_AT_ONCE, entries, step).forEach(all::putAll));
        return all;
    }

    /**
     * An account that is damaged, lacks its key, or was just deleted must not prevent the others.
     */
    private static <T> Map<AccountId, T> tryReading(
            AccountId account, Function<AccountId, T> read) {
        try {
            return Map.of(account, read.apply(account));
        } catch (MailException e) {
            if (e.error() == MailError.UNAVAILABLE && !e.has(Cause.MISSING_KEY)) {
                throw e;
            }
            return Map.of();
        }
    }
}
