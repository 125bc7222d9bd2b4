#include "litigation/judged/orders_comparison.h"

#include "base/text.h"

enum {
    /* The alignment prefers few long differences to many short ones, so a single neutral word
     * that happens to match does not split a difference. */
    PLAIN_GAIN = 2,
    MATERIAL_GAIN = 5,
    DIFFERENCE_COST = 3,
    ALIGNMENT_CELLS_MAX = 25 * 1000 * 1000, /* Beyond this, the middle is one difference. */
    /* Orders are rewritten if less than all these shares, in per cent, are common. */
    KEPT_OF_FIRST_ORDER = 88,
    KEPT_OF_DATA = 70,
    KEPT_OF_PAPER = 85,
    PIECE_OVERHEAD = 64, /* The bytes that a piece takes in JSON beside its texts. */
};

static bool is_material_word(const struct orders_word *w)
{
    return w->kind >= WORD_CHARACTER;
}

static bool can_align(const struct orders_word *a, const struct orders_word *b)
{
    return a->kind == b->kind && a->unit == b->unit && a->key == b->key;
}

/* --- aligning the words ----------------------------------------------------------------------- */

/* One of the two texts. Its nth paired word belongs to the other text's nth paired word. */
struct side {
    const struct orders_word *words;
    bool                     *is_paired;
    size_t                    n;
};

enum { PAIR_AFTER_PAIR = 1, PAIR_AFTER_DIFFERENCE = 2, SKIP_DATA = 4 };
/* The best score of the remaining words, by what precedes them. */
struct alignment_score {
    int after_pair, after_difference;
};

static uint8_t choose_move(int pairing, int skipping_data, int skipping_paper,
                           struct alignment_score *out)
{
    const int skipping = skipping_data >= skipping_paper ? skipping_data : skipping_paper;
    const int opening = skipping - DIFFERENCE_COST;
    *out = (struct alignment_score){pairing >= opening ? pairing : opening,
                                    pairing >= skipping ? pairing : skipping};
    return (pairing >= opening ? PAIR_AFTER_PAIR : 0) |
           (pairing >= skipping ? PAIR_AFTER_DIFFERENCE : 0) |
           (skipping == skipping_data ? SKIP_DATA : 0);
}

/* Gotoh's alignment, from the ends backwards. Returns the best move for each pair of positions. */
static const uint8_t *find_best_moves(struct side data, struct side paper, struct memory_pool *pool)
{
    uint8_t                *moves = pool_alloc(pool, data.n * paper.n + 1);
    struct alignment_score *row = pool_alloc(pool, (paper.n + 1) * sizeof *row);
    if (moves == NULL || row == NULL) return NULL;
    for (size_t k = 0; k <= paper.n; k++) row[k].after_pair = -DIFFERENCE_COST;
    for (size_t i = data.n; i-- > 0;) {
        const int gain = is_material_word(&data.words[i]) ? MATERIAL_GAIN : PLAIN_GAIN;
        int       diagonal = row[paper.n].after_pair;
        for (size_t k = paper.n; k-- > 0;) {
            const int pairing =
                can_align(&data.words[i], &paper.words[k]) ? diagonal + gain : INT32_MIN;
            diagonal = row[k].after_pair;
            moves[i * paper.n + k] =
                choose_move(pairing, row[k].after_difference, row[k + 1].after_difference, &row[k]);
        }
    }
    return moves;
}

static struct side take_words(struct side *s, size_t n)
{
    const struct side front = {s->words, s->is_paired, n};
    *s = (struct side){s->words + n, s->is_paired + n, s->n - n};
    return front;
}

