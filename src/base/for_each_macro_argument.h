/* EACH_ARGUMENT(f, a, b) expands to `f(a), f(b),`. It takes from 0 to 32 arguments. */
#pragma once

#define EACH_ARGUMENT(f, ...) __VA_OPT__(RESCAN_32(EACH_FIRST(f, __VA_ARGS__)))

/* The preprocessor does not expand macros recursively. Each step therefore defers the call for the
 * next argument, and each rescan by RESCAN_32 expands one deferred call. */
#define EACH_FIRST(f, first, ...) f(first), __VA_OPT__(EACH_NEXT EACH_CALL(f, __VA_ARGS__))
#define EACH_NEXT()               EACH_FIRST
#define EACH_CALL                 ()
#define RESCAN_32(...)            RESCAN_16(RESCAN_16(__VA_ARGS__))
#define RESCAN_16(...)            RESCAN_4(RESCAN_4(RESCAN_4(__VA_ARGS__)))
#define RESCAN_4(...)             RESCAN(RESCAN(RESCAN(RESCAN(__VA_ARGS__))))
#define RESCAN(...)               __VA_ARGS__
