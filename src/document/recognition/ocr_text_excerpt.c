#include "document/recognition/ocr_text_excerpt.h"

#include <math.h>

#include "base/text.h"
#include "document/recognition/edit_ocr_text_lines.h"

void ocr_excerpt_fini(struct ocr_excerpt *e)
{
    buf_fini(&e->text);
    buf_fini(&e->confidences);
    buf_fini(&e->pieces);
}

enum gz_err ocr_excerpt_append_line_part(struct ocr_excerpt *e, unsigned page, size_t line,
                                         size_t from, size_t to)
{
    const struct ocr_text_line    *l = &e->paper->pages[page].lines[line];
    const struct ocr_excerpt_piece piece = {page, line, from, e->text.n};
    TRY(buf_add(&e->pieces, (struct bytes){(const uint8_t *)&piece, sizeof piece}));
    TRY(buf_add(&e->text, bytes_slice(buf_bytes(&l->text), from, to)));
    return buf_add(&e->confidences, bytes_slice(buf_bytes(&l->sure), from, to));
}

size_t ocr_excerpt_piece_count(const struct ocr_excerpt *e)
{
    return e->pieces.n / sizeof(struct ocr_excerpt_piece);
}

size_t ocr_excerpt_piece_offset(const struct ocr_excerpt *e, size_t piece)
{
    const struct ocr_excerpt_piece *pieces =
        (const struct ocr_excerpt_piece *)(const void *)e->pieces.p;
    return piece < ocr_excerpt_piece_count(e) ? pieces[piece].excerpt_offset : e->text.n;
}

struct bounding_rectangle {
    float left, top, right, bottom;
};

static void extend_bounds_to_box(struct bounding_rectangle *c, const struct slanted_box *b)
{
    for (int i = 0; i < 4; i++) {
        const float u = (i & 1 ? 0.5f : -0.5f) * b->width;
        const float v = (i & 2 ? 0.5f : -0.5f) * b->height;
        const float x = b->x + u * b->ux - v * b->uy, y = b->y + u * b->uy + v * b->ux;
        c->left = fminf(c->left, x), c->right = fmaxf(c->right, x);
        c->top = fminf(c->top, y), c->bottom = fmaxf(c->bottom, y);
    }
}

static int round_and_clamp_pixel(float v, int max)
{
    return (int)fminf(fmaxf(roundf(v), 0), (float)max);
}

static struct ocr_text_region page_region_from_bounds(const struct page_ocr_text *t,
                                                      struct bounding_rectangle c, unsigned percent)
{
    const int x = round_and_clamp_pixel(c.left, t->width),
              y = round_and_clamp_pixel(c.top, t->height);
    return (struct ocr_text_region){.page = t->sheet + 1,
                                    .box = {x, y, round_and_clamp_pixel(c.right, t->width) - x,
                                            round_and_clamp_pixel(c.bottom, t->height) - y},
                                    .confidence = percent};
}

/* Returns the lowest confidence in [from, to). Punctuation is ignored, because a misread bracket is
 * no reason to review a field. */
static unsigned lowest_confidence_percent(const struct ocr_excerpt *e, size_t from, size_t to)
{
    const struct bytes text = bytes_slice(buf_bytes(&e->text), 0, to);
    unsigned           percent = 100;
    for (size_t at = from; at < to;) {
        const uint8_t sure = e->confidences.p[at];
        if (!rune_is_punctuation_or_space(text_next_rune(text, &at)) && sure < percent)
            percent = sure;
    }
    return percent;
}

/* Whether two parts of the same line overlap by more than a pixel. */
static bool do_parts_of_text_line_overlap(const struct slanted_box *a, const struct slanted_box *b)
{
    const float apart = fabsf((a->x - b->x) * a->ux + (a->y - b->y) * a->uy);
    return b->width > 0 && apart + 1 < (a->width + b->width) / 2;
}

struct ocr_text_region ocr_excerpt_locate_on_page(const struct ocr_excerpt *e, size_t from,
                                                  size_t to)
{
    const struct ocr_excerpt_piece *pieces =
        (const struct ocr_excerpt_piece *)(const void *)e->pieces.p;
    const size_t              n = e->pieces.n / sizeof *pieces;
    struct bounding_rectangle c = {1e9f, 1e9f, -1e9f, -1e9f};
    struct ocr_text_region    s = {.confidence = lowest_confidence_percent(e, from, to)};
    for (size_t i = 0; i < n; i++) {
        const struct ocr_excerpt_piece *p = &pieces[i];
        const size_t                    end = i + 1 < n ? pieces[i + 1].excerpt_offset : e->text.n;
        if (end <= from || p->excerpt_offset >= to || (s.page != 0 && s.page != p->page + 1))
            continue;
        const struct ocr_text_line *l = &e->paper->pages[p->page].lines[p->line];
        const size_t                a = from > p->excerpt_offset ? from - p->excerpt_offset : 0;
        const size_t                b = (to < end ? to : end) - p->excerpt_offset;
        s.page = p->page + 1;
        const struct slanted_box part =
            line_box_between_fractions(l, line_relative_x_at_offset(l, p->line_offset + a),
                                       line_relative_x_at_offset(l, p->line_offset + b));
        extend_bounds_to_box(&c, &part);
        s.is_stamped |= do_parts_of_text_line_overlap(&part, &l->stamped);
        s.is_disputed |= do_parts_of_text_line_overlap(&part, &l->disputed);
    }
    if (s.page == 0) return (struct ocr_text_region){0};
    struct ocr_text_region placed =
        page_region_from_bounds(&e->paper->pages[s.page - 1], c, s.confidence);
    placed.is_stamped = s.is_stamped, placed.is_disputed = s.is_disputed;
    return placed;
}

struct ocr_text_region bounding_region_of_lines(const struct page_ocr_text *t, size_t from,
                                                size_t to)
{
    struct bounding_rectangle c = {1e9f, 1e9f, -1e9f, -1e9f};
    for (size_t i = from; i < to; i++) extend_bounds_to_box(&c, &t->lines[i].place);
    return from == to ? (struct ocr_text_region){.page = t->sheet + 1}
                      : page_region_from_bounds(t, c, 0);
}

void ocr_excerpt_mark_for_accurate_ocr(const struct ocr_excerpt *e, size_t from, size_t to)
{
    const struct ocr_excerpt_piece *pieces =
        (const struct ocr_excerpt_piece *)(const void *)e->pieces.p;
    const size_t n = e->pieces.n / sizeof *pieces;
    for (size_t i = 0; i < n; i++) {
        const size_t end = i + 1 < n ? pieces[i + 1].excerpt_offset : e->text.n;
        if (end > from && pieces[i].excerpt_offset < to)
            e->paper->pages[pieces[i].page].lines[pieces[i].line].is_used = true;
    }
}
