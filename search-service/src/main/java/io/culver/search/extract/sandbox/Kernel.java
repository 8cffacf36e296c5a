package io.culver.search.extract.sandbox;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Makes system calls on one thread, by syscall(2). Memory is never freed, because the process ends
 * or is replaced at once.
 */
final class Kernel {
    private static final int ARGUMENTS_MAX = 6;

    private final Processor processor;
    private final MethodHandle syscall;
    private final MemorySegment errno = Arena.global().allocate(Linker.Option.captureStateLayout());

    /** A call that has failed. */
    static final class Failure extends IOException {
        private static final long serialVersionUID = 1;

        /** EPERM, EACCES, EINVAL, ENOSYS and EOPNOTSUPP. */
        private static final Set<Integer> REFUSALS = Set.of(1, 13, 22, 38, 95);

        private final boolean isRefusal;

        Failure(SystemCall call, int errno) {
            super(call + " has failed with errno " + errno);
            this.isRefusal = REFUSALS.contains(errno);
        }

        /** Whether the kernel lacks the call or a filter forbids it, so that no retry can help. */
        boolean isRefusal() {
            return isRefusal;
        }
    }

    @SuppressWarnings("restricted") // WorkerCommand allows native code
    Kernel(Processor processor) {
        this.processor = processor;
        var parameters = new MemoryLayout[1 + ARGUMENTS_MAX];
        Arrays.fill(parameters, JAVA_LONG);
        Linker linker = Linker.nativeLinker();
        this.syscall =
                linker.downcallHandle(
                        linker.defaultLookup().findOrThrow("syscall"),
                        FunctionDescriptor.of(JAVA_LONG, parameters),
                        Linker.Option.firstVariadicArg(1),
                        Linker.Option.captureCallState("errno"));
    }

    Processor processor() {
        return processor;
    }

    /** Arguments that are left out are 0. */
    @CanIgnoreReturnValue
    long call(SystemCall call, long... arguments) throws Failure {
        long number = call.number(processor);
        long[] all = Arrays.copyOf(arguments, ARGUMENTS_MAX);
        long result;
        try {
            result =
                    (long)
                            syscall.invokeExact(
                                    errno, number, all[0], all[1], all[2], all[3], all[4], all[5]);
        } catch (Throwable failure) { // declared by MethodHandle; the function throws nothing
            throw new IllegalStateException(failure);
        }
        if (result == -1) {
            throw new Failure(call, errno.get(JAVA_INT, 0));
        }
        return result;
    }

    /** Zeroed memory for a structure of C. */
    static ByteBuffer structure(int size) {
        return Arena.global()
                .allocate(size, Long.BYTES)
                .asByteBuffer()
                .order(ByteOrder.nativeOrder());
    }

    /** Where a {@link #structure} begins. */
    static long address(ByteBuffer structure) {
        return MemorySegment.ofBuffer(structure.duplicate().clear()).address();
    }

    static long string(String text) {
        return address(nullTerminated(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static ByteBuffer nullTerminated(byte[] octets) {
        return structure(octets.length + 1).put(octets);
    }

    /** An array of strings that ends with a null pointer. */
    static long strings(List<String> texts) {
        ByteBuffer pointers = structure((texts.size() + 1) * Long.BYTES);
        for (String text : texts) {
            pointers.putLong(string(text));
        }
        return address(pointers);
    }
}
