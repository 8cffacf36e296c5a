package io.culver.node.frame.task;

import static io.culver.testkit.Eventually.eventually;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.culver.mailbox.domain.Change;
import io.culver.mailbox.store.memory.MemoryStore;
import io.culver.model.AccountId;
import io.culver.model.LoginName;
import io.culver.model.MailError;
import io.culver.model.MailException;
import io.culver.model.MailboxName;
import io.culver.model.Secret;
import io.culver.node.admin.upkeep.VerifyAccounts;
import io.culver.node.feature.transfer.ImportMail;
import io.culver.node.feature.transfer.Imported;
import io.culver.node.feature.transfer.MoveAccounts;
import io.culver.node.feature.transfer.PackAccount;
import io.culver.node.feature.transfer.Problem;
import io.culver.node.feature.transfer.UnpackAccount;
import io.culver.node.frame.api.Caller;
import io.culver.node.frame.api.Operation;
import io.culver.node.frame.api.OperationType;
import io.culver.node.frame.api.RawJson;
import io.culver.node.frame.api.RecordJson;
import io.culver.node.frame.api.StoredFile;
import io.culver.transfer.grpc.AccountMoves;
import io.culver.transfer.grpc.RemoteService;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall;
import io.grpc.MethodDescriptor;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;

/** Imports and their like as tasks, on several nodes and for administrators. */
class ImportTasksTest extends TaskFixture {
    private static final LoginName ACCOUNT = new LoginName(ADA);

