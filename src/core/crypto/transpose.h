/* n vectors of n words each, as rows: TURN_ROWS_n makes columns of them. For the code in lanes. */
#pragma once

/* clang-format off */
/* Only without loops do the rows stay in registers. */
#if defined(__clang__)
#define UNROLL _Pragma("unroll")
#else
#define UNROLL _Pragma("GCC unroll 32")
#endif
/* Rows i and i + d exchange squares of d words: of an even square the first row keeps it and gets
 * the other's, of an odd one the second. Once for d = 1, 2, 4 … and rows have become columns. */
#define TURN_UPPER(n, d, k) (((k) & (d)) == 0 ? (k) : (n) + (k) - (d))
#define TURN_LOWER(n, d, k) (((k) & (d)) == 0 ? (k) + (d) : (n) + (k))
#define TURN_EIGHT(F, n, d, k) F(n, d, k), F(n, d, (k) + 1), F(n, d, (k) + 2), F(n, d, (k) + 3), \
    F(n, d, (k) + 4), F(n, d, (k) + 5), F(n, d, (k) + 6), F(n, d, (k) + 7)
#define TURN_PICK_4(F, d, a, b) \
    __builtin_shufflevector(a, b, F(4, d, 0), F(4, d, 1), F(4, d, 2), F(4, d, 3))
#define TURN_PICK_8(F, d, a, b) __builtin_shufflevector(a, b, TURN_EIGHT(F, 8, d, 0))
#define TURN_PICK_16(F, d, a, b) \
    __builtin_shufflevector(a, b, TURN_EIGHT(F, 16, d, 0), TURN_EIGHT(F, 16, d, 8))
#define TURN_EXCHANGE(PICK, rows, n, d) \
    UNROLL for (unsigned at = 0; at < (n); at++) \
        if ((at & (d)) == 0) { \
            const __typeof__((rows)[0]) even = (rows)[at], odd = (rows)[at + (d)]; \
            (rows)[at] = PICK(TURN_UPPER, d, even, odd); \
            (rows)[at + (d)] = PICK(TURN_LOWER, d, even, odd); \
        }
#define TRANSPOSE_4(rows) do { \
        TURN_EXCHANGE(TURN_PICK_4, rows, 4, 1) \
        TURN_EXCHANGE(TURN_PICK_4, rows, 4, 2) \
    } while (0)
#define TRANSPOSE_8(rows) do { \
        TURN_EXCHANGE(TURN_PICK_8, rows, 8, 1) \
        TURN_EXCHANGE(TURN_PICK_8, rows, 8, 2) \
        TURN_EXCHANGE(TURN_PICK_8, rows, 8, 4) \
    } while (0)
#define TRANSPOSE_16(rows) do { \
        TURN_EXCHANGE(TURN_PICK_16, rows, 16, 1) \
        TURN_EXCHANGE(TURN_PICK_16, rows, 16, 2) \
        TURN_EXCHANGE(TURN_PICK_16, rows, 16, 4) \
        TURN_EXCHANGE(TURN_PICK_16, rows, 16, 8) \
    } while (0)
/* clang-format on */
