#include "litigation/judged/orders_comparison.h"

#include "base/text.h"
#include "litigation/judged/written_number.h"

enum { PIECE_OVERHEAD = 64 }; /* The bytes that a piece takes in JSON beside its texts. */

/* --- cutting a text into words and sentences -------------------------------------------------- */

/* A text without white space. */
struct folded_text {
    uint32_t *runes;   /* In half width, and ending with 0. */
    uint8_t  *written; /* As the text has them. */
    size_t   *offsets; /* Of each rune in `written`, and of its end. */
    size_t    n;
};
struct word {
    enum { WORD_CHARACTER, WORD_NAME, WORD_NUMBER } kind;
    int    unit; /* of a number */
    exact  value;
    size_t length; /* in characters */
};
struct sentence {
    const struct word *words;
    size_t             n;
    struct bytes       text;
};
struct sentences {
    struct sentence *all;
    size_t           n;
};

static uint32_t fold_width(uint32_t rune)
{
    if (rune == U'・' || rune == U'･') return U'·';
    if (rune == U'｡') return U'。';
    if (rune == U'､') return U'、';
    return rune >= U'！' && rune <= U'～' ? rune - (U'！' - '!') : rune;
}

static struct folded_text fold_text(struct bytes text, struct memory_pool *pool)
{
    struct folded_text out = {pool_alloc(pool, (text.n + 1) * sizeof *out.runes),
                              pool_alloc(pool, text.n + 1),
                              pool_alloc(pool, (text.n + 1) * sizeof *out.offsets), 0};
    if (out.runes == NULL || out.written == NULL || out.offsets == NULL) return out;
    for (size_t at = 0, from = 0; at < text.n; from = at) {
        const uint32_t rune = text_next_rune(text, &at);
        if (!text_says_something(bytes_slice(text, from, at))) continue;
        memcpy(out.written + out.offsets[out.n], text.p + from, at - from);
        out.offsets[out.n + 1] = out.offsets[out.n] + at - from;
        out.runes[out.n++] = fold_width(rune);
    }
    return out;
}

static bool begins_with_name(const uint32_t *text, struct folded_text name)
{
    size_t n = 0;
    while (n < name.n && text[n] == name.runes[n]) n++;
    return n == name.n;
}

static struct word read_word(const uint32_t *text, const struct folded_text *names, size_t names_n)
{
    const struct written_number number = written_number_read(text);
    struct word                 best = {WORD_NUMBER, (int)number.unit, number.value, number.length};
    for (size_t i = 0; i < names_n; i++)
        if (names[i].n > best.length && begins_with_name(text, names[i]))
            best = (struct word){WORD_NAME, 0, i, names[i].n};
    return best.length > 0 ? best : (struct word){WORD_CHARACTER, 0, *text, 1};
}

static struct sentences split_text(struct bytes text, struct orders_names names,
                                   struct memory_pool *pool)
{
    const struct folded_text folded = fold_text(text, pool);
    struct folded_text      *folded_names = pool_alloc(pool, (names.n + 1) * sizeof *folded_names);
    struct word             *words = pool_alloc(pool, (folded.n + 1) * sizeof *words);
    struct sentences         list = {0};
    if (folded_names == NULL || words == NULL) return list;
    for (size_t i = 0; i < names.n; i++) folded_names[i] = fold_text(names.all[i], pool);
    for (size_t at = 0, from = 0, n = 0; at < folded.n;) {
        const bool is_stop = folded.runes[at] == U'。' || folded.runes[at] == ';';
        words[n] = read_word(folded.runes + at, folded_names, names.n);
        at += words[n++].length;
        if (!is_stop && at < folded.n) continue;
        const struct sentence one = {words, n, {folded.written + from, folded.offsets[at] - from}};
        POOL_APPEND(pool, list, &one);
        from = folded.offsets[at];
        words += n;
        n = 0;
    }
    return list;
}

/* --- comparing the sentences ------------------------------------------------------------------ */

static bool are_equal(const struct sentence *a, const struct sentence *b)
{
    if (a->n != b->n) return false;
    for (size_t i = 0; i < a->n; i++) {
        const struct word *x = &a->words[i], *y = &b->words[i];
        if (x->kind != y->kind || x->unit != y->unit || x->value != y->value) return false;
    }
    return true;
}

struct listing {
    struct memory_pool       *pool;
    struct orders_comparison *out;
    size_t                    size;
};

static const char *copy_sentence(const struct sentence *sentence, struct memory_pool *pool)
{
    if (sentence == NULL) return "";
    struct bytes text = sentence->text;
    if (text.n > DIFFERENCES_SIZE_MAX / 4)
        text.n = text_utf8_front(bytes_slice(text, 0, DIFFERENCES_SIZE_MAX / 4));
    return pool_copy_string(pool, text);
}

static void add_difference(struct listing *l, const struct sentence *data,
                           const struct sentence *paper)
{
    l->out->verdict = ORDERS_DIFFER;
    if (l->size > DIFFERENCES_SIZE_MAX) return;
    const struct orders_piece piece = {PIECE_MATERIAL, (int)l->out->differences.n,
                                       copy_sentence(data, l->pool), copy_sentence(paper, l->pool)};
    l->size += strlen(piece.data) + strlen(piece.paper) + PIECE_OVERHEAD;
    if (l->size <= DIFFERENCES_SIZE_MAX) POOL_APPEND(l->pool, l->out->differences, &piece);
}

/* Lists the first sentences of each side, and drops them. They stand side by side only if both
 * sides have equally many. */
static void take_differing(struct listing *l, struct sentences *data, size_t data_n,
                           struct sentences *paper, size_t paper_n)
{
    const bool are_paired = data_n == paper_n;
    for (; data_n > 0; data_n--, data->n--)
        add_difference(l, data->all++, are_paired ? paper->all++ : NULL);
    paper->n -= paper_n;
    for (; !are_paired && paper_n > 0; paper_n--) add_difference(l, NULL, paper->all++);
}

static size_t find_sentence(struct sentences list, const struct sentence *wanted)
{
    size_t at = 0;
    while (at < list.n && !are_equal(&list.all[at], wanted)) at++;
    return at;
}

enum gz_err orders_comparison_make(struct bytes data, struct bytes paper, struct orders_names names,
                                   struct memory_pool *pool, struct orders_comparison *out)
{
    DEFER(pool_fini) struct memory_pool scratch = {0};
    struct listing                      listing = {pool, out, 0};
    *out = (struct orders_comparison){.verdict = ORDERS_NOT_FOUND};
    if (paper.n == 0 || paper.n > ORDERS_SIZE_MAX) return GZ_OK;
    struct sentences ours = split_text(data, names, &scratch);
    struct sentences theirs = split_text(paper, names, &scratch);
    TRY(pool_check_for_failed_allocation(&scratch));
    out->verdict = ORDERS_EQUAL;
    for (size_t skipped = 0; skipped < ours.n;) {
        const size_t found = find_sentence(theirs, &ours.all[skipped]);
        if (found == theirs.n) {
            skipped++;
            continue;
        }
        take_differing(&listing, &ours, skipped, &theirs, found);
        ours = (struct sentences){ours.all + 1, ours.n - 1};
        theirs = (struct sentences){theirs.all + 1, theirs.n - 1};
        skipped = 0;
    }
    take_differing(&listing, &ours, ours.n, &theirs, theirs.n);
    return pool_check_for_failed_allocation(pool);
}
