package io.culver.node.admin.earlier.grpc;

import com.google.protobuf.ByteString;
import io.culver.accounts.directory.Accounts;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.grpc.Streaming;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.upkeep.MailSettings;
import io.culver.mailbox.upkeep.VerifyAccount;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.NewAccount.Credential;
import io.culver.model.Secret;
import io.culver.node.feature.past.history.AccountHistory;
import io.culver.node.feature.past.history.RestoreMail;
import io.culver.proto.IdCodec;
import io.culver.proto.LifeCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.NewAccountCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.OriginCodec;
import io.culver.proto.QuotaCodec;
import io.culver.proto.mailbox.v1.AddAccountRequest;
import io.culver.proto.mailbox.v1.AddAccountResponse;
import io.culver.proto.mailbox.v1.AddAccountsRequest;
import io.culver.proto.mailbox.v1.AddAccountsResponse;
import io.culver.proto.mailbox.v1.AddAliasRequest;
import io.culver.proto.mailbox.v1.AddAliasResponse;
import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.mailbox.v1.BackUpRequest;
import io.culver.proto.mailbox.v1.BackUpResponse;
import io.culver.proto.mailbox.v1.DeleteAccountRequest;
import io.culver.proto.mailbox.v1.DeleteAccountResponse;
import io.culver.proto.mailbox.v1.DisableAccountRequest;
import io.culver.proto.mailbox.v1.DisableAccountResponse;
import io.culver.proto.mailbox.v1.EnableAccountRequest;
import io.culver.proto.mailbox.v1.EnableAccountResponse;
import io.culver.proto.mailbox.v1.FindAccountRequest;
import io.culver.proto.mailbox.v1.FindAccountResponse;
import io.culver.proto.mailbox.v1.ListAccountsRequest;
import io.culver.proto.mailbox.v1.ListAccountsResponse;
import io.culver.proto.mailbox.v1.RemoveAliasRequest;
import io.culver.proto.mailbox.v1.RemoveAliasResponse;
import io.culver.proto.mailbox.v1.RenameAccountRequest;
import io.culver.proto.mailbox.v1.RenameAccountResponse;
import io.culver.proto.mailbox.v1.RenewUidValidityRequest;
import io.culver.proto.mailbox.v1.RenewUidValidityResponse;
import io.culver.proto.mailbox.v1.RestoreMailboxesRequest;
import io.culver.proto.mailbox.v1.RestoreMailboxesResponse;
import io.culver.proto.mailbox.v1.SetPasswordRequest;
import io.culver.proto.mailbox.v1.SetPasswordResponse;
import io.culver.proto.mailbox.v1.SetQuotaRequest;
import io.culver.proto.mailbox.v1.SetQuotaResponse;
import io.culver.proto.mailbox.v1.SetRetentionRequest;
import io.culver.proto.mailbox.v1.SetRetentionResponse;
import io.culver.proto.mailbox.v1.ShowHistoryRequest;
import io.culver.proto.mailbox.v1.ShowHistoryResponse;
import io.culver.proto.mailbox.v1.ShowLivesRequest;
import io.culver.proto.mailbox.v1.ShowLivesResponse;
import io.culver.proto.mailbox.v1.UndeleteAccountRequest;
import io.culver.proto.mailbox.v1.UndeleteAccountResponse;
import io.culver.proto.mailbox.v1.UndeleteMessagesRequest;
import io.culver.proto.mailbox.v1.UndeleteMessagesResponse;
import io.culver.proto.mailbox.v1.VerifyAccountRequest;
import io.culver.proto.mailbox.v1.VerifyAccountResponse;
import io.culver.proto.server.Unary;
import io.culver.storage.Parallel;
import io.grpc.Context;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;

/** The gRPC service {@code culver.mailbox.v1.Administration}. */
public final class AdministrationGrpcService extends AdministrationGrpc.AdministrationImplBase {
    private final Accounts accounts;
    private final MailSettings settings;
    private final VerifyAccount verify;
    private final RestoreMail restoreMail;
    private final AccountHistory history;
    private final Function<Path, Optional<Instant>> backup;
    private final Streaming streaming;
    private final Executor threads;

