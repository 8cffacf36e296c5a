package io.culver.node.admin.earlier.grpc;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.upkeep.MailSettings;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.proto.IdCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.QuotaCodec;
import io.culver.proto.mailbox.v1.ListAccountsRequest;
import io.culver.proto.mailbox.v1.ListAccountsResponse;
import io.culver.storage.Parallel;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Answers {@code ListAccounts}. Holds only a few accounts at a time. */
final class AccountListing {
    /** Accounts whose last logins are read together. */
    private static final int PAGE = 200;

    private final Accounts accounts;
    private final MailSettings settings;
    private final Executor threads;
    private final boolean hasQuotas;
    private final boolean hasLastLogins;
    private final String suffix;

    AccountListing(
            Accounts accounts,
            MailSettings settings,
            Executor threads,
            ListAccountsRequest request) {
        this.accounts = accounts;
        this.settings = settings;
        this.threads = threads;
        hasQuotas = request.getQuota();
        hasLastLogins = request.getLastLogin();
        String domain = request.getDomain();
        suffix = domain.isEmpty() ? "" : NameCodec.loginName("@" + domain).unicode().value();
    }

    void send(Consumer<ListAccountsResponse> out) {
        List<DirectoryEntry> waiting = new ArrayList<>();
        accounts.forEach(entry -> {
            if (entry.login().unicode().value().endsWith(suffix)) {
                waiting.add(entry);
                if (waiting.size() == (hasQuotas ? MailboxLimits.QUOTAS_AT_ONCE : PAGE)) {
                    send(waiting, out);
                }
            }
        });
        send(waiting, out);
    }

    private void send(List<DirectoryEntry> waiting, Consumer<ListAccountsResponse> out) {
        Map<AccountId, Instant> lastLogins =
                hasLastLogins
                        ? accounts.lastLogins(
                                waiting.stream().map(DirectoryEntry::account).toList())
                        : Map.of();
        if (hasQuotas) {
            Parallel.map(threads, waiting, entry -> withQuota(entry, lastLogins)).forEach(out);
        } else {
            waiting.forEach(entry -> out.accept(encode(entry, lastLogins).build()));
        }
        waiting.clear();
    }

    private ListAccountsResponse withQuota(
            DirectoryEntry entry, Map<AccountId, Instant> lastLogins) {
        var response = encode(entry, lastLogins);
        try {
            response.setQuota(QuotaCodec.encode(settings.quota(entry.account())));
        } catch (MailException e) {
            if (e.error() == MailError.UNAVAILABLE) {
                throw e;
            }
            // A damaged account, or one that was just deleted, must not prevent the others.
        }
        return response.build();
    }

    private static ListAccountsResponse.Builder encode(
            DirectoryEntry entry, Map<AccountId, Instant> lastLogins) {
        var response =
                ListAccountsResponse.newBuilder()
                        .setLogin(entry.login().value())
                        .setAccountId(IdCodec.encode(entry.account()))
                        .addAllAliases(NameCodec.encode(entry.aliases()))
                        .setDisabled(entry.isDisabled());
        Optional.ofNullable(lastLogins.get(entry.account()))
                .ifPresent(it -> response.setLastLogin(it.toEpochMilli()));
        return response;
    }
}
