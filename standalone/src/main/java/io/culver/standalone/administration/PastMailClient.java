package io.culver.standalone.administration;

import io.culver.model.EmailId;
import io.culver.model.LoginName;
import io.culver.model.MailboxName;
import io.culver.proto.GrpcErrors;
import io.culver.proto.client.ServiceCalls;
import io.culver.proto.mailbox.v1.AdministrationGrpc;
import io.culver.proto.mailbox.v1.RestoreMailboxesRequest;
import io.culver.proto.mailbox.v1.ShowHistoryRequest;
import io.culver.proto.mailbox.v1.ShowHistoryResponse;
import io.culver.proto.mailbox.v1.UndeleteMessagesRequest;
import io.grpc.StatusRuntimeException;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Shows an account's history, and restores mailboxes and deleted messages from it. */
public final class PastMailClient {
    /** Reading the history of a large account takes minutes. */
    private static final long DEADLINE_MINUTES = 30;

    private final AdministrationClient client;

    public PastMailClient(AdministrationClient client) {
        this.client = client;
    }

    /**
     * Restores mailboxes as they were at a time, below {@code into}. Returns how many messages each
     * restored mailbox has.
     */
    public Map<String, Long> restore(
            LoginName login, Instant time, Optional<MailboxName> mailbox, MailboxName into) {
        var request =
                RestoreMailboxesRequest.newBuilder()
                        .setLogin(login.value())
                        .setMilliseconds(time.toEpochMilli())
                        .setMailbox(mailbox.map(MailboxName::value).orElse(""))
                        .setInto(into.value())
                        .build();
        Map<String, Long> restored = new TreeMap<>();
        ServiceCalls.change(() -> calls().restoreMailboxes(request))
                .getRestoredList()
                .forEach(it -> restored.put(it.getMailbox(), it.getMessages()));
        return restored;
    }

    /**
     * Selects the deleted messages that match all criteria that are present.
     *
     * @param since selects messages deleted at this time or later
     */
    public record DeletedMessageFilter(
            Optional<MailboxName> mailbox,
            Optional<Instant> since,
            Optional<EmailId> email,
            Optional<String> messageId) {}

    /** Restores deleted messages into a mailbox, and returns their number. */
    public long undelete(LoginName login, DeletedMessageFilter which, MailboxName into) {
        var request =
                UndeleteMessagesRequest.newBuilder()
                        .setLogin(login.value())
                        .setMailbox(which.mailbox().map(MailboxName::value).orElse(""))
                        .setMessageId(which.messageId().orElse(""))
                        .setInto(into.value());
        which.since().ifPresent(it -> request.setSince(it.toEpochMilli()));
        which.email().ifPresent(it -> request.setEmailId(it.value()));
        return ServiceCalls.change(() -> calls().undeleteMessages(request.build())).getMessages();
    }

    /**
     * Passes a line for each change to {@code lines}, oldest first: time, mod-sequence, kind,
     * mailbox, number of messages, and details such as UIDs.
     */
    public void history(
            LoginName login,
            Optional<MailboxName> mailbox,
            Optional<Instant> since,
            Optional<Instant> until,
            Consumer<String> lines) {
        var request =
                ShowHistoryRequest.newBuilder()
                        .setLogin(login.value())
                        .setMailbox(mailbox.map(MailboxName::value).orElse(""));
        since.ifPresent(it -> request.setSince(it.toEpochMilli()));
        until.ifPresent(it -> request.setUntil(it.toEpochMilli()));
        try {
            calls().showHistory(request.build()).forEachRemaining(it -> lines.accept(line(it)));
        } catch (StatusRuntimeException e) {
            throw GrpcErrors.fromRead(e);
        }
    }

    private static String line(ShowHistoryResponse it) {
        String line =
                "%s %d %s %s %d %s"
                        .formatted(
                                Instant.ofEpochMilli(it.getMilliseconds()),
                                it.getModSeq(),
                                it.getKind(),
                                it.getMailbox().isEmpty() ? "-" : '"' + it.getMailbox() + '"',
                                it.getMessages(),
                                it.getDetail());
        return line.strip() + (it.getUser().isEmpty() ? "" : " by " + it.getUser());
    }

    private AdministrationGrpc.AdministrationBlockingStub calls() {
        return AdministrationGrpc.newBlockingStub(client.channel())
                .withDeadlineAfter(DEADLINE_MINUTES, TimeUnit.MINUTES);
    }
}
