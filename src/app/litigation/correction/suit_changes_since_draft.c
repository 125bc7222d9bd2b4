#include "app/litigation/correction/suit_changes_since_draft.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/collected/load_robot_and_scan_data.h"
#include "app/litigation/correction/balance_changes.h"
#include "app/litigation/correction/correction_history.h"
#include "app/litigation/correction/evidence_changes.h"
#include "app/litigation/correction/loan_snapshot_diff.h"
#include "app/litigation/correction/unfounded_statements.h"
#include "app/litigation/draft/remainder_suit.h"
#include "app/litigation/draft/screen_for_adverse_evidence.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/debt/plan_status.h"
#include "app/litigation/history/debt/whole_payments.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/litigation/settings_shelf.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/litigation/suit/compose_suit.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/litigation/suit/rebuild_suit_from_filing.h"
#include "app/loan/books_claim.h"
#include "app/loan/loan_paper.h"
#include "base/beijing.h"
#include "base/heap_cleanup.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_path.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/matter.h"
#include "store/litigation/manual_suit_edit.h"
#include "store/litigation/newest_loan_record.h"
#include "store/litigation/loan_settlement_row.h"

enum { RECORDS_NAMED_MAX = 12 };

void suit_changes_fini(struct suit_changes *c)
{
    json_decref(c->rows);
    json_decref(c->text_changes);
    json_decref(c->records);
    json_decref(c->repayments);
    json_decref(c->borrower);
    *c = (struct suit_changes){0};
}

/* Leaves empty lists, and keeps the sequence number. */
static void reset_changes(struct suit_changes *c)
{
    const uint64_t seq = c->seq;
    suit_changes_fini(c);
    *c = (struct suit_changes){
        .rows = json_array(), .records = json_array(), .repayments = json_array(), .seq = seq};
}

/* --- loading the loan as it was at one moment ------------------------------------------------- */

/* The inputs for finding what has changed since a suit was drafted. The suit is composed from them
 * twice: as it was then, and as it is now. */
struct suit_change_detection_context {
    const struct litigation_context *l;
    struct loaded_suit              *suit;
    struct matter                    matter;
    struct date                      cutoff, today;
    /* The drafted suit, and the loan calculation stored with it (may be NULL). */
    json_t                          *draft, *stored_calculation;
    json_t                          *corrections;
    uint64_t                         seq; /* the last record that the suit or its task knows */
    bool                             is_since_draft, has_new_records;
    bool is_unsent; /* No court has or may have the suit, and it is not dropped. */
    bool is_final;  /* It is sent and needs no supplement, so no setting or evidence outdates it. */
    /* True if an older release drafted on balances that had no verdicts, or despite one. */
    bool has_unjudged_balances;
    /* True if the draft must be checked against all of the loan's records, even if none is new. */
    bool needs_full_recheck;
    /* True if an older software release made the draft, without looking for failed identity checks
     * and undelivered notices. */
    bool is_unscreened;
    /* The bank's suit settings as they were at drafting, if they have changed since and may have
     * outdated the draft. Otherwise NULL. */
    const json_t *older_settings;
};
static void suit_change_detection_context_fini(struct suit_change_detection_context *x)
{
    json_decref(x->stored_calculation);
    json_decref(x->corrections);
}

static bool is_loan_data_fault(enum gz_err e)
{
    return e == GZ_MISSING || e == GZ_MALFORMED || e == GZ_LIMIT;
}

static bool is_repayment_that_reduces_debt(const struct loan_entry *e)
{
    return e->kind == LOAN_KIND_REPAYMENT &&
           (e->use == LOAN_USE_COUNTS || e->use == LOAN_USE_AFTER_CALCULATION_DATE);
}

/* Returns the day after the last repayment or counted balance, or `earliest` if that is later. A
 * claim calculated as of that day includes them all. */
static struct date day_after_last_repayment(const struct loan_calc_result *calculation,
                                            struct date                    earliest)
{
    int64_t day = date_to_days(earliest);
    for (const struct loan_entry *e = calculation->entries;
         e < calculation->entries + calculation->entries_n; e++)
        if (is_repayment_that_reduces_debt(e) && e->day >= day) day = e->day + 1;
    for (const struct loan_note *n = calculation->notes;
         n < calculation->notes + calculation->notes_n; n++) {
        if (n->books == NULL || n->books->balance.day < day) continue;
        if (n->overdue_since != LOAN_NEVER || n->books->departure != DEPARTURE_NONE)
            day = n->books->balance.day + 1;
    }
    return date_of_days(day);
}

/* Loads the loan with only its records up to number `seq`, and drafts a suit from them. The parties
 * and contract are filled in even if no claim can be calculated. GZ_LIMIT: the loan is too
 * large. */
