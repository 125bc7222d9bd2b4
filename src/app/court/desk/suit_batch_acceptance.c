#include "app/court/desk/suit_batch_acceptance.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/audit_note.h"
#include "app/court/desk/staff_filing_actions.h"
#include "app/court/desk/suit_list_row.h"
#include "app/court/filing_status.h"
#include "app/docket_decoding.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/court/suits_in_bulk_acceptance.h"
#include "store/court/lost_docket_entry.h"
#include "store/db/db_bulk.h"

enum { SAMPLE_MIN = 3, SAMPLE_ONE_IN = 10, BATCH_MEMBERS_MIN = SAMPLE_MIN + 2 };
enum { SUITS_CONSIDERED_MAX = 1000, LEFT_OUT_LISTED_MAX = 200, BATCH_REMARK_SIZE = 128 };

/* The outcome of the clerks' review of a suit in a batch's sample, from best to worst. The whole
 * batch gets the worst outcome in its sample. */
enum batch_sample_result { SAMPLE_PASSED, SAMPLE_WAITING, SAMPLE_FAILED };
static const char *const sample_results[] = {"passed", "waiting", "failed"};

/* --- finding the suits that await acceptance -------------------------------------------------- */

struct left_out_suit {
    struct filing_list_row                   row;
    struct suit_summary_for_batch_acceptance summary;
};

struct suits_awaiting_acceptance {
    struct suit_list_context lister;
    /* Array of int64_t: IDs of the suits whose docket lost entries in a database restore. */
    struct buf               lost_entry_suit_ids;
    /* Arrays of struct filing_list_row: all waiting suits, and those that are in no batch */
    struct buf               waiting, unbatched;
    struct buf batch_ids; /* array of int64_t: IDs of the batches that have waiting suits */
    struct buf left_out;  /* array of struct left_out_suit */
};

static void suits_awaiting_acceptance_fini(struct suits_awaiting_acceptance *w)
{
    suit_list_context_fini(&w->lister);
    buf_fini(&w->lost_entry_suit_ids);
    buf_fini(&w->waiting);
    buf_fini(&w->unbatched);
    buf_fini(&w->batch_ids);
    buf_fini(&w->left_out);
}

static bool id_set_has(const struct buf *set, int64_t id)
{
    for (size_t at = 0; at < set->n; at += sizeof id)
        if (memcmp(set->p + at, &id, sizeof id) == 0) return true;
    return false;
}

static enum gz_err id_set_add(struct buf *set, int64_t id)
{
    return id_set_has(set, id) ? GZ_OK : buf_add(set, (struct bytes){(uint8_t *)&id, sizeof id});
}

static enum gz_err collect_suit_with_lost_docket_entries(void *set, const struct filing_row *f)
{
    return id_set_add(set, f->id);
}

static enum gz_err collect_waiting_suit(void *suits, const struct filing_list_row *r)
{
    if (r->is_follow_up || r->is_approved) return GZ_OK;
    return buf_add(suits, (struct bytes){(const uint8_t *)r, sizeof *r});
}

static const struct filing_list_row *suit_in_array(const struct buf *suits, size_t i)
{
    return (const struct filing_list_row *)(const void *)suits->p + i;
}

static enum gz_err leave_suit_out(struct suits_awaiting_acceptance        *w,
                                  const struct filing_list_row            *r,
                                  struct suit_summary_for_batch_acceptance summary)
{
    const struct left_out_suit one = {*r, summary};
    return buf_add(&w->left_out, (struct bytes){(const uint8_t *)&one, sizeof one});
}

static enum gz_err foresee_batch_of_suit(void *ctx, size_t i)
{
    const struct suits_awaiting_acceptance *w = ctx;
    return acceptance_batch_get_suit(w->lister.desk.db, suit_in_array(&w->waiting, i)->id,
                                     &(struct acceptance_batch_suit){0});
}

static enum gz_err add_batch_candidate(void *ctx, size_t i)
{
    struct suits_awaiting_acceptance *w = ctx;
    const struct filing_list_row     *r = suit_in_array(&w->waiting, i);
    struct acceptance_batch_suit      m;
    const enum gz_err                 e = acceptance_batch_get_suit(w->lister.desk.db, r->id, &m);
    if (e == GZ_MISSING)
        return buf_add(&w->unbatched, (struct bytes){(const uint8_t *)r, sizeof *r});
    TRY(e);
    /* Ignore a suit that has changed since it joined a batch for bulk acceptance. It may, for
     * example, have been transferred here, while its batch belongs to the old court. */
    if (m.change_number == r->change_number) return id_set_add(&w->batch_ids, m.batch_id);
    if (m.is_sample) return GZ_OK;
    return leave_suit_out(w, r,
                          (struct suit_summary_for_batch_acceptance){.exclusion = BATCH_CHANGED});
}

