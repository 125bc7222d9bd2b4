/* The JSON of a suit: it is refused, has defects, or gives all papers, the same ones twice, in
 * which no character can steer or break a line. */
#include "base/text.h"
#include "fuzz.h"
#include "litigation/court_document_generator.h"
#include "litigation/suit_check_rules.h"
#include "litigation/suit_json_reader.h"

static void check_text(struct bytes text)
{
    for (size_t at = 0; at < text.n;) {
        const uint32_t r = text_next_rune(text, &at);
        require(r == '\n' || (!text_is_hidden_rune(r) && r != '|'));
    }
}

static void check_paper(const struct paper *p)
{
    for (size_t r = 0; r < p->rows_n; r++) {
        require(p->rows[r].cells_n > 1 && p->rows[r].cells_n <= PAPER_CELLS_MAX);
        for (size_t c = 0; c < p->rows[r].cells_n; c++) check_text(p->rows[r].cells[c]);
        require(text_is_utf8(p->rows[r].source_json_pointers));
    }
}

/* All papers and rules as one text; false: something is too large. */
static bool make_all(struct bytes json, struct arena *arena, struct buf *out)
{
    struct suit_document_problems defects = {.arena = arena};
    struct suit_facts             suit;
    if (suit_read_from_json(json, &defects, &suit) != GZ_OK) return false;
    const bool is_whole = defects.n == 0;
    if (suit_check_all_rules(&suit, &defects) != GZ_OK) return false;
    require(suit_problems_format_as_lines(&defects, out) == GZ_OK);
    check_text(buf_bytes(out).n == 0 ? (struct bytes){0} : defects.first->message);
    for (int kind = PAPER_COMPLAINT; is_whole && kind <= PAPER_LETTER; kind++) {
        struct template_error    fault = {0};
        struct document_template form;
        struct paper             paper;
        const struct bytes       none = {0};
        enum gz_err e = document_template_load(kind, suit.form, none, arena, &form, &fault);
        if (e == GZ_MISSING) continue;
        if (e == GZ_OK) e = document_make_for_suit(kind, &form, &suit, arena, &paper, &fault);
        require(e != GZ_MALFORMED);
        if (e != GZ_OK) return false;
        check_paper(&paper);
        require(court_document_to_json(&paper, out) == GZ_OK);
    }
    return true;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    static uint8_t     space[64 * 1024 * 1024];
    const struct bytes json = {data, size};
    struct arena       arena = {space, 0, sizeof space};
    struct buf         once = {0}, again = {0};
    if (make_all(json, &arena, &once)) {
        arena.n = 0;
        require(make_all(json, &arena, &again));
        require(bytes_eq(buf_bytes(&once), buf_bytes(&again)));
    }
    buf_fini(&once);
    buf_fini(&again);
    return 0;
}
