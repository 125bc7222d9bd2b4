#include "document/recognition/page_ocr.h"

#include <math.h>
#include <stdlib.h>

#include "base/text.h"
#include "document/recognition/mark_doubtful_ocr_text.h"
#include "document/recognition/diagonal_text_removal.h"
#include "document/recognition/recognition.h"
#include "document/recognition/red_seal_fading.h"
#include "document/recognition/rotated_text_detection.h"
#include "document/recognition/vertical_text_split.h"

enum {
    VOTERS = 3, /* Lines that are sampled to decide whether a page is upside down. */
    /* The most diagonal texts per page to run OCR on. A page with more has a watermark, which only
     * repeats the same words. */
    OVERPRINTS_READ_MAX = 4,
    /* A page with this many diagonal lines of text is taken to have a watermark. A handwritten note
     * has only one or two. */
    OVERPRINTS_MANY = 3,
    UPRIGHT_PERCENT = 95, /* The model's usual confidence for text that is the right way up. */
};

void page_ocr_text_fini(struct page_ocr_text *t)
{
    for (size_t i = 0; i < t->n; i++) text_line_fini(&t->lines[i]);
    free(t->lines);
    free(t->places);
    *t = (struct page_ocr_text){0};
}

/* Returns true if most text runs vertically. Short boxes are ignored, since a single character is
 * square. */
static bool is_text_mostly_vertical(const struct text_boxes *b)
{
    float wide = 0, tall = 0;
    for (size_t i = 0; i < b->n; i++) {
        const struct slanted_box *box = &b->list[i];
        if (box->width > 2 * box->height) wide += box->width;
        if (box->height > 2 * box->width) tall += box->height;
    }
    return tall > wide;
}

static void rotate_boxes_180(struct text_boxes *b, const struct picture *p)
{
    for (size_t i = 0; i < b->n; i++) {
        b->list[i].x = (float)p->width - b->list[i].x;
        b->list[i].y = (float)p->height - b->list[i].y;
    }
}

static int compare_box_widths_descending(const void *a, const void *b)
{
    const struct slanted_box *x = a, *y = b;
    return (x->width < y->width) - (x->width > y->width);
}

static enum gz_err detect_lines_rotating_if_sideways(const struct ocr_models *r, struct picture *p,
                                                     struct text_boxes *boxes, unsigned *rotation)
{
    TRY(detect_text_boxes(r->detector, p, boxes));
    if (!is_text_mostly_vertical(boxes)) return GZ_OK;
    text_boxes_fini(boxes);
    TRY(picture_rotate(p, 1));
    *rotation = 90;
    return detect_text_boxes(r->detector, p, boxes);
}

enum gz_err line_read_with_fast_model(const struct ocr_models *r, const struct picture *p,
                                      struct ocr_text_line *l)
{
    TRY(line_image_cut_from_page(p, &l->place, &l->strip));
    l->is_read = r->fast_reader == NULL;
    /* Without a fast OCR model there is no second reading to compare with, so the whole line is
     * marked as unconfirmed. */
    if (l->is_read) l->disputed = l->place;
    return text_line_run_ocr(l->is_read ? r->accurate_reader : r->fast_reader, l);
}

/* --- Comparing two OCR readings of the same line ---
 * If the readings differ in a digit, the digit is flagged for a person to decide. If embedded PDF
 * text differs from the OCR of the page image, other characters are flagged too. */

/* Returns true if two readings of a line must agree on this character. That holds for digits and,
 * in embedded PDF text, also for letters, Chinese characters and the decimal point. Other
 * punctuation is too easily confused. */
static bool must_match_in_both_ocr_readings(uint32_t rune, bool is_embedded_pdf_text)
{
    if (rune >= '0' && rune <= '9') return true;
    if (!is_embedded_pdf_text) return false;
    if (rune < 0x80) return rune == '.' || (rune | 0x20) - 'a' < 26;
    return rune >= 0x2e80 && !rune_is_punctuation_or_space(rune);
}

