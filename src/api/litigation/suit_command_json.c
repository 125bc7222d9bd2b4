#include "api/litigation/suit_command_json.h"

#include <stdlib.h>

#include "api/litigation/loan_records_sent_to_court_json.h"
#include "api/litigation/filing_status_json.h"
#include "api/upload_size_limits.h"
#include "app/audit_note.h"
#include "app/litigation/draft/suit_omissions.h"
#include "app/litigation/lists/determine_suit_stage.h"
#include "app/litigation/lists/loan_screening_job.h"
#include "app/litigation/lists/loan_and_suit_list_summaries.h"
#include "app/litigation/correction/suit_changes_since_draft.h"
#include "app/litigation/deadline/screen_suit_for_expired_rights.h"
#include "app/litigation/draft/validate_suit_documents.h"
#include "app/litigation/draft/render_suit_documents.h"
#include "app/litigation/filing/draft_suits_in_parallel.h"
#include "app/litigation/litigation_context_pool.h"
#include "app/litigation/suit/suit_access.h"
#include "app/litigation/suit/suit_content_encryption.h"
#include "app/litigation/history/views/entered_suit.h"
#include "app/litigation/suit/suit_versions.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "core/base64.h"
#include "host/error_text.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/evidence/matter.h"

/* --- encoding one suit as JSON ---------------------------------------------------------------- */

static json_t *account_login_name_json(const struct litigation_context *l, int64_t account_id)
{
    struct account a;
    return account_id == 0 || account_get_by_id(l->db, account_id, &a) != GZ_OK
               ? json_null()
               : json_string(a.name);
}

static json_t *suit_approval_status_json(const struct litigation_context *l, const struct suit *s,
                                         const struct screening_results *findings)
{
    return JSON_OBJECT_OF(
        PUT("reference", s->reference), PUT("state", suit_draft_state_name(s->state)),
        PUT("label", suit_stage_draft_label(s->state, findings->blocking_n > 0)),
        PUT("version", s->version), PUT("drafted_by", account_login_name_json(l, s->drafted_by)),
        PUT("drafted_ms", s->drafted_ms),
        PUT("approved_by", account_login_name_json(l, s->approved_by)),
        PUT("approved_ms", s->approved_ms), PUT("note", s->note));
}

static enum gz_err find_changes_since_draft(const struct litigation_context *l,
                                            struct loaded_suit *s, struct suit_changes *out)
{
    return s->row->state == SUIT_DROPPED ? GZ_OK : suit_changes_find_since_draft(l, s, out);
}

static enum gz_err add_loan_changes_since_draft_to_json(const struct suit_changes *c, json_t *to)
{
    if (c->borrower != NULL) json_object_set(to, "borrower", c->borrower);
    return suit_changes_add_to_json(c, to);
}

enum gz_err suit_problems_read(const struct litigation_context *l, struct loaded_suit *s,
                               struct suit_gate *out)
{
    if (suit_reference_is_entered(s->row->reference)) return entered_suit_complete(l, s, NULL);
    TRY(suit_gate_read(l, s, SUIT_WAY_FILING, out));
    return stored_suit_validate_documents(s, &out->findings);
}

enum gz_err suit_with_problems_json(const struct litigation_context *l, struct loaded_suit *s,
                                    const struct suit_gate *problems, json_t **out)
{
    DEFER(json_unref) json_t *answer = suit_approval_status_json(l, s->row, &problems->findings);
    json_t                   *suit;
    TRY(loaded_suit_get_json(s, &suit));
    suit_copy_summary_fields(answer, suit);
    TRY(json_put(answer, "findings", screening_results_json(&problems->findings)));
    json_object_set(answer, "suit", suit);
    TRY(add_loan_changes_since_draft_to_json(&problems->changes, answer));
    TRY(add_status_of_sending_records_to_court(l, s, answer));
    *out = json_incref(answer);
    return GZ_OK;
}