    /** Three folders with ten messages each, and a file that is no mail. */
    private static byte[] archive() throws IOException {
        var octets = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(octets)) {
            for (String folder : List.of("one", "two", "zlast")) {
                zip.putNextEntry(new ZipEntry(folder + ".mbox"));
                for (int i = 0; i < 10; i++) {
                    zip.write(
                            "From a@b Thu Jan  1 00:00:00 2026\nSubject: %s %s\n\nText\n\n"
                                    .formatted(folder, i)
                                    .getBytes(StandardCharsets.UTF_8));
                }
            }
            zip.putNextEntry(new ZipEntry("picture.png"));
            zip.write(new byte[] {1, 2, 3});
        }
        return octets.toByteArray();
    }

    private static long messages(TaskNode node) {
        return node.run(OPERATOR, new VerifyAccounts(Optional.of(ACCOUNT), false, true)).messages();
    }

    /** Pauses the upload of the last folder, as if the process hung. */
    private static final class Pause implements ClientInterceptor {
        final Semaphore resumed = new Semaphore(0);

        @Override
        public <Q, R> ClientCall<Q, R> interceptCall(
                MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
            return new ForwardingClientCall.SimpleForwardingClientCall<>(
                    next.newCall(method, options)) {
                @Override
                public void sendMessage(Q message) {
                    if (method.getFullMethodName().endsWith("/Import")
                            && message.toString().contains("zlast")) {
                        resumed.acquireUninterruptibly();
                    }
                    super.sendMessage(message);
                }
            };
        }
    }

    @Test
    void aNodeThatWakesUpImportsNothingTwice() throws IOException {
        var pause = new Pause();
        TaskNode first = node("first", pause);
        first.user(ADA);
        long task =
                first.start(
                        OPERATOR,
                        ImportMail.of(
                                ACCOUNT,
                                MailboxName.INBOX,
                                first.upload("../../mail.zip", archive()),
                                Optional.empty()));
        first.round();
        eventually(() -> pause.resumed.hasQueuedThreads() && messages(first) == 20);

        TaskNode second = node("second");
        takeOver(second);
        Imported result = second.finish(task).resultAs(Imported.class).orElseThrow();
        assertEquals(
                List.of(10L, 20L, 0L),
                List.of(result.imported(), result.existing(), result.leftOut()));
        assertEquals(Problem.Kind.SKIPPED, result.problems().getFirst().kind());
        assertFalse(result.toString().contains(folder.toString()), result::toString);

        pause.resumed.release();
        awaitEndOnFirstNode();
        assertEquals(30, messages(node("third")));
    }

    @Test
    void anUnpackThatHasEndedUnnoticedIsDone() throws IOException {
        TaskNode node = node("node");
        node.user(ADA);
        StoredFile packed = node.run(OPERATOR, new PackAccount(ACCOUNT)).file().orElseThrow();
        refuses(
                MailError.ALREADY_EXISTS,
                () -> node.run(OPERATOR, new UnpackAccount(packed, false, false)));

        long task = node.start(OPERATOR, new UnpackAccount(packed, false, false));
        var point = new RawJson(RecordJson.write(new UnpackAccount.WasAbsent()));
        node.tasks()
                .rows()
                .change(
                        task,
                        it ->
                                it.with(
                                        new TaskRow.Progress(
                                                Optional.empty(),
                                                Optional.empty(),
                                                Optional.of(point))));
        assertEquals(TaskState.DONE, node.finish(task).state());

        StoredFile other = node.upload("letter.txt", archive());
        assertEquals(
                "letter.txt is no file of 'culver account pack'",
                refuses(
                        MailError.INVALID,
                        () -> node.run(OPERATOR, new UnpackAccount(other, false, false))));
    }

    @Test
    void aMoveThatIsInterruptedBeforeItsEndReleasesTheAccount() throws IOException {
        TaskNode source =
                node(
                        "source",
                        new ClientInterceptor() {
                            @Override
                            public <Q, R> ClientCall<Q, R> interceptCall(
                                    MethodDescriptor<Q, R> method,
                                    CallOptions options,
                                    Channel next) {
                                return new ForwardingClientCall.SimpleForwardingClientCall<>(
                                        next.newCall(method, options)) {
                                    @Override
                                    public void sendMessage(Q message) {
                                        super.sendMessage(message);
                                        if (message.toString().contains("whole: true")) {
                                            Thread.currentThread().interrupt();
                                        }
                                    }
                                };
                            }
                        });
        nodes.add(new TaskNode(MemoryStore.open(), clock, folder.resolve("target")));
        AccountId id = source.user(ADA).account().orElseThrow();
        var target = new RemoteService(nodes.getLast().own);
        var moves = new AccountMoves(new RemoteService(source.own));

        MailException failure =
                assertThrows(
                        MailException.class,
                        () ->
                                moves.moveTo(
                                        target,
                                        ACCOUNT,
                                        new AccountMoves.Terms(false, false),
                                        _ -> {}));

        assertTrue(Thread.interrupted(), failure::getMessage);
        assertTrue(source.service.mail().owners().statuses().hold(id), "it accepted changes");
        refuses(MailError.NO_SUCH_ACCOUNT, () -> target.findAccount(ACCOUNT));
    }

    private static Operation<?, ?> fromServer(int port, String more) {
        return RecordJson.readArguments(
                new OperationType(ImportMail.class),
                "{\"account\":\"%s\",\"from\":\"imap://127.0.0.1:%s\",\"user\":\"u\",\"password\":\"p\"%s}"
                        .formatted(ADA, port, more));
    }

    @Test
    void administratorsReachNeitherLoopbackNorTheDisk() throws IOException {
        TaskNode node = node("node");
        node.user(ADA);
        Caller root = node.administrator("root");
        try (var server =
                ServerSocketChannel.open()
                        .bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))) {
            int port = server.socket().getLocalPort();
            var move =
                    new MoveAccounts(
                            Optional.of(ACCOUNT),
                            false,
                            Optional.of("127.0.0.1:" + port),
                            Optional.of(Secret.of("token")),
                            false,
                            false,
                            false);
            for (Operation<?, ?> it : List.of(fromServer(port, ""), move)) {
                String reason = node.finish(node.start(root, it)).reason().orElseThrow();
                assertTrue(reason.contains("private network"), reason);
            }
            Caller ofDomain = node.administrator("root-a", "a.example");
            refuses(MailError.PERMISSION_DENIED, () -> node.start(ofDomain, move));
            String reason =
                    node.finish(node.start(ofDomain, fromServer(port, ",\"keepUids\":true")))
                            .reason()
                            .orElseThrow();
            assertTrue(reason.contains("needs the right system"), reason);
            reason =
                    refuses(
                            MailError.INVALID,
                            () ->
                                    fromServer(
                                            port, ",\"keepUids\":true,\"sieveFrom\":\"homes/%n\""));
            assertTrue(reason.contains("reads no directories"), reason);

            server.configureBlocking(false);
            assertEquals(null, server.accept(), "nothing has connected");
        }
    }

    private long beginLastFolder(TaskNode node) throws IOException {
        node.user(ADA);
        byte[] mail = "Subject: last\r\n\r\nText\r\n".getBytes(StandardCharsets.US_ASCII);
        long task =
                node.start(
                        OPERATOR,
                        ImportMail.of(
                                ACCOUNT,
                                new MailboxName("zlast"),
                                node.upload("mail.eml", mail),
                                Optional.empty()));
        node.round();
        return task;
    }

    private void awaitEndOnFirstNode() {
        eventually(() -> {
            try (Stream<Path> left = Files.list(folder.resolve("first/scratch"))) {
                return left.findAny().isEmpty();
            }
        });
    }

    @Test
    void aBatchThatWasUploadedBeforeATakeoverIsNotCommitted() throws IOException {
        var resumed = new Semaphore(0);
        TaskNode first =
                node(
                        "first",
                        new ClientInterceptor() {
                            @Override
                            public <Q, R> ClientCall<Q, R> interceptCall(
                                    MethodDescriptor<Q, R> method,
                                    CallOptions options,
                                    Channel next) {
                                return new ForwardingClientCall.SimpleForwardingClientCall<>(
                                        next.newCall(method, options)) {
                                    @Override
                                    public void halfClose() {
                                        if (method.getFullMethodName().endsWith("/Import")) {
                                            resumed.acquireUninterruptibly();
                                        }
                                        super.halfClose();
                                    }
                                };
                            }
                        });
        long task = beginLastFolder(first);
        eventually(resumed::hasQueuedThreads);
        TaskNode second = node("second");
        takeOver(second);
        assertEquals(TaskState.DONE, second.finish(task).state());

        resumed.release();
        awaitEndOnFirstNode();
        stop(first);
        assertEquals(1, messages(second));
    }

    /** The first node wakes up when the second has compared the mailbox, but added nothing. */
    @Test
    void aCommitThatWasDecidedBeforeATakeoverLoses() throws IOException {
        var resumed = new Semaphore(0);
        var ended = new CompletableFuture<Boolean>();
        TaskNode first = node("first");
        first.service
                .hooks()
                .onCommit((_, entries) -> {
                    if (entries.stream()
                            .noneMatch(it -> it.change() instanceof Change.MessagesAppended)) {
                        return (_, _) -> {};
                    }
                    resumed.acquireUninterruptibly();
                    return (_, isAppended) -> ended.complete(isAppended);
                });
        long task = beginLastFolder(first);
        eventually(resumed::hasQueuedThreads);
        var pause = new Pause();
        TaskNode second = node("second", pause);
        takeOver(second);
        eventually(pause.resumed::hasQueuedThreads);

        resumed.release();
        boolean isAppended = ended.join();
        pause.resumed.release();
        assertEquals(TaskState.DONE, second.finish(task).state());
        awaitEndOnFirstNode();
        assertEquals(1, messages(second));
        assertFalse(isAppended);
    }
}
