package io.culver.search.extract.sandbox;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The system calls that a worker may make: see seccomp(2). All others fail with ENOSYS, as on an
 * old kernel, so that the C library falls back from new calls to those that are listed.
 */
final class SystemCallFilter {
    private static final int PR_SET_SECCOMP = 22;
    private static final int SECCOMP_MODE_FILTER = 2;

    // Instructions of classic BPF, and their results
    private static final int INSTRUCTION_SIZE = 8;
    private static final int INSTRUCTIONS_MAX = 4096;
    private static final int LOAD = 0x20;
    private static final int AND = 0x54;
    private static final int JUMP_IF_EQUAL = 0x15;
    private static final int RETURN = 0x06;
    private static final int ALLOW = 0x7FFF_0000;
    private static final int FAIL_WITH_ENOSYS = 0x0005_0000 | 38;
    private static final int KILL_PROCESS = 0x8000_0000;

    // Offsets in struct seccomp_data
    private static final int NUMBER = 0;
    private static final int ARCHITECTURE = 4;
    private static final int ARGUMENTS = 16;

    private static final int ALL_BITS = -1;
    private static final int CLONE_THREAD = 0x1_0000;
    private static final int FIONREAD = 0x541B;
    private static final int O_ACCMODE = 3;
    private static final int O_TRUNC = 0x200;

    /** Before Linux 6.2, Landlock lets a file be truncated if it is not opened for writing. */
    private static final List<Integer> OPEN_MODES = List.of(0, 1, 2, 1 | O_TRUNC, 2 | O_TRUNC);

    /** F_DUPFD to F_SETFL, and F_DUPFD_CLOEXEC. Others send signals, or lock the server's jars. */
    private static final List<Integer> FILE_CONTROLS = List.of(0, 1, 2, 3, 4, 1030);

    /** Setting and getting the name of a thread, and the length of arm64's vectors. */
    private static final List<Integer> PROCESS_CONTROLS = List.of(15, 16, 50, 51);

    private final Kernel kernel;
    private final ByteBuffer program = Kernel.structure(INSTRUCTIONS_MAX * INSTRUCTION_SIZE);

    /** That some bits of a 32-bit word of the call have a value. */
    private record Condition(int offset, int mask, int value) {
        /** The kernel ignores the upper half of the arguments for which this is used. */
        static Condition ofArgument(int index, int mask, int value) {
            return new Condition(ARGUMENTS + index * Long.BYTES, mask, value);
        }

        static Condition ofArgument(int index, int value) {
            return ofArgument(index, ALL_BITS, value);
        }
    }

    SystemCallFilter(Kernel kernel, ExecKey key) throws Kernel.Failure {
        this.kernel = kernel;
        // On amd64, a process can also make the calls of i386, whose numbers mean other things.
        add(LOAD, 0, 0, ARCHITECTURE);
        add(JUMP_IF_EQUAL, 1, 0, kernel.processor().auditCode());
        add(RETURN, 0, 0, KILL_PROCESS);

        for (SystemCall call : SystemCall.harmless()) {
            allow(call);
        }
        allowFiles();
        allowOwnProcess((int) kernel.call(SystemCall.GETPID));
        allow(
                SystemCall.EXECVE,
                Condition.ofArgument(3, (int) key.first()),
                upperHalf(3, key.first()),
                Condition.ofArgument(4, (int) key.second()),
                upperHalf(4, key.second()));
        add(RETURN, 0, 0, FAIL_WITH_ENOSYS);
    }

    private static Condition upperHalf(int index, long value) {
        int offset = ARGUMENTS + index * Long.BYTES + Integer.BYTES;
        return new Condition(offset, ALL_BITS, (int) (value >>> Integer.SIZE));
    }

    private void allowFiles() {
        for (int mode : OPEN_MODES) {
            allow(SystemCall.OPEN, Condition.ofArgument(1, O_ACCMODE | O_TRUNC, mode));
            allow(SystemCall.OPENAT, Condition.ofArgument(2, O_ACCMODE | O_TRUNC, mode));
        }
        for (int command : FILE_CONTROLS) {
            allow(SystemCall.FCNTL, Condition.ofArgument(1, command));
        }
        allow(SystemCall.IOCTL, Condition.ofArgument(1, FIONREAD));
    }

    private void allowOwnProcess(int id) {
        allow(SystemCall.CLONE, Condition.ofArgument(0, CLONE_THREAD, CLONE_THREAD));
        allow(SystemCall.TGKILL, Condition.ofArgument(0, id));
        allow(SystemCall.PRLIMIT64, Condition.ofArgument(0, 0)); // 0 is the caller
        for (int option : PROCESS_CONTROLS) {
            allow(SystemCall.PRCTL, Condition.ofArgument(0, option));
        }
    }

    /** Allows the call if all conditions hold. Otherwise the program continues at the next rule. */
    private void allow(SystemCall call, Condition... ofArguments) {
        int number = call.number(kernel.processor());
        if (number < 0) {
            return;
        }
        List<Condition> conditions = new ArrayList<>(List.of(ofArguments));
        conditions.addFirst(new Condition(NUMBER, ALL_BITS, number));
        int remaining = 3 * conditions.size() + 1;
        for (Condition condition : conditions) {
            remaining -= 3;
            add(LOAD, 0, 0, condition.offset);
            add(AND, 0, 0, condition.mask);
            add(JUMP_IF_EQUAL, 0, remaining, condition.value);
        }
        add(RETURN, 0, 0, ALLOW);
    }

    /** Appends a {@code struct sock_filter}. */
    private void add(int code, int skippedIfTrue, int skippedIfFalse, int operand) {
        program.putShort((short) code)
                .put((byte) skippedIfTrue)
                .put((byte) skippedIfFalse)
                .putInt(operand);
    }

    /** Applies the filter to this thread, and to what it becomes. */
    void enforce() throws Kernel.Failure {
        ByteBuffer lengthAndStart =
                Kernel.structure(2 * Long.BYTES)
                        .putShort(0, (short) (program.position() / INSTRUCTION_SIZE))
                        .putLong(Long.BYTES, Kernel.address(program));
        // By prctl, as systemd's usual filter forbids the call seccomp.
        kernel.call(
                SystemCall.PRCTL,
                PR_SET_SECCOMP,
                SECCOMP_MODE_FILTER,
                Kernel.address(lengthAndStart));
    }
}