    public AdministrationGrpcService(
            Accounts accounts,
            MailSettings settings,
            VerifyAccount verify,
            RestoreMail restoreMail,
            AccountHistory history,
            Function<Path, Optional<Instant>> backup,
            Streaming streaming,
            Executor threads) {
        this.accounts = accounts;
        this.settings = settings;
        this.verify = verify;
        this.restoreMail = restoreMail;
        this.history = history;
        this.backup = backup;
        this.streaming = streaming;
        this.threads = threads;
    }

    @Override
    public void addAccount(AddAccountRequest request, StreamObserver<AddAccountResponse> response) {
        AccountId account =
                accounts.add(
                        NameCodec.loginName(request.getLogin()), secret(request.getPassword()));
        Unary.answer(
                response,
                AddAccountResponse.newBuilder().setAccountId(IdCodec.encode(account)).build());
    }

    @Override
    public void addAccounts(
            AddAccountsRequest request, StreamObserver<AddAccountsResponse> response) {
        var results = AddAccountsResponse.newBuilder();
        List<AddAccountsRequest.NewAccount> all = request.getAccountsList();
        for (int from = 0; from < all.size(); from += MailboxLimits.ACCOUNTS_ADDED_AT_ONCE) {
            if (Context.current().isCancelled()) {
                throw new MailException(MailError.UNAVAILABLE, "The caller has given up");
            }
            int to = Math.min(all.size(), from + MailboxLimits.ACCOUNTS_ADDED_AT_ONCE);
            results.addAllResults(Parallel.map(threads, all.subList(from, to), this::add));
        }
        Unary.answer(response, results.build());
    }

    private AddAccountsResponse.Result add(AddAccountsRequest.NewAccount account) {
        var result = AddAccountsResponse.Result.newBuilder();
        try {
            boolean isNew = accounts.add(NewAccountCodec.decode(account));
            result.setKind(
                    isNew ? AddAccountsResponse.Kind.ADDED : AddAccountsResponse.Kind.EXISTED);
        } catch (MailException refusal) {
            result.setKind(AddAccountsResponse.Kind.REFUSED)
                    .setReason(String.valueOf(refusal.getMessage()));
        }
        return result.build();
    }

    @Override
    public void setPassword(
            SetPasswordRequest request, StreamObserver<SetPasswordResponse> response) {
        accounts.setPassword(
                NameCodec.loginName(request.getLogin()),
                request.getPasswordHash().isEmpty()
                        ? new Credential.Password(secret(request.getPassword()))
                        : new Credential.Hash(request.getPasswordHash()));
        Unary.answer(response, SetPasswordResponse.getDefaultInstance());
    }

    @Override
    public void disableAccount(
            DisableAccountRequest request, StreamObserver<DisableAccountResponse> response) {
        accounts.setDisabled(NameCodec.loginName(request.getLogin()), true);
        Unary.answer(response, DisableAccountResponse.getDefaultInstance());
    }

    @Override
    public void enableAccount(
            EnableAccountRequest request, StreamObserver<EnableAccountResponse> response) {
        accounts.setDisabled(NameCodec.loginName(request.getLogin()), false);
        Unary.answer(response, EnableAccountResponse.getDefaultInstance());
    }

    @Override
    public void renameAccount(
            RenameAccountRequest request, StreamObserver<RenameAccountResponse> response) {
        accounts.rename(
                NameCodec.loginName(request.getLogin()),
                NameCodec.loginName(request.getNewLogin()),
                request.getKeepAsAlias());
        Unary.answer(response, RenameAccountResponse.getDefaultInstance());
    }

    @Override
    public void addAlias(AddAliasRequest request, StreamObserver<AddAliasResponse> response) {
        accounts.names()
                .addAlias(
                        NameCodec.loginName(request.getLogin()),
                        NameCodec.loginName(request.getAlias()));
        Unary.answer(response, AddAliasResponse.getDefaultInstance());
    }

