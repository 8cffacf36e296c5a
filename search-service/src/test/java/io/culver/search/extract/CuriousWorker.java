package io.culver.search.extract;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.culver.search.extract.wire.DocumentHead;
import io.culver.search.extract.wire.DocumentText;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Optional;

/** A worker that does what the document's name says, as in {@code read:/a/file}. */
public final class CuriousWorker {
    static final String DONE = "done";
    static final String REFUSED = "refused";

    private static final String JAVA = System.getProperty("java.home") + "/bin/java";

    private static final int STACK_SIZE = 1 << 16;

    private static final int O_TRUNC = 0x200;
    private static final int SOCK_STREAM = 1;
    private static final int SOCK_DGRAM = 2;
    private static final int F_SETOWN = 8;
    private static final int PTRACE_SEIZE = 0x4206;
    private static final int RLIMIT_CORE = 4;
    private static final int SIGCONT = 18;

    private CuriousWorker() {}

    /** Responds to each document with the outcome of its action. */
    public static void main(String[] arguments) throws Throwable {
        var in = new DataInputStream(System.in);
        var out = new DataOutputStream(new FileOutputStream(FileDescriptor.out));
        new DocumentText("", Optional.empty()).writeTo(out);
        while (true) {
            String[] words = DocumentHead.readFrom(in).name().split(":", 2);
            in.skipNBytes(Integer.BYTES); // the end of an empty document
            new DocumentText(outcome(words[0], words[1]), Optional.empty()).writeTo(out);
        }
    }

    private static String outcome(String action, String target) throws Throwable {
        if (action.equals("environment")) {
            return System.getenv().toString();
        }
        try {
            act(action, target);
            return DONE;
        } catch (IOException | LinkageError _) { // Java's sockets fail as their class is loaded
            return REFUSED;
        }
    }

    private static void act(String action, String target) throws Throwable {
        Path file = Path.of(target);
        switch (action) {
            case "connect" -> SocketChannel.open(loopback(target)).close();
            case "listen" -> new ServerSocket(0, 1, InetAddress.getLoopbackAddress()).close();
            case "datagram" -> {
                try (var channel = DatagramChannel.open()) {
                    channel.send(ByteBuffer.allocate(1), loopback(target));
                }
            }
            case "unix" -> SocketChannel.open(UnixDomainSocketAddress.of(file)).close();
            case "socket" -> call("socket", Integer.parseInt(target), SOCK_DGRAM);
            case "stream socket" -> call("socket", Integer.parseInt(target), SOCK_STREAM);
            case "read" -> Files.newInputStream(file).close();
            case "list" -> {
                try (var files = Files.list(file)) {
                    var _ = files.count();
                }
            }
            case "write" -> Files.writeString(file, "changed");
            case "open for writing" -> call("open", string(target), 1);
            case "mkdir" -> Files.createDirectory(file);
            case "delete" -> Files.delete(file);
            case "move" -> Files.move(file, Path.of("moved"));
            case "link" -> Files.createLink(Path.of("link"), file);
            case "symlink" -> Files.createSymbolicLink(Path.of("symlink"), file);
            case "readlink" -> Files.readSymbolicLink(file);
            case "chmod" ->
                    Files.setPosixFilePermissions(
                            file, PosixFilePermissions.fromString("rwxrwxrwx"));
            case "touch" -> Files.setLastModifiedTime(file, FileTime.fromMillis(0));
            case "truncate" -> call("truncate", string(target), 0);
            case "truncate by opening" -> call("open", string(target), 3 | O_TRUNC);
            case "truncate by reading" -> call("open", string(target), O_TRUNC);
            case "start" -> new ProcessBuilder(JAVA, "-version").start().waitFor();
            case "fork" -> call("clone", address("_exit"), endOfStack(), 0, 0);
            case "become" -> call("execv", string(JAVA), pointerTo(string(JAVA)));
            default -> actOnProcess(action, Integer.parseInt(target));
        }
    }

    private static void actOnProcess(String action, int process) throws Throwable {
        switch (action) {
            case "signal" -> call("kill", process, SIGCONT);
            case "signal a thread" -> call("tgkill", process, process, SIGCONT);
            case "signal by a file" -> call("fcntl", 2, F_SETOWN, process);
            case "limit" -> call("prlimit", process, RLIMIT_CORE, pointerTo(0), 0);
            case "slow down" -> call("setpriority", 0, process, 19);
            case "trace" -> call("ptrace", PTRACE_SEIZE, process, 0, 0);
            default -> throw new IllegalArgumentException(action);
        }
    }

    private static InetSocketAddress loopback(String port) {
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(port));
    }

    private static long string(String text) {
        return Arena.global().allocateFrom(text).address();
    }

    private static long address(String function) {
        return Linker.nativeLinker().defaultLookup().findOrThrow(function).address();
    }

    private static long endOfStack() {
        return Arena.global().allocate(STACK_SIZE, 16).address() + STACK_SIZE;
    }

    /** The address of this value and a zero. */
    private static long pointerTo(long value) {
        return Arena.global().allocateFrom(JAVA_LONG, value, 0).address();
    }

    /** Calls the C library. On both processors, a function ignores further arguments. */
    @SuppressWarnings("restricted") // Java only warns
    private static void call(String function, long... arguments) throws Throwable {
        Linker linker = Linker.nativeLinker();
        var type = FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG, JAVA_LONG);
        long[] all = Arrays.copyOf(arguments, 4);
        var handle = linker.downcallHandle(linker.defaultLookup().findOrThrow(function), type);
        if ((int) handle.invokeExact(all[0], all[1], all[2], all[3]) == -1) {
            throw new IOException(function);
        }
    }
}