static enum gz_err append_pdf_as_base64(void *ctx, const char *name, struct bytes pdf)
{
    DEFER(buf_fini) struct buf text = {0};
    TRY(base64_add(BASE64_STD_PADDED, pdf, &text));
    return json_append(ctx, json_pack("{s:s, s:s%}", "name", name, "pdf", text.p, text.n));
}

static enum gz_err add_suit_pdfs_to_json(const struct litigation_context *l, struct loaded_suit *s,
                                         json_t *to)
{
    DEFER(parsed_suit_free) struct parsed_suit *opened = NULL;
    json_t                                     *papers = json_array();
    struct bytes                                text;
    json_object_set_new(to, "papers", papers);
    TRY(loaded_suit_get_json_text(s, &text));
    enum gz_err e = suit_parse(text, &opened);
    if (e == GZ_OK) e = suit_for_each_document_pdf(opened, l->fonts, append_pdf_as_base64, papers);
    /* GZ_MALFORMED means that the suit lacks facts needed for its documents. That is no error here:
     * the response has no documents, and lists the missing facts as failed pre-suit checks. */
    return e == GZ_MALFORMED ? GZ_OK : e;
}

static enum gz_err add_what_approval_confirms(const struct litigation_context *l,
                                              struct loaded_suit *s, json_t *to)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    struct matter                            m;
    if (s->row->state != SUIT_DRAFTED) return GZ_OK;
    TRY(matter_get_id(l->db, s->row->matter_id, &m));
    const enum gz_err e =
        loan_facts_read_up_to_record(l->bank, l->db, bytes_str(m.handle), INT64_MAX, &f);
    TRY(e == GZ_LIMIT ? loan_facts_read_contract(l->bank, l->db, false, bytes_str(m.handle), &f)
                      : e);
    return suit_omissions_add_to_json(l->settings, &f, s, to);
}

enum gz_err suit_show_command_json(const struct litigation_context *l, struct bytes reference,
                                   bool with_documents, json_t **out, struct buf *why)
{
    DEFER(suit_fini) struct suit               s = {0};
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &s);
    DEFER(suit_gate_fini) struct suit_gate     check = {0};
    DEFER(json_unref) json_t                  *answer = NULL;
    const enum gz_err                          e = suit_get(l->db, reference, &s);
    if (e == GZ_MISSING) (void)buf_add_str(why, "该编号的案件不存在");
    TRY(e);
    TRY(suit_problems_read(l, &loaded, &check));
    TRY(suit_with_problems_json(l, &loaded, &check, &answer));
    TRY(add_what_approval_confirms(l, &loaded, answer));
    if (with_documents) TRY(add_suit_pdfs_to_json(l, &loaded, answer));
    if (with_documents) TRY(suit_gate_pass_download(l, &s, why));
    *out = json_incref(answer);
    return GZ_OK;
}

/* --- encoding several suits as JSON in parallel ----------------------------------------------- */

struct parallel_suit_json_job {
    const struct litigation_context *worker_contexts[PARALLEL_THREADS_MAX];
    bool                             with_documents;
    struct suit_json_or_error {
        struct bytes reference;
        json_t      *answer;
        enum gz_err  error;
        struct buf   why;
    } results[SHOWN_TOGETHER_MAX];
};

static void parallel_suit_json_job_fini(struct parallel_suit_json_job *x)
{
    for (size_t i = 0; i < COUNT_OF(x->results); i++) {
        json_decref(x->results[i].answer);
        buf_fini(&x->results[i].why);
    }
}

static void encode_suit_in_worker(void *ctx, size_t worker_index, size_t suit_index)
{
    struct parallel_suit_json_job *x = ctx;
    struct suit_json_or_error     *s = &x->results[suit_index];
    s->error = suit_show_command_json(x->worker_contexts[worker_index], s->reference,
                                      x->with_documents, &s->answer, &s->why);
}

static enum gz_err refuse_bad_reference_list(struct buf *why)
{
    return refusef(why, GZ_MALFORMED, "references 须列出 1 至 %d 个案件编号", SHOWN_TOGETHER_MAX);
}