static void pair_words(struct side data, struct side paper, struct memory_pool *pool)
{
    while (data.n > 0 && paper.n > 0 && can_align(data.words, paper.words))
        *take_words(&data, 1).is_paired = *take_words(&paper, 1).is_paired = true;
    while (data.n > 0 && paper.n > 0 &&
           can_align(&data.words[data.n - 1], &paper.words[paper.n - 1]))
        data.is_paired[--data.n] = paper.is_paired[--paper.n] = true;
    if (data.n * paper.n > ALIGNMENT_CELLS_MAX) return;
    const uint8_t *moves = find_best_moves(data, paper, pool);
    bool           is_pair = true;
    for (size_t i = 0, k = 0; moves != NULL && i < data.n && k < paper.n;) {
        const uint8_t move = moves[i * paper.n + k];
        is_pair = (move & (is_pair ? PAIR_AFTER_PAIR : PAIR_AFTER_DIFFERENCE)) != 0;
        if (is_pair) data.is_paired[i++] = paper.is_paired[k++] = true;
        else if (move & SKIP_DATA) i++;
        else k++;
    }
}

/* --- cutting the aligned texts into runs ------------------------------------------------------ */

struct run {
    enum orders_piece_kind kind;
    struct side            data, paper;
};
struct runs {
    struct run *all;
    size_t      n;
};

static struct side take_unpaired(struct side *s)
{
    size_t n = 0;
    while (n < s->n && !s->is_paired[n]) n++;
    return take_words(s, n);
}

static bool is_material_change(struct side changed)
{
    for (size_t i = 0; i < changed.n; i++)
        if (is_material_word(&changed.words[i])) return true;
    return false;
}

/* Takes paired words up to the next difference or the end of the sentence. */
static struct run take_paired(struct side *data, struct side *paper)
{
    size_t n = 0;
    while (n < data->n && n < paper->n && data->is_paired[n] && paper->is_paired[n] &&
           data->words[n].spelling == paper->words[n].spelling)
        if (data->words[n++].kind == WORD_STOP) break;
    if (n == 0) return (struct run){PIECE_WORDING, take_words(data, 1), take_words(paper, 1)};
    return (struct run){PIECE_SAME, take_words(data, n), take_words(paper, n)};
}

static struct runs cut_into_runs(struct side data, struct side paper, struct memory_pool *pool)
{
    struct runs runs = {0};
    while (data.n + paper.n > 0) {
        struct run run = {PIECE_WORDING, take_unpaired(&data), take_unpaired(&paper)};
        if (run.data.n + run.paper.n == 0) run = take_paired(&data, &paper);
        else if (is_material_change(run.data) || is_material_change(run.paper))
            run.kind = PIECE_MATERIAL;
        POOL_APPEND(pool, runs, &run);
    }
    return runs;
}

/* Whether less than this share of the words is paired. */
static bool keeps_less_than(struct side s, size_t percent)
{
    size_t kept = 0;
    for (size_t i = 0; i < s.n; i++) kept += s.is_paired[i];
    return 100 * kept < percent * s.n;
}

/* A dismissal has little in common with an award, but the form can print it. */
static bool is_rewritten(struct side data, struct side paper, struct bytes paper_text)
{
    struct side first = {data.words, data.is_paired, 0};
    while (first.n < data.n && data.words[first.n].kind != WORD_STOP) first.n++;
    return keeps_less_than(first, KEPT_OF_FIRST_ORDER) && keeps_less_than(data, KEPT_OF_DATA) &&
           keeps_less_than(paper, KEPT_OF_PAPER) &&
           !bytes_starts(paper_text, BYTES_LIT("驳回原告"));
}

static enum orders_verdict judge_runs(struct runs runs)
{
    enum orders_verdict verdict = ORDERS_EQUAL;
    POOL_EACH(run, runs) {
        if (run->kind == PIECE_MATERIAL) return ORDERS_DIFFER_MATERIALLY;
        if (run->kind == PIECE_WORDING) verdict = ORDERS_DIFFER_IN_WORDING;
    }
    return verdict;
}

/* --- listing the sentences that differ -------------------------------------------------------- */

