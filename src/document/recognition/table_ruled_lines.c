#include "document/recognition/table_ruled_lines.h"

#include <math.h>

enum {
    /* A table's ruled line is at least this much darker than its background, out of 255. */
    DARKER_MIN = 24,
    SAMPLES = 32,
    /* How many sample points may miss a table's ruled line before it is rejected. Photocopies have
     * gaps in their lines, and other lines cross them. */
    MISSES_MAX = 3,
};

int box_brightness_at(const struct picture *p, const struct slanted_box *b, float along,
                      float across)
{
    const int x = (int)(b->x + along * b->ux - across * b->uy),
              y = (int)(b->y + along * b->uy + across * b->ux);
    if (x < 0 || y < 0 || x >= p->width || y >= p->height) return 255;
    const uint32_t pixel = p->pixels[(size_t)y * (size_t)p->width + (size_t)x];
    return (int)((pixel >> 24) + 2 * (pixel >> 16 & 0xff) + (pixel >> 8 & 0xff)) / 4;
}

/* Returns true if a table's ruled line (thin, dark, and lighter on both sides) runs parallel to the
 * text box `b`. The line is sought from span[0] to span[1] along the text, at distance `across`
 * from the box's centre. `text_height` is the height of the nearby text. */
static bool has_ruled_line_along_box(const struct picture *p, const struct slanted_box *b,
                                     float across, const float span[2], float text_height)
{
    const float play = fmaxf(1, 0.04f * text_height), side = fmaxf(3, 0.15f * text_height);
    int         misses = 0;
    for (int i = 0; i < SAMPLES && misses <= MISSES_MAX; i++) {
        const float u = span[0] + (span[1] - span[0]) * (float)i / (SAMPLES - 1);
        int         line = 255;
        for (int k = -1; k <= 1; k++) {
            const int here = box_brightness_at(p, b, u, across + (float)k * play);
            if (here < line) line = here;
        }
        misses += line + DARKER_MIN > box_brightness_at(p, b, u, across - side) ||
                  line + DARKER_MIN > box_brightness_at(p, b, u, across + side);
    }
    return misses <= MISSES_MAX;
}

/* Returns true if a table's vertical ruled line crosses the text box at distance `along` from its
 * centre. Unlike a character's stroke, a ruled line continues above or below the text. */
static bool has_ruled_line_across_box(const struct picture *p, const struct slanted_box *b,
                                      float along)
{
    const struct slanted_box turned = {b->x, b->y, b->uy, -b->ux, b->height, b->width};
    const float              h = b->height;
    return has_ruled_line_along_box(p, &turned, along, (float[]){-0.45f * h, 0.75f * h}, h) ||
           has_ruled_line_along_box(p, &turned, along, (float[]){-0.75f * h, 0.45f * h}, h);
}

static float distance_to_horizontal_ruled_line(const struct picture *p, const struct slanted_box *b,
                                               float direction)
{
    static const float search_distance = 3; /* Search distance, in line heights. */
    const float        h = b->height, half = fminf(fmaxf(b->width, 1.8f * h), 4 * h) / 2;
    for (int v = (int)(0.35f * h) + 1; (float)v < search_distance * h; v++)
        if (has_ruled_line_along_box(p, b, direction * (float)v, (float[]){-half, half}, h))
            return (float)v;
    return 0;
}

struct ruled_lines_around_text find_ruled_lines_around_text(const struct picture     *p,
                                                            const struct slanted_box *line)
{
    struct ruled_lines_around_text r = {distance_to_horizontal_ruled_line(p, line, -1),
                                        distance_to_horizontal_ruled_line(p, line, 1), false};
    for (int back = 0; (float)back < 1.6f * line->height && !r.has_rule_at_left; back++)
        r.has_rule_at_left =
            has_ruled_line_across_box(p, line, 0.3f * line->height - line->width / 2 - (float)back);
    return r;
}

static struct slanted_box slice_box_along_text(struct slanted_box b, float from, float to)
{
    b.x += (from + to) / 2 * b.ux, b.y += (from + to) / 2 * b.uy;
    b.width = to - from;
    return b;
}

void split_boxes_at_ruled_lines(const struct picture *p, struct text_boxes *boxes)
{
    for (size_t i = 0; i < boxes->n && boxes->n < TEXT_BOXES_MAX; i++) {
        const struct slanted_box b = boxes->list[i];
        /* Leave a gap on both sides of the table's ruled line. Images of text are cut slightly
         * wider than their boxes, and OCR would read a ruled line inside one as the digit 1. */
        const float              half = b.width / 2, clear = 0.25f * b.height;
        for (int step = 0; (float)step < b.width - 1.6f * b.height; step++) {
            const float u = 0.8f * b.height - half + (float)step;
            if (!has_ruled_line_across_box(p, &b, u)) continue;
            boxes->list[i] = slice_box_along_text(b, -half, u - clear);
            boxes->list[boxes->n++] = slice_box_along_text(b, u + clear, half);
            break;
        }
    }
}

static bool is_point_in_any_text_box(const struct text_boxes *boxes, const struct slanted_box *b,
                                     float along)
{
    for (const struct slanted_box *o = boxes->list; o < boxes->list + boxes->n; o++) {
        const float dx = b->x + along * b->ux - o->x, dy = b->y + along * b->uy - o->y;
        if (fabsf(dx * o->ux + dy * o->uy) < o->width / 2 &&
            fabsf(dy * o->ux - dx * o->uy) < o->height / 2)
            return true;
    }
    return false;
}

/* Returns true if the character 一 ("one"), a short horizontal stroke, lies just before
 * (`direction` -1) or after (`direction` 1) the text box. */
static bool has_horizontal_stroke_beside_box(const struct picture *p, const struct slanted_box *b,
                                             float direction)
{
    const float h = b->height, end = direction * b->width / 2, step = direction * h;
    for (int v = -(int)(0.12f * h); (float)v <= 0.12f * h; v++)
        if (has_ruled_line_along_box(p, b, (float)v, (float[]){end, end + 0.4f * step}, 2 * h))
            return !has_ruled_line_along_box(p, b, (float)v,
                                             (float[]){end + step, end + 1.4f * step}, 2 * h);
    return false;
}

void widen_boxes_to_include_numeral_one(const struct picture *p, struct text_boxes *boxes)
{
    for (size_t i = 0; i < 2 * boxes->n; i++) {
        struct slanted_box *b = &boxes->list[i / 2];
        const float direction = i % 2 == 0 ? -1 : 1, half = b->width / 2, more = 0.8f * b->height;
        if (has_horizontal_stroke_beside_box(p, b, direction) &&
            !is_point_in_any_text_box(boxes, b, direction * (half + 0.3f * b->height)))
            *b = direction < 0 ? slice_box_along_text(*b, -half - more, half)
                               : slice_box_along_text(*b, -half, half + more);
    }
}
