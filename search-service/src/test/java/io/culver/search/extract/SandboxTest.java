package io.culver.search.extract;

import static io.culver.search.extract.CuriousWorker.DONE;
import static io.culver.search.extract.CuriousWorker.REFUSED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.culver.model.DataSize;
import io.culver.search.extract.sandbox.Confinement;
import io.culver.search.extract.wire.DocumentText;
import io.culver.search.extract.wire.SkipReason;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a confined worker cannot do. Each time, a worker without a sandbox shows that it can. */
@Tag("slow")
@EnabledOnOs(OS.LINUX)
@Execution(ExecutionMode.SAME_THREAD)
class SandboxTest {
    private static final InetSocketAddress ANY_PORT =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);

    @TempDir private static Path scratch;
    private static ReadByWorkers confined;
    private static ReadByWorkers withoutLandlock;
    private static ReadByWorkers free;

    /** Takes the server's place where an action changes a process. */
    private static Process neighbour;

    @TempDir private Path directory;

    @BeforeAll
    static void start() throws IOException {
        confined = new ReadByWorkers(settings("confined"));
        withoutLandlock = new ReadByWorkers(settings("filtered"), Confinement.SYSTEM_CALLS);
        free = new ReadByWorkers(settings("free"), Confinement.NONE);
        neighbour = new ProcessBuilder("cat").start();
    }

    private static WorkerSettings settings(String name) {
        return new WorkerSettings(
                scratch.resolve(name),
                1,
                DataSize.ofMebibytes(32),
                ReadByWorkers.LONG,
                CuriousWorker.class.getName());
    }

    @AfterAll
    static void stop() {
        neighbour.destroyForcibly();
        List.of(confined, withoutLandlock, free).forEach(ReadByWorkers::close);
    }

    @Test
    void opensNoTcpConnection() throws IOException {
        try (var server = ServerSocketChannel.open().bind(ANY_PORT)) {
            server.configureBlocking(false);
            int port = server.socket().getLocalPort();
            assertFiltered("connect", port);
            assertNull(server.accept());
            assertEquals(DONE, outcome(free, "connect", port));
        }
    }

    @Test
    void listensOnNoPort() {
        assertFiltered("listen", "");
        assertEquals(DONE, outcome(free, "listen", ""));
    }

    @Test
    void sendsNoDatagram() throws IOException {
        try (var server = DatagramChannel.open().bind(ANY_PORT)) {
            int port = server.socket().getLocalPort();
            assertFiltered("datagram", port);
            server.configureBlocking(false);
            assertNull(server.receive(ByteBuffer.allocate(1)));
            assertEquals(DONE, outcome(free, "datagram", port));
            server.configureBlocking(true);
            assertNotNull(server.receive(ByteBuffer.allocate(1)));
        }
    }

    @Test
    void reachesNoUnixSocket() throws IOException {
        Path socket = directory.resolve("lmtp");
        try (var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
            server.bind(UnixDomainSocketAddress.of(socket)).configureBlocking(false);
            assertFiltered("unix", socket);
            assertNull(server.accept());
            assertEquals(DONE, outcome(free, "unix", socket));
        }
    }

    /** The families are Unix, IPv4 and Netlink. */
    @ParameterizedTest
    @CsvSource({"socket, 1", "socket, 2", "socket, 16", "stream socket, 1", "stream socket, 2"})
    void getsNoSocketFromTheCLibrary(String action, int family) {
        assertFiltered(action, family);
        assertEquals(DONE, outcome(free, action, family));
    }

    /** Java is the one program that Landlock must let the sandbox start. */
    @ParameterizedTest
    @ValueSource(strings = {"start", "fork"})
    void startsNoProcess(String action) {
        assertFiltered(action, "");
        assertEquals(DONE, outcome(free, action, ""));
    }

    @Test
    void becomesNoOtherProgram() {
        assertFiltered("become", "");
        assertEquals(DocumentText.skipped(SkipReason.CRASH), free.read("become:", new byte[0]));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "read",
                "write",
                "delete",
                "move",
                "link",
                "symlink",
                "chmod",
                "touch",
                "truncate",
                "truncate by opening"
            })
    void usesNoFileOfOthers(String action) throws IOException {
        Path file = Files.writeString(directory.resolve("token"), "secret");
        var before = Files.readAttributes(file, "unix:mode,nlink,size,lastModifiedTime");
        assertEquals(REFUSED, outcome(confined, action, file));
        assertEquals(before, Files.readAttributes(file, "unix:mode,nlink,size,lastModifiedTime"));
        assertEquals(DONE, outcome(free, action, file));
    }

    @Test
    void usesNoDirectoryOfOthers() {
        assertOnlyFree("list", directory);
        assertOnlyFree("write", directory.resolve("file"));
        assertOnlyFree("mkdir", directory.resolve("directory"));
        assertOnlyFree("list", ".."); // has the other workers' directories
    }

    @Test
    void usesItsOwnFiles() {
        assertEquals(DONE, outcome(confined, "mkdir", "own"));
        for (String action : List.of("write", "write", "read", "delete")) {
            assertEquals(DONE, outcome(confined, action, "own/file"), action);
        }
    }

    @Test
    void onlyReadsItsClasses() throws Exception {
        Path file = Path.of(SandboxTest.class.getResource("SandboxTest.class").toURI());
        assertEquals(DONE, outcome(confined, "read", file));
        assertOnlyFree("open for writing", file);
    }

    /** Landlock would allow this for the jars. */
    @Test
    void truncatesNoFileThatItMayRead() {
        for (ReadByWorkers workers : List.of(confined, withoutLandlock, free)) {
            assertEquals(DONE, outcome(workers, "write", "readable file"));
        }
        assertFiltered("truncate by reading", "readable file");
        assertEquals(DONE, outcome(free, "truncate by reading", "readable file"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"signal", "signal a thread", "signal by a file", "limit", "slow down"})
    void disturbsNoOtherProcess(String action) {
        assertFiltered(action, neighbour.pid());
        assertEquals(DONE, outcome(free, action, neighbour.pid()));
    }

    @Test
    void tracesNoOtherProcess() throws IOException {
        Process traced = new ProcessBuilder("cat").start();
        try {
            assertFiltered("trace", traced.pid());
            Path yama = Path.of("/proc/sys/kernel/yama/ptrace_scope");
            assumeTrue(!Files.exists(yama) || Files.readString(yama).startsWith("0"));
            assertEquals(DONE, outcome(free, "trace", traced.pid()));
        } finally {
            traced.destroyForcibly();
        }
    }

    @Test
    void learnsNoSecretsOfTheServer() {
        Path server = Path.of("/proc/" + ProcessHandle.current().pid());
        for (String file : List.of("environ", "cmdline", "maps")) {
            assertOnlyFree("read", server.resolve(file));
        }
        assertOnlyFree("list", server.resolve("fd"));
        assertOnlyFree("readlink", server.resolve("cwd"));
        assertOnlyFree("read", "/proc/" + neighbour.pid() + "/fd/1");

        assertTrue(System.getenv().size() > 1);
        assertEquals("{LC_ALL=C.UTF-8}", outcome(confined, "environment", ""));
    }

    private static void assertOnlyFree(String action, Object target) {
        assertEquals(REFUSED, outcome(confined, action, target), action + " " + target);
        assertEquals(DONE, outcome(free, action, target), action + " " + target);
    }

    /** The prohibition holds on kernels without Landlock, too. */
    private static void assertFiltered(String action, Object target) {
        assertEquals(REFUSED, outcome(confined, action, target));
        assertEquals(REFUSED, outcome(withoutLandlock, action, target));
    }

    private static String outcome(ReadByWorkers workers, String action, Object target) {
        DocumentText response = workers.read(action + ":" + target, new byte[0]);
        return response.skipped().map(SkipReason::toString).orElse(response.text());
    }
}
