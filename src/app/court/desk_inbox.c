#include "app/court/desk_inbox.h"

#include <stdlib.h>

#include "app/court/filed_value.h"
#include "app/court/filer_key.h"
#include "app/court/filing_status.h"
#include "app/court/review_points.h"
#include "app/court/suit_comparison.h"
#include "app/court/supplemented.h"
#include "app/court/told_entries.h"
#include "app/court/unfiled_cases.h"
#include "base/beijing.h"
#include "host/json_ref.h"
#include "litigation/working_day.h"
#include "store/court/case_link.h"
#include "store/court/notice_due.h"
#include "store/court/told_entry.h"
#include "app/court/registration.h"
#include "litigation/court_correction.h"

static const struct {
    const char *name, *word;
} views[VIEWS] = {
#define DESK_VIEW_ROW(name, code, word) [VIEW_##name] = {code, word},
    DESK_VIEWS(DESK_VIEW_ROW)
#undef DESK_VIEW_ROW
};

enum gz_err desk_view_of_name(const char *name, enum desk_view *out)
{
    for (*out = 0; *out < VIEWS; (*out)++)
        if (name != NULL && strcmp(views[*out].name, name) == 0) return GZ_OK;
    return GZ_MALFORMED;
}

const char *desk_view_name(enum desk_view v)
{
    return views[v].name;
}

const char *desk_view_word(enum desk_view v)
{
    return views[v].word;
}

