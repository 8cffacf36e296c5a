package io.culver.node.feature.transfer.grpc;

import io.culver.accounts.directory.AccountNames;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.domain.AccountState;
import io.culver.mailbox.sharing.AclIdentifiers;
import io.culver.model.AccountId;
import io.culver.model.AclIdentifier;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Optionals;
import io.culver.model.UidSet;
import io.culver.node.feature.transfer.follow.FollowRun;
import io.culver.node.feature.transfer.follow.FollowedAccounts;
import io.culver.node.feature.transfer.follow.SourceAccount;
import io.culver.node.feature.transfer.follow.SourcePasswords;
import io.culver.proto.IdCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.UidSetCodec;
import io.culver.proto.UidlsCodec;
import io.culver.proto.mailbox.v1.FollowRequest;
import io.culver.proto.mailbox.v1.FollowResponse;
import io.culver.proto.mailbox.v1.FollowingGrpc;
import io.culver.proto.mailbox.v1.OpenAccountRequest;
import io.culver.proto.mailbox.v1.OpenAccountResponse;
import io.culver.proto.mailbox.v1.SealPasswordRequest;
import io.culver.proto.mailbox.v1.SealPasswordResponse;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The gRPC service {@code culver.mailbox.v1.Following}. */
public final class FollowingGrpcService extends FollowingGrpc.FollowingImplBase {
    private final AccountNames names;
    private final FollowedAccounts accounts;
    private final AclIdentifiers identifiers;
    private final SourcePasswords passwords;

    public FollowingGrpcService(
            AccountNames names,
            FollowedAccounts accounts,
            AclIdentifiers identifiers,
            SourcePasswords passwords) {
        this.passwords = passwords;
        this.names = names;
        this.accounts = accounts;
        this.identifiers = identifiers;
    }

    @Override
    public StreamObserver<FollowRequest> follow(StreamObserver<FollowResponse> responses) {
        return new Call(responses);
    }

    @Override
    public void sealPassword(
            SealPasswordRequest request, StreamObserver<SealPasswordResponse> response) {
        String sealed =
                passwords.seal(IdCodec.accountId(request.getAccountId()), request.getPassword());
        Unary.answer(response, SealPasswordResponse.newBuilder().setPassword(sealed).build());
    }

    @Override
    public void openAccount(
            OpenAccountRequest request, StreamObserver<OpenAccountResponse> response) {
        AccountState opened = accounts.open(names.entry(NameCodec.loginName(request.getLogin())));
        Unary.answer(
                response,
                OpenAccountResponse.newBuilder()
                        .addAllOpened(FollowingCodec.encode(opened))
                        .build());
    }

    /**
     * One call of Follow. gRPC delivers one request at a time, so a slow store slows the caller.
     */
    private final class Call implements StreamObserver<FollowRequest> {
        private final StreamObserver<FollowResponse> responses;
        private final List<SourceAccount.Listed> listing = new ArrayList<>();

        /** Null before the beginning. */
        private @Nullable FollowRun run;

        private boolean isOver;

        Call(StreamObserver<FollowResponse> responses) {
            this.responses = responses;
        }

        @Override
        public void onNext(FollowRequest request) {
            if (isOver) {
                return; // the caller sent this before it received the refusal
            }
            try {
                if (run == null) {
                    begin(request);
                } else {
                    take(request, run);
                }
            } catch (RuntimeException failure) {
                onError(failure);
                responses.onError(failure);
            }
        }

        private void begin(FollowRequest request) {
            if (!request.hasBeginning()) {
                throw new MailException(MailError.INVALID, "The beginning of the run is missing");
            }
            DirectoryEntry entry = names.entry(NameCodec.loginName(request.getLogin()));
            SourceAccount source =
                    FollowingCodec.decode(
                            request.getBeginning(), name -> identifier(entry.account(), name));
            run =
                    request.getBeginning().getOpens()
                            ? accounts.beginOpening(entry, source)
                            : accounts.beginCopying(entry, source);
            responses.onNext(
                    FollowResponse.newBuilder()
                            .addAllFolders(run.differingFolders())
                            .setUidls(UidlsCodec.encode(run.uidls()))
                            .build());
        }

        /** Absent for the owner, who always has all rights. */
        private Optional<AclIdentifier> identifier(AccountId owner, LoginName name) {
            return Optionals.unless(MailError.CANNOT, () -> identifiers.find(owner, name));
        }

        private void take(FollowRequest request, FollowRun begun) {
            switch (request.getStepCase()) {
                case LISTING -> list(request.getListing(), begun);
                case CONTENTS -> {
                    for (FollowRequest.Piece piece : request.getContents().getPiecesList()) {
                        if (piece.getUid() != 0) {
                            begun.start(
                                    NumberCodec.uid(piece.getUid()),
                                    NumberCodec.size(piece.getSize()));
                        }
                        begun.write(piece.getOctets().asReadOnlyByteBuffer());
                    }
                }
                case FOLDER_END ->
                        begun.endFolder(
                                request.getFolderEnd().getDiscard(),
                                request.getFolderEnd().getIncomplete());
                case END -> end(request.getEnd(), begun);
                case BEGINNING, STEP_NOT_SET ->
                        throw new MailException(MailError.INVALID, "This step was not expected");
            }
        }

        private void list(FollowRequest.Listing part, FollowRun begun) {
            part.getMessagesList().forEach(it -> listing.add(FollowingCodec.decode(it)));
            if (part.getLast()) {
                UidSet wanted = begun.list(part.getFolder(), listing);
                listing.clear();
                responses.onNext(
                        FollowResponse.newBuilder().setWanted(UidSetCodec.encode(wanted)).build());
            }
        }

        private void end(FollowRequest.End end, FollowRun begun) {
            FollowRun.Result result =
                    begun.end(
                            end.getIncomplete(),
                            end.getInterrupted(),
                            end.hasUidls()
                                    ? Optional.of(FollowingCodec.decode(end.getUidls()))
                                    : Optional.empty());
            isOver = true;
            Unary.answer(
                    responses,
                    FollowResponse.newBuilder().setResult(FollowingCodec.encode(result)).build());
        }

        @Override
        public void onError(Throwable failure) {
            if (run != null && !isOver) {
                run.abort();
            }
            isOver = true;
        }

        @Override
        public void onCompleted() {
            if (!isOver) {
                var failure = new MailException(MailError.INVALID, "The end of the run is missing");
                onError(failure);
                responses.onError(failure);
            }
        }
    }
}
