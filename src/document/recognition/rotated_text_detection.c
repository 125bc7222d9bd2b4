#include "document/recognition/rotated_text_detection.h"

#include <math.h>
#include <stdlib.h>

#include "base/text.h"

enum {
    /* A document counts as rotated only if at least this many long lines are legible when
     * rotated. */
    TURNED_LINES_MIN = 2,
    TRIES_MAX = 6, /* The most lines to read by OCR when testing whether text is rotated. */
    WELL_PERCENT = 90,
};

static struct slanted_box box_rotated_180_degrees(struct slanted_box b)
{
    b.ux = -b.ux, b.uy = -b.uy;
    return b;
}

/* Returns the same rectangle with its reading direction pointing down. */
static struct slanted_box box_with_downward_direction(struct slanted_box b)
{
    return (struct slanted_box){b.x, b.y, -b.uy, b.ux, b.height, b.width};
}

/* Returns the line's mean confidence in percent, or 0 if it has too few characters for its
 * width. */
static unsigned line_mean_confidence(const struct ocr_text_line *l)
{
    size_t sum = 0;
    for (size_t i = 0; i < l->sure.n; i++) sum += l->sure.p[i];
    const bool is_filled = (float)l->sure.n * l->place.height > l->place.width;
    return l->sure.n > 0 && is_filled ? (unsigned)(sum / l->sure.n) : 0;
}

static enum gz_err fast_ocr_confidence_of_box(const struct ocr_models *r, const struct picture *p,
                                              struct slanted_box b, unsigned *percent)
{
    DEFER(text_line_fini) struct ocr_text_line l = {.place = b};
    TRY(line_read_with_fast_model(r, p, &l));
    *percent = line_mean_confidence(&l);
    return GZ_OK;
}

/* Returns the distance from the centre of `b` to the nearest point on the centre line of `line`. */
static float distance_to_line(const struct slanted_box *b, const struct slanted_box *line)
{
    const float dx = b->x - line->x, dy = b->y - line->y;
    const float along = fabsf(dx * line->ux + dy * line->uy) - line->width / 2;
    return hypotf(fmaxf(along, 0), dy * line->ux - dx * line->uy);
}

static float distance_to_lines(const struct slanted_box *b, const struct text_boxes *lines)
{
    float nearest = 1e9f;
    for (size_t i = 0; i < lines->n; i++)
        nearest = fminf(nearest, distance_to_line(b, &lines->list[i]));
    return nearest;
}

/* The lines that are known to have the page's orientation, and those known to be rotated. */
struct lines_by_orientation {
    struct text_boxes upright, turned;
};
static void lines_by_orientation_fini(struct lines_by_orientation *w)
{
    text_boxes_fini(&w->upright);
    text_boxes_fini(&w->turned);
}

static enum gz_err lines_by_orientation_init(struct lines_by_orientation *w, size_t n)
{
    *w = (struct lines_by_orientation){{calloc(n + 1, sizeof *w->upright.list), 0},
                                       {calloc(n + 1, sizeof *w->turned.list), 0}};
    return w->upright.list == NULL || w->turned.list == NULL ? GZ_MEMORY : GZ_OK;
}

static bool is_box_nearer_rotated_than_upright_text(const struct lines_by_orientation *w,
                                                    const struct slanted_box          *b)
{
    return distance_to_lines(b, &w->turned) < distance_to_lines(b, &w->upright);
}

/* Finds the reading direction of tall text boxes. Sets *direction to 1 for downwards, -1 for
 * upwards, or 0 for neither, as with upright characters stacked vertically. */
static enum gz_err find_reading_direction(const struct ocr_models *r, const struct picture *p,
                                          const struct text_boxes *tall, int *direction)
{
    size_t down = 0, up = 0;
    for (size_t i = 0, tries = 0; i < tall->n && tries < TRIES_MAX; i++) {
        unsigned forth, back;
        if (tall->list[i].width < 4 * tall->list[i].height) continue;
        TRY(fast_ocr_confidence_of_box(r, p, tall->list[i], &forth));
        TRY(fast_ocr_confidence_of_box(r, p, box_rotated_180_degrees(tall->list[i]), &back));
        down += forth >= WELL_PERCENT && forth > back, up += back >= WELL_PERCENT && back > forth;
        tries++;
    }
    *direction = down >= TURNED_LINES_MIN && down > up ? 1 : up >= TURNED_LINES_MIN ? -1 : 0;
    return GZ_OK;
}

enum gz_err extract_sideways_text_boxes(const struct ocr_models *r, const struct picture *p,
                                        struct text_boxes *boxes, struct text_boxes *out)
{
    DEFER(lines_by_orientation_fini) struct lines_by_orientation w;
    size_t                                                       kept = 0;
    int                                                          direction;
    TRY(lines_by_orientation_init(&w, boxes->n));
    for (const struct slanted_box *b = boxes->list; b < boxes->list + boxes->n; b++) {
        if (b->width > 2 * b->height) w.upright.list[w.upright.n++] = *b;
        if (b->height > 2 * b->width) w.turned.list[w.turned.n++] = box_with_downward_direction(*b);
    }
    TRY(find_reading_direction(r, p, &w.turned, &direction));
    if (direction == 0) return GZ_OK;
    if ((out->list = calloc(TEXT_BOXES_MAX, sizeof *out->list)) == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < boxes->n; i++) {
        const struct slanted_box b = boxes->list[i], down = box_with_downward_direction(b);
        if (is_box_nearer_rotated_than_upright_text(&w, &b))
            out->list[out->n++] = direction > 0 ? down : box_rotated_180_degrees(down);
        else boxes->list[kept++] = b;
    }
    boxes->n = kept;
    return GZ_OK;
}

