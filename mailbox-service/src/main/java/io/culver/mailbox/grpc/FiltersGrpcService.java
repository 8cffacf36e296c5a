package io.culver.mailbox.grpc;

import io.culver.mailbox.contents.SendingCheck;
import io.culver.mailbox.domain.Request;
import io.culver.mailbox.owner.AccountOwner;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountId;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.Undelivered;
import io.culver.model.sieve.FilterMail;
import io.culver.model.sieve.SeenIds;
import io.culver.proto.AttemptCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.NameCodec;
import io.culver.proto.mailbox.v1.FiltersGrpc;
import io.culver.proto.mailbox.v1.MaySendAsRequest;
import io.culver.proto.mailbox.v1.MaySendAsResponse;
import io.culver.proto.mailbox.v1.NoteUndeliveredRequest;
import io.culver.proto.mailbox.v1.NoteUndeliveredResponse;
import io.culver.proto.mailbox.v1.PermitSendingRequest;
import io.culver.proto.mailbox.v1.PermitSendingResponse;
import io.culver.proto.mailbox.v1.RememberRequest;
import io.culver.proto.mailbox.v1.RememberResponse;
import io.culver.proto.server.Unary;
import io.grpc.stub.StreamObserver;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The gRPC service {@code culver.mailbox.v1.Filters}. */
public final class FiltersGrpcService extends FiltersGrpc.FiltersImplBase {
    private static final int REMEMBERED_AT_ONCE = 100;

    /** The highest settings allow 1,000 actions and 1,000 notified addresses. */
    private static final int MAILS_AT_ONCE = 2_000;

    private static final long SECONDS_MAX = SeenIds.LONGEST.toSeconds();
    private static final Pattern KEY = Pattern.compile("[0-9a-f]{32}");

    private final AccountOwners owners;
    private final BiConsumer<AccountId, Undelivered> undelivered;
    private final SendingCheck sending;
    private final BiPredicate<AccountId, String> senders;
    private final Clock clock;

    public FiltersGrpcService(
            AccountOwners owners,
            BiConsumer<AccountId, Undelivered> undelivered,
            SendingCheck sending,
            BiPredicate<AccountId, String> senders,
            Clock clock) {
        this.sending = sending;
        this.senders = senders;
        this.undelivered = undelivered;
        this.owners = owners;
        this.clock = clock;
    }

    @Override
    public void remember(RememberRequest request, StreamObserver<RememberResponse> response) {
        if (request.getSeenCount() > REMEMBERED_AT_ONCE) {
            throw new MailException(MailError.INVALID, "Too many ids to remember");
        }
        Instant now = clock.instant();
        Map<String, Instant> expiries = new HashMap<>();
        for (RememberRequest.Seen seen : request.getSeenList()) {
            if (!KEY.matcher(seen.getKey()).matches()) {
                throw new MailException(MailError.INVALID, "Malformed id to remember");
            }
            long seconds = Math.clamp(seen.getSeconds(), 0, SECONDS_MAX);
            expiries.put(seen.getKey(), now.plusSeconds(seconds));
        }
        AccountOwner owner = owners.owner(IdCodec.accountId(request.getAccountId()));
        var change = new Request.RememberIds(expiries, now, request.getOnlyIfNew());
        if (change.onlyIfNew()) {
            owner.execute(AttemptCodec.decode(request), change);
        } else {
            owner.executeAll(List.of(change));
        }
        Unary.answer(response, RememberResponse.getDefaultInstance());
    }

    @Override
    public void noteUndelivered(
            NoteUndeliveredRequest request, StreamObserver<NoteUndeliveredResponse> response) {
        AccountId account = IdCodec.accountId(request.getAccountId());
        var _ = owners.owner(account).cachedOutline(); // fails if there is no such account
        Undelivered.Reason reason = named(Undelivered.Reason.values(), request.getReason());
        undelivered.accept(
                account,
                new Undelivered(
                        reason, request.getFrom(), request.getSubject(), request.getMessageId()));
        Unary.answer(response, NoteUndeliveredResponse.getDefaultInstance());
    }

    @Override
    public void maySendAs(MaySendAsRequest request, StreamObserver<MaySendAsResponse> response) {
        boolean isAllowed =
                senders.test(IdCodec.accountId(request.getAccountId()), request.getAddress());
        Unary.answer(response, MaySendAsResponse.newBuilder().setIsAllowed(isAllowed).build());
    }

    @Override
    public void permitSending(
            PermitSendingRequest request, StreamObserver<PermitSendingResponse> response) {
        if (request.getMailsCount() > MAILS_AT_ONCE) {
            throw new MailException(MailError.INVALID, "Too many mails to permit");
        }
        List<FilterMail> mails = new ArrayList<>();
        for (PermitSendingRequest.Mail it : request.getMailsList()) {
            mails.add(
                    new FilterMail(
                            named(FilterMail.Kind.values(), it.getKind()),
                            it.getTo(),
                            it.getIsGlobal()));
        }
        var answer = PermitSendingResponse.newBuilder();
        sending.permit(
                        IdCodec.accountId(request.getAccountId()),
                        NameCodec.loginName(request.getUser()),
                        mails)
                .forEach(it -> answer.addPermits(it.name()));
        Unary.answer(response, answer.build());
    }

    private static <E extends Enum<E>> E named(E[] all, String name) {
        return Stream.of(all)
                .filter(it -> it.name().equals(name))
                .findAny()
                .orElseThrow(() -> new MailException(MailError.INVALID, "Unknown reason or kind"));
    }
}
