#include "api/litigation/loan/loan_records_page.h"

#include <string.h>

#include "api/table_export.h"
#include "api/litigation/loan/loan_detail_json.h"
#include "api/litigation/record_edit_actions.h"
#include "app/audit_note.h"
#include "app/evidence/export_loan_records.h"
#include "app/litigation/history/views/suit_at_court.h"
#include "app/litigation/judged/print_recovered_payments.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/litigation/loan_turn.h"
#include "app/litigation/suit/find_loans.h"
#include "app/loan/loan_access_scope.h"
#include "app/loan/loan_memo_masking.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/search.h"

/* --- searching for loans and suits ------------------------------------------------------------ */

struct loan_and_suit_search {
    const struct litigation_context *l;
    struct date                      today;
    /* The most loans, and the most suits, that a search returns. */
    size_t                           rows_max;
    json_t                          *loans, *suits;
    struct buf                       normalised_query; /* The normalised search text. */
};

static void loan_and_suit_search_fini(struct loan_and_suit_search *x)
{
    json_decref(x->loans);
    json_decref(x->suits);
    wiped_buf_fini(&x->normalised_query);
}

/* Appends a matching loan. It is listed even if not all of its records can be read. */
static enum gz_err add_loan_to_search_results(void *ctx, const struct loan_facts *named,
                                              const struct loan_search_match *match)
{
    const struct loan_and_suit_search       *x = ctx;
    DEFER(loan_facts_fini) struct loan_facts all = {0};
    const char                              *why;
    const bool                               is_whole =
        loan_facts_read_with_unpublished_records(x->l->bank, x->l->db, false,
                                                 bytes_str(named->matter), &all, &why) == GZ_OK;
    json_t *row = loan_row_json(x->l, is_whole ? &all : named, is_whole, x->today);
    json_member_set(row, "found_in", match->display_text);
    if (match->masked_field != NULL)
        json_object_set_new(row, "reveal",
                            json_pack("{ss ss% ss}", "loan", named->matter, "record",
                                      match->evidence_number.p, match->evidence_number.n, "field",
                                      match->masked_field));
    return json_append(x->loans, row);
}

static bool contains_search_text(const struct loan_and_suit_search *x, const char *text)
{
    DEFER(buf_fini) struct buf folded = {0};
    return text != NULL && loan_search_normalise_text(bytes_str(text), &folded) == GZ_OK &&
           memmem(folded.p, folded.n, x->normalised_query.p, x->normalised_query.n) != NULL;
}

/* Appends the suit if its reference or case number matches the search. The cache of suits is locked
 * during this callback, so a cheap substring test comes first and only likely matches are
 * parsed. */
static enum gz_err add_suit_to_search_results(void *ctx, const struct cached_suit *s)
{
    static const char                  member[] = "case_number\":\"";
    const struct loan_and_suit_search *x = ctx;
    if (s->overview_json == NULL || s->metadata.state == SUIT_DRAFTING ||
        json_array_size(x->suits) == x->rows_max)
        return GZ_OK;
    const char *numbered = strstr(s->overview_json, member);
    if (!contains_search_text(x, s->reference) && !contains_search_text(x, numbered)) return GZ_OK;
    DEFER(json_unref) json_t *brief = cached_suit_list_summary(s);
    const char               *number = json_string_value(json_path_get(brief, "filed/case_number"));
    if (number == NULL) number = json_string_value(json_object_get(brief, "entered_case_number"));
    if (!contains_search_text(x, s->reference) && !contains_search_text(x, number)) return GZ_OK;
    json_t *row = json_pack("{s:s, s:s, s:s*}", "reference", s->reference, "borrower",
                            json_member_str(brief, "borrower"), "case_number", number);
    return json_append(x->suits, row);
}

static bool has_digit(struct bytes text)
{
    for (size_t i = 0; i < text.n; i++)
        if (text.p[i] >= '0' && text.p[i] <= '9') return true;
    return false;
}

/* Searches loans and suits. It first tries to update the index, so that it finds records that the
 * indexing job has not reached yet. */
