/* Sorts recognised lines into reading order. Photos are skewed, often more at one end than at the
 * other, so the skew is removed before lines are grouped into rows. */
#include <math.h>
#include <stdlib.h>

#include "document/recognition/page_ocr.h"

/* A page's skew: the slope of a text row at mid-page, and the change in that slope per pixel
 * further down. */
struct page_skew {
    float slope_at_middle, slope_change;
};

static float deskewed_y(const struct page_ocr_text *t, struct page_skew s, float x, float y)
{
    const float from_middle = y - (float)t->height / 2;
    return y - (s.slope_at_middle + s.slope_change * from_middle) * (x - (float)t->width / 2);
}

static int compare_floats(const void *a, const void *b)
{
    const float x = *(const float *)a, y = *(const float *)b;
    return (x > y) - (x < y);
}

/* Sorts `values` in place and returns the median, or 0 if there are none. */
static float median_of(float *values, size_t n)
{
    qsort(values, n, sizeof *values, compare_floats);
    return n == 0 ? 0 : values[n / 2];
}

/* --- Estimating how much the scanned page is skewed ------------------------------------------- */

struct skew_estimator {
    const struct page_ocr_text *t;
    /* The bin size, in pixels, of the histogram that counts the y positions of the text lines'
     * ends. */
    float                       bin;
    size_t                      bins_n;
    /* `bins` is the histogram. `values` is scratch space with one entry per text line. */
    float                      *bins, *values;
};

static void skew_estimator_fini(struct skew_estimator *s)
{
    free(s->bins);
    free(s->values);
}

static enum gz_err skew_estimator_init(struct skew_estimator *s, const struct page_ocr_text *t)
{
    *s = (struct skew_estimator){.t = t, .values = calloc(t->n + 1, sizeof *s->values)};
    if (s->values == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < t->n; i++) s->values[i] = t->lines[i].place.height;
    s->bin = fmaxf(median_of(s->values, t->n) / 3, 1);
    s->bins_n = (size_t)((float)(3 * t->height) / s->bin) + 2;
    s->bins = calloc(s->bins_n, sizeof *s->bins);
    return s->bins == NULL ? GZ_MEMORY : GZ_OK;
}

static void add_y_to_skew_histogram(const struct skew_estimator *s, float y)
{
    const float at = (y + (float)s->t->height) / s->bin;
    if (!(at >= 0) || at >= (float)(s->bins_n - 1)) return;
    const size_t bin = (size_t)at;
    s->bins[bin] += 1 - (at - (float)bin);
    s->bins[bin + 1] += at - (float)bin;
}

/* Scores a candidate slant by how tightly the ends of lines cluster into rows. */
static float score_skew_candidate(const struct skew_estimator *s, struct page_skew slant)
{
    float worth = 0;
    memset(s->bins, 0, s->bins_n * sizeof *s->bins);
    for (size_t i = 0; i < s->t->n; i++) {
        const struct slanted_box *b = &s->t->lines[i].place;
        if (s->t->lines[i].is_overprint) continue;
        const float dx = b->ux * b->width / 2, dy = b->uy * b->width / 2;
        add_y_to_skew_histogram(s, deskewed_y(s->t, slant, b->x - dx, b->y - dy));
        add_y_to_skew_histogram(s, deskewed_y(s->t, slant, b->x + dx, b->y + dy));
    }
    for (size_t i = 0; i < s->bins_n; i++) worth += s->bins[i] * s->bins[i];
    return worth;
}

/* Estimates how much the scanned page is skewed. It starts from the median slant of the long text
 * lines (short ones are too noisy), and then tries nearby angles. */
