#include "document/recognition/unread_ink.h"

#include <math.h>

#include "document/recognition/page_ocr.h"

enum { COLUMNS = 12, SAMPLES_ALONG = 16, SHADES = 256 };

/* A rectangle beside a line, in line heights from the line's left end and from its middle. */
struct patch {
    float left, right, top, bottom;
};

static int brightness_at(const struct picture *p, const struct slanted_box *b, float x, float y)
{
    return box_brightness_at(p, b, x * b->height - b->width / 2, y * b->height);
}

/* Returns the brightness below which a point is ink: a third of the way from the line's paper to
 * its print, so that faint print counts and a licence's pale background does not. */
static int ink_threshold(const struct picture *p, const struct slanted_box *b)
{
    enum { ACROSS = 16, ALONG = 128, ALL = ACROSS * ALONG };
    int counts[SHADES] = {0}, print = 0, paper = 0;
    for (int i = 0; i < ALL; i++) {
        const int row = i / ALONG, column = i % ALONG;
        counts[brightness_at(p, b, (float)column / ALONG * b->width / b->height,
                             (float)row / ACROSS - 0.5f)]++;
    }
    for (int shade = 0, darker = 0; shade < SHADES; darker += counts[shade++]) {
        if (darker <= ALL / 50) print = shade;
        if (darker <= ALL * 3 / 4) paper = shade;
    }
    return paper - (paper - print) / 3;
}

static bool is_in_a_line(const struct page_ocr_text *t, const struct slanted_box *b, float x,
                         float y)
{
    const float along = x * b->height - b->width / 2, across = y * b->height;
    for (size_t i = 0; i < t->n; i++) {
        const struct slanted_box *o = &t->lines[i].place;
        const float               dx = b->x + along * b->ux - across * b->uy - o->x,
                                  dy = b->y + along * b->uy + across * b->ux - o->y;
        if (fabsf(dx * o->ux + dy * o->uy) < o->width / 2 + 0.1f * o->height &&
            fabsf(dy * o->ux - dx * o->uy) < 0.55f * o->height)
            return true;
    }
    return false;
}

enum patch_content { PATCH_BLANK, PATCH_READ_INK, PATCH_UNREAD_INK };

/* A speck is no ink: a character's thinnest stroke covers more than a fiftieth of its square. */
static enum patch_content content_of_patch(const struct picture *p, const struct page_ocr_text *t,
                                           const struct slanted_box *b, struct patch at,
                                           int threshold)
{
    const int rows = (int)((at.bottom - at.top) * b->height);
    const int least = 1 + (int)(SAMPLES_ALONG * b->height / 50);
    int       dark = 0, unread = 0;
    for (int row = 0; row < rows; row++) {
        for (int column = 0; column < SAMPLES_ALONG; column++) {
            const float x = at.left + (at.right - at.left) * (float)column / SAMPLES_ALONG,
                        y = at.top + (float)row / b->height;
            if (brightness_at(p, b, x, y) >= threshold) continue;
            dark++;
            unread += !is_in_a_line(t, b, x, y);
        }
    }
    if (unread >= least) return PATCH_UNREAD_INK;
    return dark >= least ? PATCH_READ_INK : PATCH_BLANK;
}

static struct ink_around_line ink_around(const struct picture *p, const struct page_ocr_text *t,
                                         const struct ocr_text_line *l)
{
    const struct slanted_box *b = &l->place;
    const float               length = b->width / b->height;
    /* The patch reaches just past the middle of a next row, and ends above a table's ruled line. */
    const float               bottom =
        l->rules.below > 0 ? fminf(1.4f, l->rules.below / b->height - 0.15f) : 1.4f;
    const int              threshold = ink_threshold(p, b);
    const struct patch     after = {length + 0.1f, length + 1.1f, -0.3f, 0.3f};
    struct ink_around_line ink = {.is_blank_after =
                                      content_of_patch(p, t, b, after, threshold) == PATCH_BLANK};
    for (int i = 0; i < COLUMNS && (float)i < length; i++) {
        /* The next field's value may reach into the lower part of the patch. */
        const struct patch below = {(float)i, (float)i + 1, 0.55f, bottom},
                           near = {below.left, below.right, below.top, fminf(bottom, 1)};
        if (content_of_patch(p, t, b, below, threshold) == PATCH_UNREAD_INK)
            ink.unread_below |= 1u << i;
        else if (content_of_patch(p, t, b, near, threshold) == PATCH_BLANK)
            ink.blank_below |= 1u << i;
    }
    return ink;
}

void unread_ink_measure(const struct picture *p, struct page_ocr_text *t)
{
    for (struct ocr_text_line *l = t->lines; l < t->lines + t->n; l++)
        if (!l->is_overprint && l->place.height >= 1) l->ink = ink_around(p, t, l);
}

/* A line may be the part of a measured line that follows a label. */
static const struct ocr_text_line *measured_line(const struct ocr_text_line *l)
{
    return l->origin == NULL ? l : l->origin;
}

/* Returns the mask of the two columns in which the line begins. */
static unsigned first_columns(const struct ocr_text_line *l)
{
    const struct slanted_box *part = &l->place, *whole = &measured_line(l)->place;
    const float before = (part->x - whole->x) * whole->ux + (part->y - whole->y) * whole->uy +
                         (whole->width - part->width) / 2;
    return 3u << (int)fminf(fmaxf(before / whole->height, 0), COLUMNS);
}

bool unread_ink_is_below(const struct ocr_text_line *l)
{
    return (measured_line(l)->ink.unread_below & first_columns(l)) != 0;
}

bool unread_ink_is_ruled_out(const struct ocr_text_line *l)
{
    const struct ink_around_line *ink = &measured_line(l)->ink;
    return ink->is_blank_after && (ink->blank_below & first_columns(l)) == first_columns(l);
}
