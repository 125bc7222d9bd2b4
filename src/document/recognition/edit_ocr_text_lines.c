#include "document/recognition/edit_ocr_text_lines.h"

#include <math.h>
#include <stdlib.h>

#include "base/text.h"

struct page_ocr_text editable_page_new_empty(const struct page_ocr_text *from)
{
    return (struct page_ocr_text){.width = from->width,
                                  .height = from->height,
                                  .rotation = from->rotation,
                                  .sheet = from->sheet};
}

/* Inserts an empty line before line `at`. */
static enum gz_err editable_page_insert_empty_line(struct page_ocr_text *d, size_t at)
{
    struct ocr_text_line *lines = realloc(d->lines, (d->n + 1) * sizeof *lines);
    if (lines == NULL) return GZ_MEMORY;
    d->lines = lines;
    struct deskewed_line_position *places = realloc(d->places, (d->n + 1) * sizeof *places);
    if (places == NULL) return GZ_MEMORY;
    d->places = places;
    memmove(lines + at + 1, lines + at, (d->n - at) * sizeof *lines);
    memmove(places + at + 1, places + at, (d->n - at) * sizeof *places);
    lines[at] = (struct ocr_text_line){0};
    d->n++;
    return GZ_OK;
}

/* Counts the characters before byte offset `at`, ignoring spaces. */
static size_t count_characters_before(const struct ocr_text_line *l, size_t at)
{
    size_t n = 0;
    for (size_t i = 0; i < at; i++) n += l->text.p[i] != ' ' && (l->text.p[i] & 0xc0) != 0x80;
    return n;
}

/* Copies a line from byte offset `at` on. *out must be empty. */
static enum gz_err copy_line_from_offset(struct ocr_text_line *l, size_t at,
                                         struct ocr_text_line *out)
{
    *out = (struct ocr_text_line){.place = l->place,
                                  .stamped = l->stamped,
                                  .disputed = l->disputed,
                                  .rules = l->rules,
                                  .origin = l->origin};
    for (size_t i = count_characters_before(l, at); i < l->middles.n; i++)
        out->middles.list[out->middles.n++] =
            l->middles.list[i] - line_relative_x_at_offset(l, at) * l->place.width;
    TRY(buf_add(&out->text, bytes_slice(buf_bytes(&l->text), at, l->text.n)));
    return buf_add(&out->sure, bytes_slice(buf_bytes(&l->sure), at, l->sure.n));
}

enum gz_err editable_page_append_line(struct page_ocr_text *d, struct page_ocr_text *from,
                                      size_t line)
{
    TRY(editable_page_insert_empty_line(d, d->n));
    struct ocr_text_line *l = &d->lines[d->n - 1];
    d->places[d->n - 1] = from->places[line];
    TRY(copy_line_from_offset(&from->lines[line], 0, l));
    if (l->origin == NULL) l->origin = &from->lines[line];
    return GZ_OK;
}

enum gz_err editable_page_set_line_text(struct page_ocr_text *d, size_t line, struct bytes text)
{
    struct ocr_text_line *l = &d->lines[line];
    l->text.n = l->sure.n = l->middles.n = 0;
    TRY(buf_add(&l->text, text));
    while (l->sure.n < text.n) TRY(buf_add_byte(&l->sure, 100));
    return GZ_OK;
}

enum gz_err editable_page_insert_line(struct page_ocr_text *d, size_t at, struct bytes text,
                                      struct deskewed_line_position place)
{
    TRY(editable_page_insert_empty_line(d, at));
    d->places[at] = place;
    d->lines[at].place =
        (struct slanted_box){(place.left + place.right) / 2, line_position_middle_y(&place), 1, 0,
                             place.right - place.left,       line_position_height(&place)};
    return editable_page_set_line_text(d, at, text);
}

/* Estimates the horizontal position of byte offset `at`, as a fraction of the line's width, when
 * character positions are unknown. Chinese characters count as twice as wide as others. */
static float estimate_relative_x_at_offset(const struct ocr_text_line *l, size_t at)
{
    const struct bytes text = buf_bytes(&l->text);
    float              before = 0, all = 0;
    for (size_t next = 0; next < text.n;) {
        const bool  is_before = next < at;
        const float width = rune_is_chinese_or_full_width(text_next_rune(text, &next)) ? 2 : 1;
        all += width;
        if (is_before) before += width;
    }
    return all == 0 ? 0 : before / all;
}