/* Takes runs until both texts have ended a sentence. */
static struct runs take_sentence(struct runs *rest)
{
    struct runs sentence = {rest->all, 0};
    bool        is_data_open = false, is_paper_open = false;
    do {
        const struct run *run = &sentence.all[sentence.n++];
        if (run->data.n > 0) is_data_open = run->data.words[run->data.n - 1].kind != WORD_STOP;
        if (run->paper.n > 0) is_paper_open = run->paper.words[run->paper.n - 1].kind != WORD_STOP;
    } while (sentence.n < rest->n && (is_data_open || is_paper_open));
    *rest = (struct runs){rest->all + sentence.n, rest->n - sentence.n};
    return sentence;
}

/* An added order turns its neighbour's 。 into ；, which is not worth a row. */
static bool is_worth_showing(struct runs sentence, enum orders_verdict verdict)
{
    POOL_EACH(run, sentence) {
        const bool is_final_mark =
            run->data.n > 0 && run->data.is_paired[0] && run->data.words->kind == WORD_STOP;
        if (run->kind != PIECE_SAME && (!is_final_mark || verdict == ORDERS_DIFFER_IN_WORDING))
            return true;
    }
    return false;
}

static const char *copy_words(struct side s, struct memory_pool *pool)
{
    if (s.n == 0) return "";
    const struct bytes last = s.words[s.n - 1].text;
    struct bytes       text = {s.words->text.p, (size_t)(last.p + last.n - s.words->text.p)};
    if (text.n > DIFFERENCES_SIZE_MAX / 4)
        text.n = text_utf8_front(bytes_slice(text, 0, DIFFERENCES_SIZE_MAX / 4));
    return pool_copy_string(pool, text);
}

static struct orders_differences list_differences(struct runs runs, enum orders_verdict verdict,
                                                  struct memory_pool *pool)
{
    struct orders_differences list = {0};
    size_t                    size = 0;
    for (int number = 0; runs.all != NULL && runs.n > 0;) {
        const struct runs sentence = take_sentence(&runs);
        if (!is_worth_showing(sentence, verdict)) continue;
        POOL_EACH(run, sentence) {
            const struct orders_piece piece = {run->kind, number, copy_words(run->data, pool),
                                               copy_words(run->paper, pool)};
            size += strlen(piece.data) + strlen(piece.paper) + PIECE_OVERHEAD;
            if (size > DIFFERENCES_SIZE_MAX) return list;
            POOL_APPEND(pool, list, &piece);
        }
        number++;
    }
    return list;
}

static struct side split_side(struct bytes text, struct orders_names names,
                              struct memory_pool *pool)
{
    const struct orders_words words = orders_words_split(text, names, pool);
    return (struct side){words.all, pool_alloc(pool, words.n + 1), words.n};
}

enum gz_err orders_comparison_make(struct bytes data, struct bytes paper, struct orders_names names,
                                   struct memory_pool *pool, struct orders_comparison *out)
{
    DEFER(pool_fini) struct memory_pool scratch = {0};
    *out = (struct orders_comparison){.verdict = ORDERS_NOT_FOUND};
    if (paper.n == 0 || paper.n > ORDERS_SIZE_MAX) return GZ_OK;
    const struct side ours = split_side(data, names, &scratch),
                      theirs = split_side(paper, names, &scratch);
    TRY(pool_check_for_failed_allocation(&scratch));
    pair_words(ours, theirs, &scratch);
    const struct runs runs = cut_into_runs(ours, theirs, &scratch);
    TRY(pool_check_for_failed_allocation(&scratch));
    out->verdict = judge_runs(runs);
    if (out->verdict == ORDERS_DIFFER_MATERIALLY && is_rewritten(ours, theirs, paper))
        out->verdict = ORDERS_REWRITTEN;
    out->differences = list_differences(runs, out->verdict, pool);
    return pool_check_for_failed_allocation(pool);
}