static enum gz_err load_loan_snapshot_as_of_record(const struct suit_change_detection_context *x,
                                                   uint64_t seq, const json_t *settings,
                                                   struct loan_snapshot *out)
{
    const struct litigation_context *l = x->l;
    DEFER(json_unref) json_t        *collected = NULL;
    TRY(loan_facts_read_up_to_record(l->bank, l->db, bytes_str(x->matter.handle), seq,
                                     &out->facts));
    TRY(remainder_suit_narrow_facts(l, x->suit, x->suit->row->reference, x->today, &out->facts));
    TRY(books_claim_keep_basis(x->draft, &out->facts));
    const struct interest_rules terms = suit_settings_interest_rules(l->settings, &out->facts);
    TRY(loan_claim_calculate(&out->facts, terms, x->today, &out->claim_today));
    enum gz_err e = loan_claim_calculate_and_encode_json(
        &out->facts, terms, day_after_last_repayment(&out->claim_today.calculation, x->cutoff),
        json_path_get(x->draft, "claim/costs"), &out->claim, &out->failure_reason);
    out->claim_sums = json_incref(out->claim.result_json);
    if (e == GZ_OK) e = loan_collected_data_read(l, &out->facts, &collected);
    if (e == GZ_OK)
        e = suit_compose(&out->facts, &out->claim, settings, collected,
                         &(struct suit_staff_input){.edits = x->corrections}, x->cutoff, &out->suit,
                         &out->failure_reason);
    return is_loan_data_fault(e) ? GZ_OK : e;
}

/* --- finding why the draft is outdated -------------------------------------------------------- */

static enum gz_err add_row_for_finding_blocking_suit(const struct loan_screening_result *f,
                                                     struct suit_changes                *out)
{
    DEFER(wiped_buf_fini) struct buf message = {0};
    out->reasons |= CHANGE_NEWLY_BLOCKED;
    if (f->code == SCREENING_LOAN_ASSIGNED) out->reasons |= CHANGE_SOLD;
    if (f->code == SCREENING_LOAN_PARTY_GONE) out->reasons |= CHANGE_PARTY_CEASED;
    if (f->code == SCREENING_LOAN_BANKRUPTCY || f->code == SCREENING_LOAN_PARTY_BANKRUPT)
        out->reasons |= CHANGE_BANKRUPT;
    TRY(screening_finding_append_message(f->code, f->message_args, &message));
    return loan_diff_add_blocking_finding_row(screening_finding_definition_of(f->code)->title,
                                              buf_bytes(&message), out->rows);
}

/* Adds a row to the list of changes for each problem that blocks the suit today but did not when it
 * was drafted. */
static enum gz_err add_rows_for_new_blocking_findings(const struct loan_claim *now,
                                                      const json_t            *earlier_calculation,
                                                      struct suit_changes     *out)
{
    DEFER(free_pointer_at) bool *is_new = calloc(now->calculation.findings_n + 1, sizeof *is_new);
    struct loan_changes_since_suit_draft since;
    if (is_new == NULL) return GZ_MEMORY;
    TRY(loan_claim_changes_since_snapshot(now, earlier_calculation, &since, is_new));
    for (size_t i = 0; !since.are_records_unchanged && i < now->calculation.findings_n; i++)
        if (is_new[i]) TRY(add_row_for_finding_blocking_suit(&now->calculation.findings[i], out));
    return GZ_OK;
}

static unsigned map_claim_changes_to_outdated_reasons(unsigned claim_change_bits)
{
    static const unsigned same[][2] = {{LOAN_CHANGE_SETTLED, CHANGE_SETTLED},
                                       {LOAN_CHANGE_PARTIES, CHANGE_PARTY},
                                       {LOAN_CHANGE_AMOUNTS, CHANGE_AMOUNTS},
                                       {LOAN_CHANGE_REPAID, CHANGE_PAID}};
    unsigned              reasons = 0;
    for (size_t i = 0; i < COUNT_OF(same); i++)
        if ((claim_change_bits & same[i][0]) != 0) reasons |= same[i][1];
    return reasons;
}

static enum gz_err compare_with_stored_calculation(const json_t               *stored_calculation,
                                                   const struct loan_snapshot *now,
                                                   struct suit_changes        *out)
{
    struct loan_changes_since_suit_draft since;
    TRY(loan_claim_changes_since_snapshot(&now->claim_today, stored_calculation, &since, NULL));
    out->reasons |= map_claim_changes_to_outdated_reasons(since.change_kinds);
    return (since.change_kinds & LOAN_CHANGE_NEWLY_BLOCKED) == 0
               ? GZ_OK
               : add_rows_for_new_blocking_findings(&now->claim_today, stored_calculation, out);
}

/* Finds out why a draft that has no stored claim calculation is outdated. The claim is first
 * recalculated from the records that existed at drafting, so that only newer problems are
 * reported. */
