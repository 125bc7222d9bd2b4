/* SM3 in SM3_LANES lanes, on vectors SM3_VECTOR of the processor's SM3_TARGET. Included by
 * hash_many.c alone, once for each width. */

/* As SM3_BEGIN: the eight words of each lane before its first block. */
__attribute__((target(SM3_TARGET))) static void SM3_BEGIN(SM3_VECTOR state[8])
{
    for (unsigned j = 0; j < 8; j++) state[j] = (SM3_VECTOR){0} + sm3_start[j];
}

/* As SM3_END: what they are after the last one. */
__attribute__((target(SM3_TARGET))) static void SM3_END(const SM3_VECTOR state[8],
                                                        struct hash      out[SM3_LANES])
{
    enum { ROWS = SM3_LANES < 8 ? 8 : SM3_LANES, PART = SM3_LANES < 8 ? 4 * SM3_LANES : HASH_SIZE };
    SM3_VECTOR rows[ROWS] = {{0}};
    for (unsigned j = 0; j < 8; j++)
        rows[j] = (SM3_ROL(state[j], 8) & 0x00ff00ff) | (SM3_ROL(state[j], 24) & 0xff00ff00);
    UNROLL
    for (unsigned word = 0; word < ROWS; word += SM3_LANES) { /* four lanes hold half a hash */
        SM3_TURN(rows + word);
        UNROLL
        for (unsigned lane = 0; lane < SM3_LANES; lane++)
            memcpy(out[lane].b + 4 * word, &rows[word + lane], PART);
    }
}

/* As SM3_ADD: a block of each lane, so many bytes apart. */
__attribute__((target(SM3_TARGET))) static void SM3_ADD(SM3_VECTOR state[8], const uint8_t *blocks,
                                                        size_t apart)
{
    SM3_VECTOR w[68], a = state[0], b = state[1], c = state[2], d = state[3], e = state[4],
                      f = state[5], g = state[6], h = state[7];
    UNROLL
    for (unsigned part = 0; part < 16; part += SM3_LANES) {
        SM3_VECTOR *rows = w + part; /* words part, part + 1 … of a lane each */
        UNROLL
        for (unsigned lane = 0; lane < SM3_LANES; lane++)
            memcpy(&rows[lane], blocks + apart * lane + 4 * part, sizeof rows[lane]);
        SM3_TURN(rows);
    }
    UNROLL
    for (unsigned j = 0; j < 16; j++)
        w[j] = (SM3_ROL(w[j], 8) & 0x00ff00ff) | (SM3_ROL(w[j], 24) & 0xff00ff00);
    UNROLL
    for (unsigned j = 0; j < 16; j += 4) {
        SM3_EXPAND(j);
        SM3_FOUR(j, SM3_XOR, SM3_XOR);
    }
    UNROLL
    for (unsigned j = 16; j < 52; j += 4) {
        SM3_EXPAND(j);
        SM3_FOUR(j, SM3_MAJORITY, SM3_CHOICE);
    }
    UNROLL
    for (unsigned j = 52; j < 64; j += 4) SM3_FOUR(j, SM3_MAJORITY, SM3_CHOICE);
    state[0] ^= a;
    state[1] ^= b;
    state[2] ^= c;
    state[3] ^= d;
    state[4] ^= e;
    state[5] ^= f;
    state[6] ^= g;
    state[7] ^= h;
}