    @Override
    public void removeAlias(
            RemoveAliasRequest request, StreamObserver<RemoveAliasResponse> response) {
        accounts.names()
                .removeAlias(
                        NameCodec.loginName(request.getLogin()),
                        NameCodec.loginName(request.getAlias()));
        Unary.answer(response, RemoveAliasResponse.getDefaultInstance());
    }

    @Override
    public void listAccounts(
            ListAccountsRequest request, StreamObserver<ListAccountsResponse> responses) {
        streaming.answer(responses, new AccountListing(accounts, settings, threads, request)::send);
    }

    @Override
    public void deleteAccount(
            DeleteAccountRequest request, StreamObserver<DeleteAccountResponse> response) {
        LoginName login = NameCodec.loginName(request.getLogin());
        if (request.getNow()) {
            accounts.deletion().deleteNow(login);
        } else {
            accounts.deletion().delete(login);
        }
        Unary.answer(response, DeleteAccountResponse.getDefaultInstance());
    }

    @Override
    public void undeleteAccount(
            UndeleteAccountRequest request, StreamObserver<UndeleteAccountResponse> response) {
        accounts.deletion().undelete(NameCodec.loginName(request.getLogin()));
        Unary.answer(response, UndeleteAccountResponse.getDefaultInstance());
    }

    @Override
    public void showLives(ShowLivesRequest request, StreamObserver<ShowLivesResponse> response) {
        AccountState.Counters numbers = settings.numbers(IdCodec.accountId(request.getAccountId()));
        Unary.answer(
                response,
                ShowLivesResponse.newBuilder()
                        .setLast(numbers.seq().value())
                        .addAllLives(LifeCodec.encode(numbers.lives()))
                        .setIsHeld(settings.isHeld(IdCodec.accountId(request.getAccountId())))
                        .build());
    }

    @Override
    public void findAccount(
            FindAccountRequest request, StreamObserver<FindAccountResponse> response) {
        DirectoryEntry entry = accounts.names().entry(NameCodec.loginName(request.getLogin()));
        var found =
                FindAccountResponse.newBuilder()
                        .setAccountId(IdCodec.encode(entry.account()))
                        .setLogin(entry.login().value())
                        .addAllAliases(NameCodec.encode(entry.aliases()))
                        .setDisabled(entry.isDisabled())
                        .setRetention(settings.retention(entry.account()).toMillis());
        accounts.lastLogin(entry.account()).ifPresent(it -> found.setLastLogin(it.toEpochMilli()));
        Unary.answer(response, found.build());
    }

    @Override
    public void setQuota(SetQuotaRequest request, StreamObserver<SetQuotaResponse> response) {
        settings.setQuota(
                NameCodec.loginName(request.getLogin()),
                QuotaCodec.decode(request.getSettingsList()));
        Unary.answer(response, SetQuotaResponse.getDefaultInstance());
    }

    @Override
    public void setRetention(
            SetRetentionRequest request, StreamObserver<SetRetentionResponse> response) {
        settings.setRetention(
                NameCodec.loginName(request.getLogin()),
                request.hasPeriod()
                        ? Optional.of(Duration.ofMillis(request.getPeriod()))
                        : Optional.empty());
        Unary.answer(response, SetRetentionResponse.getDefaultInstance());
    }

    @Override
    public void renewUidValidity(
            RenewUidValidityRequest request, StreamObserver<RenewUidValidityResponse> response) {
        settings.renewUidValidity(NameCodec.loginName(request.getLogin()));
        Unary.answer(response, RenewUidValidityResponse.getDefaultInstance());
    }