static enum gz_err find_outdated_reasons_by_recalculating(
    const struct suit_change_detection_context *x, const struct loan_snapshot *then,
    const struct loan_snapshot *now, struct suit_changes *out)
{
    DEFER(loan_claim_fini) struct loan_claim first = {0};
    struct loan_changes_since_suit_draft     before, since;
    TRY(loan_claim_calculate(&then->facts,
                             suit_settings_interest_rules(x->l->settings, &then->facts), x->cutoff,
                             &first));
    DEFER(json_unref) json_t *kept = loan_claim_encode_snapshot(&first),
                             *known = loan_claim_encode_snapshot(&then->claim_today);
    if (kept == NULL || known == NULL) return GZ_MEMORY;
    TRY(loan_claim_changes_since_snapshot(&then->claim_today, kept, &before, NULL));
    TRY(loan_claim_changes_since_snapshot(&now->claim_today, kept, &since, NULL));
    unsigned new_reasons = since.change_kinds & ~(unsigned)LOAN_CHANGE_REPAID;
    if (loan_changes_have_material_payments(&since, before.repaid_since))
        new_reasons |= LOAN_CHANGE_REPAID;
    if (then->claim_today.calculation.default_status == LOAN_IN_ORDER)
        new_reasons &= ~(unsigned)LOAN_CHANGE_SETTLED;
    if (first.notes_n == 0 && !since.has_recalculated)
        new_reasons &= ~(unsigned)LOAN_CHANGE_AMOUNTS;
    out->reasons |= map_claim_changes_to_outdated_reasons(new_reasons);
    return add_rows_for_new_blocking_findings(&now->claim_today, known, out);
}

static bool is_screening_result_overridden(const struct screening_results *results,
                                           enum screening_finding_code     code)
{
    const struct screening_result *found = screening_results_find(results, code);
    return found != NULL && found->override_reason != NULL;
}

/* Reports the problems that would block the suit if it were drafted today, except those that an
 * officer has overridden. Used when the rules for calculating the claim have changed since the
 * draft. */
static enum gz_err report_blocking_problems_not_overridden(
    const struct suit_change_detection_context *x, const struct loan_calc_result *calculation,
    struct suit_changes *out)
{
    DEFER(screening_results_fini) struct screening_results decided = {0};
    TRY(loaded_suit_read_pre_filing_checks(x->suit, &decided));
    for (const struct loan_screening_result *f = calculation->findings;
         f < calculation->findings + calculation->findings_n; f++)
        if (loan_problem_newly_blocks_filing(f, &(struct loan_claim_saved_with_draft_suit){0}) &&
            !is_screening_result_overridden(&decided, f->code))
            TRY(add_row_for_finding_blocking_suit(f, out));
    return GZ_OK;
}

/* Reports each new record that harms the bank's case, such as a failed identity check, as a change
 * that blocks the suit. Records in `screened` (may be NULL) were checked earlier, and are
 * skipped. */
static enum gz_err add_new_adverse_records(const struct loan_facts    *screened,
                                           const struct loan_snapshot *now,
                                           struct suit_changes        *out)
{
    DEFER(screening_results_fini) struct screening_results found = {0};
    if (now->suit == NULL) return GZ_OK;
    TRY(screen_adverse_records(&now->facts, &now->claim, now->suit, &found));
    POOL_EACH(one, found) {
        const char *record = json_string_value(json_array_get(one->records, 0));
        if (record == NULL || (screened != NULL &&
                               loan_record_by_evidence_number(screened, bytes_str(record)) != NULL))
            continue;
        out->reasons |= CHANGE_NEWLY_BLOCKED;
        TRY(loan_diff_add_blocking_finding_row(screening_finding_definition_of(one->id)->title,
                                               bytes_str(one->reason), out->rows));
    }
    return GZ_OK;
}

static bool draft_claims_more_than_owed(const json_t *drafted_sums, const json_t *current_sums)
{
    struct money claimed = {0}, owed = {0};
    (void)(money_decode(json_member_bytes(drafted_sums, "total"), &claimed) == GZ_OK);
    (void)(money_decode(json_member_bytes(current_sums, "total"), &owed) == GZ_OK);
    return money_fen(claimed) - money_fen(owed) > LOAN_LITTLE_FEN;
}

/* --- listing the differences since the draft -------------------------------------------------- */

/* Returns the sum of the new parts of the repayment's payment, or -1 if a newer part stands for it.
 */
static int64_t sum_new_parts(const struct loan_snapshot *now, size_t first_new,
                             const struct loan_entry *e, struct memory_pool *pool)
{
    const struct loan_calc_result *a = &now->claim_today.calculation;
    const char                    *key = whole_payment_key(&now->facts, a, e, pool);
    int64_t                        sum = 0;
    for (const struct loan_entry *part = a->entries + first_new; part < a->entries + a->entries_n;
         part++) {
        if (part->kind != e->kind || part->day != e->day || part->use != e->use ||
            strcmp(whole_payment_key(&now->facts, a, part, pool), key) != 0)
            continue;
        if (part > e) return -1;
        sum += loan_sums_total(loan_sums_of_repayment(part));
    }
    return sum;
}

