package io.culver.node.feature.transfer.grpc;

import io.culver.accounts.directory.AccountNames;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.ObjectId;
import io.culver.mailbox.grpc.Streaming;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.store.Head;
import io.culver.model.AccountId;
import io.culver.model.ListedMailbox;
import io.culver.model.ModSeq;
import io.culver.model.Release;
import io.culver.node.feature.transfer.move.AccountReader;
import io.culver.node.feature.transfer.move.AccountWriter;
import io.culver.node.feature.transfer.move.ArrivalCheck;
import io.culver.node.feature.transfer.move.ClaimedArrival;
import io.culver.node.feature.transfer.move.Destination;
import io.culver.node.feature.transfer.move.PastAccount;
import io.culver.node.frame.audit.AccessEvent;
import io.culver.node.frame.audit.AccessTrail;
import io.culver.proto.IdCodec;
import io.culver.proto.MailboxCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.RowCodec;
import io.culver.proto.mailbox.v1.AccountMovesGrpc;
import io.culver.proto.mailbox.v1.AccountParts;
import io.culver.proto.mailbox.v1.CheckAccountResponse;
import io.culver.proto.mailbox.v1.HoldAccountRequest;
import io.culver.proto.mailbox.v1.HoldAccountResponse;
import io.culver.proto.mailbox.v1.ListPastResponse;
import io.culver.proto.mailbox.v1.ReadAccountRequest;
import io.culver.proto.mailbox.v1.ReadPastRequest;
import io.culver.proto.mailbox.v1.ReleaseAccountRequest;
import io.culver.proto.mailbox.v1.ReleaseAccountResponse;
import io.culver.proto.mailbox.v1.WriteAccountResponse;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The gRPC service {@code culver.mailbox.v1.AccountMoves}. */
public final class AccountMovesGrpcService extends AccountMovesGrpc.AccountMovesImplBase {
    private final AccountNames names;
    private final AccountOwners owners;
    private final Destination here;
    private final AccountReader reader;
    private final Streaming streaming;
    private final AccessTrail trail;

    /** The accounts that are being written. */
    private final Set<AccountId> arriving = ConcurrentHashMap.newKeySet();

    public AccountMovesGrpcService(
            AccountNames names, Destination here, Streaming streaming, AccessTrail trail) {
        this.trail = trail;
        trail.ignoreCommitsOf(arriving::contains);
        this.names = names;
        this.here = here;
        this.streaming = streaming;
        owners = here.owners();
        owners.guard().spare(arriving::contains); // their holds and retentions come last
        reader = new AccountReader(owners, here.store(), here.accounts(), here.catalogue());
    }

    @Override
    public void readAccount(ReadAccountRequest request, StreamObserver<AccountParts> responses) {
        DirectoryEntry entry = names.entry(NameCodec.loginName(request.getLogin()));
        requireTaken(request.getTakesMark());
        recordCopy(entry);
        var since = new ModSeq(request.getSince());
        Set<ObjectId> known =
                request.getKnownObjectsList().stream()
                        .map(IdCodec::uuid)
                        .map(ObjectId::new)
                        .collect(Collectors.toSet());
        streaming.answer(
                responses,
                out -> {
                    var parts = new AccountPartBatches(out);
                    if (request.getWithinRetention()) {
                        reader.readWithinRetention(entry, parts);
                        parts.flush();
                    } else if (request.getWhole()) {
                        reader.readToTheEnd(entry, since, known, parts);
                        parts.flush();
                    } else {
                        ModSeq until = reader.readBeforeTheEnd(entry, since, known, parts);
                        parts.flush();
                        out.accept(AccountParts.newBuilder().setReadUntil(until.value()).build());
                    }
                });
    }

    /** At each call, as the upgrade may be finalized during a move. */
    private void requireTaken(int takesMark) {
        Release.ofMark(takesMark).requireFormatsOf(here.store().marks().release().number());
    }