static enum gz_err find_suits_awaiting_acceptance(struct suits_awaiting_acceptance *w)
{
    const struct court_staff_context *d = &w->lister.desk;
    const struct bytes                court = permission_requester_unit(&d->permit);
    const struct filing_state_range   received = {COURT_RECEIVED, COURT_RECEIVED};
    TRY(suit_list_context_begin(&w->lister, court));
    TRY(list_filings_with_lost_docket_entry(d->db, court, collect_suit_with_lost_docket_entries,
                                            &w->lost_entry_suit_ids));
    TRY(filing_list_index_each(d->court->index, d->db, court, received, collect_waiting_suit,
                               &w->waiting));
    return db_read_many(d->db, w->waiting.n / sizeof(struct filing_list_row), foresee_batch_of_suit,
                        add_batch_candidate, w);
}

static enum gz_err read_suit_list_row_json(struct suits_awaiting_acceptance *w,
                                           const struct filing_list_row *r, json_t **out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(listed_suit_write_row(&w->lister, r, "decide", &text));
    return json_assign_or_fail_if_null(out, json_parse(buf_bytes(&text)));
}

static enum gz_err read_batch_eligibility_of_suit(struct suits_awaiting_acceptance         *w,
                                                  const struct filing_list_row             *r,
                                                  struct suit_summary_for_batch_acceptance *out)
{
    TRY(listed_suit_read_batch_eligibility(&w->lister, r, out));
    if (r->has_pending_follow_up) out->exclusion = BATCH_REQUEST_PENDING;
    if (id_set_has(&w->lost_entry_suit_ids, r->id)) out->exclusion = BATCH_ENTRIES_LOST;
    return GZ_OK;
}

static int compare_review_deadlines(const void *a, const void *b)
{
    const struct filing_list_row *x = a, *y = b;
    if (x->review_deadline_day != y->review_deadline_day)
        return x->review_deadline_day < y->review_deadline_day ? -1 : 1;
    return (x->id > y->id) - (x->id < y->id);
}

typedef enum gz_err (*eligible_suit_visitor)(void *ctx, const struct filing_list_row *r,
                                             const struct suit_summary_for_batch_acceptance *s);

struct eligible_suit_search {
    struct suits_awaiting_acceptance *suits;
    eligible_suit_visitor             visit;
    void                             *ctx;
};

static enum gz_err foresee_unbatched_suit(void *ctx, size_t i)
{
    const struct eligible_suit_search *x = ctx;
    return listed_suit_foresee_row(&x->suits->lister, suit_in_array(&x->suits->unbatched, i)->id);
}

static enum gz_err visit_unbatched_suit_if_eligible(void *ctx, size_t i)
{
    const struct eligible_suit_search       *x = ctx;
    const struct filing_list_row            *r = suit_in_array(&x->suits->unbatched, i);
    struct suit_summary_for_batch_acceptance s;
    TRY(read_batch_eligibility_of_suit(x->suits, r, &s));
    return s.exclusion == BATCH_ELIGIBLE ? x->visit(x->ctx, r, &s) : leave_suit_out(x->suits, r, s);
}

/* Visits the suits that passed all automatic checks and are in no batch yet, the earliest review
 * deadline first. */
static enum gz_err visit_batch_eligible_suits(struct suits_awaiting_acceptance *w,
                                              eligible_suit_visitor visit, void *ctx)
{
    struct filing_list_row *suits = (void *)w->unbatched.p;
    const size_t            n = w->unbatched.n / sizeof *suits;
    if (n > 0) qsort(suits, n, sizeof *suits, compare_review_deadlines);
    return db_read_many(w->lister.desk.db, n < SUITS_CONSIDERED_MAX ? n : SUITS_CONSIDERED_MAX,
                        foresee_unbatched_suit, visit_unbatched_suit_if_eligible,
                        &(struct eligible_suit_search){w, visit, ctx});
}

/* --- creating an acceptance batch and picking its sample -------------------------------------- */

