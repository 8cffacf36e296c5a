package io.culver.mailbox.grpc;

import static io.culver.mailbox.grpc.RunningService.newOp;
import static io.culver.mailbox.grpc.RunningService.refusal;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.model.AnnotationName;
import io.culver.model.Flags;
import io.culver.model.MailError;
import io.culver.model.MailboxName;
import io.culver.model.Octets;
import io.culver.model.SpecialUse;
import io.culver.model.sieve.FilteredAccount;
import io.culver.model.sieve.ScriptName;
import io.culver.model.sieve.SeenIds;
import io.culver.model.sieve.UserScripts;
import io.culver.proto.AnnotationCodec;
import io.culver.proto.FilterCodec;
import io.culver.proto.mailbox.v1.AppendRequest;
import io.culver.proto.mailbox.v1.AppendResponse;
import io.culver.proto.mailbox.v1.FiltersGrpc;
import io.culver.proto.mailbox.v1.MailboxesGrpc;
import io.culver.proto.mailbox.v1.MetadataRequest;
import io.culver.proto.mailbox.v1.RememberRequest;
import io.culver.proto.mailbox.v1.SetMetadataRequest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a process that delivers mail learns of an account's filter. */
class FiltersTest {
    private RunningService running;
    private FiltersGrpc.FiltersBlockingStub filters;
    private MailboxesGrpc.MailboxesBlockingStub mailboxes;

    @BeforeEach
    void start() throws IOException {
        running = new RunningService();
        filters =
                FiltersGrpc.newBlockingStub(running.from("spiffe://culver/lmtp"))
                        .withDeadlineAfter(RunningService.PATIENCE);
        mailboxes = running.mailboxes();
    }

    @AfterEach
    void stop() {
        running.close();
    }

    private UserScripts scripts() {
        var request = MetadataRequest.newBuilder().setAccountId(running.account).setMailbox("");
        return mailboxes.metadata(request.build()).getAnnotatedList().stream()
                .findFirst()
                .map(it -> UserScripts.of(AnnotationCodec.decode(it.getAnnotationsList())))
                .orElseGet(() -> UserScripts.of(Map.of()));
    }

    private void set(Map<AnnotationName, Optional<Octets>> changes) {
        mailboxes.setMetadata(
                SetMetadataRequest.newBuilder()
                        .setAccountId(running.account)
                        .setOpId(newOp())
                        .addAllAnnotations(AnnotationCodec.encodeChanges(changes))
                        .build());
    }

    /** Adds or replaces a script, which becomes the active one. */
    private void activate(String name, String text) {
        set(scripts().put(new ScriptName(name), text));
        set(scripts().activate(new ScriptName(name)));
    }

    private AppendResponse deliver(String detail) throws Exception {
        byte[] mail = RunningService.mail("news");
        AppendRequest.Builder start = running.start("INBOX", mail.length, Flags.NONE).toBuilder();
        start.getStartBuilder().setDetail(detail).setRunsFilter(true);
        var call = running.beginAppend();
        RunningService.write(call, start.build());
        RunningService.write(call, RunningService.piece(mail));
        return RunningService.commit(call);
    }

    private FilteredAccount filter(String detail) throws Exception {
        AppendResponse response = deliver(detail);
        assertTrue(response.hasFilter());
        return FilterCodec.decode(response.getFilter());
    }

    private long messages() {
        return running.open("INBOX").getStatus().getMessages();
    }

    @Test
    void storesMailUnlessAScriptIsActive() throws Exception {
        set(scripts().put(new ScriptName("a"), "keep;"));
        assertFalse(deliver("").hasFilter());
        assertEquals(1, messages());

        set(scripts().activate(new ScriptName("a")));
        assertEquals("keep;", filter("").script());
        assertEquals(1, messages());

        set(UserScripts.deactivate());
        assertFalse(deliver("").hasFilter());
        assertEquals(2, messages());
    }

    @Test
    void returnsWhatTheScriptMayNeed() throws Exception {
        activate("a", "require \"mailbox\";");
        FilteredAccount alone = filter("missing");
        assertEquals(Map.of(), alone.included());
        assertEquals(MailboxName.INBOX, alone.mailbox());
        assertTrue(
                alone.mailboxes().stream()
                        .anyMatch(it -> it.use().equals(Optional.of(SpecialUse.JUNK))));

        activate("b", "keep;");
        assertEquals(List.of(), filter("").mailboxes());

        activate("c", "require \"include\"; include \"a\";");
        FilteredAccount including = filter("archive");
        assertEquals(Set.of("a", "b", "c"), including.included().keySet());
        assertEquals(new MailboxName("Archive"), including.mailbox());
        assertFalse(including.mailboxes().isEmpty());
    }

    @Test
    void remembersIds() throws Exception {
        activate("a", "require \"duplicate\";");
        String key = SeenIds.key("<1@example.com>");

        remember(key, 3600);
        remember(SeenIds.key("<2@example.com>"), 0);
        remember(key, 3600);

        assertEquals(Set.of(key), filter("").seen());
        assertEquals(MailError.INVALID, refusal(() -> remember("x", 1)));
    }

    private void remember(String key, int seconds) {
        var seen = RememberRequest.Seen.newBuilder().setKey(key).setSeconds(seconds);
        filters.remember(
                RememberRequest.newBuilder().setAccountId(running.account).addSeen(seen).build());
    }

    @Test
    void aRetryIsNotRefusedForItsOwnNewId() {
        var request =
                RememberRequest.newBuilder()
                        .setAccountId(running.account)
                        .setOnlyIfNew(true)
                        .setOpId(RunningService.newOp());
        request.addSeenBuilder().setKey(SeenIds.key("reply")).setSeconds(60);
        filters.remember(request.build());

        request.getSeenBuilder(0).setSeconds(61); // as a second later
        filters.remember(request.setMayBeDone(true).build());

        request.setOpId(RunningService.newOp()).setMayBeDone(false);
        assertEquals(
                MailError.ALREADY_EXISTS,
                refusal(() -> {
                    filters.remember(request.build());
                }));
    }
}
