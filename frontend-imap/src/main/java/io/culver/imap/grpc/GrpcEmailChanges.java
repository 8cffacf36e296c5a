package io.culver.imap.grpc;

import com.google.protobuf.Message;
import io.culver.imap.store.EmailChanges;
import io.culver.imap.store.OctetWriter;
import io.culver.model.EmailId;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.ThreadId;
import io.culver.model.email.EmailPatch;
import io.culver.model.email.EmailState;
import io.culver.model.email.MailboxEdit;
import io.culver.model.email.NewEmail;
import io.culver.model.email.SetError;
import io.culver.proto.EmailChangeCodec;
import io.culver.proto.FlagCodec;
import io.culver.proto.GrpcErrors;
import io.culver.proto.client.CallLimits;
import io.culver.proto.client.Calls;
import io.culver.proto.mailbox.v1.AddEmailRequest;
import io.culver.proto.mailbox.v1.EditMailboxesRequest;
import io.culver.proto.mailbox.v1.EmailsChanged;
import io.culver.proto.mailbox.v1.EmailsGrpc;
import io.culver.proto.mailbox.v1.KnownState;
import io.culver.proto.mailbox.v1.SetEmailsRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Calls the methods of the service Emails that change an account. */
final class GrpcEmailChanges implements EmailChanges {
    private final AccountCalls account;
    private final GrpcEmails emails;
    private KnownState known;
    private Optional<String> oldState = Optional.empty();
    private boolean hasBegun;

    GrpcEmailChanges(AccountCalls account, GrpcEmails emails, Optional<String> ifInState) {
        this.account = account;
        this.emails = emails;
        known =
                KnownState.newBuilder()
                        .setState(ifInState.orElse(""))
                        .setIsRequired(ifInState.isPresent())
                        .build();
    }

    private EmailsGrpc.EmailsBlockingStub stub() {
        return Calls.within(CallLimits.CALL, EmailsGrpc.newBlockingStub(account.channel()));
    }

    private <Q extends Message.Builder> EmailsChanged change(
            Q request, Function<Q, EmailsChanged> call) {
        emails.setState(Optional.empty());
        EmailsChanged it = account.calls().change(request, call, EmailsChanged::getHasEffect);
        emails.setState(Optional.of(EmailState.parse(it.getState())));
        oldState =
                hasBegun
                        ? oldState.filter(_ -> it.getOldState().equals(known.getState()))
                        : Optional.of(it.getOldState()).filter(state -> !state.isEmpty());
        hasBegun = true;
        known = KnownState.newBuilder().setState(it.getState()).build();
        if (it.containsRefused(0)) {
            throw EmailChangeCodec.decode(it.getRefusedOrThrow(0));
        }
        return it;
    }

    @Override
    public Map<EmailId, SetError> set(List<EmailPatch> patches) {
        var request = SetEmailsRequest.newBuilder().setAccountId(account.id()).setKnown(known);
        patches.forEach(it ->
                request.addPatches(
                        EmailChangeCodec.encode(it, emails.stored(it.id()), emails::stored)));
        EmailsChanged changed = change(request, it -> stub().set(it.build()));
        return patches.stream()
                .map(EmailPatch::id)
                .filter(it -> changed.containsRefused(emails.stored(it)))
                .collect(
                        Collectors.toMap(
                                it -> it,
                                it ->
                                        EmailChangeCodec.decode(
                                                changed.getRefusedOrThrow(emails.stored(it)))));
    }

    @Override
    public Optional<MailboxId> edit(List<MailboxEdit> edits) {
        var request = EditMailboxesRequest.newBuilder().setAccountId(account.id()).setKnown(known);
        edits.forEach(it -> request.addEdits(EmailChangeCodec.encode(it, emails::stored)));
        return Optional.of(change(request, it -> stub().editMailboxes(it.build())).getCreated())
                .filter(it -> it != 0)
                .map(it -> account.view().toShown(new MailboxId(it)));
    }

    @Override
    public EmailChanges.Added add(NewEmail email, long size, OctetWriter message) {
        if (known.equals(KnownState.getDefaultInstance())) {
            // Otherwise the old state could be the one after the reservation of the id, which no
            // client knows.
            known = KnownState.newBuilder().setState(emails.state().toString()).build();
        }
        var start =
                AddEmailRequest.Start.newBuilder()
                        .setAccountId(account.id())
                        .setKnown(known)
                        .setKeywords(FlagCodec.encode(email.keywords()))
                        .setReceivedSecond(email.received().getEpochSecond())
                        .setOctets(size);
        email.mailboxes().forEach(it -> start.addMailboxIds(emails.stored(it)));
        EmailsChanged changed = change(start, it -> send(it.build(), message));
        return new EmailChanges.Added(
                account.view().toShown(new EmailId(changed.getCreated())),
                new ThreadId(changed.getThreadId()));
    }

    /** If the message cannot be read for a retry, the first attempt may still have stored it. */
    private EmailsChanged send(AddEmailRequest.Start start, OctetWriter message) {
        try {
            return OutgoingPieces.send(
                    Calls.within(CallLimits.STREAM, EmailsGrpc.newBlockingV2Stub(account.channel()))
                            .add(),
                    AddEmailRequest.newBuilder().setStart(start).build(),
                    it -> AddEmailRequest.newBuilder().setOctets(it).build(),
                    message);
        } catch (MailException failure) {
            throw GrpcErrors.toStatus(failure);
        }
    }

    @Override
    public boolean hasBegun() {
        return hasBegun;
    }

    @Override
    public Optional<String> oldState() {
        return oldState;
    }
}
