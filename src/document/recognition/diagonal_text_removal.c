#include "document/recognition/diagonal_text_removal.h"

#include <leptonica/allheaders.h>
#include <math.h>
#include <stdlib.h>

/* The sine of the smallest angle at which text counts as written diagonally across the page.
 * Perspective in photos tilts normal lines by less. */
static const float aslant_min = 0.14f;

static bool is_long_text_box(const struct slanted_box *b)
{
    return b->width > 3 * b->height;
}

/* Returns the slant (as a sine) that most long lines share. */
static float find_most_common_line_slant(const struct text_boxes *boxes)
{
    float  usual = 0;
    size_t most = 0;
    for (size_t i = 0; i < boxes->n; i++) {
        const struct slanted_box *b = &boxes->list[i];
        size_t                    alike = 0;
        if (!is_long_text_box(b) || fabsf(b->uy) > 0.25f) continue;
        for (size_t k = 0; k < boxes->n; k++)
            alike += is_long_text_box(&boxes->list[k]) && fabsf(boxes->list[k].uy - b->uy) < 0.03f;
        if (alike > most) most = alike, usual = b->uy;
    }
    return usual;
}

enum gz_err separate_out_diagonal_text_boxes(struct text_boxes *boxes, struct text_boxes *out)
{
    const float usual = find_most_common_line_slant(boxes);
    size_t      kept = 0;
    out->list = calloc(boxes->n + 1, sizeof *out->list);
    if (out->list == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < boxes->n; i++) {
        struct slanted_box b = boxes->list[i];
        const bool         is_aslant = fabsf(b.uy - usual) > aslant_min;
        if (is_aslant && b.height > 2.5f * b.width) /* Steeper than 45°: swap the box's axes. */
            b = (struct slanted_box){b.x,      b.y,    fabsf(b.uy), b.uy > 0 ? -b.ux : b.ux,
                                     b.height, b.width};
        /* A short text box must be steeper to count as diagonal text, because its measured slant is
         * less reliable. */
        if (is_aslant &&
            b.width > (fabsf(b.uy - usual) > 1.5f * aslant_min ? 1.8f : 2.5f) * b.height)
            out->list[out->n++] = b;
        else boxes->list[kept++] = b;
    }
    boxes->n = kept;
    return GZ_OK;
}

static float signed_distance_from_text_centre_line(const struct slanted_box *b, float x, float y)
{
    return (y - b->y) * b->ux - (x - b->x) * b->uy;
}

bool diagonal_text_crosses_box(const struct slanted_box *diagonal_text, const struct slanted_box *b)
{
    const float dx = b->ux * b->width / 2, dy = b->uy * b->width / 2;
    const float first = signed_distance_from_text_centre_line(diagonal_text, b->x - dx, b->y - dy);
    const float last = signed_distance_from_text_centre_line(diagonal_text, b->x + dx, b->y + dy);
    const float tolerance = 0.3f * (diagonal_text->height + b->height);
    const float far = hypotf(b->x - diagonal_text->x, b->y - diagonal_text->y);
    return fminf(first, last) < tolerance && fmaxf(first, last) > -tolerance &&
           far < 1.5f * diagonal_text->width + b->width / 2;
}

void diagonal_texts_bounding_box(const struct text_boxes *diagonal_texts, const struct picture *p,
                                 int out[4])
{
    float left = (float)p->width, top = (float)p->height, right = 0, bottom = 0;
    for (const struct slanted_box *b = diagonal_texts->list;
         b < diagonal_texts->list + diagonal_texts->n; b++) {
        const float dx = (fabsf(b->ux) * b->width + fabsf(b->uy) * b->height) / 2;
        const float dy = (fabsf(b->uy) * b->width + fabsf(b->ux) * b->height) / 2;
        left = fminf(left, b->x - dx), right = fmaxf(right, b->x + dx);
        top = fminf(top, b->y - dy), bottom = fmaxf(bottom, b->y + dy);
    }
    out[0] = L_MAX((int)left, 0), out[2] = L_MIN((int)right, p->width) - out[0];
    out[1] = L_MAX((int)top, 0), out[3] = L_MIN((int)bottom, p->height) - out[1];
}

/* --- Measuring the brightness of printed text and diagonal text ------------------------------- */

/* Returns a pixel's brightness, from 0 to 255. Coloured pixels count as brighter, to set them apart
 * from black print. */
static int pixel_brightness(uint32_t pixel)
{
    /* In a photo, the colour channels of black print may differ by this much without counting as
     * coloured. */
    enum { TINT = 16 };
    const int red = (int)(pixel >> 24), green = (uint8_t)(pixel >> 16),
              blue = (uint8_t)(pixel >> 8);
    const int most = L_MAX(red, L_MAX(green, blue)), least = L_MIN(red, L_MIN(green, blue));
    return L_MIN(255, most + L_MAX(0, most - least - TINT));
}

struct brightness_histogram {
    /* Histograms of brightness. Each pixel column of a text box adds its darkest pixel to `ink` and
     * its brightest to `background`. */
    size_t ink[256], background[256], n;
};

