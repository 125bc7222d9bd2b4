#include "api/litigation/case_board.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/litigation/case_json.h"
#include "app/litigation/filing/asked_supplement.h"
#include "app/litigation/filing/changed_filing.h"
#include "app/litigation/filing/file_suit.h"
#include "app/loan/loan_reach.h"
#include "base/beijing.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "litigation/working_day.h"

/* --- days and money --------------------------------------------------------------------------- */

struct date board_day(int64_t s)
{
    return s <= 0 ? (struct date){0} : date_in_beijing((struct time){s, 0});
}

struct date board_date(const json_t *object, const char *member)
{
    const struct bytes text = json_member_bytes(object, member);
    struct date        day = {0};
    struct time        moment;
    if (date_decode(text, &day) == GZ_OK) return day;
    return time_decode(text, &moment) == GZ_OK ? date_in_beijing(moment) : (struct date){0};
}

json_t *board_date_json(struct date d)
{
    char text[DATE_TEXT_SIZE];
    return d.year == 0 ? json_null() : json_string(date_encode(d, text));
}

json_t *board_money_json(struct money m)
{
    char text[MONEY_TEXT_SIZE];
    return json_string(money_encode(m, text));
}

/* --- cases ------------------------------------------------------------------------------------ */

struct board_walk {
    const struct board_view *v;
    board_visitor            visit;
    void                    *ctx;
};

void board_case_fini(struct board_case *c)
{
    suit_standing_fini(&c->standing);
    json_decref(c->brief);
    suit_changes_fini(&c->changes);
}

static enum gz_err explain_missing(enum gz_err e, struct buf *why)
{
    if (e == GZ_MISSING) (void)buf_add_str(why, "没有这个编号的案件：请从列表里重新打开");
    return e;
}

enum gz_err board_admit(const struct board_view *v, struct bytes reference, struct buf *why)
{
    DEFER(suit_fini) struct suit s = {0};
    enum gz_err                  e = suit_get(v->l->db, reference, &s);
    if (e == GZ_OK) e = loan_admit(v->l->bank, v->l->db, v->permit, s.matter_id);
    return explain_missing(e, why);
}

enum gz_err board_admit_filing(const struct board_view *v, struct bytes filing, struct buf *why)
{
    DEFER(filing_fini) struct filing f = {0};
    enum gz_err                      e = filing_get(v->l->db, filing, &f);
    if (e == GZ_OK) e = loan_admit(v->l->bank, v->l->db, v->permit, f.matter_id);
    return explain_missing(e, why);
}

enum gz_err board_case_read(const struct board_view *v, struct board_case *c)
{
    TRY(loan_admit(v->l->bank, v->l->db, v->permit, c->suit->matter_id));
    TRY(suit_standing_get(v->l->db, c->suit->id, &c->standing));
    TRY(case_brief_json(v->l, c->suit, &c->brief));
    (void)(money_decode(json_member_bytes(c->brief, "total"), &c->total) == GZ_OK);
    if (suit_has_papers_in_hand(c->suit, &c->standing))
        TRY(suit_changes_find(v->l, c->suit, &c->changes));
    suit_board_name_borrower(v->board, c->suit->id, c->suit->matter_id, c->brief);
    return GZ_OK;
}

/* What a task is about stays on view while newer papers are drafted. */
static enum gz_err set_changes(const struct litigation *l, const struct board_case *c, json_t *to)
{
    DEFER(suit_changes_fini) struct suit_changes told = {0};
    if (c->changes.rows != NULL) return suit_changes_set(&c->changes, to);
    TRY(changed_filing_changes(l, c->suit, &told));
    return suit_changes_set(&told, to);
}

