/* Finds the contract and case that an audit log line is about, on the bank's server. There a line
 * names a loan only by the loan's random public ID. */
#include "api/people/audit_log_case_lookup_internal.h"
#include "app/litigation/lists/suit_list_cache.h"
#include "app/loan/loan_facts_from_records.h"
#include "app/record/loan_number.h"
#include "base/beijing.h"
#include "base/case_number.h"
#include "compliance/masking.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/litigation/filing.h"
#include "store/litigation/suit_table.h"
#include "store/people/case_lookup_for_audit_search.h"

static const struct permission_request all_loans = {.act = ACT_LOG_READ, .is_branch_wide = true};

static enum gz_err cache_case_number_typed_by_staff(void *numbers, const struct cached_suit *s)
{
    if (s->overview_json == NULL || strstr(s->overview_json, "entered_case_number") == NULL)
        return GZ_OK;
    DEFER(json_unref) json_t *brief = cached_suit_list_summary(s);
    json_member_set(numbers, s->reference, json_member_bytes(brief, "entered_case_number"));
    return GZ_OK;
}

/* Loads the case numbers that staff have typed in from court documents, keyed by the suit's
 * reference. */
static enum gz_err load_case_numbers_typed_by_staff(struct audit_log_case_number_lookup *o)
{
    if (o->entered_case_numbers != NULL || o->suit_cache == NULL) return GZ_OK;
    o->entered_case_numbers = json_object();
    return suit_list_cache_for_each_suit(o->suit_cache, &all_loans, &(struct list_cache_cursor){0},
                                         cache_case_number_typed_by_staff, o->entered_case_numbers);
}

static enum gz_err add_loan_to_search(struct audit_log_case_number_lookup *o, int64_t loan_row_id,
                                      struct bytes number, struct audit_search *search)
{
    char handle[AUDIT_NAME_SIZE];
    TRY(audit_find_loan_public_id(o->db, loan_row_id, number, handle, sizeof handle));
    return handle[0] == 0 ? GZ_OK : audit_search_add_name_to_match(&search->subjects, handle);
}

struct case_number_search {
    const char *wanted;
    struct buf *subjects;
};

static enum gz_err add_loan_if_case_number_matches(const struct case_number_search *x,
                                                   const char *loan_id, const char *case_number)
{
    return case_number_is_same(case_number, x->wanted)
               ? audit_search_add_name_to_match(x->subjects, loan_id)
               : GZ_OK;
}

static enum gz_err add_loan_if_suit_has_searched_case_number(
    void *ctx, const struct suit_report_figures_with_history *m)
{
    POOL_EACH(e, m->history->enforcement_steps)
        if (e->kind == EVENT_ENFORCEMENT_NUMBERED)
            TRY(add_loan_if_case_number_matches(ctx, m->history->id,
                                                loan_event_text_as_c_string(e->code)));
    return add_loan_if_case_number_matches(ctx, m->history->id, m->suit->case_number);
}

/* Finds the loans whose suit has the case number that the auditor typed. It searches the loans'
 * histories, so that suits filed on paper are found too. */
static enum gz_err find_loans_by_searched_case_number(struct audit_log_case_number_lookup *o,
                                                      struct audit_search                 *search)
{
    if (o->deadlines == NULL || case_number_key(bytes_str(search->object)).text[0] == 0)
        return GZ_OK;
    return deadline_cache_each_suit(
        o->deadlines, &all_loans, date_in_beijing(clock_now()),
        add_loan_if_suit_has_searched_case_number,
        &(struct case_number_search){search->object, &search->subjects});
}

static enum gz_err find_loan_by_contract_number(struct audit_log_case_number_lookup *o,
                                                struct bytes                         contract_no)
{
    int64_t                                loan_id = 0;
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(o->bank->gate);
    const enum gz_err e = loan_number_search(o->bank, o->db, BYTES_LIT(""), contract_no, &loan_id);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return audit_find_loan_public_id(o->db, loan_id, contract_no, o->typed_loan,
                                     sizeof o->typed_loan);
}

