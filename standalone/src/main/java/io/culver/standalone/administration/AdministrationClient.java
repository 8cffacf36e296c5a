package io.culver.standalone.administration;

import com.google.protobuf.ByteString;
import io.culver.mailbox.grpc.AdministrationToken;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.NewAccount.Credential;
import io.culver.model.Quota;
import io.culver.model.QuotaResource;
import io.culver.model.QuotaSetting;
import io.culver.model.Secret;
import io.culver.operations.account.UndeleteAccount;
import io.culver.operations.api.Operation;
import io.culver.operations.grpc.OperationsClient;
import io.culver.proto.IdCodec;
import io.culver.proto.QuotaCodec;
import io.culver.proto.Responses;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AddAccountRequest;
import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.mailbox.v1.BackUpRequest;
import io.culver.proto.mailbox.v1.DeleteAccountRequest;
import io.culver.proto.mailbox.v1.FindAccountRequest;
import io.culver.proto.mailbox.v1.FindAccountResponse;
import io.culver.proto.mailbox.v1.ListAccountsRequest;
import io.culver.proto.mailbox.v1.ListAccountsResponse;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.QuotaRequest;
import io.culver.proto.mailbox.v1.RenewUidValidityRequest;
import io.culver.proto.mailbox.v1.SetPasswordRequest;
import io.culver.proto.mailbox.v1.SetQuotaRequest;
import io.culver.proto.mailbox.v1.SetRetentionRequest;
import io.culver.standalone.administration.netty.LocalConnection;
import io.culver.transfer.grpc.ServiceConnection;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A connection to the running service, authenticated by its token. Methods that need an existing
 * account throw a {@link MailException} with NO_SUCH_ACCOUNT if there is none.
 */
public final class AdministrationClient implements ServiceConnection, AutoCloseable {
    private final Channel channel;
    private final Runnable close;

    private AdministrationClient(Channel channel, AdministrationToken token, Runnable close) {
        this.channel = ClientInterceptors.intercept(channel, token.toClientInterceptor());
        this.close = close;
    }

    /** A client for the service of the same process, which closes the channel with itself. */
    public static AdministrationClient inProcess(
            ManagedChannel channel, AdministrationToken token) {
        return new AdministrationClient(channel, token, channel::shutdown);
    }

    /**
     * Connects to the service whose data directory is {@code data}.
     *
     * @throws MailException UNAVAILABLE if the directory has no port or token of a service
     */
    public static AdministrationClient open(Path data) {
        var files = new AdministrationFiles(data);
        try {
            AdministrationToken token = AdministrationToken.read(files.token());
            var connection = new LocalConnection(files.readPort());
            return new AdministrationClient(connection.channel(), token, connection::close);
        } catch (IOException | NumberFormatException e) {
            throw new MailException(
                    MailError.UNAVAILABLE,
                    "no running Culver has the data directory "
                            + data.toAbsolutePath()
                            + ": start one (./culver serve), or name its directory with --data");
        }
    }

    @Override
    public Channel channel() {
        return channel;
    }

    /** Runs an operation, and returns its last result. */
    public <R extends Record> R run(Operation<R> operation) {
        return new OperationsClient(channel).run(operation);
    }

    /** Adds an account, by a call that servers of all versions have. */
    public AccountId addAccount(LoginName login, Secret password) {
        var request =
                AddAccountRequest.newBuilder()
                        .setLogin(login.value())
                        .setPassword(ByteString.copyFrom(password.reveal()))
                        .build();
        return IdCodec.accountId(
                ServiceCalls.change(() -> calls().addAccount(request)).getAccountId());
    }

    public void setPassword(LoginName login, Secret password) {
        setPassword(login, new Credential.Password(password));
    }

    /** Sets a password, also by the hash of another system. */
    public void setPassword(LoginName login, Credential credential) {
        var request = SetPasswordRequest.newBuilder().setLogin(login.value());
        switch (credential) {
            case Credential.Password(var secret) ->
                    request.setPassword(ByteString.copyFrom(secret.reveal()));
            case Credential.Hash(var written) -> request.setPasswordHash(written);
        }
        var _ = ServiceCalls.change(() -> calls().setPassword(request.build()));
    }

    /** Removes the account's password. Other identity sources can still accept logins. */
    public void removePassword(LoginName login) {
        setPassword(login, new Credential.Hash("*"));
    }

    /** Sets the limits of these resources. Those of other resources stay. */
    public void setQuota(LoginName login, Map<QuotaResource, QuotaSetting> settings) {
        var request =
                SetQuotaRequest.newBuilder()
                        .setLogin(login.value())
                        .addAllSettings(QuotaCodec.encode(settings))
                        .build();
        var _ = ServiceCalls.change(() -> calls().setQuota(request));
    }

    /** The account's usage and limits. */
    public Quota quota(LoginName login) {
        var request =
                QuotaRequest.newBuilder().setAccountId(IdCodec.encode(findAccount(login))).build();
        return QuotaCodec.decode(ServiceCalls.read(() -> mailboxCalls().quota(request)));
    }

    /**
     * Sets how long the history and deleted mail of an account are kept.
     *
     * @param period absent: as long as those of other accounts
     */
    public void setRetention(LoginName login, Optional<Duration> period) {
        var request = SetRetentionRequest.newBuilder().setLogin(login.value());
        period.ifPresent(it -> request.setPeriod(it.toMillis()));
        var _ = ServiceCalls.change(() -> calls().setRetention(request.build()));
    }

