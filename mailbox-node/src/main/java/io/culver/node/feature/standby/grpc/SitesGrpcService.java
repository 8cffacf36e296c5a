package io.culver.node.feature.standby.grpc;

import io.culver.accounts.store.DirectorySlice;
import io.culver.mailbox.grpc.Streaming;
import io.culver.model.AccountId;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.node.feature.standby.codec.SiteAccountCodec;
import io.culver.node.feature.standby.codec.SitePassCodec;
import io.culver.node.feature.standby.codec.SurveyCodec;
import io.culver.node.feature.standby.link.FormerPrimary;
import io.culver.node.feature.standby.link.LinkFailure;
import io.culver.node.feature.standby.link.Primary;
import io.culver.node.feature.standby.link.RecordKey;
import io.culver.node.feature.transfer.grpc.AccountPartBatches;
import io.culver.proto.IdCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.OctetsCodec;
import io.culver.proto.mailbox.v1.AccountParts;
import io.culver.proto.mailbox.v1.ConfirmSiteRequest;
import io.culver.proto.mailbox.v1.FetchSiteAccountRequest;
import io.culver.proto.mailbox.v1.FetchSiteAccountsRequest;
import io.culver.proto.mailbox.v1.FetchSiteContentsRequest;
import io.culver.proto.mailbox.v1.FetchSiteSnapshotRequest;
import io.culver.proto.mailbox.v1.FormerPrimaryList;
import io.culver.proto.mailbox.v1.SiteAccount;
import io.culver.proto.mailbox.v1.SiteAccounts;
import io.culver.proto.mailbox.v1.SiteChanges;
import io.culver.proto.mailbox.v1.SiteDone;
import io.culver.proto.mailbox.v1.SiteKey;
import io.culver.proto.mailbox.v1.SiteKeys;
import io.culver.proto.mailbox.v1.SiteNumbers;
import io.culver.proto.mailbox.v1.SiteRow;
import io.culver.proto.mailbox.v1.SiteSnapshot;
import io.culver.proto.mailbox.v1.SiteState;
import io.culver.proto.mailbox.v1.SiteSurvey;
import io.culver.proto.mailbox.v1.SitesGrpc;
import io.culver.proto.mailbox.v1.SteerSiteRequest;
import io.culver.proto.server.Unary;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The gRPC service {@code culver.mailbox.v1.Sites}. */
public final class SitesGrpcService extends SitesGrpc.SitesImplBase {
    static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("culver-site-token", Metadata.ASCII_STRING_MARSHALLER);
    static final Metadata.Key<String> RELEASE =
            Metadata.Key.of("culver-site-release", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<Primary> CALLED = Context.key("primary");

    private final Streaming streaming;

    private SitesGrpcService(Streaming streaming) {
        this.streaming = streaming;
    }

    /**
     * Returns the service.
     *
     * @param primary answers the caller with this token and release
     */
    public static ServerServiceDefinition of(
            BiFunction<String, Integer, Primary> primary, Streaming streaming) {
        return ServerInterceptors.intercept(
                new SitesGrpcService(streaming),
                new ServerInterceptor() {
                    @Override
                    public <Q, R> ServerCall.Listener<Q> interceptCall(
                            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                        String token = Objects.requireNonNullElse(headers.get(TOKEN), "");
                        Primary called = primary.apply(token, releaseIn(headers));
                        return Contexts.interceptCall(
                                Context.current().withValue(CALLED, called), call, headers, next);
                    }
                });
    }

    private static int releaseIn(Metadata headers) {
        String text = Objects.requireNonNullElse(headers.get(RELEASE), "");
        return text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : 0;
    }

    private static void call(Consumer<Primary> work) {
        try {
            work.accept(CALLED.get());
        } catch (LinkFailure refusal) {
            throw new MailException(
                    MailError.AUTHENTICATION_FAILED, String.valueOf(refusal.getMessage()));

        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            throw new MailException(MailError.INVALID, "The request is malformed");
        }
    }

    private static <R> void answer(StreamObserver<R> response, Function<Primary, R> work) {
        call(it -> Unary.answer(response, work.apply(it)));
    }

    private static void done(StreamObserver<SiteDone> response, Consumer<Primary> work) {
        call(work);
        Unary.answer(response, SiteDone.getDefaultInstance());
    }

    @Override
    public void exchangeFormerPrimaries(
            FormerPrimaryList request, StreamObserver<FormerPrimaryList> response) {
        Optional<String> standby = Optional.of(request.getStandby()).filter(it -> !it.isEmpty());
        List<FormerPrimary> due = SitePassCodec.decode(request);
        answer(
                response,
                it -> SitePassCodec.encode(Optional.empty(), it.formerPrimaries(standby, due)));
    }

    @Override
    public void steer(SteerSiteRequest request, StreamObserver<SiteState> response) {
        answer(
                response,
                it ->
                        SitePassCodec.encode(
                                it.steer(
                                        SitePassCodec.constant(
                                                Primary.Action.class, request.getAction()),
                                        request.getArgument())));
    }

    @Override
    public void listChanges(SiteNumbers request, StreamObserver<SiteChanges> response) {
        answer(
                response,
                it -> SitePassCodec.encode(it.changes(Set.copyOf(request.getNumbersList()))));
    }

    @Override
    public void confirm(ConfirmSiteRequest request, StreamObserver<SiteDone> response) {
        done(response, it -> it.confirm(SitePassCodec.decode(request)));
    }

    @Override
    public void fetchAccount(
            FetchSiteAccountRequest request, StreamObserver<SiteAccount> response) {
        Primary.Wanted one = BatchCodec.decode(request);
        answer(
                response,
                it ->
                        SiteAccountCodec.encode(
                                it.account(one.account(), one.known(), one.withRecord())));
    }

    @Override
    public void fetchAccounts(
            FetchSiteAccountsRequest request, StreamObserver<SiteAccounts> response) {
        List<Primary.Wanted> wanted =
                request.getAccountsList().stream().map(BatchCodec::decode).toList();
        answer(response, it -> BatchCodec.encode(it.accounts(wanted)));
    }

    @Override
    public void fetchSnapshot(
            FetchSiteSnapshotRequest request, StreamObserver<SiteSnapshot> response) {
        answer(
                response,
                it ->
                        SiteAccountCodec.encode(
                                it.snapshot(
                                        IdCodec.accountId(request.getAccountId()),
                                        request.getLatest())));
    }

    @Override
    public void fetchContents(
            FetchSiteContentsRequest request, StreamObserver<AccountParts> responses) {
        AccountId account = IdCodec.accountId(request.getAccountId());
        List<EmailId> emails =
                request.getEmailIdsList().stream().map(NumberCodec::emailId).toList();
        streaming.answer(
                responses,
                out -> {
                    var parts = new AccountPartBatches(out);
                    call(it -> it.contents(account, emails, parts::accept));
                    parts.flush();
                });
    }

    @Override
    public void fetchRow(SiteKey request, StreamObserver<SiteRow> response) {
        answer(
                response,
                it ->
                        it.row(SitePassCodec.decode(request))
                                .map(value ->
                                        SiteRow.newBuilder()
                                                .setValue(OctetsCodec.encode(value))
                                                .build())
                                .orElse(SiteRow.getDefaultInstance()));
    }

    @Override
    public void listKeys(SiteNumbers request, StreamObserver<SiteKeys> responses) {
        streaming.answer(responses, out -> call(it -> list(it, request, out)));
    }

    private static void list(Primary primary, SiteNumbers slices, Consumer<SiteKeys> out) {
        primary.keys(
                slices.getNumbersList().stream().map(DirectorySlice::new).toList(),
                keys ->
                        out.accept(
                                SitePassCodec.encode(
                                        keys.stream().map(Primary.Summary::absent).toList())));
    }

    @Override
    public void compare(SiteKeys request, StreamObserver<SiteKeys> response) {
        answer(response, it -> SitePassCodec.encode(it.compare(SitePassCodec.decode(request))));
    }

    @Override
    public void survey(SiteKeys request, StreamObserver<SiteSurvey> response) {
        Supplier<List<RecordKey>> keys =
                () -> SitePassCodec.decode(request).stream().map(Primary.Summary::key).toList();
        answer(response, it -> SurveyCodec.encode(it.survey(keys.get())));
    }

    @Override
    public void markRescued(SiteKey request, StreamObserver<SiteDone> response) {
        done(response, it -> it.markRescued(SitePassCodec.decode(request).id()));
    }
}
