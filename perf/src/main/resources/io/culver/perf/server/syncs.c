/* Loaded before the C library (LD_PRELOAD). Counts and delays syncs; all processes of a server share the file STATE. */
#define _GNU_SOURCE
#include <fcntl.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

static struct {
    _Atomic int64_t count;
    _Atomic int64_t delay_nanos;
} *state;

__attribute__((constructor)) static void begin(void) {
    int file = open(STATE, O_RDWR | O_CLOEXEC);
    state = mmap(nullptr, sizeof *state, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (state == MAP_FAILED) {
        abort(); /* a process that is not counted would falsify the results */
    }
    close(file);
}

static int sync_by(long call, int file) {
    int64_t nanos = state->delay_nanos;
    struct timespec delay = {nanos / 1000000000, nanos % 1000000000};
    state->count++;
    while (nanos > 0 && nanosleep(&delay, &delay) != 0) {
    }
    return (int) syscall(call, file);
}

int fsync(int file) {
    return sync_by(SYS_fsync, file);
}

int fdatasync(int file) {
    return sync_by(SYS_fdatasync, file);
}