struct suits_chosen_for_acceptance_batch {
    const char                  *filer;
    struct acceptance_batch_suit members[BATCH_MEMBERS_MAX];
    size_t                       n, largest_claim_index;
    struct money                 largest_claim;
};

static enum gz_err add_suit_to_batch(void *ctx, const struct filing_list_row *r,
                                     const struct suit_summary_for_batch_acceptance *s)
{
    struct suits_chosen_for_acceptance_batch *draw = ctx;
    if (draw->n == BATCH_MEMBERS_MAX || strcmp(s->filer, draw->filer) != 0) return GZ_OK;
    if (money_cmp(s->claim, draw->largest_claim) > 0) {
        draw->largest_claim = s->claim;
        draw->largest_claim_index = draw->n;
    }
    draw->members[draw->n++] =
        (struct acceptance_batch_suit){.filed_id = r->id, .change_number = r->change_number};
    return GZ_OK;
}

static void pick_random_suits_for_manual_review(struct suits_chosen_for_acceptance_batch *draw)
{
    const size_t tenth = (draw->n + SAMPLE_ONE_IN - 1) / SAMPLE_ONE_IN;
    draw->members[draw->largest_claim_index].is_sample = true;
    for (size_t left = tenth < SAMPLE_MIN ? SAMPLE_MIN : tenth; left > 0;) {
        uint64_t random;
        random_bytes((uint8_t *)&random, sizeof random);
        struct acceptance_batch_suit *m = &draw->members[random % draw->n];
        left -= !m->is_sample;
        m->is_sample = true;
    }
}

/* Bulk acceptance skips any suit that changes after it joins a batch. If a suit changed while its
 * batch was being created but still passes all automatic checks, this stores its new change counter
 * so that it is not skipped. */
static enum gz_err update_suit_change_number_in_batch(struct suits_awaiting_acceptance *w,
                                                      struct acceptance_batch_suit     *m)
{
    struct filing_list_row                   r;
    struct suit_summary_for_batch_acceptance s;
    TRY(filing_list_row_get(w->lister.desk.db, m->filed_id, &r));
    if (r.change_number == m->change_number || r.state != COURT_RECEIVED || r.is_approved)
        return GZ_OK;
    TRY(read_batch_eligibility_of_suit(w, &r, &s));
    if (s.exclusion == BATCH_ELIGIBLE) m->change_number = r.change_number;
    return GZ_OK;
}

enum gz_err suit_batch_create_with_sample(const struct court_staff_context *d, const char *filer,
                                          struct buf *why)
{
    DEFER(suits_awaiting_acceptance_fini) struct suits_awaiting_acceptance w = {.lister.desk = *d};
    struct suits_chosen_for_acceptance_batch                               draw = {.filer = filer};
    TRY(find_suits_awaiting_acceptance(&w));
    TRY(visit_batch_eligible_suits(&w, add_suit_to_batch, &draw));
    if (draw.n < BATCH_MEMBERS_MIN)
        return refuse(why, GZ_CONFLICT, "该申请人可供抽样的申请不足 5 件：请逐件审查");
    pick_random_suits_for_manual_review(&draw);
    DB_BEGIN(d->db);
    for (struct acceptance_batch_suit *m = draw.members; m < draw.members + draw.n; m++) {
        m->batch_id = draw.members[0].filed_id;
        m->added_ms = time_to_ms(d->now);
        TRY(update_suit_change_number_in_batch(&w, m));
        TRY(acceptance_batch_add_suit(d->db, m));
    }
    return db_commit(d->db);
}

/* --- computing the status of one acceptance batch --------------------------------------------- */

struct batch_sample_status {
    enum batch_sample_result result;
    size_t                   size, samples_n, passed_n;
    /* JSON rows of the batch's undecided suits: those in the sample, and the others. */
    json_t                  *samples, *unsampled;
};

static void batch_sample_status_fini(struct batch_sample_status *b)
{
    json_decref(b->samples);
    json_decref(b->unsampled);
}

/* A sampled suit passes only if a clerk accepts it. Automatic registration at the deadline does not
 * count. */