static float pixel_x_to_fraction_of_line(const struct ocr_text_line *l, float x)
{
    return fminf(fmaxf(x / l->place.width, 0), 1);
}

float line_relative_x_at_offset(const struct ocr_text_line *l, size_t at)
{
    const size_t k = count_characters_before(l, at);
    if (at == 0 || at >= l->text.n || k >= l->middles.n)
        return estimate_relative_x_at_offset(l, at);
    return pixel_x_to_fraction_of_line(
        l, l->middles.list[k] - (l->text.p[at] < 0x80 ? 0.3f : 0.45f) * l->place.height);
}

/* Returns where the character before byte offset `at` ends, as a fraction of the line's width. Any
 * gap after that character is excluded. */
static float relative_x_of_previous_char_end(const struct ocr_text_line *l, size_t at)
{
    const size_t k = count_characters_before(l, at);
    if (k == 0 || k > l->middles.n) return line_relative_x_at_offset(l, at);
    return fminf(line_relative_x_at_offset(l, at),
                 pixel_x_to_fraction_of_line(l, l->middles.list[k - 1] + 0.45f * l->place.height));
}

struct slanted_box line_box_between_fractions(const struct ocr_text_line *l, float from, float to)
{
    struct slanted_box b = l->place;
    const float        shift = ((from + to) / 2 - 0.5f) * b.width;
    b.x += shift * b.ux, b.y += shift * b.uy;
    b.width *= to - from;
    return b;
}

enum gz_err editable_page_split_line(struct page_ocr_text *d, size_t line, size_t at)
{
    TRY(editable_page_insert_empty_line(d, line + 1));
    struct ocr_text_line          *first = &d->lines[line], *rest = first + 1;
    struct deskewed_line_position *p = &d->places[line];
    const float                    share = line_relative_x_at_offset(first, at),
                                   end = relative_x_of_previous_char_end(first, at);
    p[1] = p[0];
    p[1].left = p->left + share * (p->right - p->left);
    p[0].right = p->left + end * (p->right - p->left);
    TRY(copy_line_from_offset(first, at, rest));
    first->text.n = first->sure.n = at;
    first->place = line_box_between_fractions(first, 0, end);
    rest->place = line_box_between_fractions(rest, share, 1);
    rest->rules.has_rule_at_left = false;
    return GZ_OK;
}

void editable_page_remove_line(struct page_ocr_text *d, size_t line)
{
    text_line_fini(&d->lines[line]);
    d->n--;
    memmove(d->lines + line, d->lines + line + 1, (d->n - line) * sizeof *d->lines);
    memmove(d->places + line, d->places + line + 1, (d->n - line) * sizeof *d->places);
}

size_t skip_ocr_noise_characters(struct bytes text, size_t at)
{
    static const uint32_t specks[] = U" _.,'`·．☑□";
    for (size_t next = at; at < text.n; at = next) {
        const uint32_t rune = text_next_rune(text, &next);
        size_t         i = 0;
        while (specks[i] != 0 && specks[i] != rune) i++;
        if (specks[i] == 0) break;
    }
    return at;
}

void mark_value_lines_for_accurate_ocr(const struct page_ocr_text *d)
{
    for (size_t i = 0; i < d->n; i++)
        if (d->lines[i].is_used && d->lines[i].origin != NULL) d->lines[i].origin->is_used = true;
}

void line_mark_as_low_confidence(struct ocr_text_line *l)
{
    for (size_t i = 0; i < l->sure.n; i++)
        if (l->sure.p[i] > DOUBT_PERCENT) l->sure.p[i] = DOUBT_PERCENT;
}

bool line_positions_share_row(const struct deskewed_line_position *a,
                              const struct deskewed_line_position *b)
{
    return fabsf(line_position_middle_y(a) - line_position_middle_y(b)) <
           0.5f * fmaxf(line_position_height(a), line_position_height(b));
}

size_t find_next_line_in_row(const struct page_ocr_text *t, size_t line)
{
    const struct deskewed_line_position *line_place = &t->places[line];
    size_t                               next = t->n;
    for (size_t i = 0; i < t->n; i++) {
        const struct deskewed_line_position *p = &t->places[i];
        if (p->left <= line_place->left ||
            p->left < line_place->right - 0.8f * line_position_height(line_place) ||
            !line_positions_share_row(line_place, p))
            continue;
        if (next == t->n || p->left < t->places[next].left) next = i;
    }
    return next;
}