    /**
     * How long the history and deleted mail of an account are kept. Fails with {@code
     * UNIMPLEMENTED} if the running Culver is an earlier version.
     */
    public Duration retention(LoginName login) {
        FindAccountResponse found = find(login);
        if (!found.hasRetention()) {
            throw Status.UNIMPLEMENTED.asRuntimeException();
        }
        return Duration.ofMillis(found.getRetention());
    }

    /** Gives all mailboxes a new UIDVALIDITY, so that mail programs load them anew. */
    public void renewUidValidity(LoginName login) {
        var request = RenewUidValidityRequest.newBuilder().setLogin(login.value()).build();
        var _ = ServiceCalls.change(() -> calls().renewUidValidity(request));
    }

    public void deleteAccount(LoginName login) {
        var request = DeleteAccountRequest.newBuilder().setLogin(login.value()).build();
        var _ = ServiceCalls.change(() -> calls().deleteAccount(request));
    }

    /** Deletes an account with all its mail at once. */
    public void deleteAccountNow(LoginName login) {
        var request = DeleteAccountRequest.newBuilder().setLogin(login.value()).setNow(true);
        var _ =
                ServiceCalls.change(() ->
                        AdministrationGrpc.newBlockingStub(channel)
                                .withDeadlineAfter(ServiceCalls.SILENCE)
                                .deleteAccount(request.build()));
    }

    public void undeleteAccount(LoginName login) {
        var _ = new OperationsClient(channel).run(new UndeleteAccount(login));
    }

    @Override
    public AccountId findAccount(LoginName login) {
        return IdCodec.accountId(find(login).getAccountId());
    }

    private FindAccountResponse find(LoginName login) {
        var request = FindAccountRequest.newBuilder().setLogin(login.value()).build();
        return ServiceCalls.read(() -> calls().findAccount(request));
    }

    /** The account with this login name or alias, with its quota. */
    public ListedAccount show(LoginName login) {
        FindAccountResponse found = find(login);
        return new ListedAccount(
                found.getLogin(),
                IdCodec.accountId(found.getAccountId()),
                found.getAliasesList(),
                found.getDisabled(),
                time(found.hasLastLogin(), found.getLastLogin()),
                Optional.of(quota(login)));
    }

    /** The login names of all accounts, in alphabetical order. */
    public List<String> logins() {
        return accounts("", false, false).stream().map(ListedAccount::login).toList();
    }

    /**
     * Accounts in alphabetical order.
     *
     * @param domain selects accounts whose login name is in this domain; all if empty
     * @param hasLogins whether to read the last logins
     * @param hasQuotas whether to read the quotas, which takes long if there are many accounts
     */
    public List<ListedAccount> accounts(String domain, boolean hasLogins, boolean hasQuotas) {
        var request =
                ListAccountsRequest.newBuilder()
                        .setDomain(domain)
                        .setLastLogin(hasLogins)
                        .setQuota(hasQuotas)
                        .build();
        List<ListedAccount> accounts = new ArrayList<>();
        Responses.takeAll(
                AdministrationGrpc.newBlockingV2Stub(channel).listAccounts(request),
                ServiceCalls.SILENCE,
                it -> accounts.add(listed(it)));
        accounts.sort(Comparator.comparing(ListedAccount::login));
        return accounts;
    }

    private static Optional<Instant> time(boolean isPresent, long milliseconds) {
        return isPresent ? Optional.of(Instant.ofEpochMilli(milliseconds)) : Optional.empty();
    }

    private static ListedAccount listed(ListAccountsResponse response) {
        return new ListedAccount(
                response.getLogin(),
                IdCodec.accountId(response.getAccountId()),
                response.getAliasesList(),
                response.getDisabled(),
                time(response.hasLastLogin(), response.getLastLogin()),
                response.hasQuota()
                        ? Optional.of(QuotaCodec.decode(response.getQuota()))
                        : Optional.empty());
    }

    /**
     * Copies the embedded store to a new directory on this machine. Returns until when the copy can
     * be restored, if it needs a bucket.
     */
    public Optional<Instant> backUp(Path directory) {
        var request =
                BackUpRequest.newBuilder().setDirectory(directory.toAbsolutePath().toString());
        var response =
                ServiceCalls.change(() ->
                        AdministrationGrpc.newBlockingStub(channel)
                                .withDeadlineAfter(ServiceCalls.SILENCE)
                                .backUp(request.build()));
        return response.hasRestorableUntilMilliseconds()
                ? Optional.of(Instant.ofEpochMilli(response.getRestorableUntilMilliseconds()))
                : Optional.empty();
    }

    private AdministrationGrpc.AdministrationBlockingStub calls() {
        return AdministrationGrpc.newBlockingStub(channel).withDeadlineAfter(ServiceCalls.DEADLINE);
    }

    private MailboxesGrpc.MailboxesBlockingStub mailboxCalls() {
        return MailboxesGrpc.newBlockingStub(channel).withDeadlineAfter(ServiceCalls.DEADLINE);
    }

    @Override
    public void close() {
        close.run();
    }
}
