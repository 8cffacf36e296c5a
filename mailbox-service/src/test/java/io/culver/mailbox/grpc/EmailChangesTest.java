package io.culver.mailbox.grpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import io.culver.model.Flag;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.proto.FlagCodec;
import io.culver.proto.mailbox.v1.AddEmailRequest;
import io.culver.proto.mailbox.v1.EditMailboxesRequest;
import io.culver.proto.mailbox.v1.EmailsChanged;
import io.culver.proto.mailbox.v1.EmailsGrpc;
import io.culver.proto.mailbox.v1.FiledEmail;
import io.culver.proto.mailbox.v1.KnownState;
import io.culver.proto.mailbox.v1.SetEmailsRequest;
import java.io.IOException;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A change whose response was lost is repeated at another node. */
class EmailChangesTest {
    private final RunningService first = new RunningService();
    private final RunningService second = new RunningService(first.store, first.account);

    EmailChangesTest() throws IOException {}

    @AfterEach
    void stop() {
        second.close();
        first.close();
    }

    private static EmailsGrpc.EmailsBlockingStub at(RunningService node) {
        return EmailsGrpc.newBlockingStub(node.mailboxes().getChannel());
    }

    private static EmailsChanged add(RunningService node, AddEmailRequest.Start.Builder start)
            throws Exception {
        var call = EmailsGrpc.newBlockingV2Stub(node.mailboxes().getChannel()).add();
        assertTrue(
                call.write(
                        AddEmailRequest.newBuilder()
                                .setStart(start.setOctets(4))
                                .setOctets(ByteString.copyFromUtf8("A: b"))
                                .build()));
        call.halfClose();
        return Objects.requireNonNull(call.read());
    }

    @Test
    void createsOnce() throws Exception {
        var _ = second.open("INBOX"); // so that it decides on an old state first
        var edit =
                EditMailboxesRequest.newBuilder()
                        .setAccountId(first.account)
                        .setOpId(RunningService.newOp())
                        .addEdits(
                                EditMailboxesRequest.Edit.newBuilder()
                                        .setKind("CREATE")
                                        .setName("a")
                                        .setIsSubscribed(true));
        EmailsChanged mailbox = at(first).editMailboxes(edit.build());
        assertEquals(
                mailbox.toBuilder().clearOldState().build(),
                at(second).editMailboxes(edit.setMayBeDone(true).build()));
        var start =
                AddEmailRequest.Start.newBuilder()
                        .setAccountId(first.account)
                        .setOpId(RunningService.newOp())
                        .addMailboxIds(1)
                        .addMailboxIds(mailbox.getCreated())
                        .setKnown(
                                KnownState.newBuilder()
                                        .setState(mailbox.getState())
                                        .setIsRequired(true));
        assertEquals(
                add(first, start).getCreated(), add(second, start.setMayBeDone(true)).getCreated());
        assertEquals(1, first.open("a").getStatus().getMessages());
    }

    private SetEmailsRequest.Builder set(Flags keywords) {
        return SetEmailsRequest.newBuilder()
                .setAccountId(first.account)
                .setOpId(RunningService.newOp())
                .addPatches(
                        SetEmailsRequest.Patch.newBuilder()
                                .setEmailId(1)
                                .setReplacesKeywords(true)
                                .setAddedKeywords(FlagCodec.encode(keywords)));
    }

    @Test
    void doesNotTakeBackWhatOthersDidMeanwhile() throws Exception {
        first.append("INBOX", RunningService.mail("a"));
        var seen = set(Flags.of(Flag.SEEN));
        assertEquals(
                at(first).set(seen.build()).toBuilder().clearOldState().build(),
                at(second).set(seen.setMayBeDone(true).build()));
        assertTrue(at(first).set(set(Flags.NONE).build()).getHasEffect());
        assertEquals(
                MailError.OUTCOME_UNKNOWN,
                RunningService.refusal(() -> {
                    at(second).set(seen.build());
                }));
        assertEquals(1, first.open("INBOX").getStatus().getUnseen());
    }

    private FiledEmail file(String subject, FiledEmail original) throws Exception {
        byte[] mail = RunningService.mail(subject);
        var start = first.start("INBOX", mail.length, Flags.NONE).toBuilder();
        start.getStartBuilder().setCopyOf(original);
        var call = first.beginAppend();
        assertTrue(call.write(start.build()) && call.write(RunningService.piece(mail)));
        call.halfClose();
        return Objects.requireNonNull(call.read()).getFiled();
    }

    @Test
    void aFilterCopiesOnlyAnEmailWhoseOctetsItHas() throws Exception {
        FiledEmail original = file("a", FiledEmail.getDefaultInstance());

        assertEquals(original, file("a", original));
        assertNotEquals(original.getEmailId(), file("b", original).getEmailId());
        assertNotEquals(60, file("a", original.toBuilder().setEmailId(60).build()).getEmailId());
    }
}
