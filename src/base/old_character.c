#include "base/old_character.h"

#include <string.h>

#include "base/text.h"

/* Each array holds the replacements for one run of consecutive obsolete code points. */
static const uint32_t euro[] = {0x20ac};
static const uint32_t marks[] = {0xfe10, 0xfe12, 0xfe11, 0xfe13, 0xfe14,
                                 0xfe15, 0xfe16, 0xfe17, 0xfe18, 0xfe19};
static const uint32_t letters[] = {0x1e3f, 0x01f9};
static const uint32_t layouts[] = {0x303e, 0x2ff0, 0x2ff1, 0x2ff2, 0x2ff3, 0x2ff4, 0x2ff5,
                                   0x2ff6, 0x2ff7, 0x2ff8, 0x2ff9, 0x2ffa, 0x2ffb};
static const uint32_t han[] = {
    0x2e81, 0x20087, 0x20089, 0x200cc, 0x2e84,  0x3473, 0x3447, 0x2e88, 0x2e8b,  0x9fb4,
    0x359e, 0x361a,  0x360e,  0x2e8c,  0x2e97,  0x396e, 0x3918, 0x9fb5, 0x39cf,  0x39df,
    0x3a73, 0x39d0,  0x9fb6,  0x9fb7,  0x3b4e,  0x3c6e, 0x3ce0, 0x2ea7, 0x215d7, 0x9fb8,
    0x2eaa, 0x4056,  0x415f,  0x2eae,  0x4337,  0x2eb3, 0x2eb6, 0x2eb7, 0x2298f, 0x43b1,
    0x43ac, 0x2ebb,  0x43dd,  0x44d6,  0x4661,  0x464c, 0x9fb9, 0x4723, 0x4729,  0x477c,
    0x478d, 0x2eca,  0x4947,  0x497a,  0x497d,  0x4982, 0x4983, 0x4985, 0x4986,  0x499f,
    0x499b, 0x49b7,  0x49b6,  0x9fba,  0x241fe, 0x4ca3, 0x4c9f, 0x4ca0, 0x4ca1,  0x4c77,
    0x4ca2, 0x4d13,  0x4d14,  0x4d15,  0x4d16,  0x4d17, 0x4d18, 0x4d19, 0x4dae,  0x9fbb};
static const struct {
    uint32_t        first, n;
    const uint32_t *successors;
} runs[] = {{0xe76c, COUNT_OF(euro), euro},
            {0xe78d, COUNT_OF(marks), marks},
            {0xe7c7, COUNT_OF(letters), letters},
            {0xe7e7, COUNT_OF(layouts), layouts},
            {0xe815, COUNT_OF(han), han}};

uint32_t obsolete_code_point_replacement(uint32_t code_point)
{
    for (size_t i = 0; i < COUNT_OF(runs); i++)
        if (code_point - runs[i].first < runs[i].n)
            return runs[i].successors[code_point - runs[i].first];
    return 0;
}

bool old_character_is_private(uint32_t r)
{
    return (r >= 0xe000 && r <= 0xf8ff) || r >= 0xf0000;
}

/* Quickly tests whether the text may contain an obsolete private-use code point. In UTF-8 each of
 * them begins with the byte 0xEE, and few other characters do. */
static bool may_have_obsolete_code_point(struct bytes text)
{
    return text.n > 0 && memchr(text.p, 0xee, text.n) != NULL;
}

enum gz_err old_character_replace(struct bytes *text, struct arena *arena)
{
    if (!may_have_obsolete_code_point(*text)) return GZ_OK;
    uint8_t *p = arena_alloc(arena, text->n / 3 * 4 + 4);
    size_t   n = 0;
    if (p == NULL) return GZ_MEMORY;
    for (size_t at = 0, before; at < text->n;) {
        before = at;
        const uint32_t successor = obsolete_code_point_replacement(text_next_rune(*text, &at));
        if (successor != 0) {
            n += text_put_rune(successor, p + n);
            continue;
        }
        memcpy(p + n, text->p + before, at - before);
        n += at - before;
    }
    *text = (struct bytes){p, n};
    return GZ_OK;
}