static enum gz_err list_new_records_since_draft(const struct loan_snapshot *then,
                                                const struct loan_snapshot *now,
                                                struct suit_changes        *out)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct loan_calc_result      *a = &now->claim_today.calculation;
    for (size_t i = then->facts.rows.records_n; i < a->entries_n; i++) {
        const struct loan_entry     *e = &a->entries[i];
        const struct voucher_record *r = loan_claim_source_record_of_entry(&now->claim_today, e);
        struct date                  day;
        if ((!bytes_starts(r->kind, BYTES_LIT("loan.")) && r->corrects.n == 0) ||
            loan_parse_beijing_date(loan_field_value(&now->facts, r, "occurred_at"), &day) != GZ_OK)
            continue;
        if (is_repayment_that_reduces_debt(e) &&
            (out->first_paid_on.year == 0 || e->day < date_to_days(out->first_paid_on)))
            out->first_paid_on = day;
        if (bytes_starts(r->kind, BYTES_LIT("loan.repayment")))
            TRY(json_append(out->repayments, json_of_bytes(r->id)));
        if (json_array_size(out->repayments) > RECORDS_NAMED_MAX)
            json_array_remove(out->repayments, 0);
        const int64_t paid = e->kind == LOAN_KIND_REPAYMENT
                                 ? sum_new_parts(now, then->facts.rows.records_n, e, &pool)
                                 : 0;
        if (paid < 0) continue;
        if (json_array_size(out->records) == RECORDS_NAMED_MAX) json_array_remove(out->records, 0);
        json_t *amount =
            is_repayment_that_reduces_debt(e) ? json_of_money(money_of_fen(paid)) : NULL;
        json_t *row =
            json_pack("{s:o, s:o, s:o, s:o, s:o, s:o*}", "id", json_of_bytes(r->id), "event",
                      json_of_bytes(r->event), "kind", json_of_bytes(r->kind), "record",
                      json_of_bytes(r->kind_label), "on", json_of_date(day), "amount", amount);
        TRY(json_append(out->records, row));
    }
    return pool_check_for_failed_allocation(&pool);
}

static enum gz_err add_row_to_document_text_changes(struct suit_changes *out, json_t *row)
{
    if (out->text_changes == NULL) out->text_changes = json_array();
    return json_array_append(out->text_changes, row) == 0 ? GZ_OK : GZ_MEMORY;
}

/* Adds a row for each difference between the loan as it was and as it is now. A corrected amount is
 * reported only once, as a change of the claim, and not also as a change of the documents' text. */
static enum gz_err list_differences_between_loan_snapshots(const struct loan_snapshot *then,
                                                           const struct loan_snapshot *now,
                                                           struct suit_changes        *out)
{
    const size_t before = json_array_size(out->rows);
    TRY(loan_snapshot_diff_court_documents(then, now, out->rows));
    for (size_t i = before; i < json_array_size(out->rows); i++)
        TRY(add_row_to_document_text_changes(out, json_array_get(out->rows, i)));
    const bool has_rows = json_array_size(out->rows) > before;
    if (has_rows && (out->reasons & (CHANGE_SETTLED | CHANGE_PARTY | CHANGE_AMOUNTS)) == 0)
        out->reasons |= CHANGE_DOCUMENTS;
    if (!has_rows && (out->reasons & CHANGE_PARTY) != 0)
        TRY(loan_snapshot_diff_parties(then, now, out->rows));
    if (now->failure_reason.n > 0 &&
        !bytes_eq(buf_bytes(&now->failure_reason), buf_bytes(&then->failure_reason))) {
        out->reasons |= CHANGE_NEWLY_BLOCKED;
        TRY(loan_diff_add_blocking_finding_row("不能起草", buf_bytes(&now->failure_reason),
                                               out->rows));
    }
    if ((out->reasons & (CHANGE_SETTLED | CHANGE_AMOUNTS | CHANGE_PAID)) == 0) return GZ_OK;
    if ((out->reasons & CHANGE_CURED) != 0) return GZ_OK; /* No claim is left, but a debt is. */
    return loan_snapshot_diff_sums_owed(then, now, out->rows);
}

static enum gz_err list_changed_evidence(const struct suit_change_detection_context *x,
                                         const struct loan_snapshot                 *then,
                                         const struct loan_snapshot *now, struct suit_changes *out)
{
    const size_t before = json_array_size(out->rows);
    TRY(evidence_changes_find(
        x->l, then, now, x->is_final ? EVIDENCE_WITHDRAWN_SCANS : EVIDENCE_ANY_CHANGE, out->rows));
    for (size_t i = before; i < json_array_size(out->rows); i++) {
        TRY(add_row_to_document_text_changes(out, json_array_get(out->rows, i)));
        out->reasons |= CHANGE_DOCUMENTS;
    }
    return GZ_OK;
}