static enum gz_err read_sampled_suit_outcome(struct db *db, const struct acceptance_batch_suit *m,
                                             enum batch_sample_result *out)
{
    const docket_code_set objections =
        DOCKET_BIT(SUPPLEMENT_DUE) | DOCKET_BIT(TRANSFERRED) | DOCKET_BIT(CORRECTED);
    DEFER(filing_row_fini) struct filing_row f = {0};
    DEFER(docket_fini) struct docket         docket = {0};
    TRY(filing_row_get_by_id(db, m->filed_id, &f));
    DEFER(json_unref) json_t *status = filing_status_load(&f);
    TRY(docket_decode(status, &docket));
    const struct docket_entry *approval = docket_find_last_entry(&docket, DOCKET_BIT(APPROVED), 0);
    const struct docket_entry *objection = docket_find_last_entry(&docket, objections, 0);
    if (objection != NULL && f.change_number != m->change_number &&
        time_to_ms(objection->recorded_at) >= m->added_ms)
        *out = SAMPLE_FAILED;
    else if (approval != NULL) *out = approval->actor == BY_CLERK ? SAMPLE_PASSED : SAMPLE_FAILED;
    else *out = f.state == COURT_RECEIVED ? SAMPLE_WAITING : SAMPLE_FAILED;
    return GZ_OK;
}

struct batch_status_reader {
    struct suits_awaiting_acceptance   *suits;
    const struct acceptance_batch_suit *members;
    struct batch_sample_status         *status;
};

static enum gz_err foresee_batch_member(void *ctx, size_t i)
{
    const struct batch_status_reader *x = ctx;
    struct db                        *db = x->suits->lister.desk.db;
    const int64_t                     id = x->members[i].filed_id;
    (void)!filing_list_row_get(db, id, &(struct filing_list_row){0});
    (void)!acceptance_batch_get_suit(db, id, &(struct acceptance_batch_suit){0});
    if (x->members[i].is_sample)
        (void)!read_sampled_suit_outcome(db, &x->members[i], &(enum batch_sample_result){0});
    return listed_suit_foresee_row(&x->suits->lister, id);
}

static enum gz_err add_suit_to_batch_status(void *ctx, size_t i)
{
    const struct batch_status_reader   *x = ctx;
    struct suits_awaiting_acceptance   *w = x->suits;
    const struct acceptance_batch_suit *m = &x->members[i];
    struct batch_sample_status         *b = x->status;
    DEFER(json_unref) json_t           *row = NULL;
    struct filing_list_row              r;
    TRY(filing_list_row_get(w->lister.desk.db, m->filed_id, &r));
    if (m->is_sample) {
        enum batch_sample_result result;
        TRY(read_sampled_suit_outcome(w->lister.desk.db, m, &result));
        if (result > b->result) b->result = result;
        b->samples_n++;
        b->passed_n += result == SAMPLE_PASSED;
        if (result != SAMPLE_WAITING) return GZ_OK;
    } else {
        struct suit_summary_for_batch_acceptance s;
        /* A suit stays in its batch only while its change counter matches the one stored with the
         * batch. Reload the stored counter, which is advanced when the plaintiff merely submits
         * loan records. */
        struct acceptance_batch_suit             now;
        TRY(acceptance_batch_get_suit(w->lister.desk.db, m->filed_id, &now));
        if (r.change_number != m->change_number && r.change_number != now.change_number)
            return GZ_OK;
        TRY(read_batch_eligibility_of_suit(w, &r, &s));
        if (s.exclusion != BATCH_ELIGIBLE) return leave_suit_out(w, &r, s);
    }
    TRY(read_suit_list_row_json(w, &r, &row));
    return json_array_append(m->is_sample ? b->samples : b->unsampled, row) == 0 ? GZ_OK
                                                                                 : GZ_MEMORY;
}

static enum gz_err load_batch_sample_status(struct suits_awaiting_acceptance *w, int64_t id,
                                            struct batch_sample_status *b)
{
    struct acceptance_batch_suit members[BATCH_MEMBERS_MAX];
    *b = (struct batch_sample_status){.samples = json_array(), .unsampled = json_array()};
    TRY(acceptance_batch_list_suits(w->lister.desk.db, id, members, &b->size));
    return db_read_many(w->lister.desk.db, b->size, foresee_batch_member, add_suit_to_batch_status,
                        &(struct batch_status_reader){w, members, b});
}

static const json_t *find_unsampled_suit_in_batch(const struct batch_sample_status *b,
                                                  const json_t                     *reference)
{
    JSON_EACH(row, b->unsampled)
        if (json_equal(json_object_get(row, "reference"), reference)) return row;
    return NULL;
}

