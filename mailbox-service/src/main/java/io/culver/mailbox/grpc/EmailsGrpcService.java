package io.culver.mailbox.grpc;

import com.google.protobuf.ByteString;
import io.culver.mailbox.contents.AppendMessages;
import io.culver.mailbox.domain.IdSet;
import io.culver.mailbox.email.AttachedEmails;
import io.culver.mailbox.email.EmailView;
import io.culver.mailbox.email.EmailViews;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.mailbox.search.QueryEmails;
import io.culver.mailbox.sharing.Guests;
import io.culver.model.AccountUse;
import io.culver.model.EmailId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.ModSeq;
import io.culver.model.email.EmailLimits;
import io.culver.model.email.EmailQuery;
import io.culver.model.email.EmailRow;
import io.culver.model.email.EmailState;
import io.culver.model.email.ObjectChanges;
import io.culver.proto.EmailCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.mailbox.v1.AddEmailRequest;
import io.culver.proto.mailbox.v1.EditMailboxesRequest;
import io.culver.proto.mailbox.v1.EmailChangesRequest;
import io.culver.proto.mailbox.v1.EmailChangesResponse;
import io.culver.proto.mailbox.v1.EmailMailboxesRequest;
import io.culver.proto.mailbox.v1.EmailMailboxesResponse;
import io.culver.proto.mailbox.v1.EmailStateRequest;
import io.culver.proto.mailbox.v1.EmailStateResponse;
import io.culver.proto.mailbox.v1.EmailsChanged;
import io.culver.proto.mailbox.v1.EmailsGrpc;
import io.culver.proto.mailbox.v1.GetEmailsRequest;
import io.culver.proto.mailbox.v1.GetEmailsResponse;
import io.culver.proto.mailbox.v1.QueryChangesRequest;
import io.culver.proto.mailbox.v1.QueryChangesResponse;
import io.culver.proto.mailbox.v1.QueryEmailsRequest;
import io.culver.proto.mailbox.v1.QueryEmailsResponse;
import io.culver.proto.mailbox.v1.SetEmailsRequest;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;

/** The gRPC service {@code culver.mailbox.v1.Emails}. */
public final class EmailsGrpcService extends EmailsGrpc.EmailsImplBase {
    private final AccountAccess access;
    private final EmailViews views;
    private final EmailChangeCalls changes;
    private final QueryEmails queries;
    private final Streaming streaming;
    private final AttachedEmails attached;

    public EmailsGrpcService(
            AccountOwners owners,
            Guests guests,
            QueryEmails queries,
            AppendMessages appends,
            Streaming streaming) {
        access = new AccountAccess(owners, guests);
        changes = new EmailChangeCalls(owners, access, appends);
        views = new EmailViews(owners, queries);
        attached = new AttachedEmails(it -> owners.owner(it).kept());
        this.queries = queries;
        this.streaming = streaming;
    }

    private EmailView view(ByteString account, long at) {
        return views.at(access.toChange(account), NumberCodec.modSeq(at));
    }

    @Override
    public void state(EmailStateRequest request, StreamObserver<EmailStateResponse> response) {
        AccountUse use = access.toChange(request.getAccountId());
        EmailState state = views.state(use);
        var answer = EmailStateResponse.newBuilder().setState(state.toString());
        if (request.getSince() == 0) {
            answer.setMayHaveSettings(true).setMayHaveNew(true);
        } else {
            ModSeq since = NumberCodec.modSeq(request.getSince());
            answer.setMayHaveSettings(views.mayHaveSettings(use, since, state.seq()))
                    .setMayHaveNew(views.mayHaveNew(use, since, state.seq()));
        }
        if (!request.getSinceState().isEmpty()) {
            EmailState since = EmailState.parse(request.getSinceState());
            answer.setHasOnlyUnseen(views.hasOnlyUnseen(use, since, state));
        }
        Unary.answer(response, answer.build());
    }

    @Override
    public void mailboxes(
            EmailMailboxesRequest request, StreamObserver<EmailMailboxesResponse> response) {
        EmailView view = view(request.getAccountId(), request.getAt());
        Unary.answer(
                response,
                EmailMailboxesResponse.newBuilder()
                        .setState(view.state().toString())
                        .addAllMailboxes(
                                views.mailboxes(view, request.getCounts()).stream()
                                        .map(EmailCodec::encode)
                                        .toList())
                        .build());
    }