static enum gz_err compare_loan_then_and_now(const struct suit_change_detection_context *x,
                                             struct suit_changes                        *out)
{
    DEFER(loan_snapshot_fini) struct loan_snapshot then = {0}, now = {0};
    DEFER(json_unref) json_t                      *summary = json_object();
    TRY(load_loan_snapshot_as_of_record(
        x, x->seq, x->older_settings != NULL ? x->older_settings : x->l->settings, &then));
    TRY(load_loan_snapshot_as_of_record(x, out->seq, x->l->settings, &now));
    if (x->is_since_draft) {
        json_decref(then.claim_sums);
        then.claim_sums = json_incref(json_object_get(x->draft, "result"));
    }
    TRY(x->stored_calculation != NULL
            ? compare_with_stored_calculation(x->stored_calculation, &now, out)
            : find_outdated_reasons_by_recalculating(x, &then, &now, out));
    if (x->needs_full_recheck && draft_claims_more_than_owed(then.claim_sums, now.claim_sums))
        out->reasons |= CHANGE_AMOUNTS;
    if (x->needs_full_recheck)
        TRY(report_blocking_problems_not_overridden(x, &now.claim_today.calculation, out));
    TRY(add_new_adverse_records(x->is_unscreened ? NULL : &then.facts, &now, out));
    TRY(balance_changes_find(&then, &now, x->is_since_draft ? x->draft : NULL, out));
    if (x->has_unjudged_balances && x->is_unsent)
        TRY(balance_changes_find_stopped_interest(&now, x->draft, out));
    /* A repayment normally affects the claim only from the next day. But if today's repayment has
     * cleared all arrears, report the loan as settled at once. */
    if (out->reasons != 0 && now.claim.calculation.default_status == LOAN_IN_ORDER &&
        (x->is_since_draft || then.claim.calculation.default_status != LOAN_IN_ORDER))
        out->reasons |= CHANGE_SETTLED;
    TRY(list_differences_between_loan_snapshots(&then, &now, out));
    TRY(list_changed_evidence(x, &then, &now, out));
    suit_copy_summary_fields(summary, now.suit);
    out->borrower = json_incref(json_object_get(summary, "borrower"));
    out->is_settled = (out->reasons & CHANGE_SETTLED) != 0;
    return list_new_records_since_draft(&then, &now, out);
}

/* --- finding under which rules the suit was drafted ------------------------------------------- */

/* An unsent suit is rechecked if the bank's interest rules may have changed since drafting. A sent
 * suit is rechecked only if an older release drafted it for a merged loan, because records may then
 * have been overlooked. */
static bool needs_full_recheck(const struct suit_change_detection_context *x, bool is_merged_loan)
{
    if (x->stored_calculation == NULL) return x->is_unsent || is_merged_loan;
    return !take_saved_interest_rules_and_compare(x->l->settings, x->stored_calculation) &&
           x->is_unsent;
}

static enum gz_err find_whether_draft_met_balances(const struct suit_change_detection_context *x,
                                                   bool                                       *out)
{
    DEFER(screening_results_fini) struct screening_results decided = {0};
    TRY(loaded_suit_read_pre_filing_checks(x->suit, &decided));
    *out = is_screening_result_overridden(&decided, SCREENING_LOAN_BALANCE);
    if (*out) return GZ_OK;
    return loan_has_record_of_kind(x->l->db, x->suit->row->matter_id, BYTES_LIT("loan.balance"),
                                   out);
}

/* Takes the draft's marks out of its stored calculation. Changed settings, such as a new agent or
 * address, outdate only a suit that is not final. */
static enum gz_err read_rules_of_draft(struct suit_change_detection_context *x, bool is_merged_loan)
{
    TRY(loaded_suit_read_claim_calculation(x->suit, &x->stored_calculation));
    const bool   is_live = x->suit->row->state != SUIT_DROPPED;
    const size_t settings = take_settings_version_from_saved_claim(x->stored_calculation);
    const bool   has_verdicts = json_member_int(x->stored_calculation, ADVERSE_SCREENED_MEMBER) >=
                                DRAFT_HAS_JUDGED_BALANCES;
    const bool   is_screened = json_object_del(x->stored_calculation, ADVERSE_SCREENED_MEMBER) == 0;
    x->needs_full_recheck = needs_full_recheck(x, is_merged_loan) && is_live;
    x->is_unscreened = !is_screened && x->is_unsent;
    if (is_live && !x->is_final && settings < settings_version_number(x->l->settings))
        x->older_settings = settings_at_version(x->l->settings_store, settings);
    if (has_verdicts || !is_live || x->seq == 0) return GZ_OK;
    return find_whether_draft_met_balances(x, &x->has_unjudged_balances);
}

static enum gz_err read_context(struct suit_change_detection_context *x, uint64_t *newest_seq)
{
    const struct suit_filings *filings;
    struct newest_loan_record  newest;
    TRY(newest_record_that_can_affect_suit(x->l->db, x->suit->row->matter_id, x->seq, &newest));
    x->has_new_records = newest.seq != 0;
    *newest_seq = x->has_new_records ? newest.seq : x->seq;
    TRY(loaded_suit_get_filings_of_kinds(x->suit, 1u << FILING_OF_SUIT, &filings));
    const bool is_unsent = filing_is_unsent(&filings->first_instance->row);
    x->is_unsent = is_unsent && x->suit->row->state != SUIT_DROPPED;
    x->is_final =
        !is_unsent && filings->first_instance->status.progress.state != COURT_SUPPLEMENT_DUE;
    return x->is_since_draft ? read_rules_of_draft(x, newest.is_merged_loan) : GZ_OK;
}

/* --- the rules -------------------------------------------------------------------------------- */

