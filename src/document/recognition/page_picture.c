#include "document/recognition/page_picture.h"

#include <errno.h>
#include <leptonica/allheaders.h>
#include <math.h>
#include <stdlib.h>
#include <sys/mman.h>

#include "document/jpeg_header.h"

enum { CHANNELS = 3, JPEG_QUALITY = 82, SAMPLES_MAX = 4 };

void picture_fini(struct picture *p)
{
    pixDestroy(&p->pix);
    *p = (struct picture){0};
}

enum gz_err picture_replace_image(struct picture *p, struct Pix *pix)
{
    picture_fini(p);
    if (pix == NULL) return GZ_MALFORMED;
    p->pix = pix;
    p->pixels = pixGetData(pix);
    p->width = pixGetWidth(pix);
    p->height = pixGetHeight(pix);
    assert(pixGetWpl(pix) == p->width);
    return GZ_OK;
}

/* Blends a transparent image onto white in place. Leptonica's function for this would allocate
 * three more images. */
static void blend_onto_white(PIX *pix)
{
    uint32_t    *pixels = pixGetData(pix);
    const size_t n = (size_t)pixGetWpl(pix) * (size_t)pixGetHeight(pix);
    for (size_t i = 0; i < n; i++) {
        const uint32_t alpha = pixels[i] & 0xff, dark = ~pixels[i];
        uint32_t       left = 0;
        for (unsigned shift = 8; shift < 32; shift += 8)
            left |= (dark >> shift & 0xff) * alpha / 0xff << shift;
        pixels[i] = ~left;
    }
    (void)pixSetSpp(pix, CHANNELS);
}

/* Returns a header with a JPEG's Exif orientation, which the image library Leptonica does not
 * apply. Other formats are reported as upright. */
static struct jpeg_header read_jpeg_orientation_header(struct bytes               file,
                                                       const struct image_header *h)
{
    struct jpeg_header head;
    const bool         has_one = h->format == IMAGE_JPEG && jpeg_header_read(file, &head) == GZ_OK;
    return has_one ? head : (struct jpeg_header){.orientation = 1};
}

unsigned picture_exif_quarter_turns(struct bytes file, const struct image_header *h)
{
    const struct jpeg_header head = read_jpeg_orientation_header(file, h);
    return jpeg_header_quarter_turns(&head);
}

/* Returns true if decoding an image failed for lack of memory, and not because the file is damaged.
 * Leptonica returns NULL in both cases, and errno can be a stale ENOMEM, so a test allocation
 * decides. Mistaking a damaged file for a memory shortage would halt all OCR. */
static bool decode_ran_out_of_memory(const struct image_header *h)
{
    if (errno != ENOMEM) return false;
    /* The trial allocation below needs the image's size, which is known only for the first page.
     * For a file with several pages, trust errno. */
    if (h->pages > 1) return true;
    const size_t size = (size_t)2 * SAMPLES_MAX * h->width * h->height;
    void *room = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (room == MAP_FAILED) return errno == ENOMEM;
    (void)munmap(room, size);
    return false;
}

enum gz_err picture_decode(struct bytes file, const struct image_header *h, unsigned page,
                           struct picture *out)
{
    assert(h->format != IMAGE_PDF);
    (void)setMsgSeverity(L_SEVERITY_NONE); /* Silence Leptonica; the caller reports errors. */
    errno = 0;
    PIX *pix = h->format == IMAGE_TIFF ? pixReadMemTiff(file.p, file.n, (l_int32)page)
                                       : pixReadMem(file.p, file.n);
    if (pix == NULL) return decode_ran_out_of_memory(h) ? GZ_MEMORY : GZ_MALFORMED;
    if (pixGetDepth(pix) == 32 && pixGetSpp(pix) == 4) blend_onto_white(pix);
    const struct jpeg_header head = read_jpeg_orientation_header(file, h);
    if (jpeg_header_is_mirrored(&head)) (void)pixFlipLR(pix, pix);
    /* Avoid a copy if the image already has 32 bits. */
    PIX *colours = pixGetDepth(pix) == 32 ? pixClone(pix) : pixConvertTo32(pix);
    pixDestroy(&pix);
    return colours == NULL ? GZ_MEMORY : picture_replace_image(out, colours);
}

