#include "core/crypto/sha256.h"

#if defined(SHA256_ARM)
#include <arm_neon.h>
#include <sys/auxv.h>

bool sha256_has_instructions(void)
{
    return (getauxval(AT_HWCAP) & HWCAP_SHA2) != 0;
}

/* Runs SHA-256 on one block with ARM's SHA instructions, four rounds per iteration. vsha256h and
 * vsha256h2 update the two halves of the state. vsha256su0 and vsha256su1 compute the next four
 * words of the message schedule from the previous sixteen. */
__attribute__((target("+crypto"))) void sha256_block_native(uint32_t      state[8],
                                                            const uint8_t block[64])
{
    uint32x4_t w[16], abcd = vld1q_u32(state), efgh = vld1q_u32(state + 4);
#pragma GCC unroll 16
    for (size_t i = 0; i < 16; i++) {
        if (i < 4) w[i] = vreinterpretq_u32_u8(vrev32q_u8(vld1q_u8(block + 16 * i)));
        else w[i] = vsha256su1q_u32(vsha256su0q_u32(w[i - 4], w[i - 3]), w[i - 2], w[i - 1]);
        const uint32x4_t k = vaddq_u32(w[i], vld1q_u32(sha256_k + 4 * i)), before = abcd;
        abcd = vsha256hq_u32(abcd, efgh, k);
        efgh = vsha256h2q_u32(efgh, before, k);
    }
    vst1q_u32(state, vaddq_u32(vld1q_u32(state), abcd));
    vst1q_u32(state + 4, vaddq_u32(vld1q_u32(state + 4), efgh));
}
#endif