/* GZ_MISSING: the suit has no claim of its own to compare. */
static enum gz_err load_draft_for_change_detection(struct suit_change_detection_context *x)
{
    const int64_t loan_id = x->suit->row->matter_id;
    if (x->seq == 0) return GZ_MISSING;
    if (x->matter.handle[0] != 0) return GZ_OK; /* an earlier rule has loaded it */
    TRY(loaded_suit_get_json(x->suit, &x->draft));
    const char *cutoff = json_string_value(json_path_get(x->draft, "claim/cutoff"));
    if (cutoff == NULL || suit_is_rebuilt_from_filing(x->draft)) return GZ_MISSING;
    TRY(date_decode(bytes_str(cutoff), &x->cutoff));
    x->today = date_later(date_in_beijing(clock_now()), x->cutoff);
    TRY(suit_manual_edits_read(x->l->bank, x->l->db, loan_id, &x->corrections));
    return matter_get_id(x->l->db, loan_id, &x->matter);
}

static enum gz_err screen_old_draft_for_adverse_records(
    const struct suit_change_detection_context *x, struct suit_changes *out)
{
    DEFER(loan_snapshot_fini) struct loan_snapshot now = {0};
    TRY(load_loan_snapshot_as_of_record(x, out->seq, x->l->settings, &now));
    return add_new_adverse_records(NULL, &now, out);
}

static bool may_loan_differ(const struct suit_change_detection_context *x)
{
    return x->has_new_records || x->needs_full_recheck || x->has_unjudged_balances ||
           x->older_settings != NULL;
}

/* The calculation repeats the reasons that staff have dealt with, so a reason counts only with a
 * row. A verdict has a row of its own (balance_changes.h). */
static enum gz_err add_changes_of_loan(struct suit_change_detection_context *x,
                                       struct suit_changes                  *out)
{
    if (!may_loan_differ(x) && !x->is_unscreened) return GZ_OK;
    enum gz_err e = load_draft_for_change_detection(x);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    e = may_loan_differ(x) ? compare_loan_then_and_now(x, out)
                           : screen_old_draft_for_adverse_records(x, out);
    if (e == GZ_LIMIT) {
        out->reasons = CHANGE_NEWLY_BLOCKED;
        e = loan_diff_add_blocking_finding_row("不能起草", bytes_str("记录或借据过多，无法核对"),
                                               out->rows);
    }
    if (json_array_size(out->rows) == 0) reset_changes(out);
    return e;
}

/* Lists the staff's corrections that were made too late to be in the drafted suit. They are found
 * by the ID of the last correction that the draft includes, or else by its time. */
static enum gz_err read_corrections_since_draft(const struct litigation_context *l,
                                                struct loaded_suit *s, json_t **rows)
{
    DEFER(suit_edits_fini) struct suit_manual_edits_and_court_replies kept = {0};
    DEFER(json_unref) json_t                                         *corrections = NULL;
    int64_t                                                           last = 0;
    TRY(manual_suit_edit_newest_id(l->db, s->row->matter_id, &last));
    if (last != 0) TRY(loaded_suit_read_manual_edits(s, &kept));
    if (last <= kept.last_edit_id) return GZ_OK;
    TRY(suit_manual_edits_read(l->bank, l->db, s->row->matter_id, &corrections));
    while (json_integer_value(json_path_get(corrections, "0/id")) <= kept.last_edit_id)
        if (json_array_remove(corrections, 0) != 0) break;
    return correction_history_list(l->db, NULL, corrections,
                                   kept.stored == NULL ? s->row->drafted_ms : 0, rows);
}

static json_t *display_text_or_none(const json_t *row, const char *member)
{
    const char *text = json_member_str(row, member);
    return json_string(text[0] == 0 ? "（无）" : text);
}

static enum gz_err add_corrections_since_draft(struct suit_change_detection_context *x,
                                               struct suit_changes                  *out)
{
    DEFER(json_unref) json_t *story = NULL;
    TRY(read_corrections_since_draft(x->l, x->suit, &story));
    JSON_EACH(entry, story) {
        json_t *row = json_pack("{s:O, s:O*, s:o, s:o}", "what", json_object_get(entry, "name"),
                                "topic", json_object_get(entry, "topic"), "before",
                                display_text_or_none(entry, "before"), "after",
                                display_text_or_none(entry, "after"));
        TRY(json_append(out->rows, row));
        TRY(add_row_to_document_text_changes(out, row));
        out->reasons |= CHANGE_DOCUMENTS;
        out->is_corrected = true;
    }
    return GZ_OK;
}

/* If a settlement plan would stop this unfiled draft today, sets *out to the explanation. Otherwise
 * leaves *out unchanged. */