static enum gz_err refuse_with_suit_error(const struct suit_json_or_error *s, struct buf *why)
{
    TRY(buf_add(why, s->reference));
    TRY(buf_add_str(why, "："));
    TRY(buf_add(why, s->why.n > 0 ? buf_bytes(&s->why) : bytes_str(error_text(s->error))));
    return s->error;
}

enum gz_err suit_show_many_command_json(const struct litigation_context *l,
                                        const json_t *references, bool with_documents, json_t **out,
                                        struct buf *why)
{
    DEFER(parallel_suit_json_job_fini) struct parallel_suit_json_job x = {.with_documents =
                                                                              with_documents};
    DEFER(json_unref) json_t                                        *suits = json_array();
    const size_t n = json_array_size(references);
    if (n == 0 || n > SHOWN_TOGETHER_MAX) return refuse_bad_reference_list(why);
    for (size_t i = 0; i < n; i++) {
        const char *reference = json_string_value(json_array_get(references, i));
        if (reference == NULL) return refuse_bad_reference_list(why);
        x.results[i].reference = bytes_str(reference);
        audit_note_add_accessed_object(x.results[i].reference);
    }
    litigation_run_jobs_in_parallel(l, x.worker_contexts,
                                    &(struct parallel_work){n, &x, encode_suit_in_worker, NULL}, 1);
    for (const struct suit_json_or_error *s = x.results; s < x.results + n; s++) {
        if (s->error != GZ_OK) return refuse_with_suit_error(s, why);
        if (json_array_append(suits, s->answer) != 0) return GZ_MEMORY;
    }
    return json_assign_or_fail_if_null(out, json_pack("{s:O}", "suits", suits));
}

/* --- listing all suits and the overdue loans without a suit ----------------------------------- */

struct suit_list_builder {
    const struct litigation_context *l;
    const struct permission_request *permit;
    json_t                          *rows;
};

static enum gz_err add_suit_list_row(void *ctx, const struct suit *s)
{
    struct suit_list_builder                  *x = ctx;
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(x->l->bank, x->l->db, s);
    DEFER(suit_gate_fini) struct suit_gate     problems = {0};
    json_t                                    *suit;
    bool                                       is_listed;
    TRY(suit_access_lists(x->l, x->permit, s->matter_id, &is_listed));
    if (!is_listed) return GZ_OK;
    enum gz_err e = loaded_suit_get_json(&loaded, &suit);
    const bool  is_readable = e == GZ_OK;
    if (is_readable)
        e = s->state == SUIT_DRAFTED ? suit_problems_read(x->l, &loaded, &problems)
                                     : find_changes_since_draft(x->l, &loaded, &problems.changes);
    json_t *row = suit_approval_status_json(x->l, s, &problems.findings);
    if (is_readable) suit_copy_summary_fields(row, suit);
    if (e == GZ_OK) e = add_loan_changes_since_draft_to_json(&problems.changes, row);
    json_array_append_new(x->rows, row);
    return e == GZ_ERASED || e == GZ_CORRUPT ? GZ_OK : e;
}

static enum gz_err add_overdue_loan_row(void *ctx, const struct cached_list_entry *o)
{
    static const char *const        members[] = {"contract_no", "borrower", "total", "court"};
    const struct suit_list_builder *x = ctx;
    bool                            is_listed;
    TRY(suit_access_lists(x->l, x->permit, o->matter_id, &is_listed));
    if (!is_listed) return GZ_OK;
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(x->l->bank->gate);
    json_t                                *opened = NULL, *more = NULL;
    const enum gz_err e = list_summary_decrypt(x->l->bank, x->l->db, o, &opened, &more);
    if (e != GZ_OK) return e == GZ_ERASED || e == GZ_CORRUPT ? GZ_OK : e;
    DEFER(json_unref) json_t *brief = opened, *detail = more;
    json_t                   *findings = json_object_get(detail, "findings");
    json_int_t                stops = 0;
    JSON_EACH(stored, findings)
        stops += json_member_is(stored, "grade", screening_severity_name(SCREENING_STOP));
    json_t *row = json_pack("{s:I}", "stops", stops);
    for (size_t i = 0; i < COUNT_OF(members); i++)
        json_object_set(row, members[i], json_object_get(brief, members[i]));
    json_object_set(row, "findings", findings);
    return json_append(x->rows, row);
}

