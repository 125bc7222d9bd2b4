#include "document/recognition/vertical_text_split.h"

#include <math.h>

#include "document/recognition/table_ruled_lines.h"

enum {
    /* The number of points at which brightness is sampled across a text box's width. The same
     * spacing is used down its height. */
    ACROSS = 24,
    /* The most characters in a piece of vertical text. A taller text box is taken to be an ordinary
     * line that lies sideways. */
    CHARACTERS_MAX = 7,
    ROWS_MAX = ACROSS * CHARACTERS_MAX,
    CONTRAST_MIN = 40, /* The least brightness range in a box with text, out of 255. */
};

static void copy_slant_of_nearest_line(const struct text_boxes *boxes, struct slanted_box *b)
{
    float nearest = 1e9f;
    for (size_t i = 0; i < boxes->n; i++) {
        const struct slanted_box *o = &boxes->list[i];
        const float               far = hypotf(o->x - b->x, o->y - b->y);
        if (o->width < 4 * o->height || fabsf(o->uy) > 0.2f || far >= nearest ||
            b->height > 2.5f * o->height)
            continue;
        nearest = far, b->ux = o->ux, b->uy = o->uy;
    }
}

/* The vertical profile of a text box: how many sample points are dark in each row. */
struct dark_samples_per_row {
    int dark_counts[ROWS_MAX], n;
    /* A character's height in sample rows. Chinese characters are square, so it is estimated from
     * the width of the dark area. */
    int character_height;
};

static struct dark_samples_per_row count_dark_samples_per_row(const struct picture     *p,
                                                              const struct slanted_box *b)
{
    const float                 step = b->width / ACROSS;
    struct dark_samples_per_row r = {.n = (int)fminf(b->height / step, ROWS_MAX)};
    uint8_t                     seen[ROWS_MAX][ACROSS] = {0};
    int                         dark = 255, bright = 0, left = ACROSS, right = 0;
    for (int i = 0; i < r.n * ACROSS; i++) {
        const int row = i / ACROSS, column = i % ACROSS;
        const int here = box_brightness_at(p, b, (float)column * step - b->width / 2,
                                           (float)row * step - b->height / 2);
        seen[row][column] = (uint8_t)here;
        dark = here < dark ? here : dark, bright = here > bright ? here : bright;
    }
    for (int column = 0; column < ACROSS && bright - dark >= CONTRAST_MIN; column++) {
        const int limit = (2 * dark + 3 * bright) / 5;
        int       inked = 0;
        for (int row = 0; row < r.n; row++) inked += seen[row][column] < limit;
        /* Skip a pixel column with almost no ink (a speck) or almost all ink (a table's ruled
         * line). */
        if (inked < 2 || 10 * inked > 9 * r.n) continue;
        for (int row = 0; row < r.n; row++) r.dark_counts[row] += seen[row][column] < limit;
        left = column < left ? column : left, right = column;
    }
    r.character_height = right - left + 1;
    return r;
}

/* In vertically stacked text, returns the sample row where the character that starts at row `from`
 * ends. That is the row with the least ink, about one character height further down. */
static int find_character_end(const struct dark_samples_per_row *r, int from)
{
    int end = from + 4 * r->character_height / 5;
    if (end >= r->n) return r->n;
    for (int row = end; row < r->n && row <= from + 5 * r->character_height / 4; row++)
        if (r->dark_counts[row] < r->dark_counts[end]) end = row;
    return end;
}

static void split_box_into_characters(const struct picture *p, struct text_boxes *boxes, size_t at)
{
    const struct slanted_box          b = boxes->list[at];
    const struct dark_samples_per_row r = count_dark_samples_per_row(p, &b);
    const float                       step = b.width / ACROSS;
    bool                              is_first = true;
    for (int row = 0; r.character_height >= ACROSS / 3 && row + r.character_height / 2 < r.n;
         row++) {
        if (r.dark_counts[row] == 0 || boxes->n == TEXT_BOXES_MAX) continue;
        const int   end = find_character_end(&r, row);
        const float v = (float)(row + end) / 2 * step - b.height / 2;
        boxes->list[is_first ? at : boxes->n++] = (struct slanted_box){
            b.x - v * b.uy, b.y + v * b.ux, b.ux,
            b.uy,           b.width,        1.3f * (float)r.character_height * step};
        is_first = false, row = end;
    }
}

void split_vertical_text_boxes(const struct picture *p, struct text_boxes *boxes)
{
    for (size_t i = 0, n = boxes->n; i < n; i++) {
        struct slanted_box *b = &boxes->list[i];
        if (b->height < 1.6f * b->width && b->width < 2.5f * b->height)
            copy_slant_of_nearest_line(boxes, b);
        else if (b->height > b->width && b->height < CHARACTERS_MAX * b->width)
            split_box_into_characters(p, boxes, i);
    }
}
