/* Prints digests by every way that this processor has, for test_arm64.py to compare with Python's.
 * With an argument it plays a processor without the instructions of SHA-256. */
#include <stdio.h>

#include "core/crypto/hash_many.h"
#include "core/crypto/sha256.h"

enum { SIZE_LAST = 300, ITEMS = 11, PREFIX = 7 };

static uint8_t input[ITEMS * SIZE_LAST];
static bool    is_plain;

/* The linker puts the second in the place of getauxval. */
unsigned long ask_kernel(unsigned long which) __asm__("__real_getauxval");
unsigned long ask_or_deny(unsigned long which) __asm__("__wrap_getauxval");

unsigned long ask_or_deny(unsigned long which)
{
    return is_plain ? 0 : ask_kernel(which);
}

static void print_hashes(const struct hash *hashes, size_t n)
{
    for (size_t i = 0; i < n; i++) {
        for (size_t at = 0; at < HASH_SIZE; at++) printf("%02x", hashes[i].b[at]);
        putchar('\n');
    }
}

int main(int argc, char **)
{
    is_plain = argc > 1;
    for (size_t i = 0; i < sizeof input; i++) input[i] = (uint8_t)(i * i / 7);
    printf("instructions %d lanes %u\n", sha256_has_instructions(), hash_lanes());
    for (size_t size = 0; size <= SIZE_LAST; size++) {
        struct bytes items[ITEMS];
        struct hash  out[ITEMS];
        for (size_t i = 0; i < ITEMS; i++)
            items[i] = (struct bytes){input + i, (size + 37 * i) % SIZE_LAST};
        hash_each(SUITE_INTL, items, ITEMS, out);
        print_hashes(out, ITEMS);
        hash_each(SUITE_GM, items, ITEMS, out);
        print_hashes(out, ITEMS);
        hash_many(SUITE_GM, PREFIX, input, size, ITEMS, out);
        print_hashes(out, ITEMS);
    }
    return 0;
}