static enum gz_err append_characters_that_must_match(struct bytes text, bool is_embedded,
                                                     struct buf *out)
{
    for (size_t at = 0, next = 0; at < text.n; at = next)
        if (must_match_in_both_ocr_readings(text_next_rune(text, &next), is_embedded))
            TRY(buf_add(out, bytes_slice(text, at, next)));
    return GZ_OK;
}

/* Lowers the OCR confidence of part of a line. `from` and `to` are byte offsets into the line as it
 * was compared with a second reading, that is, without the characters that the comparison
 * ignores. */
static void lower_character_confidence(struct ocr_text_line *l, size_t from, size_t to)
{
    const uint8_t      most = l->is_brought ? SHOWN_OTHERWISE : DOUBT_PERCENT;
    const struct bytes text = buf_bytes(&l->text);
    size_t             compared = 0;
    for (size_t at = 0, next = 0; at < text.n; at = next) {
        if (!must_match_in_both_ocr_readings(text_next_rune(text, &next), l->is_brought)) continue;
        const size_t begin = compared;
        compared += next - at;
        for (size_t i = at; i < next && begin < to && compared > from; i++)
            if (l->sure.p[i] > most) l->sure.p[i] = most;
    }
}

/* Lowers the OCR confidence of the characters that differ from `second_reading`, another OCR result
 * for the same line. If characters are missing, it lowers those next to the gap. */
static enum gz_err lower_confidence_where_readings_differ(struct ocr_text_line *l,
                                                          struct bytes          second_reading)
{
    DEFER(buf_fini) struct buf a = {0}, b = {0};
    size_t                     same = 0, same_behind = 0;
    TRY(append_characters_that_must_match(second_reading, l->is_brought, &a));
    TRY(append_characters_that_must_match(buf_bytes(&l->text), l->is_brought, &b));
    if (bytes_eq(buf_bytes(&a), buf_bytes(&b))) return GZ_OK;
    const size_t shorter = a.n < b.n ? a.n : b.n;
    while (same < shorter && a.p[same] == b.p[same]) same++;
    while (same + same_behind < shorter && a.p[a.n - same_behind - 1] == b.p[b.n - same_behind - 1])
        same_behind++;
    const bool is_gap = same + same_behind == b.n;
    lower_character_confidence(l, same - (is_gap && same > 0), b.n - same_behind + is_gap);
    return GZ_OK;
}

/* Rereads a low-confidence line from the original image, with the red seal still on it, because
 * removing a seal can also erase strokes. If the text is the same, each character gets the higher
 * of its two confidences. */
static enum gz_err reread_line_with_seal_intact(const struct text_line_ocr_model *r,
                                                struct ocr_text_line             *l)
{
    DEFER(text_line_fini) struct ocr_text_line sealed = {.place = l->place, .strip = l->unfaded};
    bool                                       is_sure = true;
    l->unfaded = (struct line_image){0};
    for (size_t i = 0; i < l->sure.n; i++) is_sure &= l->sure.p[i] >= RECOGNITION_SURE_PERCENT;
    if (is_sure || sealed.strip.width == 0) return GZ_OK;
    TRY(text_line_run_ocr(r, &sealed));
    if (!bytes_eq(buf_bytes(&sealed.text), buf_bytes(&l->text))) return GZ_OK;
    for (size_t i = 0; i < l->sure.n; i++)
        if (sealed.sure.p[i] > l->sure.p[i]) l->sure.p[i] = sealed.sure.p[i];
    return GZ_OK;
}

static enum gz_err reread_and_compare_line(const struct text_line_ocr_model *r,
                                           struct ocr_text_line             *l)
{
    DEFER(text_line_fini) struct ocr_text_line other = {.text = l->text, .sure = l->sure};
    l->text = l->sure = (struct buf){0};
    TRY(text_line_run_ocr(r, l));
    TRY(reread_line_with_seal_intact(r, l));
    if (l->is_brought) {
        const struct ocr_text_line seen = {.text = l->text, .sure = l->sure};
        l->text = other.text, l->sure = other.sure;
        other.text = seen.text, other.sure = seen.sure;
        memset(l->sure.p, 100, l->sure.n);
        l->middles.n = 0;
    }
    l->is_read = true;
    line_mark_where_readings_differ(l, buf_bytes(&other.text));
    return lower_confidence_where_readings_differ(l, buf_bytes(&other.text));
}

