#include "api/court/filing_inbox.h"

#include <stdlib.h>

#include "app/court/desk/appeal_list.h"
#include "app/court/desk/staff_filing_actions.h"
#include "app/court/desk/suit_list_row.h"
#include "app/court/desk/suit_search_terms.h"
#include "app/court/filing/clerk_case_corrections.h"
#include "app/court/filing/docket_recovery_after_restore.h"
#include "base/beijing.h"
#include "host/json_type_conversions.h"
#include "store/court/lost_docket_entry.h"
#include "store/db/db_bulk.h"

static const struct {
    const char *name, *word;
} views[INBOX_VIEW_COUNT] = {
#define DESK_VIEW_ROW(name, code, word) [VIEW_##name] = {code, word},
    INBOX_VIEWS(DESK_VIEW_ROW)
#undef DESK_VIEW_ROW
};

enum gz_err inbox_tab_from_api_name(const char *name, enum inbox_tab *out)
{
    for (*out = 0; *out < INBOX_VIEW_COUNT; (*out)++)
        if (name != NULL && strcmp(views[*out].name, name) == 0) return GZ_OK;
    return GZ_MALFORMED;
}

const char *inbox_tab_api_name(enum inbox_tab v)
{
    return views[v].name;
}

const char *inbox_tab_display_label(enum inbox_tab v)
{
    return views[v].word;
}

/* --- assigning a filing to an inbox tab ------------------------------------------------------- */

static const struct filing_state_range waiting = {COURT_RECEIVED, COURT_SUPPLEMENT_DUE},
                                       registered = {COURT_ACCEPTED, COURT_CONCLUDED};

static enum gz_err inbox_tab_of_registered_suit(const struct court_staff_context *d,
                                                const struct filing_list_row     *r,
                                                enum inbox_tab                   *out)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    if (staff_may_perform_action(d, "notice")) {
        *out = r->is_acceptance_notice_due ? VIEW_NOTICE : VIEW_ACCEPTED;
        return GZ_OK;
    }
    if (r->was_referred) TRY(filing_row_get_by_id(d->db, r->id, &f));
    const bool is_referred = r->was_referred && suit_judge_referral_state(&f) == REFERRAL_OPEN;
    *out = r->has_pending_follow_up || is_referred ? VIEW_RULING : VIEW_ACCEPTED;
    return GZ_OK;
}

static enum gz_err inbox_tab_of_filing_row(const struct court_staff_context *d,
                                           const struct filing_list_row *r, enum inbox_tab *out)
{
    if (r->state >= registered.first && r->state <= registered.last)
        return inbox_tab_of_registered_suit(d, r, out);
    *out = r->state > waiting.last      ? VIEW_CLOSED
           : r->is_approved             ? VIEW_APPROVED
           : r->state == COURT_RECEIVED ? VIEW_DECIDE
                                        : VIEW_SUPPLEMENT;
    return GZ_OK;
}

enum gz_err inbox_tab_of_filing(const struct court_staff_context *d, const struct filing_row *f,
                                enum inbox_tab *out)
{
    struct filing_list_row r;
    TRY(filing_list_row_get(d->db, f->id, &r));
    return inbox_tab_of_filing_row(d, &r, out);
}

static struct filing_state_range filing_states_shown_in_tab(enum inbox_tab v)
{
    switch (v) {
    case VIEW_DECIDE:
    case VIEW_SUPPLEMENT:
    case VIEW_APPROVED: return waiting;
    case VIEW_NOTICE:
    case VIEW_RULING:
    case VIEW_ACCEPTED: return registered;
    case VIEW_CLOSED:
        return (struct filing_state_range){registered.last + 1, COURT_DEEMED_WITHDRAWN};
    default: return (struct filing_state_range){waiting.first, COURT_DEEMED_WITHDRAWN};
    }
}

/* --- counting the filings in each inbox tab --------------------------------------------------- */

struct inbox_counter {
    const struct court_staff_context *desk;
    int64_t                           today;
    size_t                            count_per_view[INBOX_VIEW_COUNT], due_by_today_n;
};

