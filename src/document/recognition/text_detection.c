#include "document/recognition/text_detection.h"

#include <math.h>
#include <stdlib.h>

#include "base/refusal.h"

enum {
    /* The longest side of the detection model's input image, in pixels. With only 960, the model
     * misses some text under watermarks. */
    LONG_SIDE_MAX = 1280,
    LONG_SIDE_MIN = 736,
    STEP = 32, /* The detection model needs an image whose sides are multiples of this. */
};
static const float likely_min = 0.2f; /* The probability above which a pixel counts as text. */
/* A region counts as text only if its pixels' mean probability of being text reaches this. */
static const float likely_mean = 0.4f;
/* The factor for enlarging text boxes, since the model marks only the core of a text line. */
static const float grow = 1.6f;
/* The minimum width and height of a detected text region, in pixels of the text detection model's
 * output. */
static const float core_min = 3;

void text_boxes_fini(struct text_boxes *b)
{
    free(b->list);
    *b = (struct text_boxes){0};
}

/* --- Finding connected regions of text pixels ------------------------------------------------- */

struct point {
    float x, y;
};
/* Working memory for flood-filling the connected regions that the detection model marks as text. */
struct flood_fill_state {
    const float  *probabilities;
    int           width, height;
    uint8_t      *is_unvisited_text; /* Set for text pixels that have not been visited yet. */
    int          *stack;             /* Pixels waiting to be visited. */
    /* The leftmost and rightmost pixel of the current text region in each row. */
    int          *left, *right;
    struct point *hull, *edge;
};

static void flood_fill_fini(struct flood_fill_state *s)
{
    free(s->is_unvisited_text);
    free(s->stack);
    free(s->left);
    free(s->right);
    free(s->hull);
    free(s->edge);
}

/* Marks as text each pixel whose probability in `probabilities` exceeds the threshold. The marks
 * are dilated by one pixel to the right and down, so that a one-pixel gap does not split a line. */
static enum gz_err flood_fill_init(struct flood_fill_state *s, const float *probabilities,
                                   int width, int height)
{
    const size_t n = (size_t)width * (size_t)height, rows = (size_t)height;
    *s =
        (struct flood_fill_state){.probabilities = probabilities, .width = width, .height = height};
    s->is_unvisited_text = calloc(n, 1);
    s->stack = calloc(n, sizeof *s->stack);
    s->left = calloc(rows, sizeof *s->left);
    s->right = calloc(rows, sizeof *s->right);
    s->hull = calloc(4 * rows + 4, sizeof *s->hull);
    s->edge = calloc(2 * rows + 2, sizeof *s->edge);
    if (s->is_unvisited_text == NULL || s->stack == NULL || s->left == NULL || s->right == NULL ||
        s->hull == NULL || s->edge == NULL)
        return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) {
        if (!(probabilities[i] > likely_min)) continue;
        const bool has_right = (int)(i % (size_t)width) + 1 < width;
        const bool has_below = i + (size_t)width < n;
        s->is_unvisited_text[i] = 1;
        if (has_right) s->is_unvisited_text[i + 1] = 1;
        if (has_below) s->is_unvisited_text[i + (size_t)width] = 1;
        if (has_right && has_below) s->is_unvisited_text[i + (size_t)width + 1] = 1;
    }
    return GZ_OK;
}

struct connected_text_region {
    int   top, bottom;
    float mean_probability; /* The mean probability that the region's pixels are text. */
};

static void flood_fill_push_neighbours(struct flood_fill_state *s, int pixel, size_t *n)
{
    const int x = pixel % s->width, y = pixel / s->width;
    for (int j = y - 1; j <= y + 1; j++) {
        for (int i = x - 1; i <= x + 1; i++) {
            if (i < 0 || j < 0 || i >= s->width || j >= s->height) continue;
            const int next = j * s->width + i;
            if (!s->is_unvisited_text[next]) continue;
            s->is_unvisited_text[next] = 0;
            s->stack[(*n)++] = next;
        }
    }
}

static struct connected_text_region flood_fill_text_region(struct flood_fill_state *s, int pixel)
{
    struct connected_text_region p = {pixel / s->width, pixel / s->width, 0};
    size_t                       n = 1, likely_n = 0;
    float                        sum = 0;
    for (int y = 0; y < s->height; y++) s->left[y] = s->width, s->right[y] = -1;
    s->is_unvisited_text[pixel] = 0;
    s->stack[0] = pixel;
    while (n > 0) {
        const int at = s->stack[--n], x = at % s->width, y = at / s->width;
        if (x < s->left[y]) s->left[y] = x;
        if (x > s->right[y]) s->right[y] = x;
        if (y > p.bottom) p.bottom = y;
        if (y < p.top) p.top = y;
        if (s->probabilities[at] > likely_min) sum += s->probabilities[at], likely_n++;
        flood_fill_push_neighbours(s, at, &n);
    }
    p.mean_probability = likely_n == 0 ? 0 : sum / (float)likely_n;
    return p;
}

