#include "document/recognition/text_line_ocr.h"

#include <math.h>
#include <stdlib.h>

#include "base/refusal.h"
#include "base/text.h"
#include "base/twin_character.h"
#include "document/recognition/ocr_model_character_list.h"

enum {
    WIDTH_MIN = 96,
    /* The OCR model outputs one column of character probabilities per this many pixels of line
     * width. */
    WIDTH_STEP = 8,
};

struct text_line_ocr_model {
    struct onnx_model *model;
    struct buf         character_list; /* The model's character list, one per line. */
    struct bytes      *characters;
    size_t             n;
};

void text_line_fini(struct ocr_text_line *l)
{
    buf_fini(&l->text);
    buf_fini(&l->sure);
    line_image_fini(&l->strip);
    line_image_fini(&l->unfaded);
}

bool rune_is_chinese_or_full_width(uint32_t rune)
{
    return rune >= 0x2e80 && rune != 0xfeff;
}

bool rune_is_punctuation_or_space(uint32_t rune)
{
    return (rune >= 0x3000 && rune < 0x3040) || (rune >= 0xff00 && rune < 0xff10) ||
           (rune >= 0xff1a && rune < 0xff21) ||
           (rune < 0x80 && strchr(" ()[]<>,:;'\"-_/", (int)rune) != NULL);
}

/* Builds the table that maps each output index of the OCR model to its character. Index 0 is "no
 * character" (the CTC blank), and the last index is the space. */
static enum gz_err build_output_index_to_character_table(struct text_line_ocr_model *r)
{
    size_t       lines = 0;
    struct bytes line;
    for (struct bytes rest = buf_bytes(&r->character_list); bytes_take_line(&rest, &line);) lines++;
    r->characters = calloc(lines + 2, sizeof *r->characters);
    if (r->characters == NULL) return GZ_MEMORY;
    r->n = 1;
    for (struct bytes rest = buf_bytes(&r->character_list); bytes_take_line(&rest, &line);)
        r->characters[r->n++] = line;
    r->characters[r->n++] = BYTES_LIT(" ");
    return GZ_OK;
}

/* Runs the model on an empty line and checks its output size, so that a wrong model or character
 * list is rejected now instead of producing nonsense later. */
static enum gz_err check_model_output_size(const struct text_line_ocr_model *r, const char *path,
                                           struct buf *why)
{
    float                            line[3 * STRIP_HEIGHT * WIDTH_MIN] = {0};
    DEFER(tensor_fini) struct tensor out = {0};
    const int64_t                    shape[TENSOR_DIMENSIONS] = {1, 3, STRIP_HEIGHT, WIDTH_MIN};
    const enum gz_err                e = onnx_model_run(r->model, line, shape, &out);
    if (e == GZ_OK && (size_t)out.shape[3] == r->n) return GZ_OK;
    return refusef(why, GZ_MISMATCH,
                   "%s 不是 PP-OCR 识别文字的模型 (rec)，或字表不是它的：模型认 %lld 种字，字表加空"
                   "格和空白有 %zu 种",
                   path, (long long)out.shape[3], r->n);
}

enum gz_err text_line_ocr_model_open(struct onnx_runtime *o, const char *path,
                                     struct text_line_ocr_model **out, struct buf *why)
{
    DEFER(text_line_ocr_model_close) struct text_line_ocr_model *r = calloc(1, sizeof *r);
    if (r == NULL) return GZ_MEMORY;
    TRY(onnx_model_open(o, path, &r->model, why));
    TRY(read_character_list_of_ocr_model(r->model, path, &r->character_list, why));
    TRY(build_output_index_to_character_table(r));
    TRY(check_model_output_size(r, path, why));
    *out = r;
    r = NULL;
    return GZ_OK;
}

