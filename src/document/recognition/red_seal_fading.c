#include "document/recognition/red_seal_fading.h"

#include <leptonica/allheaders.h>
#include <math.h>

enum {
    /* To find red areas, the page is divided into a grid with this many cells along its long
     * side. */
    CELLS_LONG = 400,
    /* A pixel counts as red if its red value exceeds green and blue by this much, out of 255. */
    REDDER_MIN = 30,
    RING_POINTS = 32,
    RING_POINTS_MIN = 24,
};

/* The bounding box of a red area. Leptonica keeps the members of its own BOX private. */
struct patch {
    l_int32 x, y, w, h;
};

static int red_channel_of(uint32_t pixel)
{
    return (int)(pixel >> 24);
}

static int redness_of(uint32_t pixel)
{
    const int green = (uint8_t)(pixel >> 16), blue = (uint8_t)(pixel >> 8);
    return red_channel_of(pixel) - (green > blue ? green : blue);
}

/* Returns a bitmap with one pixel per cell of the page, set if that cell or a neighbour contains
 * red. */
static PIX *make_bitmap_of_red_areas(const struct picture *p, int cell)
{
    PIX      *map = pixCreate(p->width / cell + 1, p->height / cell + 1, 1);
    const int step = cell / 3 + 1;
    for (int y = 0; map != NULL && y < p->height; y += step)
        for (int x = 0; x < p->width; x += step)
            if (redness_of(p->pixels[(size_t)y * (size_t)p->width + (size_t)x]) > REDDER_MIN)
                (void)pixSetPixel(map, x / cell, y / cell, 1);
    return map == NULL ? NULL : pixDilateBrick(map, map, 3, 3);
}

/* Returns true if `b` has the size of one seal, two touching seals or a one-line stamp. A form
 * printed in red is larger. */
static bool has_seal_size(const struct patch *b, int page_side)
{
    const int shorter = L_MIN(b->w, b->h), longer = L_MAX(b->w, b->h);
    return 32 * shorter >= page_side && 4 * longer <= (8 * shorter < page_side ? 3 : 2) * page_side;
}

/* Returns true if the red area is a ring, which touches the sides of its box but not the
 * corners. */
static bool is_seal_ring(PIX *map, const struct patch *b)
{
    int on_ring = 0, in_corners = 0;
    for (int i = 0; i < RING_POINTS; i++) {
        const float angle = 2 * (float)M_PI * (float)i / RING_POINTS;
        const float x = (float)b->w / 2 + ((float)b->w / 2 - 2) * cosf(angle);
        const float y = (float)b->h / 2 + ((float)b->h / 2 - 2) * sinf(angle);
        l_uint32    is_red = 0;
        (void)pixGetPixel(map, b->x + (int)x, b->y + (int)y, &is_red);
        on_ring += (int)is_red;
    }
    for (int i = 0; i < 4; i++) {
        l_uint32 is_red = 0;
        (void)pixGetPixel(map, b->x + (i & 1 ? b->w - 2 : 1), b->y + (i & 2 ? b->h - 2 : 1),
                          &is_red);
        in_corners += (int)is_red;
    }
    return b->w <= 2 * b->h && b->h <= 2 * b->w && on_ring >= RING_POINTS_MIN && in_corners < 2;
}

/* Returns the median red value in `b` of the seal's ink or, if `is_ink` is false, of the
 * background. */
static int median_red_in_box(const struct picture *p, const struct patch *b, bool is_ink)
{
    size_t counts[256] = {0}, n = 0;
    for (int y = b->y; y < b->y + b->h; y++) {
        for (int x = b->x; x < b->x + b->w; x++) {
            const uint32_t pixel = p->pixels[(size_t)y * (size_t)p->width + (size_t)x];
            if ((redness_of(pixel) > 2 * REDDER_MIN) == is_ink)
                counts[red_channel_of(pixel)]++, n++;
        }
    }
    int red = 255;
    for (size_t seen = counts[red]; red > 1 && seen < n / 2;) seen += counts[--red];
    return red;
}

static bool seal_covers_printed_text(const struct picture *p, const struct patch *b)
{
    enum { PRINT_PER_MILLE = 2 };
    const int paper = median_red_in_box(p, b, false);
    size_t    dark = 0;
    for (int y = b->y; y < b->y + b->h; y++) {
        for (int x = b->x; x < b->x + b->w; x++) {
            const uint32_t pixel = p->pixels[(size_t)y * (size_t)p->width + (size_t)x];
            dark += 3 * red_channel_of(pixel) < 2 * paper && redness_of(pixel) < REDDER_MIN / 2;
        }
    }
    return 1000 * dark > PRINT_PER_MILLE * (size_t)b->w * (size_t)b->h;
}

/* Replaces each pixel in `b` with its red channel as grey. Inked pixels are brightened, because ink
 * also darkens that channel slightly. */
static void fade_seal(struct picture *p, const struct patch *b)
{
    const float paper = (float)median_red_in_box(p, b, false);
    const float ink = fminf((float)median_red_in_box(p, b, true), paper);
    uint32_t   *pixels = pixGetData(p->pix);
    for (int y = b->y; y < b->y + b->h; y++) {
        for (int x = b->x; x < b->x + b->w; x++) {
            uint32_t   *pixel = &pixels[(size_t)y * (size_t)p->width + (size_t)x];
            const float inked = fminf(fmaxf((float)redness_of(*pixel) / (2 * REDDER_MIN), 0), 1);
            const float red = (float)red_channel_of(*pixel) * (1 + inked * (paper / ink - 1));
            *pixel = (uint32_t)fminf(red, paper) * 0x01010100;
        }
    }
}

enum gz_err red_seals_fade(struct picture *p, struct picture *unfaded)
{
    const int cell = (p->width > p->height ? p->width : p->height) / CELLS_LONG + 1;
    PIX      *map = make_bitmap_of_red_areas(p, cell);
    BOXA     *patches = map == NULL ? NULL : pixConnCompBB(map, 8);
    const int n = patches == NULL ? -1 : boxaGetCount(patches);
    for (int i = 0, seen = 0; i < n && seen < SEALS_MAX; i++) {
        struct patch b = {0};
        (void)boxaGetBoxGeometry(patches, i, &b.x, &b.y, &b.w, &b.h);
        if (!has_seal_size(&b, L_MAX(p->width, p->height) / cell)) continue;
        const bool is_ring = is_seal_ring(map, &b);
        b.x *= cell, b.y *= cell;
        b.w = L_MIN(b.w * cell, p->width - b.x), b.h = L_MIN(b.h * cell, p->height - b.y);
        seen++;
        if (!is_ring && !seal_covers_printed_text(p, &b)) continue;
        if (unfaded->pix == NULL && p->width * p->height <= SEAL_COPY_PIXELS_MAX)
            /* Keep a copy of the page from before the seals are faded. If copying fails, OCR does
             * without. */
            (void)picture_replace_image(unfaded, pixCopy(NULL, p->pix));
        fade_seal(p, &b);
    }
    boxaDestroy(&patches);
    pixDestroy(&map);
    return n < 0 ? GZ_MEMORY : GZ_OK;
}