    @Override
    public void restoreMailboxes(
            RestoreMailboxesRequest request, StreamObserver<RestoreMailboxesResponse> response) {
        var restored =
                restoreMail.restore(
                        accounts.find(NameCodec.loginName(request.getLogin())),
                        Instant.ofEpochMilli(request.getMilliseconds()),
                        mailbox(request.getMailbox()),
                        NameCodec.mailboxName(request.getInto()));
        var all = RestoreMailboxesResponse.newBuilder();
        for (RestoreMail.Restored it : restored) {
            all.addRestoredBuilder().setMailbox(it.mailbox().value()).setMessages(it.messages());
        }
        Unary.answer(response, all.build());
    }

    @Override
    public void undeleteMessages(
            UndeleteMessagesRequest request, StreamObserver<UndeleteMessagesResponse> response) {
        var which =
                new RestoreMail.DeletedMessageFilter(
                        mailbox(request.getMailbox()),
                        time(request.hasSince(), request.getSince()),
                        request.hasEmailId()
                                ? Optional.of(NumberCodec.emailId(request.getEmailId()))
                                : Optional.empty(),
                        Optional.of(request.getMessageId()).filter(it -> !it.isEmpty()));
        var restored =
                restoreMail.undelete(
                        accounts.find(NameCodec.loginName(request.getLogin())),
                        which,
                        NameCodec.mailboxName(request.getInto()));
        Unary.answer(
                response,
                UndeleteMessagesResponse.newBuilder().setMessages(restored.messages()).build());
    }

    @Override
    public void showHistory(
            ShowHistoryRequest request, StreamObserver<ShowHistoryResponse> responses) {
        AccountId account = accounts.find(NameCodec.loginName(request.getLogin()));
        var span =
                new AccountHistory.ChangeFilter(
                        mailbox(request.getMailbox()),
                        time(request.hasSince(), request.getSince()),
                        time(request.hasUntil(), request.getUntil()));
        streaming.answer(
                responses, out -> history.list(account, span, line -> out.accept(encode(line))));
    }

    @Override
    public void backUp(BackUpRequest request, StreamObserver<BackUpResponse> response) {
        var answer = BackUpResponse.newBuilder();
        backup.apply(Path.of(request.getDirectory()))
                .ifPresent(it -> answer.setRestorableUntilMilliseconds(it.toEpochMilli()));
        Unary.answer(response, answer.build());
    }

    private static ShowHistoryResponse encode(AccountHistory.Line line) {
        return ShowHistoryResponse.newBuilder()
                .setMilliseconds(line.time().toEpochMilli())
                .setModSeq(line.seq().value())
                .setKind(line.kind())
                .setMailbox(line.mailbox())
                .setMessages(line.messages())
                .setDetail(line.detail())
                .setUser(line.user())
                .setOrigin(OriginCodec.encode(line.author().origin()))
                .build();
    }

    private static Optional<MailboxName> mailbox(String name) {
        return name.isEmpty() ? Optional.empty() : Optional.of(NameCodec.mailboxName(name));
    }

    private static Optional<Instant> time(boolean isPresent, long milliseconds) {
        return isPresent ? Optional.of(Instant.ofEpochMilli(milliseconds)) : Optional.empty();
    }

    @Override
    public void verifyAccount(
            VerifyAccountRequest request, StreamObserver<VerifyAccountResponse> responses) {
        streaming.answer(
                responses,
                out ->
                        verify.verify(
                                accounts.find(NameCodec.loginName(request.getLogin())),
                                request.getContent(),
                                new VerificationResponses(out)));
    }

    /** Sends the progress and findings of a verification to the caller. */
    private record VerificationResponses(Consumer<VerifyAccountResponse> out)
            implements VerifyAccount.Listener {
        @Override
        public void progress(long entries, long messages) {
            var message = VerifyAccountResponse.newBuilder();
            message.getProgressBuilder().setEntries(entries).setMessages(messages);
            out.accept(message.build());
        }

        @Override
        public void difference(String what) {
            out.accept(VerifyAccountResponse.newBuilder().setDifference(what).build());
        }
    }

    private static Secret secret(ByteString password) {
        return Secret.of(password.toByteArray());
    }
}