void text_line_ocr_model_close(struct text_line_ocr_model **r)
{
    struct text_line_ocr_model *x = *r;
    *r = NULL;
    if (x == NULL) return;
    onnx_model_close(&x->model);
    buf_fini(&x->character_list);
    free(x->characters);
    free(x);
}

/* --- Decoding the model's output to text ------------------------------------------------------ */

static uint8_t probability_to_percent(float probability)
{
    return (uint8_t)lroundf(100 * fminf(fmaxf(probability, 0), 1));
}

static enum gz_err append_character_to_line(struct ocr_text_line *l, struct bytes character,
                                            uint8_t confidence_percent)
{
    TRY(buf_add(&l->text, character));
    for (size_t i = 0; i < character.n; i++) TRY(buf_add_byte(&l->sure, confidence_percent));
    return GZ_OK;
}

/* Returns the full-width form of ASCII punctuation, for use after a Chinese character. */
static struct bytes to_full_width_punctuation(struct bytes character)
{
    static const char *const pairs[][2] = {{",", "，"}, {":", "："}, {";", "；"},
                                           {"(", "（"}, {")", "）"}, {"?", "？"}};
    for (size_t i = 0; i < COUNT_OF(pairs); i++)
        if (bytes_eq(character, bytes_str(pairs[i][0]))) return bytes_str(pairs[i][1]);
    return character;
}

/* Converts a full-width space, digit or letter to ASCII. */
static uint32_t full_width_rune_to_ascii(uint32_t rune)
{
    const uint32_t narrow = rune - 0xfee0;
    if (rune == 0x3000) return ' ';
    return narrow - '0' < 10 || (narrow | 0x20) - 'a' < 26 ? narrow : rune;
}

enum gz_err text_line_normalise(struct ocr_text_line *l)
{
    DEFER(text_line_fini) struct ocr_text_line old = {.text = l->text, .sure = l->sure};
    const struct bytes                         text = buf_bytes(&old.text);
    uint32_t                                   before = 0x3000;
    l->text = l->sure = (struct buf){0};
    for (size_t at = 0, next = 0; at < text.n; at = next) {
        const uint32_t read = text_next_rune(text, &next);
        size_t         behind = next;
        const uint32_t after = next < text.n ? text_next_rune(text, &behind) : 0x3000;
        const uint32_t rune =
            lookalike_to_usual_character(before, full_width_rune_to_ascii(read), after);
        const bool is_by_wide =
            rune_is_chinese_or_full_width(before) || rune_is_chinese_or_full_width(after);
        if (rune == 0 || (rune == ' ' && (is_by_wide || after == ' '))) continue;
        uint8_t            usual[4];
        const struct bytes character = {usual, text_put_rune(rune, usual)};
        const bool         is_within = at > 0 && (next < text.n || rune == ')');
        TRY(append_character_to_line(l,
                                     is_within && rune_is_chinese_or_full_width(before)
                                         ? to_full_width_punctuation(character)
                                         : character,
                                     old.sure.p[at]));
        before = rune;
    }
    return GZ_OK;
}

/* Returns the index of the highest probability. Probabilities sum to 1, so the search stops at one
 * above 0.5. */
static size_t index_of_highest_probability(const float *column, size_t n)
{
    size_t top = 0;
    for (size_t i = 1; i < n && column[top] <= 0.5f; i++)
        if (column[i] > column[top]) top = i;
    return top;
}

/* Turns the OCR model's output into text (greedy CTC decoding). `probabilities` has `steps`
 * columns, each with one probability for each of the `n` `characters`. The likeliest character of
 * each column is taken, repeats are merged, and "no character" (index 0) is dropped. The text and
 * each character's column position are appended to *l. */
