package io.culver.node.admin.direct.grpc;

import io.culver.accounts.directory.Accounts;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.upkeep.MailSettings;
import io.culver.model.AccountId;
import io.culver.model.Secret;
import io.culver.proto.IdCodec;
import io.culver.proto.LifeCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.mailbox.v1.AddAccountRequest;
import io.culver.proto.mailbox.v1.AddAccountResponse;
import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.mailbox.v1.BackUpRequest;
import io.culver.proto.mailbox.v1.BackUpResponse;
import io.culver.proto.mailbox.v1.FindAccountRequest;
import io.culver.proto.mailbox.v1.FindAccountResponse;
import io.culver.proto.mailbox.v1.ShowLivesRequest;
import io.culver.proto.mailbox.v1.ShowLivesResponse;
import io.culver.proto.server.Unary;
import io.culver.storage.StoreBackup;
import io.culver.storage.WrittenBackup;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.util.function.Function;

/** The gRPC service {@code culver.mailbox.v1.Administration}. */
public final class AdministrationGrpcService extends AdministrationGrpc.AdministrationImplBase {
    private final Accounts accounts;
    private final MailSettings settings;
    private final Function<Path, WrittenBackup> backup;

    public AdministrationGrpcService(
            Accounts accounts, MailSettings settings, Function<Path, WrittenBackup> backup) {
        this.accounts = accounts;
        this.settings = settings;
        this.backup = backup;
    }

    @Override
    public void addAccount(AddAccountRequest request, StreamObserver<AddAccountResponse> response) {
        AccountId account =
                accounts.add(
                        NameCodec.loginName(request.getLogin()),
                        Secret.of(request.getPassword().toByteArray()));
        Unary.answer(
                response,
                AddAccountResponse.newBuilder().setAccountId(IdCodec.encode(account)).build());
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
        Unary.answer(
                response,
                FindAccountResponse.newBuilder()
                        .setAccountId(IdCodec.encode(entry.account()))
                        .build());
    }

    @Override
    public void backUp(BackUpRequest request, StreamObserver<BackUpResponse> response) {
        WrittenBackup written = backup.apply(Path.of(request.getDirectory()));
        var answer =
                BackUpResponse.newBuilder()
                        .setIsOnStoresDisk(written.disk() == StoreBackup.Disk.OF_STORE);
        written.restorableUntil()
                .ifPresent(it -> answer.setRestorableUntilMilliseconds(it.toEpochMilli()));
        Unary.answer(response, answer.build());
    }
}