enum gz_err suit_list_command_json(const struct litigation_context *l,
                                   const struct permission_request *permit, json_t **out)
{
    DEFER(json_unref) json_t *suits = json_array();
    DEFER(json_unref) json_t *loans = json_array();
    TRY(for_each_unsued_loan_in_default(l, add_overdue_loan_row,
                                        &(struct suit_list_builder){l, permit, loans}));
    TRY(suit_list(l->db, add_suit_list_row, &(struct suit_list_builder){l, permit, suits}));
    json_t *found = NULL;
    TRY(filings_known_only_to_court_json(l->db, &found));
    *out = json_pack("{s:O, s:O, s:o}", "suits", suits, "loans", loans, "found", found);
    return *out == NULL ? GZ_MEMORY : GZ_OK;
}

/* --- drafting suits for one or many loans ----------------------------------------------------- */

struct bulk_suit_drafting_state {
    const struct litigation_context *l;
    const struct account            *by;
    const struct permission_request *permit;
    struct suit_draft_request        request;
    /* True if a person selected the loans to sue on. The response then reports on every one of
     * them. */
    bool                             is_user_selection;
    json_t                          *rows;
    size_t                           n;
    struct parallel_draft_job        queued_loans[DRAFT_GROUP];
};

static json_t *suit_draft_outcome_json(const struct suit_draft *d, const char *outcome,
                                       const struct buf *why)
{
    const struct loan_facts *f = &d->loan.facts;
    const struct bytes       no =
        loan_field_value(f, loan_newest_record_of_kind(f, "loan.contract", 0), "contract_no");
    json_t *row =
        json_pack("{s:s%, s:s, s:s%}", "contract_no", no.n == 0 ? "" : (const char *)no.p, no.n,
                  "outcome", outcome, "why", why->n == 0 ? "" : (const char *)why->p, why->n);
    if (f->matter[0] != 0) json_object_set_new(row, "id", json_string(f->matter));
    if (d->loan.findings.n > 0 || d->loan.findings.is_checked)
        json_object_set_new(row, "findings", screening_results_json(&d->loan.findings));
    if (d->suit.id != 0) json_object_set_new(row, "reference", json_string(d->suit.reference));
    return row;
}

/* Adds to the response the outcome of drafting a suit for one loan. If the request was for all
 * overdue loans, a loan that turns out not to be in default is left out. */
static enum gz_err add_suit_drafting_outcome_row(struct bulk_suit_drafting_state *x,
                                                 const struct parallel_draft_job *g,
                                                 struct buf                      *why)
{
    const struct screened_loan *loan = &g->draft.loan;
    const bool  should_report = x->request.is_contract_number || x->is_user_selection ||
                                loan->is_too_large ||
                                loan->claim.calculation.default_status == LOAN_IN_DEFAULT;
    const char *outcome = !g->has_recorded_exhibits ? "stopped"
                          : g->error == GZ_OK       ? "drafted"
                                                    : "failed";
    if (g->error == GZ_MISSING && x->request.is_contract_number && !g->has_recorded_exhibits) {
        (void)buf_add(why, buf_bytes(&g->why));
        return GZ_MISSING;
    }
    if (!should_report) return GZ_OK;
    json_t    *row = suit_draft_outcome_json(&g->draft, outcome, &g->why);
    /* Mark the row as waiting if drafting failed only because the courts have not yet cosigned the
     * loan's records on the blockchain. The user can simply retry later. */
    const bool is_for_courts = g->error == GZ_BUSY && object_store_trouble() == NULL;
    if (g->has_recorded_exhibits ? is_for_courts : loan->facts.rows.unpublished > 0)
        json_object_set_new(row, "waits", json_true());
    json_array_append_new(x->rows, row);
    return GZ_OK;
}