enum gz_err page_reread_lines_used_by_fields(const struct ocr_models *r, struct page_ocr_text *t,
                                             size_t *n)
{
    for (size_t i = 0; i < t->n; i++) {
        struct ocr_text_line *l = &t->lines[i];
        if (!l->is_used || l->is_read) continue;
        TRY(reread_and_compare_line(r->accurate_reader, l));
        (*n)++;
    }
    return GZ_OK;
}

enum gz_err page_read_boxes_with_fast_model(const struct ocr_models *r, const struct picture *p,
                                            const struct text_boxes *boxes, size_t from, size_t to,
                                            struct page_ocr_text *t)
{
    for (size_t i = from; i < to; i++) {
        struct ocr_text_line *l = &t->lines[t->n++];
        l->place = boxes->list[i];
        TRY(line_read_with_fast_model(r, p, l));
    }
    return GZ_OK;
}

void page_drop_empty_lines(struct page_ocr_text *t)
{
    size_t kept = 0;
    for (size_t i = 0; i < t->n; i++) {
        if (t->lines[i].text.n > 0) t->lines[kept++] = t->lines[i];
        else text_line_fini(&t->lines[i]);
    }
    t->n = kept;
}

/* Returns the mean confidence of all characters, in percent. */
static unsigned mean_confidence(const struct page_ocr_text *t)
{
    size_t sum = 0, n = 0;
    for (size_t i = 0; i < t->n; i++) {
        const struct buf *sure = &t->lines[i].sure;
        for (size_t k = 0; k < sure->n; k++) sum += sure->p[k];
        n += sure->n;
    }
    return n == 0 ? 0 : (unsigned)(sum / n);
}

/* Reads the page's first few text boxes upside down, and sets *out to true if that gives a higher
 * confidence than upright_reading. */
static enum gz_err is_page_upside_down(const struct ocr_models *r, const struct picture *p,
                                       const struct text_boxes    *boxes,
                                       const struct page_ocr_text *upright_reading, bool *out)
{
    DEFER(page_ocr_text_fini) struct page_ocr_text t = {.lines = calloc(VOTERS, sizeof *t.lines)};
    struct slanted_box                             turned[VOTERS];
    struct text_boxes                              voters = {turned, 0};
    if (t.lines == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < VOTERS && i < boxes->n; i++) {
        turned[i] = boxes->list[i];
        turned[i].ux = -turned[i].ux, turned[i].uy = -turned[i].uy;
        voters.n++;
    }
    TRY(page_read_boxes_with_fast_model(r, p, &voters, 0, voters.n, &t));
    *out = mean_confidence(&t) > mean_confidence(upright_reading);
    return GZ_OK;
}

static void clear_page_lines(struct page_ocr_text *t)
{
    while (t->n > 0) text_line_fini(&t->lines[--t->n]);
}

/* Rotates the page by 180° if OCR reads its longest lines better that way. *read_n receives the
 * number of text boxes that were read in this test and need not be read again. */
static enum gz_err rotate_page_if_upside_down(const struct ocr_models *r, struct picture *p,
                                              struct text_boxes *boxes, struct page_ocr_text *t,
                                              size_t *read_n)
{
    bool is_down = false;
    qsort(boxes->list, boxes->n, sizeof *boxes->list, compare_box_widths_descending);
    *read_n = boxes->n < VOTERS ? boxes->n : VOTERS;
    TRY(page_read_boxes_with_fast_model(r, p, boxes, 0, *read_n, t));
    if (mean_confidence(t) < UPRIGHT_PERCENT) TRY(is_page_upside_down(r, p, boxes, t, &is_down));
    if (!is_down) return GZ_OK;
    TRY(picture_rotate(p, 2));
    rotate_boxes_180(boxes, p);
    t->rotation += 180;
    clear_page_lines(t);
    *read_n = 0;
    return GZ_OK;
}

