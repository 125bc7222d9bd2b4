/* A form of one's own: it is refused with the place, or a paper is made of it. Run from the root of
 * the tree. */
#include "fuzz.h"
#include "litigation/court_document_generator.h"
#include "litigation/suit_json_reader.h"

static struct arena      arena;
static struct suit_facts suit;

/* The suit stands at the front of the arena for good. */
static size_t read_suit(void)
{
    static uint8_t                space[64 * 1024 * 1024], json[64 * 1024];
    static size_t                 used;
    struct suit_document_problems defects = {.arena = &arena};
    if (used > 0) return used;
    FILE *f = fopen("tests/vectors/papers/firm-accelerated.json", "r");
    require(f != NULL);
    const size_t n = fread(json, 1, sizeof json, f);
    fclose(f);
    arena = (struct arena){space, 0, sizeof space};
    require(suit_read_from_json((struct bytes){json, n}, &defects, &suit) == GZ_OK &&
            defects.n == 0);
    return used = arena.n;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const struct bytes       own = {data, size};
    struct template_error    fault = {0};
    struct document_template form;
    struct paper             paper;
    arena.n = read_suit();
    enum gz_err e = document_template_load(PAPER_EVIDENCE, own, own, &arena, &form, &fault);
    if (e == GZ_OK) e = document_template_check(&form, &arena, &fault);
    if (e == GZ_OK)
        e = document_make_for_suit(PAPER_EVIDENCE, &form, &suit, &arena, &paper, &fault);
    require(e == GZ_OK || e == GZ_MEMORY || e == GZ_LIMIT || fault.message != NULL);
    return 0;
}