static enum gz_err decode_ctc_output(const float *probabilities, size_t steps, size_t n,
                                     const struct bytes *characters, struct ocr_text_line *l)
{
    size_t before = 0;
    float  best = 0; /* The current character's highest probability over its columns. */
    for (size_t s = 0; s < steps; s++) {
        const float *column = probabilities + s * n;
        const size_t top = index_of_highest_probability(column, n);
        if (top != before && before != 0)
            TRY(append_character_to_line(l, characters[before], probability_to_percent(best)));
        if (top != before && top != 0 && l->middles.n < LINE_MIDDLES_MAX && characters[top].n > 0 &&
            full_width_rune_to_ascii(text_next_rune(characters[top], &(size_t){0})) != ' ')
            l->middles.list[l->middles.n++] = (float)s + 0.5f;
        best = top == before ? fmaxf(best, column[top]) : column[top];
        before = top;
    }
    if (before != 0)
        TRY(append_character_to_line(l, characters[before], probability_to_percent(best)));
    return text_line_normalise(l);
}

/* The OCR model's output for one text line: `n` vertical slices, each `width` pixels wide, with a
 * probability for every possible character. */
struct ocr_probability_columns {
    struct tensor probabilities;
    size_t        n;
    float         width;
};
static void ocr_probability_columns_fini(struct ocr_probability_columns *c)
{
    tensor_fini(&c->probabilities);
}

/* Runs the model on the part of the line image between `from` and `to`, widened by the factor
 * `stretch`. */
static enum gz_err run_model_on_line_part(const struct text_line_ocr_model *r,
                                          const struct line_image *s, float from, float to,
                                          float stretch, struct ocr_probability_columns *out)
{
    const float                wanted = stretch * (to - from);
    const int                  used = (int)fminf(fmaxf(roundf(wanted), 1), STRIP_WIDTH_MAX);
    const int                  steps = (used + WIDTH_STEP - 1) / WIDTH_STEP;
    const int                  width = used < WIDTH_MIN ? WIDTH_MIN : steps * WIDTH_STEP;
    const size_t               size = 3 * STRIP_HEIGHT * (size_t)width * sizeof(float);
    DEFER(buf_fini) struct buf planes = {0};
    TRY(buf_reserve(&planes, size));
    memset(planes.p, 0, size);
    line_image_to_model_input(s, from, to, used, width, (float *)(void *)planes.p);
    TRY(onnx_model_run(r->model, (float *)(void *)planes.p, (int64_t[]){1, 3, STRIP_HEIGHT, width},
                       &out->probabilities));
    if ((size_t)out->probabilities.shape[3] != r->n) return GZ_MISMATCH;
    out->n = (size_t)out->probabilities.shape[2];
    out->width = (to - from) * (float)width / (float)used / (float)out->n;
    return GZ_OK;
}

/* --- rereading numbers with repeated digits ---
 * The OCR model tends to merge equal adjacent digits. So a number with three equal digits in a row
 * is read again from a stretched image. */

enum { EQUAL_MIN = 3 };

static bool is_digit_or_separator(uint8_t c)
{
    return (c >= '0' && c <= '9') || c == ',' || c == '.';
}

/* Finds the horizontal part of a text line that covers all numbers with repeated digits, such as
 * 1000. The range is in columns of the OCR model's output. *to is 0 if there is no such number. */
static void locate_numbers_with_repeated_digits(const struct text_line_ocr_model     *r,
                                                const struct ocr_probability_columns *c,
                                                size_t *from, size_t *to)
{
    size_t before = 0, last = 0, begin = 0, times = 0;
    bool   is_within = false, is_long = false;
    *to = 0;
    for (size_t s = 0; s < c->n; s++) {
        const size_t top = index_of_highest_probability(c->probabilities.values + s * r->n, r->n);
        if (top != 0 && top != before) {
            const struct bytes character = r->characters[top];
            const bool         was_within = is_within;
            is_within = character.n == 1 && is_digit_or_separator(character.p[0]);
            if (!was_within || !is_within) begin = s, times = 0, is_long = false;
            times = top == last ? times + 1 : 1;
            is_long |= is_within && times >= EQUAL_MIN;
            last = top;
        }
        before = top;
        if (!is_long) continue;
        if (*to == 0) *from = begin;
        *to = s + 1;
    }
}