/* Texts written diagonally across the page, such as watermarks. An image of each is saved before it
 * is erased from the page. It is saved both ways up, because the page's orientation is not yet
 * known. */
struct diagonal_texts {
    struct text_boxes boxes;
    struct line_image strips[2][OVERPRINTS_READ_MAX];
    bool              is_faded;
    /* The number of diagonal texts still visible after the attempt to erase them. */
    size_t            remaining_n;
};
static void diagonal_texts_fini(struct diagonal_texts *o)
{
    text_boxes_fini(&o->boxes);
    for (size_t i = 0; i < 2 * OVERPRINTS_READ_MAX; i++) line_image_fini(&o->strips[i % 2][i / 2]);
}

/* Fades any text written diagonally across the page and, if that succeeds, runs detection again to
 * find the lines that the text hid. */
static enum gz_err fade_diagonal_text_and_redetect_lines(const struct ocr_models *r,
                                                         struct picture          *p,
                                                         struct text_boxes       *boxes,
                                                         struct diagonal_texts   *diagonal)
{
    DEFER(text_boxes_fini) struct text_boxes left = {0};
    TRY(separate_out_diagonal_text_boxes(boxes, &diagonal->boxes));
    if (diagonal->boxes.n == 0) return GZ_OK;
    for (size_t i = 0; i < diagonal->boxes.n && i < OVERPRINTS_READ_MAX; i++) {
        struct slanted_box turned = diagonal->boxes.list[i];
        TRY(line_image_cut_from_page(p, &turned, &diagonal->strips[0][i]));
        turned.ux = -turned.ux, turned.uy = -turned.uy;
        TRY(line_image_cut_from_page(p, &turned, &diagonal->strips[1][i]));
    }
    TRY(diagonal_texts_fade(p, boxes, &diagonal->boxes, &diagonal->is_faded));
    diagonal->remaining_n = diagonal->boxes.n;
    if (!diagonal->is_faded) return GZ_OK;
    text_boxes_fini(boxes);
    TRY(detect_text_boxes(r->detector, p, boxes));
    TRY(separate_out_diagonal_text_boxes(boxes, &left));
    diagonal->is_faded = left.n == 0, diagonal->remaining_n = left.n;
    return GZ_OK;
}

static enum gz_err add_diagonal_text_lines_to_page(const struct ocr_models *r,
                                                   const struct picture    *p,
                                                   struct diagonal_texts   *diagonal,
                                                   struct page_ocr_text    *t)
{
    const bool is_down = t->rotation >= 180;
    if (is_down) rotate_boxes_180(&diagonal->boxes, p);
    if (diagonal->remaining_n >= OVERPRINTS_MANY)
        diagonal_texts_bounding_box(&diagonal->boxes, p, t->unreadable_area);
    for (size_t i = 0; i < t->n && !diagonal->is_faded; i++)
        for (size_t k = 0; k < diagonal->boxes.n; k++)
            t->lines[i].is_crossed |=
                diagonal_text_crosses_box(&diagonal->boxes.list[k], &t->lines[i].place);
    for (size_t i = 0; i < diagonal->boxes.n && i < OVERPRINTS_READ_MAX; i++) {
        struct ocr_text_line *l = &t->lines[t->n++];
        *l = (struct ocr_text_line){.place = diagonal->boxes.list[i],
                                    .strip = diagonal->strips[is_down][i],
                                    .is_read = true,
                                    .is_overprint = true};
        diagonal->strips[is_down][i] = (struct line_image){0};
        TRY(text_line_run_ocr(r->fast_reader != NULL ? r->fast_reader : r->accurate_reader, l));
    }
    return GZ_OK;
}

/* Marks OCR lines as probably incomplete if they overlap a large text box that OCR could not read,
 * typically several rows detected as one. Square boxes are ignored, because they are seals or QR
 * codes. */