static void add_box_to_brightness_histogram(struct brightness_histogram *t, const struct picture *p,
                                            const struct slanted_box *b)
{
    for (int step = 0; (float)step < b->width; step++) {
        const float u = (float)step - b->width / 2;
        int         dark = 255, bright = 0;
        for (int v = -(int)(b->height / 3); (float)v < b->height / 3; v++) {
            const int x = (int)(b->x + u * b->ux - (float)v * b->uy);
            const int y = (int)(b->y + u * b->uy + (float)v * b->ux);
            if (x < 0 || y < 0 || x >= p->width || y >= p->height) continue;
            const int tone = pixel_brightness(p->pixels[(size_t)y * (size_t)p->width + (size_t)x]);
            dark = L_MIN(dark, tone), bright = L_MAX(bright, tone);
        }
        t->ink[dark]++, t->background[bright]++, t->n++;
    }
}

static int brightness_percentile(const size_t counts[256], size_t n, size_t percent)
{
    int tone = 0;
    for (size_t seen = counts[0]; tone < 255 && 100 * seen < percent * n;) seen += counts[++tone];
    return tone;
}

static bool is_in_diagonal_text_band(const struct text_boxes *diagonal_texts, float x, float y)
{
    for (const struct slanted_box *b = diagonal_texts->list;
         b < diagonal_texts->list + diagonal_texts->n; b++)
        if (fabsf(signed_distance_from_text_centre_line(b, x, y)) < 0.6f * b->height) return true;
    return false;
}

/* Returns true if the diagonal texts do not all lie on one straight line, which indicates a
 * repeating watermark. Such a watermark covers the whole page, even where it was not detected. */
static bool is_repeating_watermark(const struct text_boxes *diagonal_texts)
{
    const struct slanted_box *first = diagonal_texts->list;
    for (const struct slanted_box *b = first; b < first + diagonal_texts->n; b++)
        if (fabsf(signed_distance_from_text_centre_line(first, b->x, b->y)) >
            1.5f * fmaxf(first->height, b->height))
            return true;
    return false;
}

/* Returns the median ink brightness of the page's diagonal texts, such as watermarks. Every text
 * has equal weight, so that one printed over a dark photo cannot skew the result. */
static int median_diagonal_text_brightness(const struct picture    *p,
                                           const struct text_boxes *diagonal_texts)
{
    size_t counts[256] = {0};
    for (size_t i = 0; i < diagonal_texts->n; i++) {
        struct brightness_histogram own = {.n = 0};
        add_box_to_brightness_histogram(&own, p, &diagonal_texts->list[i]);
        counts[brightness_percentile(own.ink, own.n, 35)]++;
    }
    return brightness_percentile(counts, diagonal_texts->n, 51);
}

/* Erases diagonal text by stretching the contrast until that text is as bright as the background.
 * Darker print stays darker, and so remains legible. */
static void erase_diagonal_text_by_contrast(struct picture          *p,
                                            const struct text_boxes *diagonal_texts, int print_tone,
                                            int diagonal_tone, int background_tone)
{
    const bool is_all = is_repeating_watermark(diagonal_texts);
    uint32_t  *pixel = pixGetData(p->pix);
    for (int y = 0; y < p->height; y++) {
        for (int x = 0; x < p->width; x++, pixel++) {
            if (!is_all && !is_in_diagonal_text_band(diagonal_texts, (float)x, (float)y)) continue;
            const int faded = print_tone + (pixel_brightness(*pixel) - print_tone) *
                                               (background_tone - print_tone) /
                                               (diagonal_tone - print_tone);
            *pixel = (uint32_t)L_MAX(0, L_MIN(faded, background_tone)) * 0x01010100;
        }
    }
}

enum gz_err diagonal_texts_fade(struct picture *p, const struct text_boxes *lines,
                                const struct text_boxes *diagonal_texts, bool *is_faded)
{
    enum { BANDS_MAX = 64, INK_BELOW = 60, PAPER = 230 };
    DEFER(picture_fini) struct picture even = {0};
    struct brightness_histogram        printed = {.n = 0}, written = {.n = 0};
    const int                          tile = L_MAX(16, (int)diagonal_texts->list[0].height / 2);
    PIX                               *pix =
        pixBackgroundNorm(p->pix, NULL, NULL, tile, tile, INK_BELOW, tile * tile / 3, PAPER, 1, 1);
    *is_faded = false;
    /* The image is too small or too dark to estimate its background. */
    if (pix == NULL) return GZ_OK;
    TRY(picture_replace_image(&even, pix));
    for (size_t i = 0; i < lines->n; i++)
        if (is_long_text_box(&lines->list[i]))
            add_box_to_brightness_histogram(&printed, &even, &lines->list[i]);
    for (size_t i = 0; i < diagonal_texts->n; i++)
        add_box_to_brightness_histogram(&written, &even, &diagonal_texts->list[i]);
    const int print = brightness_percentile(printed.ink, printed.n, 25);
    const int overprint_tone = median_diagonal_text_brightness(&even, diagonal_texts);
    const int paper = brightness_percentile(written.background, written.n, 50);
    if (printed.n == 0 || paper <= print || 3 * (overprint_tone - print) < paper - print)
        return GZ_OK;
    erase_diagonal_text_by_contrast(
        &even, &(struct text_boxes){diagonal_texts->list, L_MIN(diagonal_texts->n, BANDS_MAX)},
        print, overprint_tone, paper);
    *is_faded = true;
    return picture_replace_image(p, pixClone(even.pix));
}
