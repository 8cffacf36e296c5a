package io.culver.mailbox.grpc;

import io.culver.mailbox.contents.ActiveFilter;
import io.culver.mailbox.contents.AppendMessages;
import io.culver.mailbox.contents.Upload;
import io.culver.mailbox.domain.Request.AppendMessages.Kind;
import io.culver.mailbox.limits.MailboxLimits;
import io.culver.model.AccountUse;
import io.culver.model.AppendResult;
import io.culver.model.InternalDate;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.sieve.FilteredAccount;
import io.culver.proto.AttemptCodec;
import io.culver.proto.FilterCodec;
import io.culver.proto.FlagCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.InternalDateCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.ResultCodec;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One call of Append. gRPC delivers only the {@link RequestedPieces}, so a slow store slows the
 * caller down.
 */
final class AppendStream implements StreamObserver<AppendRequest> {
    private final AccountAccess access;
    private final AppendMessages appendMessages;
    private final ActiveFilter activeFilter;
    private final StreamObserver<AppendResponse> response;
    private final RequestedPieces pieces;

    /** Null before the first message begins, and after a failure. */
    private @Nullable Upload upload;

    private AppendRequest.Start first = AppendRequest.Start.getDefaultInstance();
    private boolean isOver;

    AppendStream(
            AccountAccess access,
            AppendMessages appendMessages,
            ActiveFilter activeFilter,
            StreamObserver<AppendResponse> response) {
        this.access = access;
        this.appendMessages = appendMessages;
        this.activeFilter = activeFilter;
        this.response = response;
        this.pieces = RequestedPieces.of(response);
    }

    @Override
    public void onNext(AppendRequest request) {
        if (isOver) {
            return; // the client sent this before it received the refusal
        }
        try {
            take(request);
            pieces.processed(
                    request.hasStart()
                            ? request.getStart().getOctets()
                            : request.getOctets().size());
        } catch (RuntimeException e) {
            abort();
            response.onError(e);
        }
    }

    private void take(AppendRequest request) {
        switch (request.getKindCase()) {
            case START -> start(request.getStart());
            case OCTETS -> {
                if (request.getOctets().size() > MailboxLimits.APPEND_PIECE_OCTETS) {
                    throw new MailException(MailError.INVALID, "A piece is larger than 256 KiB");
                }
                upload().write(request.getOctets().asReadOnlyByteBuffer());
            }
            case KIND_NOT_SET -> throw new MailException(MailError.INVALID, "An empty request");
        }
    }

    private void start(AppendRequest.Start start) {
        Upload current = upload;
        if (current == null) {
            Optional<FilteredAccount> filter = filter(start);
            if (filter.isPresent()) {
                isOver = true;
                var answer =
                        AppendResponse.newBuilder().setFilter(FilterCodec.encode(filter.get()));
                Unary.answer(response, answer.build());
                return;
            }
            current = begin(start);
            upload = current;
            first = start;
            FilterCodec.decode(start.getCopyOf()).ifPresent(current::copy);
        }
        Optional<InternalDate> internalDate =
                start.hasInternalDate()
                        ? Optional.of(InternalDateCodec.decode(start.getInternalDate()))
                        : Optional.empty();
        current.start(
                NumberCodec.size(start.getOctets()),
                FlagCodec.decode(start.getFlags()),
                internalDate);
    }

    private Optional<FilteredAccount> filter(AppendRequest.Start start) {
        return start.getRunsFilter()
                ? activeFilter.find(
                        IdCodec.accountId(start.getAccountId()),
                        start.getDetail(),
                        FilterCodec.decode(start.getGlobalScripts()),
                        start.getTranslatesNames())
                : Optional.empty();
    }

    private Upload begin(AppendRequest.Start start) {
        AccountUse use = access.toChange(start.getAccountId());
        var attempt = AttemptCodec.decode(start);
        if (start.getForwarded() || start.getBeyondQuota()) {
            return appendMessages.beginForFilter(
                    use, attempt, start.getForwarded() ? Kind.FORWARDED : Kind.BEYOND_QUOTA);
        }
        MailboxName mailbox = NameCodec.mailboxName(start.getMailbox());
        if (start.hasReplaced()) {
            return appendMessages.beginReplace(
                    use,
                    attempt,
                    NumberCodec.mailboxId(start.getReplaced().getMailboxId()),
                    NumberCodec.uid(start.getReplaced().getUid()),
                    mailbox);
        }
        return start.getDetail().isEmpty()
                ? appendMessages.begin(use, attempt, mailbox)
                : appendMessages.beginDelivery(
                        IdCodec.accountId(start.getAccountId()),
                        attempt,
                        start.getDetail(),
                        mailbox);
    }

    private Upload upload() {
        Upload current = upload;
        if (current == null) {
            throw new MailException(MailError.INVALID, "No message was begun");
        }
        return current;
    }

    /** The caller disconnected or cancelled the call. */
    @Override
    public void onError(Throwable failure) {
        abort();
    }

    @Override
    public void onCompleted() {
        if (isOver) {
            return;
        }
        try {
            AppendResult appended = upload().commit();
            isOver = true;
            var answer = ResultCodec.encode(appended).toBuilder();
            if (first.hasCopyOf()) {
                answer.setFiled(FilterCodec.encode(upload().filed()));
            }
            new AttachedReads(access, first.getAccountId(), appended.modSeq())
                    .changes(first.getCatchUp())
                    .ifPresent(answer::setChanges);
            Unary.answer(response, answer.build());
        } catch (RuntimeException e) {
            abort();
            response.onError(e);
        }
    }

    private void abort() {
        isOver = true;
        Upload current = upload;
        if (current != null) {
            current.discard();
            upload = null;
        }
    }
}