static enum gz_err explain_if_settlement_plan_blocks_suit(const struct litigation_context *l,
                                                          struct loaded_suit *s, const char **out)
{
    DEFER(loan_history_free) struct loan_history          *history = NULL;
    DEFER(screening_results_fini) struct screening_results decided = {0};
    const struct suit_filings                             *filings;
    enum settlement_state                                  state;
    TRY(settlement_row_get_state(l->db, s->row->matter_id, &state));
    if (state == SETTLEMENT_NONE || s->row->state == SUIT_DROPPED) return GZ_OK;
    TRY(loaded_suit_get_filings_of_kinds(s, 1u << FILING_OF_SUIT, &filings));
    if (!filing_is_unsent(&filings->first_instance->row)) return GZ_OK;
    TRY(loan_history_build_for_suit(l, s, NULL, date_in_beijing(clock_now()), &history));
    if (suit_last_event_of_kinds(history, s->row->reference, ON(FILED)) != NULL) return GZ_OK;
    const enum instalment_plan_state plan = agreed_plan_from_offers(&history->plan)->standing.state;
    if (plan == INSTALMENT_PLAN_RUNNING) *out = "和解方案履行中，借款人违约后方可起诉";
    if (plan != INSTALMENT_PLAN_FULFILLED) return GZ_OK;
    TRY(loaded_suit_read_pre_filing_checks(s, &decided));
    if (!is_screening_result_overridden(&decided, SCREENING_SCREEN_SETTLEMENT_KEPT))
        *out = "和解方案已履行完毕";
    return GZ_OK;
}

/* Adds a row to the list of changes if a settlement plan now forbids suing. For example, the suit
 * was drafted after a missed instalment, and the debtor has since caught up. */
static enum gz_err add_row_if_settlement_blocks_suit(struct suit_change_detection_context *x,
                                                     struct suit_changes                  *out)
{
    const char *message = NULL;
    TRY(explain_if_settlement_plan_blocks_suit(x->l, x->suit, &message));
    if (message == NULL) return GZ_OK;
    out->reasons |= CHANGE_NEWLY_BLOCKED;
    return loan_diff_add_blocking_finding_row("和解方案", bytes_str(message), out->rows);
}

/* It needs no new record, so it is looked for in every unsent draft with imported evidence. */
static enum gz_err add_row_if_scan_needs_look(struct suit_change_detection_context *x,
                                              struct suit_changes                  *out)
{
    const struct litigation_context         *l = x->l;
    struct loaded_suit                      *s = x->suit;
    DEFER(loan_facts_fini) struct loan_facts facts = {0};
    DEFER(json_unref) json_t                *rows = json_array();
    struct matter                            matter;
    json_t                                  *draft;
    bool                                     has_scans;
    if (s->row->state != SUIT_DRAFTED && s->row->state != SUIT_APPROVED) return GZ_OK;
    if (x->is_final) return GZ_OK;
    TRY(loan_has_record_of_kind(l->db, s->row->matter_id, BYTES_LIT(LOAN_PAPER_KIND), &has_scans));
    if (!has_scans) return GZ_OK;
    TRY(loaded_suit_get_json(s, &draft));
    TRY(matter_get_id(l->db, s->row->matter_id, &matter));
    const enum gz_err e =
        loan_facts_read_up_to_record(l->bank, l->db, bytes_str(matter.handle), INT64_MAX, &facts);
    if (e != GZ_OK) return is_loan_data_fault(e) ? GZ_OK : e;
    TRY(evidence_changes_find_unchecked(&facts, draft, rows));
    if (json_array_size(rows) == 0) return GZ_OK;
    out->reasons |= CHANGE_NEWLY_BLOCKED;
    return json_array_extend(out->rows, rows) == 0 ? GZ_OK : GZ_MEMORY;
}

/* A suit that staff have handed in on paper was never sent, but is filed all the same. */
static enum gz_err is_handed_in(const struct suit_change_detection_context *x, bool *out)
{
    DEFER(loan_history_free) struct loan_history *history = NULL;
    TRY(loan_history_build_for_suit(x->l, x->suit, NULL, x->today, &history));
    *out = suit_last_event_of_kinds(history, x->suit->row->reference, ON(FILED)) != NULL;
    return GZ_OK;
}

static enum gz_err add_rows_of_unfounded_statements(struct suit_change_detection_context *x,
                                                    struct suit_changes                  *out)
{
    DEFER(loan_snapshot_fini) struct loan_snapshot now = {0};
    const size_t                                   before = json_array_size(out->rows);
    json_t                                        *draft;
    bool                                           is_filed = false;
    if (!x->is_unsent || x->seq == 0) return GZ_OK;
    TRY(loaded_suit_get_json(x->suit, &draft));
    if (!unfounded_statements_are_possible(draft)) return GZ_OK;
    enum gz_err e = load_draft_for_change_detection(x);
    if (e == GZ_OK && x->suit->row->state == SUIT_APPROVED) e = is_handed_in(x, &is_filed);
    if (is_filed) return GZ_OK;
    if (e == GZ_OK) e = load_loan_snapshot_as_of_record(x, out->seq, x->l->settings, &now);
    if (e == GZ_OK) e = unfounded_statements_find(x->l->settings, draft, &now, out->rows);
    if (json_array_size(out->rows) > before) out->reasons |= CHANGE_DOCUMENTS;
    return is_loan_data_fault(e) ? GZ_OK : e;
}

/* Nothing can be amended or withdrawn once a court has decided the suit, and payments count against
 * the judgment. */