static enum gz_err count_filing_in_its_inbox_tab(void *ctx, const struct filing_list_row *r)
{
    struct inbox_counter *c = ctx;
    enum inbox_tab        view;
    /* A motion has no row of its own in the inbox; it appears in its suit's docket. */
    if (r->is_follow_up) {
        c->count_per_view[VIEW_RULING] += r->state == COURT_RECEIVED;
        return GZ_OK;
    }
    TRY(inbox_tab_of_filing_row(c->desk, r, &view));
    c->count_per_view[view]++;
    c->due_by_today_n += view == VIEW_DECIDE && r->review_deadline_day <= c->today;
    return GZ_OK;
}

static enum gz_err count_filing_if_acceptance_notice_due(void *ctx, const struct filing_list_row *r)
{
    struct inbox_counter *c = ctx;
    c->count_per_view[VIEW_NOTICE] += r->is_acceptance_notice_due;
    return GZ_OK;
}

static enum gz_err count_filing_if_docket_lost_in_restore(void *ctx, const struct filing_row *f)
{
    struct inbox_counter *c = ctx;
    bool                  waits = false;
    TRY(filing_has_lost_docket_entries(c->desk->db, f, &waits));
    c->count_per_view[VIEW_TOLD] += waits;
    return GZ_OK;
}

static enum gz_err count_filing_if_referred_to_judge(void *ctx, const struct filing_row *f)
{
    struct inbox_counter *c = ctx;
    c->count_per_view[VIEW_RULING] += suit_judge_referral_state(f) == REFERRAL_OPEN;
    return GZ_OK;
}

