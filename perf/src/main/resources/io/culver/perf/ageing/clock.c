/* Adds the seconds in the file STATE to the wall clock of each process that loads this library. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

static const volatile int64_t *seconds;
static int (*system_clock)(clockid_t, struct timespec *);

__attribute__((constructor)) static void load(void) {
    int state = open(STATE, O_RDONLY);
    void *mapped = mmap(nullptr, sizeof *seconds, PROT_READ, MAP_SHARED, state, 0);
    if (mapped == MAP_FAILED) {
        abort();
    }
    close(state);
    seconds = mapped;
    *(void **) &system_clock = dlsym(RTLD_NEXT, "clock_gettime");
}

int clock_gettime(clockid_t clock, struct timespec *time) {
    if (system_clock == nullptr) {
        load(); /* the constructor of another library has come first */
    }
    int status = system_clock(clock, time);
    time->tv_sec += clock == CLOCK_REALTIME ? *seconds : 0;
    return status;
}

int gettimeofday(struct timeval *time, void *zone) {
    struct timespec wall;
    int status = clock_gettime(CLOCK_REALTIME, &wall);
    (void) zone;
    TIMESPEC_TO_TIMEVAL(time, &wall);
    return status;
}
