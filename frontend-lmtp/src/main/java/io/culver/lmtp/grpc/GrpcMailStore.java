package io.culver.lmtp.grpc;

import io.culver.lmtp.lookup.Owners;
import io.culver.lmtp.store.Content;
import io.culver.lmtp.store.DeliveryResult;
import io.culver.lmtp.store.MailStore;
import io.culver.lmtp.store.Recipient;
import io.culver.model.AccountId;
import io.culver.model.FiledMessage;
import io.culver.model.Flags;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.NameForm;
import io.culver.model.OpId;
import io.culver.model.Optionals;
import io.culver.model.Origin;
import io.culver.model.SpecialUse;
import io.culver.model.Undelivered;
import io.culver.model.sieve.FilterMail;
import io.culver.model.sieve.FilterOffer;
import io.culver.proto.FilterCodec;
import io.culver.proto.FlagCodec;
import io.culver.proto.IdCodec;
import io.culver.proto.MailboxCodec;
import io.culver.proto.client.AppendCall;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.CreateRequest;
import io.culver.proto.mailbox.v1.FiledEmail;
import io.culver.proto.mailbox.v1.FiltersGrpc;
import io.culver.proto.mailbox.v1.FindRecipientRequest;
import io.culver.proto.mailbox.v1.FindRecipientResponse;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.PermitSendingRequest;
import io.culver.proto.mailbox.v1.RememberRequest;
import io.culver.proto.routing.Nodes;
import io.culver.proto.trust.OriginHeader;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Gatherers;

/** The accounts of a mailbox service. */
public final class GrpcMailStore implements MailStore {
    private static final ClientInterceptor DELIVERY = OriginHeader.of(new Origin.Delivery(""));
    private static final ClientInterceptor FILTER = OriginHeader.of(new Origin.Filter(""));

    /** Ids that one call of {@code Remember} takes. */
    private static final int REMEMBERED_AT_ONCE = 100;

    private final Nodes nodes;
    private final Calls calls;
    private final NameForm names;

    /**
     * @param names the form of mailbox names for accounts without their own
     */
    public GrpcMailStore(Nodes nodes, Calls calls, NameForm names) {
        this.names = names;
        this.nodes = nodes;
        this.calls = calls;
    }

    @Override
    public String nodeOf(LoginName address) {
        return nodes.ring().nodeOfKey(address.value()).orElse("");
    }

    @Override
    public String nodeOf(AccountId account) {
        return nodes.ring().nodeOf(account).orElse("");
    }

    @Override
    public Optional<Recipient> find(LoginName address) {
        var request =
                FindRecipientRequest.newBuilder()
                        .setAddress(address.value())
                        .setForDelivery(true)
                        .setStoresSuspended(true)
                        .build();
        return RecipientCall.find(nodes, calls, request).map(GrpcMailStore::recipient);
    }

    private static Recipient recipient(FindRecipientResponse found) {
        return new Recipient(
                IdCodec.accountId(found.getAccountId()),
                new LoginName(found.getIsCatchAll() ? found.getCatchAllUser() : found.getUser()),
                found.getDetail(),
                found.getIsSuspended());
    }

    @Override
    public DeliveryResult deliver(
            Recipient recipient, OpId delivery, Content message, FilterOffer offer) {
        var start =
                start(recipient.account(), MailboxName.INBOX, delivery)
                        .setTranslatesNames(!names.showsStoredNames())
                        .setDetail(recipient.detail())
                        .setRunsFilter(true)
                        .setGlobalScripts(FilterCodec.encode(offer));
        AppendResponse response = append(recipient.account(), start, Flags.NONE, message);
        return response.hasFilter()
                ? new DeliveryResult.NeedsFilter(
                        FilterCodec.decode(response.getFilter()).withSetting(names))
                : new DeliveryResult.Stored();
    }

    @Override
    public Optional<FiledMessage> store(
            AccountId account,
            MailboxName mailbox,
            Flags flags,
            OpId delivery,
            Content message,
            Optional<FiledMessage> original) {
        var start =
                start(account, mailbox, delivery)
                        .setCopyOf(
                                original.map(FilterCodec::encode)
                                        .orElse(FiledEmail.getDefaultInstance()));
        return FilterCodec.decode(append(account, start, flags, message).getFiled());
    }

    @Override
    public void storeBeyondQuota(AccountId account, OpId delivery, Content message) {
        var start = start(account, MailboxName.INBOX, delivery).setBeyondQuota(true);
        var _ = append(account, start, Flags.NONE, message);
    }

    /** A node that does not know such messages refuses the missing name, and so shows no copy. */
    @Override
    public void keepForwarded(AccountId account, OpId delivery, Content message) {
        var start = start(account, MailboxName.INBOX, delivery).clearMailbox().setForwarded(true);
        var _ = append(account, start, Flags.NONE, message);
    }

    @Override
    public boolean isOfAccount(String address) {
        return senders().isOfAccount(address);
    }

    private static AppendRequest.Start.Builder start(
            AccountId account, MailboxName mailbox, OpId delivery) {
        return AppendRequest.Start.newBuilder()
                .setAccountId(IdCodec.encode(account))
                .setOpId(IdCodec.encode(delivery))
                .setMailbox(mailbox.value());
    }

