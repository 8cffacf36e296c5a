package io.culver.node.feature.jmap.grpc;

import com.google.protobuf.ByteString;
import io.culver.accounts.store.DirectoryEntry;
import io.culver.mailbox.grpc.IncomingPieces;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.QuotaLimits;
import io.culver.model.QuotaResource;
import io.culver.model.email.HashedState;
import io.culver.model.email.MailEnvelope;
import io.culver.model.email.PushSubscription;
import io.culver.model.email.SetError;
import io.culver.model.login.Identity;
import io.culver.node.admin.sieve.VacationNotes;
import io.culver.node.feature.jmap.push.PushGuests;
import io.culver.node.feature.jmap.push.PushSubscriptions;
import io.culver.node.feature.jmap.send.EmailSender;
import io.culver.node.frame.api.StoredFiles;
import io.culver.node.frame.file.UploadedBlobs;
import io.culver.proto.EmailChangeCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.JmapUserCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.mailbox.v1.JmapOffersResponse;
import io.culver.proto.mailbox.v1.JmapUserRequest;
import io.culver.proto.mailbox.v1.JmapUsersGrpc;
import io.culver.proto.mailbox.v1.PushSubscriptionsResponse;
import io.culver.proto.mailbox.v1.ReadUploadRequest;
import io.culver.proto.mailbox.v1.ReadUploadResponse;
import io.culver.proto.mailbox.v1.SenderAddressesResponse;
import io.culver.proto.mailbox.v1.SetPushSubscriptionRequest;
import io.culver.proto.mailbox.v1.SetPushSubscriptionResponse;
import io.culver.proto.mailbox.v1.SetVacationRequest;
import io.culver.proto.mailbox.v1.SubmitEmailRequest;
import io.culver.proto.mailbox.v1.SubmitEmailResponse;
import io.culver.proto.mailbox.v1.UploadBlobRequest;
import io.culver.proto.mailbox.v1.UploadBlobResponse;
import io.culver.proto.mailbox.v1.VacationNote;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gRPC service {@code culver.mailbox.v1.JmapUsers}. */
public final class JmapUsersGrpcService extends JmapUsersGrpc.JmapUsersImplBase {
    private static final Logger log = LoggerFactory.getLogger(JmapUsersGrpcService.class);
    private final UploadedBlobs uploads;
    private final EmailSender sender;
    private final VacationNotes vacations;
    private final PushSubscriptions pushes;
    private final PushGuests guests;

    public JmapUsersGrpcService(
            UploadedBlobs uploads,
            EmailSender sender,
            VacationNotes vacations,
            PushSubscriptions pushes,
            PushGuests guests) {
        this.uploads = uploads;
        this.sender = sender;
        this.vacations = vacations;
        this.pushes = pushes;
        this.guests = guests;
    }

    @Override
    public void offers(JmapUserRequest request, StreamObserver<JmapOffersResponse> response) {
        Identity login = CallingLogin.of(request.getAccountId());
        guests.enter(login.account()); // the session may name new accounts
        List<String> names =
                sender.rights()
                        .directory()
                        .find(login.user())
                        .filter(it -> it.account().equals(login.account()))
                        .map(JmapUsersGrpcService::namesOf)
                        .orElse(List.of());
        List<DirectoryEntry> owners = sender.rights().delegates().owners(login.account());
        var offers =
                JmapOffersResponse.newBuilder()
                        .setHasRelay(sender.relay().isPresent())
                        .addAllNames(names)
                        .setHasLostName(names.isEmpty())
                        .setSettingsHash(settingsHash(login, names, owners));
        owners.forEach(it -> offers.addSendsFor(IdCodec.encode(it.account())));
        try {
            offers.setPushKey(pushes.calls().key().publicKey());
        } catch (MailException failure) {
            log.atWarn()
                    .addKeyValue("reason", failure.getMessage())
                    .log("Key for Web Push cannot be read; the session does not offer it");
        }
        Unary.answer(response, offers.build());
    }

    private static List<String> namesOf(DirectoryEntry account) {
        return account.names().stream().map(LoginName::value).sorted().toList();
    }

    private String settingsHash(Identity login, List<String> names, List<DirectoryEntry> owners) {
        QuotaLimits quota = sender.owners().standardQuota(login.account());
        return HashedState.hash(
                names
                        + " "
                        + owners.stream().map(JmapUsersGrpcService::namesOf).toList()
                        + " "
                        + Stream.of(QuotaResource.values()).map(quota::of).toList());
    }

    @Override
    public StreamObserver<UploadBlobRequest> upload(StreamObserver<UploadBlobResponse> response) {
        return new IncomingPieces<>(
                response,
                it -> begin(CallingLogin.of(it.getAccountId()).account()),
                UploadBlobRequest::getOctets);
    }