    @Override
    public void get(GetEmailsRequest request, StreamObserver<GetEmailsResponse> responses) {
        if (request.getIdsCount() > EmailLimits.OBJECTS) {
            throw new MailException(MailError.INVALID, "Too many ids");
        }
        EmailView view = view(request.getAccountId(), request.getAt());
        IdSet ids = IdSet.of(request.getIdsList().stream().mapToLong(it -> it));
        List<EmailRow> existing =
                view.emails(it -> request.getThreads() ? it.withThreads(ids) : it.withEmails(ids));
        List<EmailRow> emails =
                request.getAttaching()
                        ? attached.attach(
                                view.use(),
                                request.getIdsList().stream().map(NumberCodec::emailId).toList(),
                                existing)
                        : existing;
        GetEmailsResponse none =
                GetEmailsResponse.newBuilder().setState(view.state().toString()).build();
        streaming.answer(
                responses,
                emails.size() < MailboxLimits.ROWS_PER_RESPONSE,
                out -> {
                    var batches =
                            new ResponseBatches<GetEmailsResponse.Row>(batch ->
                                    out.accept(none.toBuilder().addAllEmails(batch).build()));
                    emails.forEach(it -> batches.add(EmailCodec.encode(it)));
                    batches.flush();
                    if (emails.isEmpty()) {
                        out.accept(none);
                    }
                });
    }

    @Override
    public void query(QueryEmailsRequest request, StreamObserver<QueryEmailsResponse> response) {
        EmailView view = view(request.getAccountId(), request.getAt());
        var window =
                new EmailQuery.Window(
                        Optional.of(request.getAnchor())
                                .filter(it -> it != 0)
                                .map(NumberCodec::emailId),
                        request.getOffset(),
                        Math.clamp(request.getLimit(), 0, EmailLimits.QUERIED));
        EmailQuery.Page page = queries.page(view, EmailCodec.decode(request.getQuery()), window);
        Unary.answer(
                response,
                QueryEmailsResponse.newBuilder()
                        .setState(view.state().toString())
                        .setPosition(page.position())
                        .setTotal(page.total())
                        .addAllEmailIds(page.ids().stream().map(EmailId::value).toList())
                        .build());
    }

    @Override
    public void queryChanges(
            QueryChangesRequest request, StreamObserver<QueryChangesResponse> response) {
        EmailView view = view(request.getAccountId(), request.getAt());
        EmailQuery.Splices splices =
                queries.splices(
                        view,
                        EmailCodec.decode(request.getQuery()),
                        views.since(request.getSince(), view),
                        Math.clamp(request.getMost(), 0, EmailLimits.QUERIED));
        var result =
                QueryChangesResponse.newBuilder()
                        .setState(view.state().toString())
                        .setTotal(splices.total());
        splices.removed().forEach(it -> result.addRemoved(it.value()));
        splices.added().forEach((index, it) -> result.putAdded(index, it.value()));
        Unary.answer(response, result.build());
    }

    @Override
    public void changes(
            EmailChangesRequest request, StreamObserver<EmailChangesResponse> response) {
        EmailView view = view(request.getAccountId(), request.getAt());
        ObjectChanges it =
                views.changes(
                        view,
                        EmailCodec.type(request.getType()),
                        request.getSince(),
                        Math.clamp(request.getMost(), 1, EmailLimits.OBJECTS));
        Unary.answer(
                response,
                EmailChangesResponse.newBuilder()
                        .setState(view.state().toString())
                        .setReached(it.reached())
                        .addAllCreated(it.created())
                        .addAllUpdated(it.updated())
                        .addAllDestroyed(it.destroyed())
                        .setOnlyCounts(it.isOnlyCounts())
                        .build());
    }

    @Override
    public void set(SetEmailsRequest request, StreamObserver<EmailsChanged> response) {
        Unary.answer(response, changes.set(request));
    }

    @Override
    public void editMailboxes(
            EditMailboxesRequest request, StreamObserver<EmailsChanged> response) {
        Unary.answer(response, changes.edit(request));
    }

    @Override
    public StreamObserver<AddEmailRequest> add(StreamObserver<EmailsChanged> response) {
        return new IncomingPieces<>(
                response, it -> changes.add(it.getStart()), AddEmailRequest::getOctets);
    }
}
