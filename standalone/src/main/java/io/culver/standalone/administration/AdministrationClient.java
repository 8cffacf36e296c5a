package io.culver.standalone.administration;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.culver.mailbox.grpc.AdministrationToken;
import io.culver.mailbox.limits.BackupLimits;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Secret;
import io.culver.node.admin.listing.ListAccounts;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.Pages;
import io.culver.node.frame.grpc.OperationsClient;
import io.culver.proto.IdCodec;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AddAccountRequest;
import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.mailbox.v1.BackUpRequest;
import io.culver.proto.mailbox.v1.FindAccountRequest;
import io.culver.standalone.administration.netty.LocalConnection;
import io.culver.storage.StoreBackup;
import io.culver.storage.WrittenBackup;
import io.culver.transfer.grpc.ServiceConnection;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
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
        } catch (AccessDeniedException e) {
            throw new MailException(
                    MailError.UNAVAILABLE,
                    "no permission for "
                            + e.getFile()
                            + ": run the command as the user of the service, or as root");
        } catch (IOException | NumberFormatException e) {
            throw new MailException(
                    MailError.UNAVAILABLE,
                    "no running Culver has the data directory "
                            + data.toAbsolutePath()
                            + ": start one (./culver serve), or name its directory with --data. If it is starting, try again");
        }
    }

    @Override
    public Channel channel() {
        return channel;
    }

    /** Runs an operation, and returns its last result. */
    @CanIgnoreReturnValue
    public <R extends Record> R run(Operation<?, R> operation) {
        return operations().run(operation);
    }

    public OperationsClient operations() {
        return new OperationsClient(channel).withTimeLimit(Clock.systemUTC());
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

    @Override
    public AccountId findAccount(LoginName login) {
        var request = FindAccountRequest.newBuilder().setLogin(login.value()).build();
        return IdCodec.accountId(
                ServiceCalls.read(() -> calls().findAccount(request)).getAccountId());
    }

    /** The login names of all accounts, in alphabetical order. */
    public List<String> logins() {
        return Pages.joined(ListAccounts.of(Optional.empty()), this::run).accounts().stream()
                .map(it -> it.account().value())
                .sorted()
                .toList();
    }

    /** Copies the embedded store to a new directory on this machine. */
    public WrittenBackup backUp(Path directory) {
        var request =
                BackUpRequest.newBuilder().setDirectory(directory.toAbsolutePath().toString());
        var response =
                ServiceCalls.change(() ->
                        AdministrationGrpc.newBlockingStub(channel)
                                .withDeadlineAfter(BackupLimits.EMBEDDED_COPY)
                                .backUp(request.build()));
        return new WrittenBackup(
                response.getIsOnStoresDisk() ? StoreBackup.Disk.OF_STORE : StoreBackup.Disk.OTHER,
                response.hasRestorableUntilMilliseconds()
                        ? Optional.of(
                                Instant.ofEpochMilli(response.getRestorableUntilMilliseconds()))
                        : Optional.empty());
    }

    private AdministrationGrpc.AdministrationBlockingStub calls() {
        return AdministrationGrpc.newBlockingStub(channel).withDeadlineAfter(ServiceCalls.DEADLINE);
    }

    @Override
    public void close() {
        close.run();
    }
}
