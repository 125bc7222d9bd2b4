#include "litigation/judged/orders_comparison.h"

#include "base/text.h"

enum {
    /* The alignment prefers few long differences to many short ones, so a single character that
     * happens to match does not split a difference. A number, name or term does. */
    PLAIN_GAIN = 2,
    MATERIAL_GAIN = 5,
    DIFFERENCE_COST = 3,
    ALIGNMENT_CELLS_MAX = 25 * 1000 * 1000, /* Beyond this, the middle is one difference. */
    CLAUSE_WORDS = 8, /* A difference of so many words is a clause, whatever it says. */
    /* Orders are rewritten if less than these shares of both texts, in per cent, are common. */
    KEPT_OF_DATA = 70,
    KEPT_OF_PAPER = 85,
    PIECE_OVERHEAD = 64, /* The bytes that a piece takes in JSON beside its texts. */
};

static bool is_material_word(const struct orders_word *w)
{
    return w->kind >= WORD_TERM;
}

static bool are_equal_words(const struct orders_word *a, const struct orders_word *b)
{
    return a->kind == b->kind && a->unit == b->unit && a->key == b->key;
}

/* The last order ends with 。 and the others with ；, so an added order changes its neighbour. */
static bool can_align(const struct orders_word *a, const struct orders_word *b)
{
    return are_equal_words(a, b) || (a->kind == WORD_STOP && b->kind == WORD_STOP);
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

/* An unknown character can lengthen a name (李芳芳) or change the unit of a number (十个工作日). */
static bool is_material_change(struct side changed, struct side whole)
{
    for (const struct orders_word *w = changed.words; w < changed.words + changed.n; w++) {
        const bool follows_value = w > whole.words && w[-1].kind >= WORD_NAME;
        const bool precedes_name = w + 1 < whole.words + whole.n && w[1].kind == WORD_NAME;
        if (is_material_word(w) || (w->kind == WORD_CHARACTER && (follows_value || precedes_name)))
            return true;
    }
    return changed.n >= CLAUSE_WORDS;
}

/* Takes paired words up to the next difference or the end of the sentence. */
static struct run take_paired(struct side *data, struct side *paper)
{
    size_t n = 0;
    while (n < data->n && n < paper->n && data->is_paired[n] && paper->is_paired[n] &&
           are_equal_words(&data->words[n], &paper->words[n]))
        if (data->words[n++].kind == WORD_STOP) break;
    if (n == 0) return (struct run){PIECE_WORDING, take_words(data, 1), take_words(paper, 1)};
    return (struct run){PIECE_SAME, take_words(data, n), take_words(paper, n)};
}

static struct runs cut_into_runs(struct side all_data, struct side all_paper,
                                 struct memory_pool *pool)
{
    struct runs runs = {0};
    for (struct side data = all_data, paper = all_paper; data.n + paper.n > 0;) {
        struct run run = {PIECE_WORDING, take_unpaired(&data), take_unpaired(&paper)};
        if (run.data.n + run.paper.n == 0) run = take_paired(&data, &paper);
        else if (is_material_change(run.data, all_data) || is_material_change(run.paper, all_paper))
            run.kind = PIECE_MATERIAL;
        POOL_APPEND(pool, runs, &run);
    }
    return runs;
}

static enum orders_verdict judge_runs(struct runs runs, size_t data_n, size_t paper_n)
{
    enum orders_piece_kind worst = PIECE_SAME;
    size_t                 common = 0;
    POOL_EACH(run, runs) {
        if (run->kind == PIECE_SAME) common += run->data.n;
        if (run->kind > worst) worst = run->kind;
    }
    if (worst == PIECE_SAME) return ORDERS_EQUAL;
    if (worst == PIECE_WORDING) return ORDERS_DIFFER_IN_WORDING;
    return 100 * common < KEPT_OF_DATA * data_n && 100 * common < KEPT_OF_PAPER * paper_n
               ? ORDERS_REWRITTEN
               : ORDERS_DIFFER_MATERIALLY;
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

/* A sentence's final mark is not worth a row beside material differences. */
static bool is_worth_showing(struct runs sentence, enum orders_verdict verdict)
{
    POOL_EACH(run, sentence) {
        const bool is_final_mark = run->data.n > 0 && run->data.is_paired[0];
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
    for (int number = 0; runs.n > 0;) {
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
    out->verdict = judge_runs(runs, ours.n, theirs.n);
    out->differences = list_differences(runs, out->verdict, pool);
    return pool_check_for_failed_allocation(pool);
}
