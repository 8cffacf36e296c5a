package io.culver.mailbox.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.culver.mailbox.contents.AppendMessages;
import io.culver.mailbox.contents.Upload;
import io.culver.mailbox.domain.NewMessage;
import io.culver.mailbox.email.EmailAddition;
import io.culver.mailbox.email.EmailPatches;
import io.culver.mailbox.email.EmailPlan;
import io.culver.mailbox.email.MailboxEdits;
import io.culver.mailbox.owner.AccountOwners;
import io.culver.model.AccountUse;
import io.culver.model.InternalDate;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxId;
import io.culver.model.email.EmailLimits;
import io.culver.proto.AttemptCodec;
import io.culver.proto.EmailChangeCodec;
import io.culver.proto.FlagCodec;
import io.culver.proto.NumberCodec;
import io.culver.proto.mailbox.v1.AddEmailRequest;
import io.culver.proto.mailbox.v1.EditMailboxesRequest;
import io.culver.proto.mailbox.v1.EmailsChanged;
import io.culver.proto.mailbox.v1.KnownState;
import io.culver.proto.mailbox.v1.SetEmailsRequest;
import java.time.Instant;
import java.util.Optional;

/** The methods of the service Emails that change an account. */
record EmailChangeCalls(AccountOwners owners, AccountAccess access, AppendMessages appends) {
    EmailsChanged set(SetEmailsRequest request) {
        if (request.getPatchesCount() > EmailLimits.CHANGED) {
            throw new MailException(MailError.INVALID, "Too many emails");
        }
        return commit(
                        new EmailPatches(
                                known(request.getKnown()),
                                request.getPatchesList().stream()
                                        .map(EmailChangeCodec::decode)
                                        .toList()),
                        request.getAccountId(),
                        request)
                .build();
    }

    EmailsChanged edit(EditMailboxesRequest request) {
        if (request.getEditsCount() > EmailLimits.MAILBOXES) {
            throw new MailException(MailError.INVALID, "Too many mailboxes");
        }
        var edits =
                new MailboxEdits(
                        known(request.getKnown()),
                        request.getEditsList().stream().map(EmailChangeCodec::decode).toList());
        return commit(edits, request.getAccountId(), request)
                .setCreated(edits.created().map(MailboxId::value).orElse(0L))
                .build();
    }

    IncomingPieces.Sink<EmailsChanged> add(AddEmailRequest.Start start) {
        Upload upload = appends.beginContent(access.toChange(start.getAccountId()));
        upload.start(
                NumberCodec.size(start.getOctets()),
                FlagCodec.decode(start.getKeywords()),
                Optional.of(InternalDate.of(Instant.ofEpochSecond(start.getReceivedSecond()))));
        return new IncomingPieces.Sink<>() {
            private boolean mayBeUsed;

            @Override
            public void write(ByteString piece) {
                upload.write(piece.asReadOnlyByteBuffer());
            }

            @Override
            public EmailsChanged finish() {
                NewMessage stored = upload.store().getFirst();
                var addition =
                        new EmailAddition(
                                known(start.getKnown()),
                                EmailChangeCodec.mailboxes(start.getMailboxIdsList()),
                                stored);
                mayBeUsed = true;
                EmailPlan.Result result = execute(addition, start.getAccountId(), start);
                EmailsChanged.Builder changed = encode(result);
                if (!changed.getHasEffect()) {
                    upload.discard();
                } else if (addition.added().equals(stored)) {
                    upload.announce(result.seq());
                }
                return changed.setCreated(addition.added().email().value())
                        .setThreadId(addition.added().thread().value())
                        .build();
            }

            @Override
            public void discard() {
                if (!mayBeUsed) {
                    upload.discard();
                }
            }
        };
    }

    private static EmailPlan.Known known(KnownState it) {
        return new EmailPlan.Known(it.getState(), it.getIsRequired());
    }

    private EmailsChanged.Builder commit(EmailPlan plan, ByteString account, Message request) {
        return encode(execute(plan, account, request));
    }

    private EmailPlan.Result execute(EmailPlan plan, ByteString account, Message request) {
        AccountUse use = access.toChange(account);
        return plan.commit(owners.owner(use.account()), use, AttemptCodec.decode(request));
    }

    private static EmailsChanged.Builder encode(EmailPlan.Result result) {
        var changed =
                EmailsChanged.newBuilder()
                        .setOldState(result.oldState())
                        .setState(result.state().toString())
                        .setHasEffect(result.hasEffect());
        result.refused().forEach((id, it) -> changed.putRefused(id, EmailChangeCodec.encode(it)));
        return changed;
    }
}
