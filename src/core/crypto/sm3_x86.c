#include "core/crypto/sm3_rounds.h"

#include <assert.h>

#if defined(__x86_64__)
#include <immintrin.h>

#define SM3_X86 __attribute__((target("avx,bmi,bmi2")))

bool sm3_has_instructions(void)
{
    return __builtin_cpu_supports("avx") && __builtin_cpu_supports("bmi2");
}

SM3_X86 static inline __m128i load(const uint32_t *w)
{
    return _mm_loadu_si128((const void *)w);
}

#define ROL(x, n) _mm_or_si128(_mm_slli_epi32(x, n), _mm_srli_epi32(x, 32 - (n)))

/* Words 16 to 18 from w on, in one vector, whose fourth is written again by the next three: it
 * would need the first of them. */
SM3_X86 static inline void expand(uint32_t *w)
{
    const __m128i before = _mm_xor_si128(load(w), load(w + 7));
    const __m128i x = _mm_xor_si128(before, ROL(load(w + 13), 15));
    const __m128i p1 = _mm_xor_si128(_mm_xor_si128(x, ROL(x, 15)), ROL(x, 23));
    const __m128i after = _mm_xor_si128(ROL(load(w + 3), 7), load(w + 10));
    _mm_storeu_si128((void *)(w + 16), _mm_xor_si128(p1, after));
}

/* Twelve rounds and as many words of the message: the processor does both side by side. */
#define TWELVE(j, FF, GG, FF_LATER, GG_LATER)                                                      \
    do {                                                                                           \
        expand(w + (j));                                                                           \
        expand(w + (j) + 3);                                                                       \
        SM3_FOUR(j, FF, GG);                                                                       \
        expand(w + (j) + 6);                                                                       \
        SM3_FOUR((j) + 4, FF_LATER, GG_LATER);                                                     \
        expand(w + (j) + 9);                                                                       \
        SM3_FOUR((j) + 8, FF_LATER, GG_LATER);                                                     \
    } while (0)

SM3_X86 void sm3_block_x86(uint32_t state[8], const uint8_t block[64])
{
    const __m128i big_endian = _mm_set_epi64x(0x0c0d0e0f08090a0b, 0x0405060700010203);
    uint32_t      w[72], a = state[0], b = state[1], c = state[2], d = state[3], e = state[4],
                    f = state[5], g = state[6], h = state[7];
    for (unsigned i = 0; i < 16; i += 4)
        _mm_storeu_si128(
            (void *)(w + i),
            _mm_shuffle_epi8(_mm_loadu_si128((const void *)(block + (size_t)4 * i)), big_endian));
    w[16] = 0; /* read, and not used */
    TWELVE(0, SM3_XOR, SM3_XOR, SM3_XOR, SM3_XOR);
    TWELVE(12, SM3_XOR, SM3_XOR, SM3_MAJORITY, SM3_CHOICE);
    TWELVE(24, SM3_MAJORITY, SM3_CHOICE, SM3_MAJORITY, SM3_CHOICE);
    TWELVE(36, SM3_MAJORITY, SM3_CHOICE, SM3_MAJORITY, SM3_CHOICE);
    expand(w + 48);
    expand(w + 51);
    for (unsigned j = 48; j < 64; j += 4) SM3_FOUR(j, SM3_MAJORITY, SM3_CHOICE);
    const uint32_t out[8] = {a, b, c, d, e, f, g, h};
    for (unsigned i = 0; i < 8; i++) state[i] ^= out[i];
}
#else
bool sm3_has_instructions(void)
{
    return false;
}

void sm3_block_x86(uint32_t state[8], const uint8_t block[64])
{
    (void)state, (void)block;
    assert(false);
}
#endif