    private AppendResponse append(
            AccountId account, AppendRequest.Start.Builder start, Flags flags, Content message) {
        Channel node =
                ClientInterceptors.intercept(
                        nodes.of(account), start.getRunsFilter() ? DELIVERY : FILTER);
        try {
            return message.size().octets() <= CallLimits.REPEATABLE_UPLOAD
                    ? appendWhole(node, start, flags, message)
                    : appendInPieces(node, start, flags, message);
        } catch (MailException refusal) {
            // An earlier delivery with this id may have had other trace fields; then the message is
            // already stored.
            refusal.rethrowUnless(MailError.INVALID);
            return calls.settleAppend(node, start.build()).orElseThrow(() -> refusal);
        }
    }

    private AppendResponse appendWhole(
            Channel node, AppendRequest.Start.Builder start, Flags flags, Content message) {
        List<byte[]> pieces = new ArrayList<>();
        message.read(pieces::add);
        return calls.appendWhole(node, start.setFlags(FlagCodec.encode(flags)).build(), pieces);
    }

    private AppendResponse appendInPieces(
            Channel node, AppendRequest.Start.Builder start, Flags flags, Content message) {
        try (AppendCall call = calls.append(node, start.build())) {
            call.begin(flags, Optional.empty(), message.size());
            message.read(call::write);
            return call.commitUnlessFiltered();
        }
    }

    @Override
    public void create(AccountId account, MailboxName mailbox, Optional<SpecialUse> use) {
        var request =
                CreateRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .setName(mailbox.value())
                        .setUse(MailboxCodec.encode(use))
                        .setSubscribe(true);
        try {
            calls.change(request, it -> mailboxes(account).create(it.build()));
        } catch (MailException refusal) {
            refusal.rethrowUnless(MailError.ALREADY_EXISTS);
        }
    }

    private MailboxesGrpc.MailboxesBlockingStub mailboxes(AccountId account) {
        return Calls.within(CallLimits.CALL, MailboxesGrpc.newBlockingStub(nodes.of(account)))
                .withInterceptors(FILTER);
    }

    /** Can be repeated like a call that changes nothing. */
    @Override
    public void remember(AccountId account, Map<String, Duration> seen) {
        for (var batch :
                seen.entrySet().stream()
                        .gather(Gatherers.windowFixed(REMEMBERED_AT_ONCE))
                        .toList()) {
            var request = RememberRequest.newBuilder().setAccountId(IdCodec.encode(account));
            batch.forEach(it ->
                    request.addSeenBuilder()
                            .setKey(it.getKey())
                            .setSeconds((int) it.getValue().toSeconds()));
            calls.read(() -> filters(account).remember(request.build()));
        }
    }

    @Override
    public boolean rememberIfNew(AccountId account, String key, Duration time) {
        var request =
                RememberRequest.newBuilder()
                        .setAccountId(IdCodec.encode(account))
                        .setOnlyIfNew(true);
        request.addSeenBuilder().setKey(key).setSeconds((int) time.toSeconds());
        return Optionals.unless(
                        MailError.ALREADY_EXISTS,
                        () -> calls.change(request, it -> filters(account).remember(it.build())))
                .isPresent();
    }

    @Override
    public List<FilterMail.Permit> permit(Recipient recipient, List<FilterMail> mails) {
        AccountId account = recipient.account();
        var request =
                PermitSendingRequest.newBuilder()
                        .setUser(recipient.user().value())
                        .setAccountId(IdCodec.encode(account));
        mails.forEach(it ->
                request.addMailsBuilder()
                        .setKind(it.kind().name())
                        .setTo(it.to())
                        .setIsGlobal(it.isGlobal()));
        try {
            return calls
                    .read(() -> filters(account).permitSending(request.build()))
                    .getPermitsList()
                    .stream()
                    .map(FilterMail.Permit::valueOf)
                    .toList();
        } catch (StatusRuntimeException failure) {
            if (failure.getStatus().getCode() != Status.Code.UNIMPLEMENTED) {
                throw failure;
            }
            // A node of 0.7, during a rolling upgrade.
            return Collections.nCopies(mails.size(), FilterMail.Permit.GRANTED);
        }
    }

    private FiltersGrpc.FiltersBlockingStub filters(AccountId account) {
        return Calls.within(CallLimits.CALL, FiltersGrpc.newBlockingStub(nodes.of(account)))
                .withInterceptors(FILTER);
    }

    @Override
    public List<String> expand(String address) {
        return Owners.nameOf(address).map(new GrpcOwners(nodes, calls)::expand).orElse(List.of());
    }

    @Override
    public void note(AccountId account, Undelivered mail) {
        UndeliveredCalls.note(nodes, account, mail);
    }

    @Override
    public boolean maySend(AccountId account, String own, String address) {
        return senders().allows(account, () -> loginOf(account, own), address);
    }

    @Override
    public Optional<LoginName> loginOf(AccountId account, String own) {
        return Owners.nameOf(own).flatMap(it -> senders().loginOf(account, it.value()));
    }

    private SenderCalls senders() {
        return new SenderCalls(nodes, calls);
    }
}