/* --- The smallest rectangle around a text region ---------------------------------------------- */

static float signed_area_spanned_by_three_points(struct point a, struct point b, struct point c)
{
    return (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
}

/* Computes the convex hull of a text region in s->hull, and returns its point count. Uses Andrew's
 * monotone chain over the ends of the pixel rows, which are already sorted by y. */
static size_t text_region_convex_hull(struct flood_fill_state            *s,
                                      const struct connected_text_region *p)
{
    size_t points = 0, n = 0;
    for (int y = p->top; y <= p->bottom; y++) {
        s->edge[points++] = (struct point){(float)s->left[y], (float)y};
        s->edge[points++] = (struct point){(float)s->right[y], (float)y};
    }
    for (int side = 0; side < 2; side++) {
        const size_t base = n;
        for (size_t i = 0; i < points; i++) {
            const struct point next = s->edge[side == 0 ? i : points - 1 - i];
            while (n >= base + 2 &&
                   signed_area_spanned_by_three_points(s->hull[n - 2], s->hull[n - 1], next) <= 0)
                n--;
            s->hull[n++] = next;
        }
        n--; /* Drop the last point, because the hull's other half starts with it. */
    }
    return n == 0 ? 1 : n;
}

static struct slanted_box bounding_box_in_direction(const struct point *hull, size_t n, float ux,
                                                    float uy)
{
    float left = 1e30f, right = -1e30f, top = 1e30f, bottom = -1e30f;
    for (size_t i = 0; i < n; i++) {
        const float u = hull[i].x * ux + hull[i].y * uy, v = hull[i].y * ux - hull[i].x * uy;
        left = fminf(left, u), right = fmaxf(right, u);
        top = fminf(top, v), bottom = fmaxf(bottom, v);
    }
    const float u = (left + right) / 2, v = (top + bottom) / 2;
    return (struct slanted_box){u * ux - v * uy, u * uy + v * ux, ux, uy,
                                right - left,    bottom - top};
}

/* Returns the smallest rectangle around a convex hull. One of its sides always lies on a hull
 * edge. */
static struct slanted_box smallest_box_around_hull(const struct point *hull, size_t n)
{
    struct slanted_box best = bounding_box_in_direction(hull, n, 1, 0);
    for (size_t i = 0; i < n; i++) {
        const struct point a = hull[i], b = hull[(i + 1) % n];
        float              ux = b.x - a.x, uy = b.y - a.y;
        const float        length = hypotf(ux, uy);
        if (length == 0) continue;
        ux /= length, uy /= length;
        if (fabsf(uy) > fabsf(ux)) {
            /* The box's direction is closer to vertical, so turn it by 90 degrees: text runs
             * horizontally. */
            const float x = ux;
            ux = uy, uy = -x;
        }
        if (ux < 0) ux = -ux, uy = -uy;
        const struct slanted_box box = bounding_box_in_direction(hull, n, ux, uy);
        if (box.width * box.height < best.width * best.height) best = box;
    }
    return best;
}

/* Turns `probabilities`, each pixel's probability of being text, into boxes around the text lines.
 * The boxes are in the pixel coordinates of `probabilities`. */
static enum gz_err boxes_from_probability_map(const float *probabilities, int width, int height,
                                              struct text_boxes *out)
{
    DEFER(flood_fill_fini) struct flood_fill_state s;
    DEFER(text_boxes_fini) struct text_boxes       boxes = {0};
    TRY(flood_fill_init(&s, probabilities, width, height));
    boxes.list = calloc(TEXT_BOXES_MAX, sizeof *boxes.list);
    if (boxes.list == NULL) return GZ_MEMORY;
    for (int i = 0; i < width * height && boxes.n < TEXT_BOXES_MAX; i++) {
        if (!s.is_unvisited_text[i]) continue;
        const struct connected_text_region p = flood_fill_text_region(&s, i);
        if (p.mean_probability < likely_mean) continue;
        struct slanted_box box = smallest_box_around_hull(s.hull, text_region_convex_hull(&s, &p));
        if (fminf(box.width, box.height) < core_min) continue;
        const float more = grow * box.width * box.height / (box.width + box.height);
        box.x += 0.5f, box.y += 0.5f;
        box.width += more, box.height += more;
        boxes.list[boxes.n++] = box;
    }
    *out = boxes;
    boxes = (struct text_boxes){0};
    return GZ_OK;
}

/* --- Merging boxes that are pieces of one text line ------------------------------------------- */

/* Returns true if two boxes are overlapping pieces of one text line, whose shared character OCR
 * would read twice. Long pieces must be parallel, so that a diagonal watermark is not taken for
 * part of the line. */
static bool are_pieces_of_one_line(const struct slanted_box *a, const struct slanted_box *b)
{
    const float dx = b->x - a->x, dy = b->y - a->y;
    const float along = fabsf(dx * a->ux + dy * a->uy), across = fabsf(dy * a->ux - dx * a->uy);
    const float low = fminf(a->height, b->height), high = fmaxf(a->height, b->height);
    const bool  is_short = fminf(a->width / a->height, b->width / b->height) < 1.5f;
    return (a->width + b->width) / 2 - along > 0.25f * low && across + low / 2 < 0.75f * high &&
           high < 2 * low && (is_short || fabsf(a->ux * b->uy - a->uy * b->ux) < 0.05f);
}

/* Returns the box around `a` and `b`, oriented like the longer one. */
static struct slanted_box join_boxes(const struct slanted_box *a, const struct slanted_box *b)
{
    const struct slanted_box *longer = a->width < b->width ? b : a;
    struct point              corners[8];
    for (int i = 0; i < 8; i++) {
        const struct slanted_box *box = i < 4 ? a : b;
        const float               u = (i & 1 ? 0.5f : -0.5f) * box->width;
        const float               v = (i & 2 ? 0.5f : -0.5f) * box->height;
        corners[i] =
            (struct point){box->x + u * box->ux - v * box->uy, box->y + u * box->uy + v * box->ux};
    }
    return bounding_box_in_direction(corners, 8, longer->ux, longer->uy);
}

static void merge_boxes_of_same_line(struct text_boxes *t)
{
    for (size_t i = 0; i < t->n; i++) {
        for (size_t k = i + 1; k < t->n; k++) {
            if (!are_pieces_of_one_line(&t->list[i], &t->list[k])) continue;
            t->list[i] = join_boxes(&t->list[i], &t->list[k]);
            t->list[k] = t->list[--t->n];
            k = i; /* The merged box has grown, so test the other boxes against it again. */
        }
    }
}

/* --- Loading and running the detection model -------------------------------------------------- */

enum gz_err text_detection_open_model(struct onnx_runtime *o, const char *path,
                                      struct onnx_model **out, struct buf *why)
{
    enum { SIDE = 2 * STEP };
    float                                      blank[3 * SIDE * SIDE] = {0};
    DEFER(onnx_model_close) struct onnx_model *m = NULL;
    DEFER(tensor_fini) struct tensor           map = {0};
    TRY(onnx_model_open(o, path, &m, why));
    const int64_t     shape[TENSOR_DIMENSIONS] = {1, 3, SIDE, SIDE};
    const enum gz_err e = onnx_model_run(m, blank, shape, &map);
    if (e != GZ_OK || map.n != (size_t)SIDE * SIDE || map.shape[3] != SIDE)
        return refusef(why, GZ_MISMATCH, "%s 不是 PP-OCR 找出文字位置的模型 (det)", path);
    *out = m;
    m = NULL;
    return GZ_OK;
}

static int scaled_side_for_model(int side, float scale)
{
    const int steps = (int)lroundf((float)side * scale / STEP);
    return STEP * (steps < 1 ? 1 : steps);
}

enum gz_err detect_text_boxes(const struct onnx_model *m, const struct picture *p,
                              struct text_boxes *out)
{
    const int                        side = p->width > p->height ? p->width : p->height;
    const int                        wanted = side > LONG_SIDE_MAX   ? LONG_SIDE_MAX
                                              : side < LONG_SIDE_MIN ? LONG_SIDE_MIN
                                                                     : side;
    const float                      scale = (float)wanted / (float)side;
    const int                        width = scaled_side_for_model(p->width, scale),
                                     height = scaled_side_for_model(p->height, scale);
    DEFER(buf_fini) struct buf       planes = {0};
    DEFER(tensor_fini) struct tensor map = {0};
    TRY(buf_reserve(&planes, 3 * (size_t)width * (size_t)height * sizeof(float)));
    TRY(picture_to_model_input(p, width, height, (float *)(void *)planes.p));
    TRY(onnx_model_run(m, (float *)(void *)planes.p, (int64_t[]){1, 3, height, width}, &map));
    if (map.shape[2] != height || map.shape[3] != width) return GZ_MISMATCH;
    TRY(boxes_from_probability_map(map.values, width, height, out));
    const float sx = (float)p->width / (float)width, sy = (float)p->height / (float)height;
    for (size_t i = 0; i < out->n; i++) {
        /* Scale the box from the model's image back to page pixels. The horizontal and vertical
         * factors are nearly equal, so the box's angle stays valid. */
        struct slanted_box *b = &out->list[i];
        b->x *= sx, b->y *= sy;
        b->width *= sx, b->height *= sy;
    }
    merge_boxes_of_same_line(out);
    return GZ_OK;
}
