/*
 * Loaded into a process before the C library (LD_PRELOAD). Lets one kind of call fail for some files, by a rule that it
 * reads from a memory-mapped file, which the test changes while the process runs.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <limits.h>
#include <stdarg.h>
#include <stdatomic.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

enum call { CREATE, WRITE, SYNC };

enum { THREAD_NAME = 16, HANDLES = 1 << 16 };

struct rule {
    atomic_int left; /* how often the call is still to fail */
    atomic_int hits;
    atomic_int call;
    atomic_int error;
    char pattern[1024]; /* for the thread's name, a space, and the path */
};

static struct rule *rule;

/* The size of each open file at its last sync; -1 unless this process has begun it empty. */
static off_t synced[HANDLES];

[[gnu::constructor]] static void begin(void) {
    memset(synced, -1, sizeof synced);
    const char *path = getenv("WRITE_ERRORS_RULE");
    int file = path == nullptr ? -1 : syscall(SYS_openat, AT_FDCWD, path, O_RDWR | O_CLOEXEC);
    if (file >= 0) {
        void *mapped = mmap(nullptr, sizeof *rule, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
        rule = mapped == MAP_FAILED ? nullptr : mapped;
        close(file);
    }
}

static bool is_armed(enum call call) {
    return rule != nullptr && rule->left > 0 && rule->call == (int) call;
}

/* The error with which the call must fail, or 0. */
static int error_of_path(const char *path) {
    char thread[THREAD_NAME] = "";
    char subject[THREAD_NAME + PATH_MAX];
    prctl(PR_GET_NAME, thread);
    snprintf(subject, sizeof subject, "%s %s", thread, path);
    if (fnmatch(rule->pattern, subject, 0) != 0 || rule->left-- <= 0) {
        return 0;
    }
    rule->hits++;
    return rule->error;
}

static int error_of_file(enum call call, int file) {
    if (!is_armed(call)) {
        return 0;
    }
    char link[32];
    char path[PATH_MAX] = "";
    snprintf(link, sizeof link, "/proc/self/fd/%d", file);
    return readlink(link, path, sizeof path - 1) < 0 ? 0 : error_of_path(path);
}

static int fail(int error) {
    errno = error;
    return -1;
}

static int open_in(int directory, const char *path, int flags, va_list rest) {
    mode_t mode = (flags & O_CREAT) != 0 || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(rest, mode_t) : 0;
    int error = (flags & O_CREAT) != 0 && is_armed(CREATE) ? error_of_path(path) : 0;
    if (error != 0) {
        return fail(error);
    }
    int file = syscall(SYS_openat, directory, path, flags, mode);
    if (file >= 0 && file < HANDLES) {
        synced[file] = (flags & (O_TRUNC | O_EXCL)) != 0 ? 0 : -1;
    }
    return file;
}

int open(const char *path, int flags, ...) {
    va_list rest;
    va_start(rest, flags);
    int file = open_in(AT_FDCWD, path, flags, rest);
    va_end(rest);
    return file;
}

int openat(int directory, const char *path, int flags, ...) {
    va_list rest;
    va_start(rest, flags);
    int file = open_in(directory, path, flags, rest);
    va_end(rest);
    return file;
}

[[gnu::alias("open")]] int open64(const char *path, int flags, ...);
[[gnu::alias("openat")]] int openat64(int directory, const char *path, int flags, ...);

/* A write that fails leaves half of its octets, as two calls on a disk that fills do. */
ssize_t write(int file, const void *octets, size_t count) {
    int error = error_of_file(WRITE, file);
    ssize_t written = syscall(SYS_write, file, octets, error == 0 ? count : count / 2);
    return error == 0 ? written : fail(error);
}

ssize_t pwrite(int file, const void *octets, size_t count, off_t at) {
    int error = error_of_file(WRITE, file);
    ssize_t written = syscall(SYS_pwrite64, file, octets, error == 0 ? count : count / 2, at);
    return error == 0 ? written : fail(error);
}

[[gnu::alias("pwrite")]] ssize_t pwrite64(int file, const void *octets, size_t count, off64_t at);

/*
 * After EDQUOT, all since the last sync is gone, as on NFS. After other errors it stays readable, as on ext4. Either
 * way, the next sync succeeds.
 */
static int sync_by(long number, int file) {
    int error = error_of_file(SYNC, file);
    bool is_known = file >= 0 && file < HANDLES && synced[file] >= 0;
    if (error != 0) {
        if (error == EDQUOT && is_known) {
            syscall(SYS_ftruncate, file, synced[file]);
        }
        return fail(error);
    }
    struct stat status;
    if (is_known && fstat(file, &status) == 0) {
        synced[file] = status.st_size;
    }
    return syscall(number, file);
}

int fsync(int file) {
    return sync_by(SYS_fsync, file);
}

int fdatasync(int file) {
    return sync_by(SYS_fdatasync, file);
}
