package io.culver.imap.grpc;

import com.google.protobuf.ByteString;
import io.culver.imap.store.OctetWriter;
import io.culver.imap.store.UserServices;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.email.MailEnvelope;
import io.culver.model.email.Piecewise;
import io.culver.model.email.PushSubscription;
import io.culver.model.email.VacationResponse;
import io.culver.model.sieve.UserScripts;
import io.culver.proto.EmailChangeCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.JmapUserCodec;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.JmapOffersResponse;
import io.culver.proto.mailbox.v1.JmapUserRequest;
import io.culver.proto.mailbox.v1.JmapUsersGrpc;
import io.culver.proto.mailbox.v1.ReadUploadRequest;
import io.culver.proto.mailbox.v1.SetPushSubscriptionRequest;
import io.culver.proto.mailbox.v1.SetPushSubscriptionResponse;
import io.culver.proto.mailbox.v1.SetVacationRequest;
import io.culver.proto.mailbox.v1.SubmitEmailRequest;
import io.culver.proto.mailbox.v1.SubmitEmailResponse;
import io.culver.proto.mailbox.v1.UploadBlobRequest;
import io.culver.proto.mailbox.v1.VacationNote;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Calls the service JmapUsers. */
record GrpcUserServices(AccountCalls account) implements UserServices {
    /** For all replies of the relay. */
    private static final Duration SUBMISSION = Duration.ofMinutes(10);

    private JmapUsersGrpc.JmapUsersBlockingStub stub(Duration time) {
        return Calls.within(time, JmapUsersGrpc.newBlockingStub(account.channel()));
    }

    private JmapUserRequest user() {
        return JmapUserRequest.newBuilder().setAccountId(account.id()).build();
    }

    /** Fails for a login that may only read. */
    private ByteString op() {
        return IdCodec.encode(account.calls().nextOpId());
    }

    private <T> T read(Function<JmapUsersGrpc.JmapUsersBlockingStub, T> call) {
        return account.calls().read(() -> call.apply(stub(CallLimits.CALL)));
    }

    @Override
    public UserServices.Offers offers() {
        JmapOffersResponse it = account.calls().read(() -> stub(CallLimits.CALL).offers(user()));
        return new UserServices.Offers(
                it.getHasRelay(),
                Optional.of(it.getPushKey()).filter(key -> !key.isEmpty()),
                it.getSettingsHash(),
                it.getSendsForList().stream().map(IdCodec::accountId).toList(),
                it.getNamesList(),
                it.getHasLostName());
    }

    @Override
    public String upload(OctetWriter blob) {
        var start = UploadBlobRequest.newBuilder().setAccountId(account.id()).setOpId(op()).build();
        return ServiceCalls.change(() -> sendUpload(start, blob));
    }

    /** Returns the key of the stored blob. */
    private String sendUpload(UploadBlobRequest start, OctetWriter blob) {
        var stub =
                Calls.within(CallLimits.STREAM, JmapUsersGrpc.newBlockingV2Stub(account.channel()));
        return OutgoingPieces.send(
                        stub.upload(),
                        start,
                        piece -> UploadBlobRequest.newBuilder().setOctets(piece).build(),
                        blob)
                .getKey();
    }

    @Override
    public InputStream openUpload(String key) {
        return new Piecewise(piece -> {
            var request =
                    ReadUploadRequest.newBuilder()
                            .setAccountId(account.id())
                            .setKey(key)
                            .setPiece(piece)
                            .build();
            return read(stub -> stub.readUpload(request)).getOctets().toByteArray();
        });
    }

    @Override
    public List<String> addresses(AccountId in) {
        var request = user().toBuilder();
        if (!isOwn(in)) {
            request.setSharedAccount(IdCodec.encode(in));
        }
        return read(it -> it.addresses(request.build())).getAddressesList();
    }

    private boolean isOwn(AccountId other) {
        return IdCodec.encode(other).equals(account.id());
    }

    @Override
    public MailEnvelope submit(
            AccountId in, EmailId email, String identity, Optional<MailEnvelope> envelope) {
        var request =
                SubmitEmailRequest.newBuilder()
                        .setAccountId(account.id())
                        .setOpId(op())
                        .setIdentity(identity);
        if (isOwn(in)) {
            request.setEmailId(email.value());
        } else {
            request.setSharedAccount(IdCodec.encode(in)).setSharedEmail(email.value());
        }
        envelope.ifPresent(it -> request.setEnvelope(JmapUserCodec.encode(it)));
        SubmitEmailResponse it =
                ServiceCalls.change(() -> stub(SUBMISSION).submit(request.build()));
        if (it.hasRefusal()) {
            throw EmailChangeCodec.decode(it.getRefusal());
        }
        return JmapUserCodec.decode(it.getEnvelope());
    }

    @Override
    public VacationResponse vacation() {
        VacationNote note = read(it -> it.vacation(user()));
        return JmapUserCodec.decode(note);
    }

    @Override
    public VacationResponse setVacation(VacationResponse note) {
        return ServiceCalls.change(() ->
                JmapUserCodec.decode(stub(CallLimits.CALL).setVacation(vacationRequest(note))));
    }

    private SetVacationRequest vacationRequest(VacationResponse note) {
        return SetVacationRequest.newBuilder()
                .setAccountId(account.id())
                .setOpId(op())
                .setNote(JmapUserCodec.encode(note))
                .build();
    }

    @Override
    public List<PushSubscription> subscriptions() {
        return read(it -> it.subscriptions(user())).getSubscriptionsList().stream()
                .map(JmapUserCodec::decode)
                .toList();
    }

    @Override
    public PushSubscription subscribe(
            PushSubscription terms, Optional<PushSubscription.Target> target) {
        var request =
                SetPushSubscriptionRequest.newBuilder()
                        .setAccountId(account.id())
                        .setTerms(JmapUserCodec.encode(terms));
        target.ifPresent(it -> request.setUrl(it.url()).setP256Dh(it.p256dh()).setAuth(it.auth()));
        SetPushSubscriptionResponse it =
                ServiceCalls.change(() -> stub(CallLimits.CALL).setSubscription(request.build()));
        if (it.hasRefusal()) {
            throw EmailChangeCodec.decode(it.getRefusal());
        }
        return JmapUserCodec.decode(it.getTerms());
    }

    @Override
    public UserScripts scripts() {
        return UserScripts.of(new GrpcMetadata(account).of(Optional.empty()));
    }
}