enum gz_err audit_resolve_search_term_at_bank(struct audit_log_case_number_lookup *o,
                                              struct audit_search                 *search)
{
    DEFER(buf_fini) struct buf matters = {0};
    const struct bytes         typed = bytes_str(search->object);
    TRY(find_loan_by_contract_number(o, typed));
    if (o->typed_loan[0] != 0)
        return audit_search_add_name_to_match(&search->subjects, o->typed_loan);
    TRY(add_loan_to_search(o, 0, typed, search));
    if (search->subjects.n > 0) return GZ_OK;
    TRY(audit_find_filings_or_loans_by_case_no(o->db, typed, &matters));
    for (size_t i = 0; i < audit_id_list_count(&matters); i++)
        TRY(add_loan_to_search(o, audit_id_list_at(&matters, i), BYTES_LIT(""), search));
    return find_loans_by_searched_case_number(o, search);
}

/* Caches a loan's contract number for display. An unreadable loan gets an empty number instead of
 * an error, so that its audit log lines stay visible. */
static enum gz_err cache_contract_number_of_loan(struct audit_log_case_number_lookup *o,
                                                 const char                          *handle)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    DEFER(buf_fini) struct buf               shown = {0};
    if (json_object_get(o->contracts, handle) != NULL) return GZ_OK;
    const enum gz_err e = loan_facts_read_contract(o->bank, o->db, false, bytes_str(handle), &f);
    if (e == GZ_MEMORY || e == GZ_BUSY) return e;
    if (e == GZ_ERASED) return audit_lookup_cache_put(&o->contracts, handle, json_null());
    const struct voucher_record *contract = e == GZ_OK ? loan_first_contract(&f) : NULL;
    if (contract != NULL)
        TRY(mask_add(strcmp(handle, o->typed_loan) == 0 ? MASK_NONE : MASK_LAST6,
                     loan_field_value(&f, contract, "contract_no"), &shown));
    return audit_lookup_cache_put(&o->contracts, handle, json_of_bytes(buf_bytes(&shown)));
}

/* Caches the suit and case number that a reference belongs to. The reference of a later filing,
 * such as a withdrawal, resolves to that filing's suit. */
static enum gz_err cache_case_number_of_suit(struct audit_log_case_number_lookup *o,
                                             const char                          *reference)
{
    DEFER(suit_fini) struct suit     suit = {0};
    DEFER(filing_fini) struct filing named = {0}, filing = {0};
    if (reference[0] == 0 || json_object_get(o->cases, reference) != NULL) return GZ_OK;
    enum gz_err e = filing_get(o->db, bytes_str(reference), &named);
    e = e == GZ_OK ? suit_get_by_id(o->db, named.suit_id, &suit)
                   : suit_get(o->db, bytes_str(reference), &suit);
    if (e != GZ_OK) return audit_lookup_cache_put(&o->cases, reference, json_null());
    (void)!filing_get(o->db, bytes_str(suit.reference), &filing);
    TRY(load_case_numbers_typed_by_staff(o));
    return audit_cache_case_number_from_status(o, reference, suit.reference, &filing.status);
}

enum gz_err audit_cache_case_of_log_line_at_bank(struct audit_log_case_number_lookup *o,
                                                 const json_t                        *audit_line,
                                                 char cache_key[AUDIT_NAME_SIZE])
{
    const char *member = json_member_is(audit_line, "suit", "") ? "thing" : "suit";
    if (json_member_is(audit_line, "loan", "")) return GZ_OK;
    audit_copy_text(json_member_bytes(audit_line, member), cache_key, AUDIT_NAME_SIZE);
    TRY(cache_contract_number_of_loan(o, json_member_str(audit_line, "loan")));
    return cache_case_number_of_suit(o, cache_key);
}