static void flag_lines_overlapping_unreadable_text(struct page_ocr_text *t)
{
    enum { READ_PERCENT = 70 };
    for (struct ocr_text_line *blot = t->lines; blot < t->lines + t->n; blot++) {
        const struct slanted_box *b = &blot->place;
        if (b->width < 1.3f * b->height ||
            mean_confidence(&(struct page_ocr_text){.n = 1, .lines = blot}) >= READ_PERCENT)
            continue;
        for (struct ocr_text_line *l = t->lines; l < t->lines + t->n; l++)
            l->is_crossed |= b->height > 2 * l->place.height &&
                             fabsf(l->place.y - b->y) < b->height / 2 &&
                             fabsf(l->place.x - b->x) < (b->width + l->place.width) / 2;
    }
}

/* Adjusts the positions and directions of text boxes that were detected before the page was rotated
 * by 180°. */
static void rotate_and_reverse_boxes_180(struct text_boxes *b, const struct picture *p)
{
    rotate_boxes_180(b, p);
    for (size_t i = 0; i < b->n; i++)
        b->list[i].ux = -b->list[i].ux, b->list[i].uy = -b->list[i].uy;
}

static enum gz_err save_line_images_from_before_seal_fading(struct picture       *unfaded,
                                                            struct page_ocr_text *t)
{
    if (unfaded->pix == NULL) return GZ_OK;
    TRY(picture_rotate(unfaded, t->rotation / 90));
    for (struct ocr_text_line *l = t->lines; l < t->lines + t->n; l++) {
        TRY(line_image_cut_from_page(unfaded, &l->place, &l->unfaded));
        if (bytes_eq(buf_bytes(&l->unfaded.pixels), buf_bytes(&l->strip.pixels)))
            line_image_fini(&l->unfaded);
        else line_mark_part_under_seal(l);
    }
    return GZ_OK;
}

enum gz_err page_run_ocr(const struct ocr_models *r, struct picture *p, struct page_ocr_text *out)
{
    DEFER(text_boxes_fini) struct text_boxes         boxes = {0}, sideways = {0}, down = {0};
    DEFER(diagonal_texts_fini) struct diagonal_texts over = {.is_faded = false};
    DEFER(page_ocr_text_fini) struct page_ocr_text   t = {0};
    DEFER(picture_fini) struct picture               unfaded = {0};
    size_t                                           read_n;
    TRY(red_seals_fade(p, &unfaded));
    TRY(detect_lines_rotating_if_sideways(r, p, &boxes, &t.rotation));
    TRY(fade_diagonal_text_and_redetect_lines(r, p, &boxes, &over));
    TRY(extract_sideways_text_boxes(r, p, &boxes, &sideways));
    split_vertical_text_boxes(p, &boxes);
    split_boxes_at_ruled_lines(p, &boxes);
    widen_boxes_to_include_numeral_one(p, &boxes);
    t.lines = calloc(boxes.n + OVERPRINTS_READ_MAX, sizeof *t.lines);
    if (t.lines == NULL) return GZ_MEMORY;
    TRY(rotate_page_if_upside_down(r, p, &boxes, &t, &read_n));
    if (t.rotation >= 180) rotate_and_reverse_boxes_180(&sideways, p);
    TRY(page_read_boxes_with_fast_model(r, p, &boxes, read_n, boxes.n, &t));
    TRY(extract_upside_down_boxes(r, p, &t, &down));
    for (size_t i = 0; i < t.n; i++)
        t.lines[i].rules = find_ruled_lines_around_text(p, &t.lines[i].place);
    flag_lines_overlapping_unreadable_text(&t);
    TRY(add_diagonal_text_lines_to_page(r, p, &over, &t));
    page_drop_empty_lines(&t);
    unread_ink_measure(p, &t);
    t.width = p->width, t.height = p->height;
    TRY(page_text_sort_lines(&t));
    TRY(read_rotated_text_boxes(r, p, &sideways, &t));
    TRY(read_rotated_text_boxes(r, p, &down, &t));
    TRY(save_line_images_from_before_seal_fading(&unfaded, &t));
    *out = t;
    t = (struct page_ocr_text){0};
    return GZ_OK;
}