static enum gz_err estimate_page_skew(const struct page_ocr_text *t, struct page_skew *out)
{
    enum { STEPS = 10 };
    static const float slope_range = 0.03f, slope_change_range = 0.12f;
    DEFER(skew_estimator_fini) struct skew_estimator s;
    size_t                                           n = 0;
    TRY(skew_estimator_init(&s, t));
    for (size_t i = 0; i < t->n; i++) {
        const struct slanted_box *b = &t->lines[i].place;
        if (b->width > 5 * b->height && !t->lines[i].is_overprint) s.values[n++] = b->uy / b->ux;
    }
    const float rough = median_of(s.values, n);
    float       best = -1;
    for (int more = -STEPS; more <= STEPS; more++) {
        for (int middle = -STEPS; middle <= STEPS; middle++) {
            const float            a = (float)middle / STEPS, b = (float)more / STEPS;
            const struct page_skew slant = {rough + slope_range * a,
                                            slope_change_range * b / (float)t->height};
            /* Among page skew angles that score equally well, prefer the one closest to the first
             * estimate. */
            const float worth = score_skew_candidate(&s, slant) - 0.01f * (fabsf(a) + fabsf(b));
            if (worth > best) best = worth, *out = slant;
        }
    }
    return GZ_OK;
}

/* --- Grouping lines into rows ----------------------------------------------------------------- */

struct line_with_deskewed_position {
    struct ocr_text_line          line;
    struct deskewed_line_position place;
};

static float vertical_middle_of_line(const struct deskewed_line_position *p)
{
    return (p->top + p->bottom) / 2;
}

static int compare_vertical_positions(const void *a, const void *b)
{
    const float x =
        vertical_middle_of_line(&((const struct line_with_deskewed_position *)a)->place);
    const float y =
        vertical_middle_of_line(&((const struct line_with_deskewed_position *)b)->place);
    return (x > y) - (x < y);
}

static int compare_reading_order(const void *a, const void *b)
{
    const struct deskewed_line_position *x =
        &((const struct line_with_deskewed_position *)a)->place;
    const struct deskewed_line_position *y =
        &((const struct line_with_deskewed_position *)b)->place;
    if (x->row != y->row) return x->row < y->row ? -1 : 1;
    return (x->left > y->left) - (x->left < y->left);
}

static struct deskewed_line_position deskewed_position_of_box(const struct page_ocr_text *t,
                                                              struct page_skew            s,
                                                              const struct slanted_box   *b)
{
    const float y = deskewed_y(t, s, b->x, b->y);
    const float x = b->x + s.slope_at_middle * (b->y - (float)t->height / 2);
    return (struct deskewed_line_position){x - b->width / 2, y - b->height / 2, x + b->width / 2,
                                           y + b->height / 2, 0};
}

/* Assigns row numbers to lines sorted from top to bottom. A line joins the current row if its
 * middle is within about half a line height of the row's middle. */
static void assign_row_numbers(struct line_with_deskewed_position *l, size_t n)
{
    float    middle = 0, height = 0;
    size_t   in_row = 0;
    unsigned row = 0;
    for (size_t i = 0; i < n; i++) {
        const float y = vertical_middle_of_line(&l[i].place),
                    h = l[i].place.bottom - l[i].place.top;
        if (in_row > 0 && y - middle > 0.45f * fminf(h, height)) row++, in_row = 0;
        middle = (middle * (float)in_row + y) / (float)(in_row + 1);
        height = in_row == 0 ? h : fminf(height, h);
        l[i].place.row = row;
        in_row++;
    }
}

enum gz_err page_text_sort_lines(struct page_ocr_text *t)
{
    struct page_skew slant = {0};
    TRY(estimate_page_skew(t, &slant));
    t->places = calloc(t->n + 1, sizeof *t->places);
    struct line_with_deskewed_position *list = calloc(t->n + 1, sizeof *list);
    if (t->places == NULL || list == NULL) {
        free(list);
        return GZ_MEMORY;
    }
    for (size_t i = 0; i < t->n; i++)
        list[i] = (struct line_with_deskewed_position){
            t->lines[i], deskewed_position_of_box(t, slant, &t->lines[i].place)};
    qsort(list, t->n, sizeof *list, compare_vertical_positions);
    assign_row_numbers(list, t->n);
    qsort(list, t->n, sizeof *list, compare_reading_order);
    for (size_t i = 0; i < t->n; i++) t->lines[i] = list[i].line, t->places[i] = list[i].place;
    free(list);
    return GZ_OK;
}
