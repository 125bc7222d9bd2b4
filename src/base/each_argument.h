/* EACH_ARGUMENT(f, a, b) expands to `f(a), f(b),`. It takes from 0 to 32 arguments. */
#pragma once

#define EACH_ARGUMENT(f, ...) __VA_OPT__(RESCAN_32(EACH_FIRST(f, __VA_ARGS__)))

/* A macro cannot call itself. Each step therefore leaves the next call unfinished, and each further
 * scan of the text finishes one. */
#define EACH_FIRST(f, first, ...) f(first), __VA_OPT__(EACH_NEXT EACH_CALL(f, __VA_ARGS__))
#define EACH_NEXT()               EACH_FIRST
#define EACH_CALL                 ()
#define RESCAN_32(...)            RESCAN_16(RESCAN_16(__VA_ARGS__))
#define RESCAN_16(...)            RESCAN_4(RESCAN_4(RESCAN_4(__VA_ARGS__)))
#define RESCAN_4(...)             RESCAN(RESCAN(RESCAN(RESCAN(__VA_ARGS__))))
#define RESCAN(...)               __VA_ARGS__