/* The clerk's own words, and what new papers would bring to each request. */
static enum gz_err set_asked(const struct litigation *l, const struct board_case *c, json_t *to)
{
    const struct suit_standing *s = &c->standing;
    const char                 *words = asked_supplement_words(s->status);
    json_t                     *answers = NULL;
    if (s->stage != CASE_SUPPLEMENT || !s->is_filed) return GZ_OK;
    if (words[0] != 0) json_object_set_new(to, "clerk_says", json_string(words));
    if (hash_eq(c->suit->content, s->papers) || c->changes.rows != NULL) return GZ_OK;
    TRY(suit_supplement_answers(l, bytes_str(c->suit->reference), &answers));
    return answers == NULL || json_object_set_new(to, "answers", answers) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err board_case_set_news(const struct litigation *l, const struct board_case *c, json_t *to)
{
    TRY(set_changes(l, c, to));
    return set_asked(l, c, to);
}

static enum gz_err visit_suit(void *ctx, const struct suit *s)
{
    const struct board_walk                 *w = ctx;
    DEFER(board_case_fini) struct board_case c = {.suit = s};
    if (s->state == SUIT_DRAFTING) return GZ_OK;
    const enum gz_err e = board_case_read(w->v, &c);
    if (e == GZ_ERASED || e == GZ_CORRUPT || e == GZ_MISSING) return GZ_OK;
    TRY(e);
    return s->state == SUIT_DROPPED && !c.standing.is_filed ? GZ_OK : w->visit(w->ctx, &c);
}

enum gz_err board_each(const struct board_view *v, board_visitor visit, void *ctx)
{
    struct board_walk w = {v, visit, ctx};
    return suit_list(v->l->db, visit_suit, &w);
}

/* --- batches ---------------------------------------------------------------------------------- */

void board_batches_fini(struct board_batches *b)
{
    for (size_t i = 0; i < b->n; i++) json_decref(b->list[i].courts);
    free(b->list);
}

static struct board_batch *find_batch(struct board_batches *b, const char *name)
{
    for (size_t i = 0; i < b->n; i++)
        if (strcmp(b->list[i].name, name) == 0) return &b->list[i];
    struct board_batch *list = reallocarray(b->list, b->n + 1, sizeof *list);
    if (list == NULL) return NULL;
    b->list = list;
    struct board_batch *new = &list[b->n++];
    *new = (struct board_batch){.courts = json_array()};
    (void)snprintf(new->name, sizeof new->name, "%s", name);
    return new;
}

static bool has_text(const json_t *list, const json_t *text)
{
    for (size_t i = 0; i < json_array_size(list); i++)
        if (json_equal(json_array_get(list, i), text)) return true;
    return false;
}

enum gz_err board_batches_add(struct board_batches *b, const struct board_case *c)
{
    const struct suit_standing *s = &c->standing;
    json_t                     *court = json_object_get(c->brief, "court");
    struct board_batch         *batch = find_batch(b, s->batch);
    if (batch == NULL) return GZ_MEMORY;
    batch->n[s->stage]++;
    if (batch->handed_in_s == 0 || (s->handed_in_s > 0 && s->handed_in_s < batch->handed_in_s))
        batch->handed_in_s = s->handed_in_s;
    if (court != NULL && !has_text(batch->courts, court)) json_array_append(batch->courts, court);
    return money_add(batch->total, c->total, &batch->total);
}

static json_t *batch_json(const struct board_batch *b)
{
    json_t *counts = json_array();
    size_t  open = 0;
    for (size_t s = 0; s < CASE_STAGES_N; s++) {
        if (b->n[s] == 0) continue;
        if (s < CASE_FILED) open += b->n[s];
        json_array_append_new(counts,
                              json_pack("{s:s, s:I}", "stage", case_stage_name((enum case_stage)s),
                                        "n", (json_int_t)b->n[s]));
    }
    return json_pack("{s:s, s:O, s:o, s:b, s:o, s:o}", "name", b->name, "courts", b->courts,
                     "handed_in", board_date_json(board_day(b->handed_in_s)), "is_open", open > 0,
                     "counts", counts, "total", board_money_json(b->total));
}

json_t *board_batches_json(const struct board_batches *b)
{
    json_t *list = json_array();
    for (size_t i = 0; i < b->n; i++) json_array_append_new(list, batch_json(&b->list[i]));
    return list;
}