enum gz_err picture_rotate(struct picture *p, unsigned quarters)
{
    if (quarters % 4 == 0) return GZ_OK;
    PIX *turned = pixRotateOrth(p->pix, (l_int32)(quarters % 4));
    return turned == NULL ? GZ_MEMORY : picture_replace_image(p, turned);
}

enum gz_err picture_shrink_to_fit(struct picture *p, int side)
{
    const bool is_wide = p->width > p->height;
    if ((is_wide ? p->width : p->height) <= side) return GZ_OK;
    PIX *smaller = pixScaleToSize(p->pix, is_wide ? side : 0, is_wide ? 0 : side);
    /* Leptonica's scaling returns NULL if the image is too thin to scale. */
    return smaller == NULL ? GZ_MALFORMED : picture_replace_image(p, smaller);
}

static enum gz_err write_jpeg(const struct picture *p, int quality, struct buf *out)
{
    l_uint8 *data = NULL;
    size_t   n = 0;
    if (pixWriteMemJpeg(&data, &n, p->pix, quality, 0) != 0) return GZ_MEMORY;
    const enum gz_err e = buf_add(out, (struct bytes){data, n});
    free(data);
    return e;
}

enum gz_err picture_encode_jpeg(const struct picture *p, struct buf *out)
{
    return write_jpeg(p, JPEG_QUALITY, out);
}

enum gz_err picture_encode_jpeg_to_size(const struct picture *p, size_t size, struct buf *out)
{
    static const int qualities[] = {JPEG_QUALITY, 60, 40};
    const size_t     before = out->n;
    for (size_t i = 0; i < COUNT_OF(qualities); i++) {
        out->n = before;
        TRY(write_jpeg(p, qualities[i], out));
        if (out->n - before <= size) break;
    }
    return GZ_OK;
}

/* Returns channel `c` of a pixel: 0 blue, 1 green, 2 red. */
static float pixel_channel_value(uint32_t pixel, int c)
{
    return (float)(pixel >> (8 + 8 * c) & 0xff);
}

/* --- Scaling a page image to the text detection model's input --------------------------------- */

/* The weights for resizing an image along one axis. They follow a triangle filter whose width is
 * two pixels of the output or of the source, whichever is wider. */
struct resampling_filter {
    int    taps; /* Source pixels per output pixel; some may have weight 0. */
    int   *from;
    float *weights;
};

static void resampling_filter_fini(struct resampling_filter *f)
{
    free(f->from);
    free(f->weights);
}

static enum gz_err resampling_filter_make(int source_size, int target_size,
                                          struct resampling_filter *f)
{
    const float scale = (float)source_size / (float)target_size, radius = scale < 1 ? 1 : scale;
    f->taps = (int)ceilf(2 * radius) + 1;
    f->from = calloc((size_t)target_size, sizeof *f->from);
    f->weights = calloc((size_t)target_size * (size_t)f->taps, sizeof *f->weights);
    if (f->from == NULL || f->weights == NULL) return GZ_MEMORY;
    for (int i = 0; i < target_size; i++) {
        const float centre = ((float)i + 0.5f) * scale - 0.5f;
        float      *w = f->weights + (size_t)i * (size_t)f->taps, sum = 0;
        f->from[i] = (int)ceilf(centre - radius);
        for (int t = 0; t < f->taps; t++) {
            const int   at = f->from[i] + t;
            const float far = fabsf((float)at - centre) / radius;
            if (at >= 0 && at < source_size && far < 1) sum += w[t] = 1 - far;
        }
        for (int t = 0; t < f->taps; t++) w[t] /= sum;
    }
    return GZ_OK;
}

static void shrink_row(const uint32_t *row, const struct resampling_filter *f, int width,
                       float *out)
{
    for (int x = 0; x < width; x++) {
        const float *w = f->weights + (size_t)x * (size_t)f->taps;
        float        sum[CHANNELS] = {0};
        for (int t = 0; t < f->taps; t++) {
            if (w[t] == 0) continue;
            const uint32_t pixel = row[f->from[x] + t];
            for (int c = 0; c < CHANNELS; c++) sum[c] += w[t] * pixel_channel_value(pixel, c);
        }
        for (int c = 0; c < CHANNELS; c++) out[c * width + x] = sum[c];
    }
}

static void add_weighted_row_to_colour_planes(const float *row, float weight, int width,
                                              size_t plane, float *out)
{
    for (int c = 0; c < CHANNELS; c++) {
        float *to = out + (size_t)c * plane;
        for (int x = 0; x < width; x++) to[x] += weight * row[c * width + x];
    }
}

