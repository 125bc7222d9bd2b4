/* Computes four SM3 hashes in parallel with NEON, which every arm64 processor has. Only hash_many.c
 * includes this file. */
#pragma once
#if defined(__ARM_NEON)
#include <arm_neon.h>
#include <string.h>

#include "core/crypto/hash_many.h"
#include "core/crypto/sm3_rounds.h"
#include "core/crypto/transpose.h"

/* NEON has no rotate instruction. Shift-and-insert does a rotation in two instructions instead of
 * three. */
#undef SM3_ROL
#define SM3_ROL(x, n) vsriq_n_u32(vshlq_n_u32(x, n), x, 32 - (n))

#define SM3_LANES  4
#define SM3_VECTOR uint32x4_t
#define SM3_TARGET "+simd"
#define SM3_TURN   TRANSPOSE_4
#define SM3_BEGIN  begin_4
#define SM3_ADD    add_4
#define SM3_END    end_4
#include "core/crypto/sm3_lanes.h"

union lanes_state {
    uint32x4_t v4[8];
};

/* The arm64 functions ignore `lanes`, the number of hashes computed in parallel. Only the x86-64
 * versions need it, because they choose between two vector widths. */
static inline void begin_lanes(unsigned, union lanes_state *s)
{
    begin_4(s->v4);
}

static inline void add_lanes(unsigned, union lanes_state *s, const uint8_t *blocks, size_t apart)
{
    add_4(s->v4, blocks, apart);
}

static inline void end_lanes(unsigned, const union lanes_state *s, struct hash *out)
{
    end_4(s->v4, out);
}
#endif
