/* What the parts of the preloaded clock share. fixed_clock.c shifts the time that a program reads,
 * and skipping_clock.c lets a script skip ahead. */
#pragma once

#include <dlfcn.h>
#include <stdint.h>
#include <time.h>

/* Defines the replacement of a function, which calls the replaced one as NEXT(name). */
#define REPLACE(type, name, ...)                                                                   \
    type shifted_##name(__VA_ARGS__) __asm__(#name);                                               \
    type shifted_##name(__VA_ARGS__)
#define NEXT(name)                                                                                 \
    ({                                                                                             \
        static void *_Atomic next;                                                                 \
        if (next == NULL) next = dlsym(RTLD_NEXT, #name);                                          \
        (typeof(&(name)))next;                                                                     \
    })

constexpr int64_t NS_PER_S = 1'000'000'000;

static inline struct timespec timespec_plus(struct timespec t, int64_t ns)
{
    const int64_t fraction = t.tv_nsec + ns % NS_PER_S + NS_PER_S;
    return (struct timespec){t.tv_sec + ns / NS_PER_S + fraction / NS_PER_S - 1,
                             fraction % NS_PER_S};
}

#pragma GCC visibility push(hidden)

/* Joins the script's clock, which is the file `path`. */
void skipping_clock_open(const char *path);

/* How far this process sees `clock` ahead because of the skips so far. */
int64_t skipped_ns(clockid_t clock);

/* How much had been skipped at the machine's time `real`. */
int64_t skipped_ns_at(struct timespec real);

/* Converts a deadline on the wall clock, which the script has shifted, to the machine's time. */
struct timespec real_wall_time(struct timespec shifted);

#pragma GCC visibility pop