enum gz_err extract_upside_down_boxes(const struct ocr_models *r, const struct picture *p,
                                      struct page_ocr_text *t, struct text_boxes *out)
{
    DEFER(lines_by_orientation_fini) struct lines_by_orientation w;
    size_t                                                       kept = 0, misses = 0;
    TRY(lines_by_orientation_init(&w, t->n));
    for (const struct ocr_text_line *l = t->lines; l < t->lines + t->n; l++) {
        const unsigned percent = line_mean_confidence(l);
        unsigned       back = 0;
        if (l->place.width < 2.5f * l->place.height) continue;
        if (percent >= WELL_PERCENT) {
            /* Digits can look legible upside down too, so only a line with non-ASCII (Chinese) text
             * counts as proof of being upright. */
            if (!text_is_plain(buf_bytes(&l->text))) w.upright.list[w.upright.n++] = l->place;
            continue;
        }
        if (misses < TRIES_MAX / 2 + w.turned.n)
            TRY(fast_ocr_confidence_of_box(r, p, box_rotated_180_degrees(l->place), &back));
        if (back >= WELL_PERCENT) w.turned.list[w.turned.n++] = l->place;
        else misses++;
    }
    if (w.turned.n < TURNED_LINES_MIN) return GZ_OK;
    if ((out->list = calloc(TEXT_BOXES_MAX, sizeof *out->list)) == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < t->n; i++) {
        struct ocr_text_line l = t->lines[i];
        if (!is_box_nearer_rotated_than_upright_text(&w, &l.place)) {
            t->lines[kept++] = l;
            continue;
        }
        out->list[out->n++] = box_rotated_180_degrees(l.place);
        text_line_fini(&l);
    }
    t->n = kept;
    return GZ_OK;
}

/* Rotates the lines clockwise by `quarter_turns` quarter turns within a square of size
 * `square_side`. */
static void rotate_line_boxes(struct page_ocr_text *t, int quarter_turns, float square_side)
{
    for (size_t i = 0; i < t->n; i++) {
        struct slanted_box *b = &t->lines[i].place;
        for (int k = 0; k < quarter_turns; k++)
            *b = (struct slanted_box){square_side - b->y, b->x, -b->uy, b->ux, b->width, b->height};
    }
}

static enum gz_err append_lines_below_page_text(struct page_ocr_text *t,
                                                struct page_ocr_text *extra_lines)
{
    struct ocr_text_line *lines = realloc(t->lines, (t->n + extra_lines->n + 1) * sizeof *lines);
    if (lines == NULL) return GZ_MEMORY;
    t->lines = lines;
    struct deskewed_line_position *places =
        realloc(t->places, (t->n + extra_lines->n + 1) * sizeof *places);
    if (places == NULL) return GZ_MEMORY;
    t->places = places;
    const float    below = t->n == 0 ? 0 : places[t->n - 1].bottom + (float)extra_lines->height;
    const unsigned rows = t->n == 0 ? 0 : places[t->n - 1].row + 1;
    for (size_t i = 0; i < extra_lines->n; i++, t->n++) {
        lines[t->n] = extra_lines->lines[i], places[t->n] = extra_lines->places[i];
        places[t->n].top += below, places[t->n].bottom += below, places[t->n].row += rows;
    }
    extra_lines->n = 0;
    return GZ_OK;
}

enum gz_err read_rotated_text_boxes(const struct ocr_models *r, const struct picture *p,
                                    const struct text_boxes *boxes, struct page_ocr_text *t)
{
    const int side = p->width > p->height ? p->width : p->height;
    DEFER(page_ocr_text_fini) struct page_ocr_text more = {.width = side, .height = side};
    float                                          along = 0, down = 0;
    if (boxes->n == 0) return GZ_OK;
    if ((more.lines = calloc(boxes->n, sizeof *more.lines)) == NULL) return GZ_MEMORY;
    TRY(page_read_boxes_with_fast_model(r, p, boxes, 0, boxes->n, &more));
    page_drop_empty_lines(&more);
    for (size_t i = 0; i < more.n; i++) {
        more.lines[i].rules = find_ruled_lines_around_text(p, &more.lines[i].place);
        along += more.lines[i].place.ux, down += more.lines[i].place.uy;
    }
    const int quarters = fabsf(along) > fabsf(down) ? 2 : down > 0 ? 3 : 1;
    rotate_line_boxes(&more, quarters, (float)side);
    TRY(page_text_sort_lines(&more));
    rotate_line_boxes(&more, 4 - quarters, (float)side);
    return append_lines_below_page_text(t, &more);
}