static enum gz_err view_registered(const struct court_desk *d, const struct filing_row *f,
                                   enum desk_view *out)
{
    DEFER(filing_row_fini) struct filing_row request = {0};
    bool                                     is_due = false;
    *out = VIEW_ACCEPTED;
    if (desk_may(d, "notice")) {
        TRY(notice_due_has(d->db, f->id, &is_due));
        if (is_due) *out = VIEW_NOTICE;
        return GZ_OK;
    }
    const enum gz_err e = filing_row_waiting(d->db, f->id, (struct bytes){0}, &request);
    if (e == GZ_OK || registration_referral(f) == REFERRAL_OPEN) *out = VIEW_RULING;
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err desk_view_of(const struct court_desk *d, const struct filing_row *f,
                         enum desk_view *out)
{
    struct case_link link;
    *out = VIEW_CLOSED;
    if (f->state == COURT_ACCEPTED || f->state == COURT_CONCLUDED)
        return view_registered(d, f, out);
    if (f->state != COURT_RECEIVED && f->state != COURT_SUPPLEMENT_DUE) return GZ_OK;
    const enum gz_err e = case_link_get(d->db, f->id, &link);
    *out = e == GZ_OK ? VIEW_APPROVED : f->state == COURT_RECEIVED ? VIEW_DECIDE : VIEW_SUPPLEMENT;
    return e == GZ_MISSING ? GZ_OK : e;
}

/* --- how many --------------------------------------------------------------------------------- */

struct counting {
    const struct court_desk *desk;
    int64_t                  today;
    size_t                   n[VIEWS], due;
};

static enum gz_err count_one(void *ctx, const struct filing_row *f)
{
    struct counting *c = ctx;
    enum desk_view   view;
    if (f->about_id != 0) { /* it stands in the docket of its suit */
        c->n[VIEW_RULING] += f->state == COURT_RECEIVED;
        return GZ_OK;
    }
    TRY(desk_view_of(c->desk, f, &view));
    c->n[view]++;
    c->due += view == VIEW_DECIDE && f->accept_by <= c->today;
    return GZ_OK;
}

static enum gz_err count_told(void *ctx, const struct filing_row *f)
{
    struct counting *c = ctx;
    bool             waits = false;
    TRY(told_entries_wait(c->desk->db, f, &waits));
    c->n[VIEW_TOLD] += waits;
    return GZ_OK;
}

static enum gz_err count_referred(void *ctx, const struct filing_row *f)
{
    struct counting *c = ctx;
    c->n[VIEW_RULING] += registration_referral(f) == REFERRAL_OPEN;
    return GZ_OK;
}

enum gz_err desk_counts(const struct court_desk *d, json_t **out)
{
    struct counting    c = {.desk = d, .today = date_to_days(date_in_beijing(d->now))};
    const struct bytes code = permit_unit(&d->permit);
    uint64_t           notices = 0;
    TRY(filing_row_at_desk(d->db, code, COURT_RECEIVED, count_one, &c));
    TRY(filing_row_at_desk(d->db, code, COURT_SUPPLEMENT_DUE, count_one, &c));
    TRY(told_entry_filings(d->db, code, count_told, &c));
    TRY(filing_row_referred(d->db, code, count_referred, &c));
    TRY(notice_due_count(d->db, code, &notices));
    *out = json_pack("{s:I, s:I, s:I, s:I, s:I, s:I, s:I}", "decide", (json_int_t)c.n[VIEW_DECIDE],
                     "today", (json_int_t)c.due, "supplement", (json_int_t)c.n[VIEW_SUPPLEMENT],
                     "approved", (json_int_t)c.n[VIEW_APPROVED], "told", (json_int_t)c.n[VIEW_TOLD],
                     "notice", (json_int_t)notices, "ruling", (json_int_t)c.n[VIEW_RULING]);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

/* --- which ------------------------------------------------------------------------------------ */

/* One that may be listed; the smaller rank comes first. */
struct listed {
    int64_t        rank, id;
    enum desk_view view;
};
struct listing {
    const struct court_desk  *desk;
    const struct desk_search *search;
    json_t                   *policy, *filings;
    struct buf                found; /* struct listed */
    size_t                    total;
    struct court_filer        filer; /* of the last one: most have the same */
};

/* What waits for a decision by its last day, all else from the newest back. */
static enum gz_err note_one(void *ctx, const struct filing_row *f)
{
    struct listing *l = ctx;
    enum desk_view  view;
    if (f->about_id != 0) return GZ_OK;
    TRY(desk_view_of(l->desk, f, &view));
    const bool is_registered = view == VIEW_NOTICE || view == VIEW_RULING || view == VIEW_ACCEPTED;
    if (l->search->view != VIEWS && l->search->view != view &&
        (l->search->view != VIEW_ACCEPTED || !is_registered))
        return GZ_OK;
    const struct listed one = {f->accept_by > 0 ? f->accept_by : INT64_MAX - f->id, f->id, view};
    return buf_add(&l->found, (struct bytes){(const uint8_t *)&one, sizeof one});
}

static enum gz_err note_told(void *ctx, const struct filing_row *f)
{
    struct listing *l = ctx;
    struct listed   one = {f->id, f->id, VIEW_CLOSED};
    bool            waits = false;
    TRY(told_entries_wait(l->desk->db, f, &waits));
    if (!waits) return GZ_OK;
    TRY(desk_view_of(l->desk, f, &one.view));
    return buf_add(&l->found, (struct bytes){(const uint8_t *)&one, sizeof one});
}

static enum gz_err note_all(struct listing *l)
{
    const struct court_desk *d = l->desk;
    const struct bytes       court = permit_unit(&d->permit);
    if (l->search->view == VIEW_TOLD) return told_entry_filings(d->db, court, note_told, l);
    for (enum court_state state = COURT_RECEIVED; state <= COURT_DEEMED_WITHDRAWN; state++)
        TRY(filing_row_at_desk(d->db, court, state, note_one, l));
    return GZ_OK;
}

static bool has_text(const json_t *value, const char *text)
{
    return json_is_string(value) && strstr(json_string_value(value), text) != NULL;
}

static bool is_sought(const json_t *line, const json_t *status, struct bytes text)
{
    char          sought[128];
    size_t        i;
    const json_t *party;
    if (text.n == 0) return true;
    if (text.n >= sizeof sought) return false;
    memcpy(sought, text.p, text.n);
    sought[text.n] = 0;
    if (has_text(json_object_get(status, "reference"), sought) ||
        has_text(json_object_get(status, "case_number"), sought))
        return true;
    json_array_foreach(json_object_get(line, "participants"), i, party)
        if (has_text(json_object_get(party, "name"), sought)) return true;
    return false;
}

static json_t *names_of(const json_t *line, const char *role)
{
    json_t       *names = json_array();
    size_t        i;
    const json_t *party;
    json_array_foreach(json_object_get(line, "participants"), i, party) {
        const char *own = json_string_value(json_object_get(party, "role"));
        if (own != NULL && strcmp(own, role) == 0)
            (void)json_array_append(names, json_object_get(party, "name"));
    }
    return names;
}

/* What asks for a look, the worst first. */
static json_t *hints_of(const json_t *points)
{
    json_t       *hints = json_array();
    size_t        i;
    const json_t *p;
    json_array_foreach(points, i, p) {
        const char *tone = json_string_value(json_object_get(p, "tone"));
        if (!review_point_asks(p)) continue;
        json_t *hint = json_pack("{s:s, s:s++}", "tone", tone, "text",
                                 json_string_value(json_object_get(p, "label")), "：",
                                 json_string_value(json_object_get(p, "says")));
        (void)(tone[0] == 'b' ? json_array_insert_new(hints, 0, hint)
                              : json_array_append_new(hints, hint));
    }
    return hints;
}

static size_t count_matching(const json_t *evidence)
{
    size_t        i, n = 0;
    const json_t *item;
    json_array_foreach(evidence, i, item) {
        const char *result = json_string_value(json_object_get(item, "result"));
        n += result != NULL && (strcmp(result, "matches") == 0 || strcmp(result, "late") == 0);
    }
    return n;
}

/* Unaltered, but not known to have been fixed in time. */
static size_t count_untimely(const json_t *evidence)
{
    size_t        i, n = 0;
    const json_t *item;
    json_array_foreach(evidence, i, item)
        n += filed_is(item, "result", "late") ||
             (filed_is(item, "result", "matches") &&
              !filed_is(json_object_get(item, "fixing"), "tone", "ok"));
    return n;
}

static bool was_supplemented(const json_t *status)
{
    size_t        i, n = 0;
    const json_t *entry;
    json_array_foreach(json_object_get(status, "docket"), i, entry) {
        const char *code = json_string_value(json_object_get(entry, "code"));
        n += code != NULL && strcmp(code, "received") == 0;
    }
    return n > 1;
}

static json_t *entry_of(const struct listing *l, const struct filing_row *f, enum desk_view view,
                        const json_t *line, const json_t *status, const json_t *points)
{
    const char *kind =
        f->state == COURT_RECEIVED && was_supplemented(status) ? "supplement" : f->kind;
    const json_t *evidence = json_object_get(status, "evidence");
    return json_pack(
        "{s:s, s:s, s:I, s:s, s:s, s:s, s:o, s:o, s:O*, s:O, s:O*, s:O*, s:O*,"
        " s:I, s:I, s:I, s:o, s:s}",
        "organisation", l->filer.name, "reference", f->reference, "version", (json_int_t)f->version,
        "view", desk_view_name(view), "kind", kind, "kind_label", review_label(l->policy, kind),
        "plaintiffs", names_of(line, "plaintiff"), "defendants", names_of(line, "defendant"),
        "amount", json_object_get(line, "amount"), "received_at",
        json_object_get(status, "received_at"), "due", json_object_get(status, "accept_by"),
        "supplement_due", json_object_get(json_object_get(status, "supplement"), "due_by"),
        "case_number", json_object_get(status, "case_number"), "verified",
        (json_int_t)count_matching(evidence), "evidence", (json_int_t)json_array_size(evidence),
        "untimely", (json_int_t)count_untimely(evidence), "hints", hints_of(points), "state_label",
        registration_referral(f) == REFERRAL_DISMISSED ? DISMISSED_WORDS
                                                       : court_state_label(f->state));
}

static enum gz_err list_one(struct listing *l, const struct listed *one)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    DEFER(json_unref) json_t *line = NULL, *status = NULL, *points = NULL, *cases = NULL;
    DEFER(json_unref) json_t *asked = NULL, *compared = NULL;
    TRY(filing_row_get_id(l->desk->db, one->id, &f));
    if (l->filer.id != f.filer_id) {
        court_filer_fini(&l->filer);
        TRY(court_filer_of(l->desk->court, l->desk->db, f.filer_id, &l->filer));
    }
    TRY(supplemented_line(l->desk, &f, &line));
    status = filing_status_load(&f);
    if (status == NULL) return GZ_CORRUPT;
    if (!is_sought(line, status, l->search->text)) return GZ_OK;
    l->total++;
    TRY(unfiled_cases_like(l->desk->db, &f, &cases));
    TRY(supplemented_answer(l->desk, &f, status, l->policy, &asked));
    TRY(suit_comparison_kept(l->desk, &(struct suit_in_hand){&f, status, line, NULL}, &compared));
    const struct review_input in = {.line = line,
                                    .status = status,
                                    .policy = l->policy,
                                    .cases = cases,
                                    .asked = asked,
                                    .compared = compared,
                                    .today = date_in_beijing(l->desk->now)};
    TRY(review_points(&in, &points));
    json_t   *entry = entry_of(l, &f, one->view, line, status, points);
    const int failed = json_object_set_new(entry, "is_compared", json_boolean(compared != NULL));
    return (json_array_append_new(l->filings, entry) | failed) == 0 ? GZ_OK : GZ_MEMORY;
}

static int compare_listed(const void *a, const void *b)
{
    const struct listed *x = a, *y = b;
    if (x->rank != y->rank) return x->rank < y->rank ? -1 : 1;
    return x->id < y->id ? -1 : x->id > y->id;
}

static enum gz_err list_all(struct listing *l)
{
    struct listed *found = (struct listed *)(void *)l->found.p;
    const size_t   n = l->found.n / sizeof *found;
    if (n > 0) qsort(found, n, sizeof *found, compare_listed);
    for (size_t i = 0; i < n && json_array_size(l->filings) < DESK_LISTED_MAX; i++)
        TRY(list_one(l, &found[i]));
    if (l->search->text.n == 0) l->total = n;
    return GZ_OK;
}

enum gz_err desk_inbox(const struct court_desk *d, const struct desk_search *s, json_t **out)
{
    const struct court_policy *policy = court_rules_on(d->court->rules, date_in_beijing(d->now));
    DEFER(json_unref)
    json_t *rules = json_loadb((const char *)policy->text.p, policy->text.n, 0, NULL),
           *filings = json_array();
    struct court_desk desk = *d;
    struct listing    l = {.desk = &desk, .search = s, .policy = rules, .filings = filings};
    desk.filer = &l.filer;
    enum gz_err e = rules == NULL || filings == NULL ? GZ_MEMORY : GZ_OK;
    if (e == GZ_OK) e = note_all(&l);
    if (e == GZ_OK) e = list_all(&l);
    buf_fini(&l.found);
    court_filer_fini(&l.filer);
    TRY(e);
    *out = json_pack("{s:O, s:I}", "filings", filings, "total", (json_int_t)l.total);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}