static enum gz_err clear_changes_if_suit_decided(struct suit_change_detection_context *x,
                                                 struct suit_changes                  *out)
{
    DEFER(loan_history_free) struct loan_history *history = NULL;
    if (json_array_size(out->rows) == 0 || x->suit->row->state != SUIT_APPROVED) return GZ_OK;
    TRY(loan_history_build_for_suit(x->l, x->suit, NULL, date_in_beijing(clock_now()), &history));
    if (suit_has_known_decision(history, x->suit->row->reference)) reset_changes(out);
    return GZ_OK;
}

enum change_scope { CHANGES_OF_LOAN, CHANGES_OF_ANY_KIND };

/* Every rule of the scope runs, and decides for itself whether it concerns the suit. */
static const struct change_rule {
    enum gz_err (*apply)(struct suit_change_detection_context *x, struct suit_changes *out);
    enum change_scope scope;
} change_rules[] = {
    {add_changes_of_loan, CHANGES_OF_LOAN},
    {add_corrections_since_draft, CHANGES_OF_ANY_KIND},
    {add_row_if_settlement_blocks_suit, CHANGES_OF_ANY_KIND},
    {add_row_if_scan_needs_look, CHANGES_OF_ANY_KIND},
    {add_rows_of_unfounded_statements, CHANGES_OF_ANY_KIND},
    {clear_changes_if_suit_decided, CHANGES_OF_LOAN},
};

static enum gz_err find_suit_changes(struct suit_change_detection_context asked,
                                     enum change_scope scope, struct suit_changes *out)
{
    DEFER(suit_change_detection_context_fini) struct suit_change_detection_context x = asked;
    DEFER(suit_changes_fini) struct suit_changes                                   found = {0};
    TRY(read_context(&x, &found.seq));
    reset_changes(&found);
    for (size_t i = 0; i < COUNT_OF(change_rules); i++)
        if (change_rules[i].scope <= scope) TRY(change_rules[i].apply(&x, &found));
    if (found.rows == NULL) return GZ_MEMORY;
    *out = (struct suit_changes){.seq = found.seq};
    if (json_array_size(found.rows) == 0) return GZ_OK;
    *out = found;
    found = (struct suit_changes){0};
    return GZ_OK;
}

enum gz_err suit_changes_find_since_draft(const struct litigation_context *l, struct loaded_suit *s,
                                          struct suit_changes *out)
{
    struct suit_change_detection_context x = {.l = l, .suit = s, .is_since_draft = true};
    TRY(loaded_suit_get_last_record_seq(s, &x.seq));
    return find_suit_changes(x, CHANGES_OF_ANY_KIND, out);
}

enum gz_err suit_changes_find_since_record(const struct litigation_context *l,
                                           struct loaded_suit *s, uint64_t seq,
                                           struct suit_changes *out)
{
    uint64_t seen = 0;
    TRY(loaded_suit_get_last_record_seq(s, &seen));
    const struct suit_change_detection_context x = {
        .l = l, .suit = s, .seq = seq, .is_since_draft = seq == seen};
    return find_suit_changes(x, CHANGES_OF_LOAN, out);
}

enum gz_err suit_changes_find_since_told(const struct litigation_context *l, struct loaded_suit *s,
                                         uint64_t seq, struct suit_changes *out)
{
    const struct suit_change_detection_context x = {.l = l, .suit = s, .seq = seq};
    return find_suit_changes(x, CHANGES_OF_LOAN, out);
}

/* --- reporting the changes -------------------------------------------------------------------- */

json_t *suit_change_reason_names(unsigned reasons)
{
    json_t *names = json_array();
    for (size_t place = 0; place < CHANGE_REASONS_N; place++)
        if ((reasons & 1U << place) != 0)
            json_array_append_new(names, json_string(suit_outdated_reason_name(place)));
    return names;
}

enum gz_err suit_changes_add_to_json(const struct suit_changes *c, json_t *to)
{
    if (c->rows == NULL) return GZ_OK;
    DEFER(json_unref) json_t *members = json_pack(
        "{s:O, s:o, s:O, s:b}", "changes", c->rows, "since", suit_change_reason_names(c->reasons),
        "new_records", c->records, "is_settled", c->is_settled);
    return json_object_update(to, members) == 0 ? GZ_OK : GZ_MEMORY;
}

enum gz_err suit_changes_describe(const struct suit_changes *c, struct buf *out)
{
    TRY(buf_add_str(out, json_array_size(c->records) > 0 ? "起草后记录有变更："
                         : c->is_corrected               ? "起草后有人工修改："
                                                         : "本版本与记录不符："));
    return loan_diff_describe_rows(c->rows, out);
}

enum gz_err suit_check_no_new_records(struct db *db, const struct suit *s, uint64_t seq,
                                      struct buf *why)
{
    struct newest_loan_record newest;
    TRY(newest_record_that_can_affect_suit(db, s->matter_id, seq, &newest));
    if (newest.seq == 0) return GZ_OK;
    return refuse(why, GZ_BUSY, "该笔贷款刚有新记录，尚未核对：请重试");
}