    @Override
    public StreamObserver<AccountParts> writeAccount(
            StreamObserver<WriteAccountResponse> response) {
        var writer = new AccountWriter(here, arriving);
        return new AccountWriteStream<>(
                new ClaimedArrival(here, writer),
                () ->
                        WriteAccountResponse.newBuilder()
                                .addAllDropped(writer.finish())
                                .addAllKept(writer.kept())
                                .addAllTakenOver(writer.takenOver())
                                .build(),
                response);
    }

    @Override
    public StreamObserver<AccountParts> checkAccount(
            StreamObserver<CheckAccountResponse> response) {
        var check = new ArrivalCheck(here);
        return new AccountWriteStream<>(
                new ClaimedArrival(here, check), () -> encode(check.finish()), response);
    }

    private CheckAccountResponse encode(ArrivalCheck.Result result) {
        return CheckAccountResponse.newBuilder()
                .setDeleted(result.deleted().value())
                .setTakesHolds(true) // 0.7 sends no account without it
                .setMark(here.store().marks().release().number())
                .setContinuesDeleted(result.continuesDeleted())
                .build();
    }

    @Override
    public void holdAccount(
            HoldAccountRequest request, StreamObserver<HoldAccountResponse> response) {
        AccountId account = find(request.getLogin());
        if (owners.statuses().of(account) == Head.Status.OPEN) {
            owners.owner(account).skipIfDue();
        }
        boolean wasOpen = owners.statuses().hold(account);
        Unary.answer(response, HoldAccountResponse.newBuilder().setWasHeld(!wasOpen).build());
    }

    @Override
    public void releaseAccount(
            ReleaseAccountRequest request, StreamObserver<ReleaseAccountResponse> response) {
        AccountId account = find(request.getLogin());
        if (request.getWasElsewhere()) {
            here.lives().takeBack(account);
        } else {
            owners.statuses().release(account);
        }
        Unary.answer(
                response,
                ReleaseAccountResponse.newBuilder()
                        .setFollows(owners.statuses().isFollowing(account))
                        .build());
    }

    @Override
    public void readPast(ReadPastRequest request, StreamObserver<AccountParts> responses) {
        PastAccount past = past(request);
        requireTaken(request.getTakesMark());
        recordCopy(past.entry());
        streaming.answer(
                responses,
                out -> {
                    var parts = new AccountPartBatches(out);
                    reader.readState(past.entry(), past.state(), parts);
                    parts.flush();
                });
    }

    @Override
    public void listPast(ReadPastRequest request, StreamObserver<ListPastResponse> responses) {
        PastAccount past = past(request);
        streaming.answer(responses, out -> past.state().list().forEach(it -> list(past, it, out)));
    }

    private static void list(
            PastAccount past, ListedMailbox mailbox, Consumer<ListPastResponse> out) {
        var response =
                ListPastResponse.newBuilder()
                        .setAccountId(IdCodec.encode(past.entry().account()))
                        .setMailbox(MailboxCodec.encode(mailbox));
        out.accept(response.build());
        past.state().mailbox(mailbox.name()).stream()
                .flatMap(it -> it.messages().segments().stream())
                .map(it ->
                        RowCodec.encode(IntStream.range(0, it.count()).mapToObj(it::row).toList()))
                .forEach(it -> out.accept(response.setRows(it).build()));
    }

    /** Comes before the reading, so that the copy has the line, too. */
    private void recordCopy(DirectoryEntry entry) {
        trail.recordUse(entry.account(), AccessEvent.of(AccessTrail.Kind.ACCOUNT_COPIED));
    }

    private PastAccount past(ReadPastRequest request) {
        return PastAccount.find(
                here.accounts().directory(),
                owners,
                NameCodec.loginName(request.getLogin()),
                Instant.ofEpochMilli(request.getTime()));
    }

    private AccountId find(String login) {
        return names.entry(NameCodec.loginName(login)).account();
    }
}