enum gz_err picture_to_model_input(const struct picture *p, int width, int height, float *planes)
{
    static const float mean[] = {0.485f, 0.456f, 0.406f}, deviation[] = {0.229f, 0.224f, 0.225f};
    const size_t       plane = (size_t)width * (size_t)height;
    DEFER(resampling_filter_fini) struct resampling_filter across = {0}, down = {0};
    DEFER(buf_fini) struct buf                             row = {0};
    TRY(resampling_filter_make(p->width, width, &across));
    TRY(resampling_filter_make(p->height, height, &down));
    TRY(buf_reserve(&row, (size_t)width * CHANNELS * sizeof(float)));
    float *shrunk = (float *)(void *)row.p;
    for (size_t i = 0; i < CHANNELS * plane; i++) planes[i] = 0;
    int first = 0; /* The first output row that is not finished yet. */
    for (int y = 0; y < p->height; y++) {
        shrink_row(p->pixels + (size_t)y * (size_t)p->width, &across, width, shrunk);
        while (first < height && down.from[first] + down.taps <= y) first++;
        for (int i = first; i < height && down.from[i] <= y; i++) {
            const float w =
                down.weights[(size_t)i * (size_t)down.taps + (size_t)(y - down.from[i])];
            if (w != 0)
                add_weighted_row_to_colour_planes(shrunk, w, width, plane,
                                                  planes + (size_t)i * (size_t)width);
        }
    }
    for (size_t i = 0; i < CHANNELS * plane; i++)
        planes[i] = (planes[i] / 255 - mean[i / plane]) / deviation[i / plane];
    return GZ_OK;
}

/* --- Cropping a rotated rectangle out of the picture ------------------------------------------ */

static int clamp_pixel_index(int i, int n)
{
    return i < 0 ? 0 : i >= n ? n - 1 : i;
}

/* Adds the bilinearly interpolated colour at (x, y) to `sum`. */
static void add_interpolated_colour(const struct picture *p, float x, float y, float sum[CHANNELS])
{
    const float     left = floorf(x), top = floorf(y), fx = x - left, fy = y - top;
    const int       x0 = clamp_pixel_index((int)left, p->width),
                    x1 = clamp_pixel_index((int)left + 1, p->width);
    const uint32_t *a =
        p->pixels + (size_t)clamp_pixel_index((int)top, p->height) * (size_t)p->width;
    const uint32_t *b =
        p->pixels + (size_t)clamp_pixel_index((int)top + 1, p->height) * (size_t)p->width;
    for (int c = 0; c < CHANNELS; c++) {
        const float upper =
            pixel_channel_value(a[x0], c) * (1 - fx) + pixel_channel_value(a[x1], c) * fx;
        const float lower =
            pixel_channel_value(b[x0], c) * (1 - fx) + pixel_channel_value(b[x1], c) * fx;
        sum[c] += upper * (1 - fy) + lower * fy;
    }
}

/* Returns how many source samples to average along one side of an output pixel when an image is
 * resized. `step` is the number of source pixels that the side spans. */
static int samples_per_output_pixel(float step)
{
    const int n = (int)ceilf(step);
    return n < 1 ? 1 : n > SAMPLES_MAX ? SAMPLES_MAX : n;
}

void picture_crop(const struct picture *p, const struct slanted_box *box, int width, int height,
                  uint8_t *out)
{
    const float dx = box->width / (float)width, dy = box->height / (float)height;
    const int   nx = samples_per_output_pixel(dx), ny = samples_per_output_pixel(dy);
    for (int i = 0; i < height * width; i++) {
        const int row = i / width, column = i % width;
        float     sum[CHANNELS] = {0};
        for (int s = 0; s < nx * ny; s++) {
            const int   sx = s % nx, sy = s / nx;
            const float u = ((float)column + ((float)sx + 0.5f) / (float)nx) * dx - box->width / 2;
            const float v = ((float)row + ((float)sy + 0.5f) / (float)ny) * dy - box->height / 2;
            add_interpolated_colour(p, box->x + u * box->ux - v * box->uy - 0.5f,
                                    box->y + u * box->uy + v * box->ux - 0.5f, sum);
        }
        for (int c = 0; c < CHANNELS; c++)
            out[CHANNELS * i + c] = (uint8_t)lroundf(sum[c] / (float)(nx * ny));
    }
}