enum gz_err inbox_count_filings_per_tab_json(const struct court_staff_context *d, json_t **out)
{
    struct inbox_counter c = {.desk = d, .today = date_to_days(date_in_beijing(d->now))};
    const struct bytes   code = permission_requester_unit(&d->permit);
    TRY(filing_list_index_each(d->court->index, d->db, code, waiting, count_filing_in_its_inbox_tab,
                               &c));
    TRY(list_filings_with_lost_docket_entry(d->db, code, count_filing_if_docket_lost_in_restore,
                                            &c));
    TRY(filing_row_list_referred_to_judge(d->db, code, count_filing_if_referred_to_judge, &c));
    TRY(filing_list_index_each(d->court->index, d->db, code, registered,
                               count_filing_if_acceptance_notice_due, &c));
    size_t            appeals = 0;
    const enum gz_err e = appeal_list_count_pending(d, &appeals);
    if (e != GZ_MISSING) TRY(e);
    *out =
        json_pack("{s:I, s:I, s:I, s:I, s:I, s:I, s:I}", "decide",
                  (json_int_t)c.count_per_view[VIEW_DECIDE], "today", (json_int_t)c.due_by_today_n,
                  "supplement", (json_int_t)c.count_per_view[VIEW_SUPPLEMENT], "approved",
                  (json_int_t)c.count_per_view[VIEW_APPROVED], "told",
                  (json_int_t)c.count_per_view[VIEW_TOLD], "notice",
                  (json_int_t)c.count_per_view[VIEW_NOTICE], "ruling",
                  (json_int_t)c.count_per_view[VIEW_RULING]);
    if (e == GZ_OK) TRY(json_put(*out, "appeals", json_integer((json_int_t)appeals)));
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

/* --- listing and searching the filings of an inbox tab ---------------------------------------- */

/* A filing that matches the search. Lower ranks are listed first. */
struct inbox_row {
    int64_t                rank;
    struct filing_list_row row;
    enum inbox_tab         view;
};
struct inbox_search_results {
    struct suit_list_context   lister;
    const struct inbox_search *search;
    struct buf                 normalised_search_text;
    struct buf matching_rows; /* The matching filings, as an array of struct inbox_row. */
};
static void inbox_search_results_fini(struct inbox_search_results *l)
{
    suit_list_context_fini(&l->lister);
    buf_fini(&l->normalised_search_text);
    buf_fini(&l->matching_rows);
}

static enum gz_err add_row_if_search_matches(struct inbox_search_results *l,
                                             const struct inbox_row      *row)
{
    bool is_sought = l->search->text.n == 0;
    if (!is_sought)
        TRY(listed_suit_matches_search(&l->lister, &row->row, buf_bytes(&l->normalised_search_text),
                                       &is_sought));
    if (!is_sought) return GZ_OK;
    return buf_add(&l->matching_rows, (struct bytes){(const uint8_t *)row, sizeof *row});
}

/* Adds a suit to the inbox results if it matches the selected tab and the search. Suits that await
 * a decision are ranked first, by deadline; the rest follow, newest first. */
static enum gz_err add_suit_to_inbox_results(void *ctx, const struct filing_list_row *r)
{
    struct inbox_search_results *l = ctx;
    const enum inbox_tab         wanted = l->search->view;
    struct inbox_row             one = {.rank = r->review_deadline_day > 0 ? r->review_deadline_day
                                                                           : INT64_MAX - r->id};
    if (r->is_follow_up) return GZ_OK;
    one.row = *r;
    TRY(inbox_tab_of_filing_row(&l->lister.desk, r, &one.view));
    if (wanted != INBOX_VIEW_COUNT && wanted != VIEW_ACCEPTED && wanted != one.view) return GZ_OK;
    return add_row_if_search_matches(l, &one);
}

static enum gz_err list_filing_if_docket_lost_in_restore(void *ctx, const struct filing_row *f)
{
    struct inbox_search_results      *l = ctx;
    const struct court_staff_context *d = &l->lister.desk;
    struct inbox_row                  one = {.rank = f->id};
    bool                              waits = false;
    TRY(filing_has_lost_docket_entries(d->db, f, &waits));
    if (!waits) return GZ_OK;
    TRY(filing_list_row_get(d->db, f->id, &one.row));
    TRY(inbox_tab_of_filing_row(d, &one.row, &one.view));
    return add_row_if_search_matches(l, &one);
}

static int compare_inbox_rows(const void *a, const void *b)
{
    const struct inbox_row *x = a, *y = b;
    if (x->rank != y->rank) return x->rank < y->rank ? -1 : 1;
    return x->row.id < y->row.id ? -1 : x->row.id > y->row.id;
}

struct inbox_row_writer {
    struct suit_list_context *lister;
    const struct inbox_row   *rows;
    struct buf               *out;
};

static enum gz_err foresee_inbox_row(void *ctx, size_t i)
{
    const struct inbox_row_writer *w = ctx;
    return listed_suit_foresee_row(w->lister, w->rows[i].row.id);
}

static enum gz_err write_inbox_row(void *ctx, size_t i)
{
    const struct inbox_row_writer *w = ctx;
    if (i > 0) TRY(buf_add_byte(w->out, ','));
    return listed_suit_write_row(w->lister, &w->rows[i].row, inbox_tab_api_name(w->rows[i].view),
                                 w->out);
}

static enum gz_err write_inbox_rows(struct inbox_search_results *l, struct buf *out)
{
    struct inbox_row *found = (struct inbox_row *)(void *)l->matching_rows.p;
    const size_t      n = l->matching_rows.n / sizeof *found;
    if (n > 0) qsort(found, n, sizeof *found, compare_inbox_rows);
    TRY(buf_add_str(out, "{\"filings\":["));
    TRY(db_read_many(l->lister.desk.db, n < l->search->rows_max ? n : l->search->rows_max,
                     foresee_inbox_row, write_inbox_row,
                     &(struct inbox_row_writer){&l->lister, found, out}));
    return buf_addf(out, "],\"total\":%zu}", n);
}

enum gz_err court_inbox_write_json(const struct court_staff_context *d,
                                   const struct inbox_search *s, struct buf *out)
{
    DEFER(inbox_search_results_fini) struct inbox_search_results l = {.lister.desk = *d,
                                                                      .search = s};
    const struct bytes court = permission_requester_unit(&d->permit);
    TRY(suit_search_normalise(s->text, &l.normalised_search_text));
    TRY(suit_list_context_begin(&l.lister, court));
    TRY(s->view == VIEW_TOLD ? list_filings_with_lost_docket_entry(
                                   d->db, court, list_filing_if_docket_lost_in_restore, &l)
                             : filing_list_index_each(d->court->index, d->db, court,
                                                      filing_states_shown_in_tab(s->view),
                                                      add_suit_to_inbox_results, &l));
    return write_inbox_rows(&l, out);
}
