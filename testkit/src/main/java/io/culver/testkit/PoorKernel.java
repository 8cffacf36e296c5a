package io.culver.testkit;

import java.util.List;

/** Runs a program under a seccomp filter that takes one feature from Linux. Needs Python. */
public enum PoorKernel {
    /** As before Linux 5.13: ENOSYS. */
    WITHOUT_LANDLOCK(Call.LANDLOCK, 0x0005_0000 | 38),
    /** As if it was not enabled at boot: EOPNOTSUPP. */
    LANDLOCK_DISABLED(Call.LANDLOCK, 0x0005_0000 | 95),
    /** As under systemd's filter with {@code SystemCallErrorNumber=EPERM}. */
    LANDLOCK_FORBIDDEN(Call.LANDLOCK, 0x0005_0000 | 1),
    /** As under systemd's filter without that setting. */
    LANDLOCK_KILLS(Call.LANDLOCK, 0x8000_0000),
    /** ENOMEM, which passes. */
    OUT_OF_MEMORY(Call.LANDLOCK, 0x0005_0000 | 12),
    /** EINVAL. */
    WITHOUT_SECCOMP(Call.PRCTL, 0x0005_0000 | 22);

    private static final String SCRIPT =
            """
            import ctypes, os, struct, sys
            number, result = int(sys.argv[1]), int(sys.argv[2])
            rules = [(0x20, 0, 0, 0), (0x15, 0, 1, number), (6, 0, 0, result), (6, 0, 0, 0x7FFF0000)]
            code = ctypes.create_string_buffer(b''.join(struct.pack('HBBI', *it) for it in rules))
            prctl = ctypes.CDLL(None).prctl
            prctl.argtypes = [ctypes.c_int, ctypes.c_ulong, ctypes.c_char_p, ctypes.c_ulong, ctypes.c_ulong]
            assert prctl(38, 1, None, 0, 0) == 0
            assert prctl(22, 2, struct.pack('HP', len(rules), ctypes.addressof(code)), 0, 0) == 0
            os.execvp(sys.argv[3], sys.argv[3:])
            """;

    private final int call;
    private final int result;

    private static final class Call {
        static final int LANDLOCK = 444;
        static final int PRCTL = "amd64".equals(System.getProperty("os.arch")) ? 157 : 167;
    }

    PoorKernel(int call, int result) {
        this.call = call;
        this.result = result;
    }

    /** The words to put before the program's command. */
    public List<String> wrapper() {
        return List.of(
                "python3", "-c", SCRIPT, Integer.toString(call), Integer.toUnsignedString(result));
    }
}
