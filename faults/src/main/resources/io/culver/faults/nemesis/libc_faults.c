/*
 * Loaded into a process before the C library (LD_PRELOAD). Delays the functions that write to disk and moves the wall
 * clock, by amounts that it reads from a memory-mapped file, which the storm changes while the process runs. Also binds
 * the process's connections on loopback to an address of its own, so that the firewall can recognize its packets.
 */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

struct settings {
    volatile int64_t sync_delay_millis;
    volatile int64_t clock_offset_millis;
};

static struct settings *settings;
static struct in_addr source; /* 0.0.0.0: the kernel chooses */
static int (*real_clock_gettime)(clockid_t, struct timespec *);

__attribute__((constructor)) static void begin(void) {
    real_clock_gettime = (int (*)(clockid_t, struct timespec *)) dlsym(RTLD_NEXT, "clock_gettime");
    const char *address = getenv("CULVER_STORM_SOURCE");
    if (address != nullptr) {
        inet_pton(AF_INET, address, &source);
    }
    const char *path = getenv("CULVER_FAULT_SETTINGS");
    int file = path == nullptr ? -1 : open(path, O_RDONLY | O_CLOEXEC);
    if (file >= 0) {
        void *mapped = mmap(nullptr, sizeof(struct settings), PROT_READ, MAP_SHARED, file, 0);
        settings = mapped == MAP_FAILED ? nullptr : mapped;
        close(file);
    }
}

static void delay(void) {
    int64_t millis = settings == nullptr ? 0 : settings->sync_delay_millis;
    if (millis > 0) {
        usleep(millis * 1000);
    }
}

int fsync(int file) {
    delay();
    return syscall(SYS_fsync, file);
}

int fdatasync(int file) {
    delay();
    return syscall(SYS_fdatasync, file);
}

int msync(void *from, size_t length, int flags) {
    delay();
    return syscall(SYS_msync, from, length, flags);
}

int clock_gettime(clockid_t clock, struct timespec *now) {
    int failed = real_clock_gettime == nullptr ? syscall(SYS_clock_gettime, clock, now) : real_clock_gettime(clock, now);
    if (!failed && clock == CLOCK_REALTIME && settings != nullptr) {
        int64_t offset = settings->clock_offset_millis;
        now->tv_sec += offset / 1000;
        now->tv_nsec += offset % 1000 * 1000000;
        if (now->tv_nsec >= 1000000000) {
            now->tv_nsec -= 1000000000;
            now->tv_sec++;
        } else if (now->tv_nsec < 0) {
            now->tv_nsec += 1000000000;
            now->tv_sec--;
        }
    }
    return failed;
}

int gettimeofday(struct timeval *restrict now, void *restrict zone) {
    struct timespec precise;
    (void) zone;
    int failed = clock_gettime(CLOCK_REALTIME, &precise);
    now->tv_sec = precise.tv_sec;
    now->tv_usec = precise.tv_nsec / 1000;
    return failed;
}

time_t time(time_t *result) {
    struct timespec precise;
    clock_gettime(CLOCK_REALTIME, &precise);
    if (result != nullptr) {
        *result = precise.tv_sec;
    }
    return precise.tv_sec;
}

/* Errors are ignored: the kernel then chooses the connection's source address. */
static void bind_to_source(int socket, const struct sockaddr *to) {
    static const unsigned char mapped_loopback[] = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff, 127};
    if (source.s_addr == 0) {
        return;
    }
    if (to->sa_family == AF_INET6) {
        const struct sockaddr_in6 *there = (const struct sockaddr_in6 *) to;
        if (memcmp(&there->sin6_addr, mapped_loopback, sizeof mapped_loopback) == 0) {
            struct sockaddr_in6 here = {.sin6_family = AF_INET6};
            memcpy(&here.sin6_addr, mapped_loopback, sizeof mapped_loopback);
            memcpy(here.sin6_addr.s6_addr + 12, &source, sizeof source);
            bind(socket, (struct sockaddr *) &here, sizeof here);
        }
    } else if (to->sa_family == AF_INET) {
        const struct sockaddr_in *there = (const struct sockaddr_in *) to;
        if (ntohl(there->sin_addr.s_addr) >> 24 == 127) {
            struct sockaddr_in here = {.sin_family = AF_INET, .sin_addr = source};
            bind(socket, (struct sockaddr *) &here, sizeof here);
        }
    }
}

int connect(int socket, const struct sockaddr *to, socklen_t length) {
    bind_to_source(socket, to);
    return syscall(SYS_connect, socket, to, length);
}