    private IncomingPieces.Sink<UploadBlobResponse> begin(AccountId user) {
        StoredFiles.Writer writer = uploads.begin(user);
        return new IncomingPieces.Sink<>() {
            private long size;

            @Override
            public void write(ByteString piece) {
                size += piece.size();
                writer.write(piece.toByteArray(), 0, piece.size());
            }

            @Override
            public UploadBlobResponse finish() {
                return UploadBlobResponse.newBuilder()
                        .setKey(uploads.finish(user, writer, size))
                        .build();
            }

            @Override
            public void discard() {
                try {
                    writer.close();
                } catch (MailException failure) {
                    log.atDebug().setCause(failure).log("Failed upload not deleted; it expires");
                }
            }
        };
    }

    @Override
    public void readUpload(ReadUploadRequest request, StreamObserver<ReadUploadResponse> response) {
        Unary.answer(
                response,
                ReadUploadResponse.newBuilder()
                        .setOctets(
                                ByteString.copyFrom(
                                        uploads.read(
                                                CallingLogin.of(request.getAccountId()).account(),
                                                request.getKey(),
                                                request.getPiece())))
                        .build());
    }

    @Override
    public void addresses(
            JmapUserRequest request, StreamObserver<SenderAddressesResponse> response) {
        Identity login = CallingLogin.of(request.getAccountId());
        List<String> all =
                request.getSharedAccount().isEmpty()
                        ? sender.rights().addresses(login)
                        : sender.rights()
                                .addresses(login, IdCodec.accountId(request.getSharedAccount()));
        Unary.answer(response, SenderAddressesResponse.newBuilder().addAllAddresses(all).build());
    }

    @Override
    public void submit(SubmitEmailRequest request, StreamObserver<SubmitEmailResponse> response) {
        var result = SubmitEmailResponse.newBuilder();
        try {
            result.setEnvelope(JmapUserCodec.encode(send(request)));
        } catch (SetError refusal) {
            result.setRefusal(EmailChangeCodec.encode(refusal));
        }
        Unary.answer(response, result.build());
    }

    @Override
    public void vacation(JmapUserRequest request, StreamObserver<VacationNote> response) {
        Unary.answer(
                response,
                JmapUserCodec.encode(
                        vacations.read(CallingLogin.of(request.getAccountId()).account())));
    }

    @Override
    public void setVacation(SetVacationRequest request, StreamObserver<VacationNote> response) {
        Identity login = CallingLogin.of(request.getAccountId());
        if (request.getNote().getIsOn() && !sender.rights().maySend(login)) {
            throw new MailException(MailError.PERMISSION_DENIED, "This password may not send");
        }
        var stored =
                vacations.write(
                        sender.rights().entry(login), JmapUserCodec.decode(request.getNote()));
        Unary.answer(response, JmapUserCodec.encode(stored));
    }

    @Override
    public void subscriptions(
            JmapUserRequest request, StreamObserver<PushSubscriptionsResponse> response) {
        Unary.answer(
                response,
                PushSubscriptionsResponse.newBuilder()
                        .addAllSubscriptions(
                                pushes.of(CallingLogin.of(request.getAccountId())).stream()
                                        .map(JmapUserCodec::encode)
                                        .toList())
                        .build());
    }

    @Override
    public void setSubscription(
            SetPushSubscriptionRequest request,
            StreamObserver<SetPushSubscriptionResponse> response) {
        Identity login = CallingLogin.of(request.getAccountId());
        PushSubscription terms = JmapUserCodec.decode(request.getTerms());
        var result = SetPushSubscriptionResponse.newBuilder();
        try {
            result.setTerms(
                    JmapUserCodec.encode(
                            terms.id().isEmpty()
                                    ? pushes.create(
                                            login,
                                            terms,
                                            new PushSubscription.Target(
                                                    request.getUrl(),
                                                    request.getP256Dh(),
                                                    request.getAuth()))
                                    : pushes.update(login, terms)));
            guests.enter(login.account());
        } catch (SetError refusal) {
            result.setRefusal(EmailChangeCodec.encode(refusal));
        }
        Unary.answer(response, result.build());
    }

    private MailEnvelope send(SubmitEmailRequest request) {
        Identity login = CallingLogin.of(request.getAccountId());
        boolean isOwn = request.getSharedAccount().isEmpty();
        return sender.submit(
                login,
                isOwn ? login.account() : IdCodec.accountId(request.getSharedAccount()),
                NumberCodec.emailId(isOwn ? request.getEmailId() : request.getSharedEmail()),
                request.getIdentity(),
                request.hasEnvelope()
                        ? Optional.of(JmapUserCodec.decode(request.getEnvelope()))
                        : Optional.empty());
    }
}
