#include "document/recognition/mark_doubtful_ocr_text.h"

#include "base/text.h"
#include "document/recognition/edit_ocr_text_lines.h"

enum {
    CHANNELS = 3,
    /* A pixel is seal ink if the filter that fades red seals raised its green channel by this much,
     * out of 255. A pale watermark changes less. */
    INK_MIN = 85,
    INK_ROWS_MIN = 2,
    /* The y positions, in a text line's image, of the characters' top and bottom and of the band
     * through their middle. */
    TOP_ROW = 9,
    BOTTOM_ROW = 39,
    ABOVE_MIDDLE = 20,
    BELOW_MIDDLE = 28,
};

static bool pixel_column_has_seal_ink(const struct ocr_text_line *l, int column, int top,
                                      int bottom)
{
    int inked = 0;
    for (int row = top; row < bottom; row++) {
        const size_t green = CHANNELS * ((size_t)row * (size_t)l->strip.width + (size_t)column) + 1;
        inked += l->strip.pixels.p[green] - l->unfaded.pixels.p[green] >= INK_MIN;
    }
    return inked >= INK_ROWS_MIN;
}

static bool pixel_rows_have_seal_ink(const struct ocr_text_line *l, int top, int bottom)
{
    for (int column = 0; column < l->strip.width; column++)
        if (pixel_column_has_seal_ink(l, column, top, bottom)) return true;
    return false;
}

static float pixel_column_to_width_fraction(const struct ocr_text_line *l, int column)
{
    return line_image_x_to_offset_in_page_box(&l->strip, &l->place, (float)column) / l->place.width;
}

void line_mark_part_under_seal(struct ocr_text_line *l)
{
    int first = 0, end = l->unfaded.width;
    if (end != l->strip.width || l->place.width <= 0) return;
    if (!pixel_rows_have_seal_ink(l, TOP_ROW, ABOVE_MIDDLE) ||
        !pixel_rows_have_seal_ink(l, BELOW_MIDDLE, BOTTOM_ROW))
        return;
    while (first < end && !pixel_column_has_seal_ink(l, first, TOP_ROW, BOTTOM_ROW)) first++;
    while (end > first && !pixel_column_has_seal_ink(l, end - 1, TOP_ROW, BOTTOM_ROW)) end--;
    if (first < end)
        l->stamped = line_box_between_fractions(l, pixel_column_to_width_fraction(l, first),
                                                pixel_column_to_width_fraction(l, end));
}

/* Returns the next non-punctuation character and moves *at past it. Returns 0 at the end. */
static uint32_t next_non_punctuation_rune(struct bytes text, size_t *at)
{
    while (*at < text.n) {
        const uint32_t rune = text_next_rune(text, at);
        if (!rune_is_punctuation_or_space(rune)) return rune;
    }
    return 0;
}

/* Returns the last non-punctuation character before *at, and moves *at to its first byte. */
static uint32_t previous_non_punctuation_rune(struct bytes text, size_t *at)
{
    while (*at > 0) {
        do (*at)--;
        while (*at > 0 && (text.p[*at] & 0xc0) == 0x80);
        const uint32_t rune = text_next_rune(text, &(size_t){*at});
        if (!rune_is_punctuation_or_space(rune)) return rune;
    }
    return 0;
}

void line_mark_where_readings_differ(struct ocr_text_line *l, struct bytes second_reading)
{
    const struct bytes text = buf_bytes(&l->text);
    size_t             front = 0, back = text.n, other_at = 0;
    uint32_t           rune;
    while ((rune = next_non_punctuation_rune(text, &front)) ==
           next_non_punctuation_rune(second_reading, &other_at))
        if (rune == 0) return;
    other_at = second_reading.n;
    do rune = previous_non_punctuation_rune(text, &back);
    while (rune == previous_non_punctuation_rune(second_reading, &other_at) && rune != 0);
    /* The two loops above searched for a difference from each end of the text, and each went one
     * character too far. Step back, so that [front, back) is the differing part. If `text` only
     * lacks characters, then back <= front. */
    (void)previous_non_punctuation_rune(text, &front);
    (void)next_non_punctuation_rune(text, &back);
    size_t from = front, to = back;
    if (to <= from) {
        from = back, to = front;
        (void)previous_non_punctuation_rune(text, &from);
        (void)next_non_punctuation_rune(text, &to);
    }
    l->disputed = line_box_between_fractions(l, line_relative_x_at_offset(l, from),
                                             line_relative_x_at_offset(l, to));
}
