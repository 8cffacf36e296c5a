package io.culver.search.extract.sandbox;

import java.util.EnumSet;
import java.util.Set;

/**
 * The system calls of Linux that the sandbox uses or allows. The numbers are those of {@code
 * asm/unistd_64.h} for amd64, and of {@code asm-generic/unistd.h} for arm64, which lacks some.
 */
enum SystemCall {
    // Files that are open
    READ(0, 63),
    READV(19, 65),
    PREAD64(17, 67),
    WRITE(1, 64),
    WRITEV(20, 66),
    PWRITE64(18, 68),
    LSEEK(8, 62),
    CLOSE(3, 57),
    FSTAT(5, 80),
    FSTATFS(138, 44),
    GETDENTS64(217, 61),
    FTRUNCATE(77, 46),
    FSYNC(74, 82),
    FDATASYNC(75, 83),
    FADVISE64(221, 223),
    SENDFILE(40, 71),
    COPY_FILE_RANGE(326, 285),
    DUP(32, 23),
    DUP2(33, -1),
    DUP3(292, 24),
    PIPE(22, -1),
    PIPE2(293, 59),
    POLL(7, -1),
    PPOLL(271, 73),

    // Changes of paths, which Landlock decides
    MKDIR(83, -1),
    MKDIRAT(258, 34),
    RMDIR(84, -1),
    UNLINK(87, -1),
    UNLINKAT(263, 35),
    RENAME(82, -1),
    RENAMEAT(264, 38),
    RENAMEAT2(316, 276),

    // Facts about paths, which the loader and the JVM need
    STAT(4, -1),
    LSTAT(6, -1),
    NEWFSTATAT(262, 79),
    STATX(332, 291),
    STATFS(137, 43),
    ACCESS(21, -1),
    FACCESSAT(269, 48),
    FACCESSAT2(439, 439),
    READLINK(89, -1),
    READLINKAT(267, 78),
    GETCWD(79, 17),

    // Memory
    BRK(12, 214),
    MMAP(9, 222),
    MREMAP(25, 216),
    MUNMAP(11, 215),
    MPROTECT(10, 226),
    MADVISE(28, 233),
    MINCORE(27, 232),
    MSYNC(26, 227),
    MEMBARRIER(324, 283),

    // Own threads and signal handlers
    FUTEX(202, 98),
    SET_ROBUST_LIST(273, 99),
    SET_TID_ADDRESS(218, 96),
    RSEQ(334, 293),
    ARCH_PRCTL(158, -1),
    SCHED_YIELD(24, 124),
    RT_SIGACTION(13, 134),
    RT_SIGPROCMASK(14, 135),
    RT_SIGRETURN(15, 139),
    SIGALTSTACK(131, 132),
    RESTART_SYSCALL(219, 128),
    EXIT(60, 93),
    EXIT_GROUP(231, 94),

    // Time
    CLOCK_GETTIME(228, 113),
    CLOCK_GETRES(229, 114),
    CLOCK_NANOSLEEP(230, 115),
    NANOSLEEP(35, 101),
    GETTIMEOFDAY(96, 169),
    TIME(201, -1),
    TIMES(100, 153),

    // Facts about the process and the machine
    GETPID(39, 172),
    GETTID(186, 178),
    GETPPID(110, 173),
    GETUID(102, 174),
    GETEUID(107, 175),
    GETGID(104, 176),
    GETEGID(108, 177),
    GETRLIMIT(97, 163),
    GETRUSAGE(98, 165),
    GETCPU(309, 168),
    SCHED_GETAFFINITY(204, 123),
    SYSINFO(99, 179),
    UNAME(63, 160),
    GETRANDOM(318, 278),

    // Allowed only with certain arguments
    OPEN(2, -1),
    OPENAT(257, 56),
    FCNTL(72, 25),
    IOCTL(16, 29),
    CLONE(56, 220),
    TGKILL(234, 131),
    PRLIMIT64(302, 261),
    PRCTL(157, 167),
    EXECVE(59, 221),

    // Only for building the sandbox
    LANDLOCK_CREATE_RULESET(444, 444),
    LANDLOCK_ADD_RULE(445, 445),
    LANDLOCK_RESTRICT_SELF(446, 446);

    private final int amd64;
    private final int arm64;

    SystemCall(int amd64, int arm64) {
        this.amd64 = amd64;
        this.arm64 = arm64;
    }

    /** Those that a worker may use with any arguments. */
    static Set<SystemCall> harmless() {
        return EnumSet.range(READ, GETRANDOM);
    }

    /** Negative if the processor lacks the call. */
    int number(Processor processor) {
        return switch (processor) {
            case AMD64 -> amd64;
            case ARM64 -> arm64;
        };
    }
}