static enum gz_err accept_suit_of_batch(struct court_staff_context       *d,
                                        const struct batch_sample_status *b, const json_t *row)
{
    DEFER(filing_row_fini) struct filing_row f = {0};
    DEFER(buf_fini) struct buf               name = {0}, why = {0};
    char                                     remark[BATCH_REMARK_SIZE];
    const char                              *reference = json_member_str(row, "reference");
    (void)snprintf(remark, sizeof remark, "批量登记：同批 %zu 件，抽查 %zu 件%s", b->size,
                   b->samples_n, json_member_int(row, "imported") > 0 ? "；证据涉及事后导入" : "");
    TRY(buf_add_all(&name, json_member_str(row, "organisation"), "/", reference));
    const struct staff_action_request order = {.action = "accept",
                                               .reference = buf_bytes(&name),
                                               .text = bytes_str(remark),
                                               .text_has_no_names = true,
                                               .version =
                                                   (uint64_t)json_member_int(row, "version")};
    audit_note_add_accessed_object(bytes_str(reference));
    const enum gz_err e = staff_action_run_in_transaction(d, &order, &f, &why);
    if (e == GZ_CONFLICT) audit_note_mark_last_object_refused("conflict");
    return e;
}

enum gz_err suit_batch_accept(struct court_staff_context *d, int64_t batch_id,
                              const json_t *references, json_t **out, struct buf *why)
{
    DEFER(suits_awaiting_acceptance_fini) struct suits_awaiting_acceptance w = {.lister.desk = *d};
    DEFER(batch_sample_status_fini) struct batch_sample_status             b = {0};
    DEFER(json_unref) json_t                                              *skipped = json_array();
    const size_t n = json_array_size(references);
    size_t       texts = 0;
    JSON_EACH(reference, references) texts += json_is_string(reference);
    if (n == 0 || n > BATCH_MEMBERS_MAX || texts != n)
        return refuse(why, GZ_MALFORMED, "references 须列出 1 至 200 件申请的编号");
    TRY(find_suits_awaiting_acceptance(&w));
    if (!id_set_has(&w.batch_ids, batch_id))
        return refuse(why, GZ_MISSING, "本院无此批次，或该批申请均已办理");
    TRY(load_batch_sample_status(&w, batch_id, &b));
    if (b.result == SAMPLE_WAITING)
        return refuse(why, GZ_CONFLICT, "抽查尚未完成：请先逐件审查并登记抽中的申请");
    if (b.result == SAMPLE_FAILED)
        return refuse(why, GZ_CONFLICT, "抽查未通过：该批申请须逐件审查");
    DB_BEGIN(d->db);
    JSON_EACH(reference, references) {
        const json_t     *row = find_unsampled_suit_in_batch(&b, reference);
        const enum gz_err e = row == NULL ? GZ_CONFLICT : accept_suit_of_batch(d, &b, row);
        if (e != GZ_CONFLICT) TRY(e);
        else if (json_array_append(skipped, reference) != 0) return GZ_MEMORY;
    }
    TRY(db_commit(d->db));
    *out = json_pack("{s:I, s:O}", "accepted", (json_int_t)(n - json_array_size(skipped)),
                     "skipped", skipped);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

/* --- listing the batches ---------------------------------------------------------------------- */

static json_int_t count_eligible_suits(const json_t *by_filer, const char *filer)
{
    return json_member_int(json_object_get(by_filer, filer), "count");
}

struct batch_list_builder {
    struct suits_awaiting_acceptance *waiting;
    json_t                           *by_filer, *left_out;
};

/* A filer's first suits count as too few, until write_left_out_suits knows his total. */
static enum gz_err count_eligible_suit(void *ctx, const struct filing_list_row *r,
                                       const struct suit_summary_for_batch_acceptance *s)
{
    const struct batch_list_builder         *c = ctx;
    const json_int_t                         n = count_eligible_suits(c->by_filer, s->filer) + 1;
    struct suit_summary_for_batch_acceptance few = *s;
    json_t                                  *row = NULL;
    few.exclusion = BATCH_TOO_FEW;
    if (n < BATCH_MEMBERS_MIN) TRY(leave_suit_out(c->waiting, r, few));
    if (n > 1) return json_put(json_object_get(c->by_filer, s->filer), "count", json_integer(n));
    TRY(read_suit_list_row_json(c->waiting, r, &row));
    json_t *first =
        json_pack("{s:s, s:o, s:i}", "organisation", s->filer, "first", row, "count", 1);
    return json_put(c->by_filer, s->filer, first);
}

static const struct left_out_suit *left_out_suit_at(const struct batch_list_builder *c, size_t i)
{
    return (const struct left_out_suit *)(const void *)c->waiting->left_out.p + i;
}

static enum gz_err foresee_left_out_suit(void *ctx, size_t i)
{
    const struct batch_list_builder *c = ctx;
    return listed_suit_foresee_row(&c->waiting->lister, left_out_suit_at(c, i)->row.id);
}

static enum gz_err write_left_out_suit(void *ctx, size_t i)
{
    static const char *const reasons[] = {[BATCH_WARNED] = "核对有提示",
                                          [BATCH_SUPPLEMENTED] = "补正过，须审查补正是否符合要求",
                                          [BATCH_WITHOUT_EVIDENCE] = "未提交证据",
                                          [BATCH_UNVERIFIED] = "证据尚未核验或核对完毕",
                                          [BATCH_REQUEST_PENDING] = "原告另有申请待处理",
                                          [BATCH_ENTRIES_LOST] = "有流程节点待补登",
                                          [BATCH_CHANGED] = "抽样后有变更",
                                          [BATCH_TOO_FEW] = "该申请人无提示的申请不足 5 件"};
    const struct batch_list_builder *c = ctx;
    const struct left_out_suit      *one = left_out_suit_at(c, i);
    json_t                          *row = NULL;
    TRY(read_suit_list_row_json(c->waiting, &one->row, &row));
    return json_append(c->left_out, json_pack("{s:o, s:s}", "filing", row, "reason",
                                              reasons[one->summary.exclusion]));
}

/* Sets *total to the number of all such suits, of which the first are written. */
static enum gz_err write_left_out_suits(struct batch_list_builder *c, size_t *total)
{
    struct left_out_suit *all = (void *)c->waiting->left_out.p;
    size_t                n = 0;
    for (size_t i = 0; i < c->waiting->left_out.n / sizeof *all; i++)
        if (all[i].summary.exclusion != BATCH_TOO_FEW ||
            count_eligible_suits(c->by_filer, all[i].summary.filer) < BATCH_MEMBERS_MIN)
            all[n++] = all[i];
    *total = n;
    return db_read_many(c->waiting->lister.desk.db,
                        n < LEFT_OUT_LISTED_MAX ? n : LEFT_OUT_LISTED_MAX, foresee_left_out_suit,
                        write_left_out_suit, c);
}

enum gz_err suit_batch_list_json(const struct court_staff_context *d, json_t **out)
{
    DEFER(suits_awaiting_acceptance_fini) struct suits_awaiting_acceptance w = {.lister.desk = *d};
    DEFER(json_unref) json_t *by_filer = json_object(), *filers = json_array();
    DEFER(json_unref) json_t *batches = json_array(), *left_out = json_array();
    struct batch_list_builder list = {&w, by_filer, left_out};
    const char               *name;
    json_t                   *one;
    size_t                    left_out_n = 0;
    TRY(find_suits_awaiting_acceptance(&w));
    TRY(visit_batch_eligible_suits(&w, count_eligible_suit, &list));
    json_object_foreach(by_filer, name, one)
        if (count_eligible_suits(by_filer, name) >= BATCH_MEMBERS_MIN &&
            json_array_append(filers, one) != 0)
            return GZ_MEMORY;
    const int64_t *ids = (const void *)w.batch_ids.p;
    for (size_t i = 0; i < w.batch_ids.n / sizeof *ids; i++) {
        DEFER(batch_sample_status_fini) struct batch_sample_status b = {0};
        TRY(load_batch_sample_status(&w, ids[i], &b));
        if (json_array_size(b.unsampled) == 0) continue;
        one = json_pack("{s:I, s:s, s:I, s:I, s:I, s:O, s:O}", "id", (json_int_t)ids[i], "result",
                        sample_results[b.result], "size", (json_int_t)b.size, "drawn",
                        (json_int_t)b.samples_n, "passed", (json_int_t)b.passed_n, "samples",
                        b.samples, "rest", b.unsampled);
        TRY(json_append(batches, one));
    }
    TRY(write_left_out_suits(&list, &left_out_n));
    return json_assign_or_fail_if_null(out, json_pack("{s:O, s:O, s:{s:I, s:O}}", "filers", filers,
                                                      "batches", batches, "left_out", "total",
                                                      (json_int_t)left_out_n, "rows", left_out));
}