static enum gz_err get_loan_search_results(void *ctx, struct page_call *call, json_t **answer)
{
    const struct litigation_pages_context *p = ctx;
    const struct bytes                     text = json_member_bytes(call->body, "text");
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    bool has_more = false, is_behind = false;
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    DEFER(loan_and_suit_search_fini) struct loan_and_suit_search x = {
        l,
        date_in_beijing(call->now),
        list_row_limit(call, FIND_LOANS_MAX),
        json_array(),
        json_array(),
        {0}};
    const struct loan_search search = {
        l->bank, l->db, &call->permit, &x, add_loan_to_search_results, x.rows_max};
    TRY(loan_search_index_update_if_writable(l->bank, l->db, &is_behind));
    TRY(loans_find(&search, text, &has_more, &call->why));
    audit_note_set_number_of_items_listed(json_array_size(x.loans));
    TRY(loan_search_normalise_text(text, &x.normalised_query));
    if (has_digit(buf_bytes(&x.normalised_query)))
        TRY(suit_list_cache_for_each_suit(p->board, &call->permit, &(struct list_cache_cursor){0},
                                          add_suit_to_search_results, &x));
    *answer = json_pack("{s:O, s:O, s:b, s:b}", "loans", x.loans, "suits", x.suits, "has_more",
                        has_more, "is_behind", is_behind);
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

/* --- showing, editing and printing one loan's records ----------------------------------------- */

struct loan_page_request_context {
    struct litigation_context *l;
    struct loan_turn           turn;
    struct loan_facts          facts;
};

static void loan_request_context_fini(struct loan_page_request_context *c)
{
    loan_facts_fini(&c->facts);
    loan_turn_end(&c->turn);
    litigation_context_release(&c->l);
}

enum loan_records_to_load { ALL_RECORDS, ALL_RECORDS_FOR_ENTRY, COSIGNED_RECORDS };

static enum gz_err open_loan_request_context(const struct litigation_pages_context *p,
                                             struct page_call                      *call,
                                             enum loan_records_to_load              wanted,
                                             struct loan_page_request_context      *out)
{
    const char *why = "贷款不存在，或属于其他支行";
    int64_t     id = 0;
    TRY(litigation_context_acquire(p->site->pool, &out->l, &call->why));
    const struct litigation_context *l = out->l;
    enum gz_err                      e = search_matter(l->db, call->path_values[0], &id);
    if (e == GZ_OK) e = loan_check_user_access_and_audit(l->bank, l->db, &call->permit, id);
    if (e == GZ_OK && wanted == ALL_RECORDS_FOR_ENTRY)
        e = loan_turn_take(l->db, call->path_values[0], &out->turn);
    if (e == GZ_OK)
        e = (wanted != COSIGNED_RECORDS
                 ? loan_facts_read_with_unpublished_records
                 : loan_facts_read)(l->bank, l->db, false, call->path_values[0], &out->facts, &why);
    if (e != GZ_OK) (void)buf_add_str(&call->why, why);
    return e;
}

/* A repayment is split by what is due on its day. The records of a loan whose history cannot be
 * built must still be shown and corrected. */
static enum gz_err prepare_splitting_of_repayments(struct loan_page_request_context *c,
                                                   const struct page_call           *call)
{
    const enum gz_err e = due_by_complaint_load(c->l, NULL, date_in_beijing(call->now), &c->facts);
    return e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY ? e : GZ_OK;
}

static enum gz_err get_loan_records(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(loan_request_context_fini) struct loan_page_request_context c = {0};
    TRY(open_loan_request_context(ctx, call, ALL_RECORDS, &c));
    TRY(prepare_splitting_of_repayments(&c, call));
    return json_assign_or_fail_if_null(
        answer, loan_page_json(c.l, &c.facts, &call->who, date_in_beijing(call->now)));
}

static enum gz_err get_loan_record(void *ctx, struct page_call *call, json_t **answer)
{
    DEFER(loan_request_context_fini) struct loan_page_request_context c = {0};
    TRY(open_loan_request_context(ctx, call, ALL_RECORDS, &c));
    const struct voucher_record *r = loan_record_by_evidence_number(&c.facts, call->path_values[1]);
    if (r == NULL) return refuse(&call->why, GZ_MISSING, "该笔贷款下无此记录");
    TRY(json_assign_or_fail_if_null(answer, loan_record_json(c.l, &c.facts, r, &call->who)));
    return loan_memo_mask_asset_names(&call->who, &c.facts, answer);
}

static enum gz_err post_add_or_correct_loan_record(void *ctx, struct page_call *call,
                                                   json_t **answer)
{
    DEFER(loan_request_context_fini) struct loan_page_request_context c = {0};
    TRY(open_loan_request_context(ctx, call, ALL_RECORDS_FOR_ENTRY, &c));
    TRY(prepare_splitting_of_repayments(&c, call));
    TRY(record_edit_handle_request(c.l, &c.facts, call, answer));
    c.l->on_new_records(c.l->ctx);
    return GZ_OK;
}

typedef enum gz_err (*records_file_writer)(const struct record_export_request *p, struct buf *out,
                                           struct buf *why);

static enum gz_err send_loan_records_as_file(void *ctx, struct page_call *call,
                                             records_file_writer write_file,
                                             const char         *content_type)
{
    DEFER(loan_request_context_fini) struct loan_page_request_context c = {0};
    TRY(open_loan_request_context(ctx, call, COSIGNED_RECORDS, &c));
    const struct loan_to_print_recovered_payments_for loan = {c.l, c.facts.matter_id,
                                                              date_in_beijing(call->now)};
    const struct record_export_request                p = {c.l->bank,
                                                           c.l->db,
                                                           c.l->fonts,
                                                           &c.facts,
                                                           json_member_bytes(call->body, "records"),
                                                           make_recovered_payments_section(&loan)};
    TRY(write_file(&p, &call->reply->body, &call->why));
    call->reply->content_type = content_type;
    call->reply->status = 200;
    return GZ_OK;
}

static enum gz_err post_print_records(void *ctx, struct page_call *call, json_t **)
{
    return send_loan_records_as_file(ctx, call, records_export_pdf, "application/pdf");
}

static enum gz_err post_download_evidence_zip(void *ctx, struct page_call *call, json_t **)
{
    return send_loan_records_as_file(ctx, call, records_export_packages, "application/zip");
}

const struct page_route loans_page_routes[] = {
    {"POST /api/loans/find", get_loan_search_results},
    {"GET /api/loans/{id}/records", get_loan_records},
    {"GET /api/loans/{id}/records/{record}", get_loan_record},
    {"POST /api/loans/{id}/events", post_add_or_correct_loan_record},
    {"POST /api/loans/{id}/print", post_print_records},
    {"POST /api/loans/{id}/package", post_download_evidence_zip},
};
const size_t loans_page_routes_n = COUNT_OF(loans_page_routes);