/* Moves *at to the next number with EQUAL_MIN equal digits in a row, and returns its length.
 * Returns 0 if there is none. */
static size_t next_number_with_repeated_digit(struct bytes text, size_t *at)
{
    for (size_t n; *at < text.n; *at += n + 1) {
        size_t times = 0, most = 0;
        for (n = 0; *at + n < text.n && is_digit_or_separator(text.p[*at + n]); n++) {
            times = n > 0 && text.p[*at + n] == text.p[*at + n - 1] ? times + 1 : 1;
            if (times > most) most = times;
        }
        if (most >= EQUAL_MIN) return n;
    }
    return 0;
}

/* Restores digits that OCR dropped from a run such as 0000. `second_reading` is OCR of the same
 * line from a stretched image. Wherever it has a longer version of such a number, that version is
 * used. */
static enum gz_err replace_numbers_that_lost_digits(struct ocr_text_line       *l,
                                                    const struct ocr_text_line *second_reading)
{
    const struct ocr_text_line old = {.text = l->text, .sure = l->sure};
    const struct bytes         text = buf_bytes(&old.text), sure = buf_bytes(&old.sure);
    const struct bytes         other = buf_bytes(&second_reading->text);
    DEFER(text_line_fini) struct ocr_text_line all = {.text = {0}};
    size_t                                     at = 0, other_at = 0, done = 0;
    for (;;) {
        const size_t n = next_number_with_repeated_digit(text, &at),
                     other_n = next_number_with_repeated_digit(other, &other_at);
        if (n == 0 || other_n == 0) break;
        if (other_n > n) {
            TRY(buf_add(&all.text, bytes_slice(text, done, at)));
            TRY(buf_add(&all.sure, bytes_slice(sure, done, at)));
            TRY(buf_add(&all.text, bytes_slice(other, other_at, other_at + other_n)));
            TRY(buf_add(&all.sure, bytes_slice(buf_bytes(&second_reading->sure), other_at,
                                               other_at + other_n)));
            done = at + n;
        }
        at += n, other_at += other_n;
    }
    TRY(buf_add(&all.text, bytes_slice(text, done, text.n)));
    TRY(buf_add(&all.sure, bytes_slice(sure, done, text.n)));
    l->text = all.text, l->sure = all.sure;
    all = old;
    return GZ_OK;
}

enum gz_err text_line_run_ocr(const struct text_line_ocr_model *r, struct ocr_text_line *l)
{
    static const float                                                 wider = 1.5f;
    const float                                                        end = (float)l->strip.width;
    DEFER(ocr_probability_columns_fini) struct ocr_probability_columns whole = {.n = 0},
                                                                       wide = {.n = 0};
    DEFER(text_line_fini) struct ocr_text_line                         piece = {.text = {0}};
    size_t                                                             from = 0, to = 0;
    l->text.n = l->sure.n = l->middles.n = 0;
    TRY(run_model_on_line_part(r, &l->strip, 0, end, 1, &whole));
    TRY(decode_ctc_output(whole.probabilities.values, whole.n, r->n, r->characters, l));
    for (size_t i = 0; i < l->middles.n; i++)
        l->middles.list[i] = line_image_x_to_offset_in_page_box(&l->strip, &l->place,
                                                                l->middles.list[i] * whole.width);
    locate_numbers_with_repeated_digits(r, &whole, &from, &to);
    if (to == 0) return GZ_OK;
    TRY(run_model_on_line_part(r, &l->strip, fmaxf((float)from * whole.width - STRIP_HEIGHT, 0),
                               fminf((float)to * whole.width + STRIP_HEIGHT, end), wider, &wide));
    TRY(decode_ctc_output(wide.probabilities.values, wide.n, r->n, r->characters, &piece));
    return replace_numbers_that_lost_digits(l, &piece);
}