static enum gz_err draft_suits_for_queued_loans(struct bulk_suit_drafting_state *x, struct buf *why)
{
    enum gz_err e = draft_suits_in_parallel(x->l, x->by, &x->request, x->queued_loans, x->n);
    for (size_t i = 0; i < x->n; i++) {
        DEFER(parallel_draft_job_fini) struct parallel_draft_job g = x->queued_loans[i];
        if (e == GZ_OK) e = add_suit_drafting_outcome_row(x, &g, why);
        else if (g.error == e && why->n == 0) (void)buf_add(why, buf_bytes(&g.why));
    }
    x->n = 0;
    return e;
}

static enum gz_err queue_loan_for_suit_drafting(struct bulk_suit_drafting_state *x,
                                                struct bytes loan, struct buf *why)
{
    x->queued_loans[x->n] = (struct parallel_draft_job){0};
    TRY(buf_add(&x->queued_loans[x->n].loan_identifier, loan));
    return ++x->n == DRAFT_GROUP ? draft_suits_for_queued_loans(x, why) : GZ_OK;
}

static enum gz_err collect_overdue_loan_id(void *ids, const struct cached_list_entry *o)
{
    return json_append(ids, json_integer(o->matter_id));
}

static enum gz_err draft_suits_for_overdue_loans(struct bulk_suit_drafting_state *x,
                                                 struct buf                      *why)
{
    DEFER(json_unref) json_t *ids = json_array();
    TRY(for_each_unsued_loan_in_default(x->l, collect_overdue_loan_id, ids));
    JSON_EACH(item, ids) {
        struct matter m;
        bool          is_listed;
        TRY(suit_access_lists(x->l, x->permit, json_integer_value(item), &is_listed));
        if (!is_listed) continue;
        TRY(matter_get_id(x->l->db, json_integer_value(item), &m));
        TRY(queue_loan_for_suit_drafting(x, bytes_str(m.handle), why));
    }
    return GZ_OK;
}

static enum gz_err draft_suits_for_selected_loans(struct bulk_suit_drafting_state *x,
                                                  const json_t *loans, struct buf *why)
{
    x->is_user_selection = true;
    JSON_EACH(loan, loans)
        TRY(queue_loan_for_suit_drafting(x, bytes_str(json_string_value(loan)), why));
    return GZ_OK;
}

enum gz_err suit_draft_command_json(const struct litigation_context *l, const struct account *by,
                                    const struct permission_request *permit, const json_t *request,
                                    json_t **out, struct buf *why)
{
    const json_t *loans = json_object_get(request, "loans");
    const char   *no = json_string_value(json_object_get(request, "contract_no"));
    struct bulk_suit_drafting_state *x = calloc(1, sizeof *x);
    if (x == NULL) return GZ_MEMORY;
    x->l = l;
    x->by = by;
    x->permit = permit;
    x->rows = json_array();
    x->request =
        (struct suit_draft_request){.is_contract_number = no != NULL,
                                    .typed_fields = json_object_get(request, "answers"),
                                    .override_reasons = json_object_get(request, "decisions"),
                                    .reply = json_string_value(json_object_get(request, "reply"))};
    const enum gz_err e = loans != NULL ? draft_suits_for_selected_loans(x, loans, why)
                          : no != NULL  ? queue_loan_for_suit_drafting(x, bytes_str(no), why)
                                        : draft_suits_for_overdue_loans(x, why);
    const enum gz_err last = draft_suits_for_queued_loans(x, why);
    if (e == GZ_OK && last == GZ_OK) *out = json_pack("{s:O}", "drafts", x->rows);
    json_decref(x->rows);
    free(x);
    return e == GZ_OK ? last : e;
}
