#include "app/litigation/lists/loan_and_suit_list_summaries.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/litigation/filing/suit_gate.h"
#include "app/litigation/lists/staff_entered_suit_outcome.h"
#include "app/litigation/lists/defaulted_borrower_name.h"
#include "app/litigation/lists/draft_review_queue.h"
#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/deadline/screen_suit_for_expired_rights.h"
#include "app/litigation/draft/draft_forecast.h"
#include "app/litigation/draft/validate_suit_documents.h"
#include "app/litigation/draft/passed_screening_rules.h"
#include "app/litigation/draft/render_suit_documents.h"
#include "app/litigation/filing/loan_changes_after_filing.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/suit/amended_claim_total.h"
#include "app/litigation/suit/suit_content_encryption.h"
#include "app/loan/books_claim.h"
#include "app/loan/loan_access_scope.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/record/loan_text_encryption.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "litigation/court_filing_state.h"
#include "store/evidence/matter.h"
#include "store/litigation/suit_table.h"

/* --- encrypting and decrypting list summaries ------------------------------------------------- */

/* Returns the associated data with which the list summary of a loan or suit is encrypted. It
 * includes the suit's id, so that one summary of a loan cannot be swapped for another. */
static struct bytes list_summary_associated_data(const struct cached_list_entry *o, char out[40])
{
    (void)snprintf(out, 40, "overview %lld", (long long)o->suit_id);
    return bytes_str(out);
}

/* The plain text is the JSON of the list row, a zero byte, and the JSON of the details. JSON text
 * never contains a zero byte. */
enum gz_err list_summary_encrypt(const struct bank *bank, struct db *db, const json_t *row,
                                 const json_t *detail, struct cached_list_entry *o)
{
    DEFER(buf_fini) struct buf             text = {0};
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(bank->gate);
    char                                   about[40];
    const json_t *const                    parts[] = {row, detail};
    for (size_t i = 0; i < COUNT_OF(parts) && parts[i] != NULL; i++) {
        char *part = json_dumps(parts[i], JSON_COMPACT);
        if (part == NULL) return GZ_MEMORY;
        enum gz_err e = i == 0 ? GZ_OK : buf_add_byte(&text, 0);
        if (e == GZ_OK) e = buf_add_str(&text, part);
        explicit_bzero(part, strlen(part));
        free(part);
        TRY(e);
    }
    const enum gz_err e =
        loan_text_encrypt(bank, db, o->matter_id, list_summary_associated_data(o, about),
                          buf_bytes(&text), &o->encrypted_entry);
    explicit_bzero(text.p, text.n);
    return e;
}

enum gz_err list_summary_decrypt(const struct bank *bank, struct db *db,
                                 const struct cached_list_entry *o, json_t **row, json_t **detail)
{
    DEFER(buf_fini) struct buf text = {0};
    char                       about[40];
    TRY(loan_text_decrypt(bank, db, o->matter_id, list_summary_associated_data(o, about),
                          buf_bytes(&o->encrypted_entry), &text));
    const size_t n = bytes_find(buf_bytes(&text), 0);
    *row = json_parse(bytes_slice(buf_bytes(&text), 0, n));
    if (detail != NULL)
        *detail =
            n == text.n ? json_object() : json_parse(bytes_slice(buf_bytes(&text), n + 1, text.n));
    explicit_bzero(text.p, text.n);
    if (*row != NULL && (detail == NULL || *detail != NULL)) return GZ_OK;
    json_decref(*row);
    return GZ_CORRUPT;
}

void copy_borrower_name_from_list_summary(const struct bank *bank, struct db *db, int64_t loan_id,
                                          json_t *to)
{
    DEFER(key_gate_leave) struct key_gate                 *gate = key_gate_enter(bank->gate);
    DEFER(cached_list_entry_fini) struct cached_list_entry o = {0};
    json_t                                                *row = NULL;
    if (list_cache_get(db, loan_id, 0, &o) != GZ_OK || o.encrypted_entry.n == 0) return;
    if (list_summary_decrypt(bank, db, &o, &row, NULL) != GZ_OK) return;
    (void)json_object_set(to, "borrower", json_object_get(row, "borrower"));
    json_decref(row);
}

/* --- setting the list fields that loans and suits share --------------------------------------- */

static void set_sub_branch_from_loan_records(json_t *row, const struct loan_facts *f)
{
    json_object_set_new(row, "sub_branch",
                        json_of_bytes(loan_lender_or_sub_branch_name(f, "sub_branch")));
}

/* Sets the list row's field "expiry" to the earliest limitation or guarantee deadline, by which the
 * list is sorted. A failed calculation is ignored here, because the deadline cache reports it. */
static enum gz_err set_first_limitation_or_guarantee_expiry(json_t                    *row,
                                                            const struct loan_history *history,
                                                            struct date                today)
{
    DEFER(deadline_rows_fini) struct deadline_rows days = {0};
    if (history != NULL && deadline_rows_calculate(history, today, NULL, &days) == GZ_MEMORY)
        return GZ_MEMORY;
    POOL_EACH(day, days) {
        const bool is_period = day->code == LAST_DAY_GUARANTEE;
        const bool expires = is_period || day->code == LAST_DAY_LIMITATION ||
                             day->code == LAST_DAY_GUARANTOR_LIMITATION;
        if (!expires || day->last.year == 0 || day->state == DEADLINE_SUSPENDED_BY_SUIT) continue;
        json_t *expiry =
            JSON_OBJECT_OF(PUT("on", day->last), PUT_IF(is_period, "guarantor", day->party_label));
        return json_put(row, "expiry", expiry);
    }
    return GZ_OK;
}

/* --- building a loan's summary for list pages ------------------------------------------------- */

/* Marks a loan that can be drafted once the books are chosen, and perhaps declared due. */
static void set_offer_of_books(json_t *row, const struct screening_results *f)
{
    size_t offers_n = 0;
    POOL_EACH(one, *f) offers_n += one->level == SCREENING_STOP && one->offers_books;
    const bool is_running = screening_results_find(f, SCREENING_LOAN_NOT_DUE) != NULL;
    if (offers_n > 0 && offers_n + is_running == f->blocking_n)
        json_object_set_new(row, "offers_books", json_string(is_running ? "not_due" : "due"));
}

/* A complaint on the books ends with their day, but the list shows the debt of today. */
static void set_debt_from_books(json_t *row, const struct loan_claim *c)
{
    const struct books_claim books = books_claim_summarise(&c->calculation);
    if (books.day.year == 0) return;
    json_object_set_new(row, "total",
                        json_of_money(money_of_fen(loan_claim_total(c) + books.unclaimed)));
    json_object_set_new(row, "books_on", json_of_date(books.day));
    if (books.is_estimate) json_object_set_new(row, "is_estimate", json_true());
    if (books.lacks_default_day) json_object_del(row, "overdue_since");
}

/* Sets the list row's field "result" to the screening verdict, and "reason" to the first blocking
 * problem, or else the first warning. Exception: if a document is missing while some scan is
 * unconfirmed, unread or misread, "reason" names that scan, since it may be the missing
 * document. */
static void set_screening_verdict(json_t *row, const struct screening_results *f)
{
    const enum screening_severity  level = f->blocking_n > 0 ? SCREENING_STOP : SCREENING_NOTICE;
    const struct screening_result *scans = screening_results_find(f, SCREENING_SCREEN_UNCONFIRMED);
    if (scans == NULL) scans = screening_results_find(f, SCREENING_SCREEN_UNREAD);
    if (scans == NULL) scans = screening_results_find(f, SCREENING_SCREEN_MISREAD);
    json_object_set_new(row, "result",
                        json_string(f->blocking_n > 0   ? "stop"
                                    : f->warnings_n > 0 ? "attention"
                                                        : "ready"));
    if (f->blocking_n == 1 && screening_results_find(f, SCREENING_LOAN_NOT_DUE) != NULL)
        json_object_set_new(row, "may_declare_due", json_true());
    set_offer_of_books(row, f);
    POOL_EACH(one, *f) {
        if (one->level != level) continue;
        const bool is_on_scan = scans != NULL && one->id == SCREENING_PAPER_MISSING;
        json_object_set_new(row, "reason", json_string(is_on_scan ? scans->title : one->title));
        return;
    }
}

/* Sets *is_complete to whether the draft suit has enough data for its derived values to be
 * calculated. Otherwise some of the pre-filing checks could not be run. */
static enum gz_err has_enough_data_to_calculate_suit(const json_t *suit, bool *is_complete)
{
    DEFER(wiped_buf_fini) struct buf            text = {0};
    DEFER(parsed_suit_free) struct parsed_suit *opened = NULL;
    DEFER(json_unref) json_t                   *bare = suit_copy_with_placeholder_evidence(suit);
    TRY(json_add_text(bare, &text));
    const enum gz_err e = suit_parse(buf_bytes(&text), &opened);
    *is_complete = e == GZ_OK && parsed_suit_get_facts(opened)->derived != NULL;
    return e == GZ_MALFORMED ? GZ_OK : e;
}

enum gz_err build_list_summary_of_screened_loan(const struct litigation_context *l,
                                                struct date today, struct screened_loan *s,
                                                const struct loan_history *history,
                                                struct cached_list_entry  *o)
{
    DEFER(json_unref) json_t *row = json_object();
    DEFER(json_unref) json_t *detail = json_pack("{s:o}", "on", json_of_date(today));
    bool                      is_whole = false;
    if (s->suit != NULL) {
        TRY(draft_forecast_add(l, clock_now(), s));
        TRY(has_enough_data_to_calculate_suit(s->suit, &is_whole));
        suit_copy_summary_fields(row, s->suit);
        json_object_set(row, "overdue_since", json_object_get(s->suit, "overdue_since"));
    }
    set_debt_from_books(row, &s->claim);
    TRY(set_first_limitation_or_guarantee_expiry(row, history, today));
    json_object_set_new(row, "id", json_string(s->facts.matter));
    screened_loan_add_contract_and_borrower_json(s, row);
    set_sub_branch_from_loan_records(row, &s->facts);
    set_screening_verdict(row, &s->findings);
    TRY(json_put(detail, "findings", screening_results_json(&s->findings)));
    TRY(list_passed_and_unchecked_rules(s, is_whole ? SCREENED_WHOLE : SCREENED_IN_PART, detail));
    json_object_set_new(
        row, "rules_unchecked",
        json_integer((json_int_t)json_array_size(json_object_get(detail, "unchecked"))));
    return list_summary_encrypt(l->bank, l->db, row, detail, o);
}

/* --- building a suit's summary for list pages ------------------------------------------------- */

/* Returns the court's status for the suit's first filing, or 0 while the court has not received it.
 * Later filings, such as supplements, are ignored. */
static enum court_filing_state court_state_of_first_filing(const struct suit_filings *filings)
{
    const struct loaded_filing *f = filings->n == 0 ? &no_filing : &filings->all[0];
    return f->row.context.state == FILING_FILED ? f->status.progress.state : 0;
}

json_t *suit_filing_status_json(const struct suit_filings *filings,
                                const struct suit_status  *status)
{
    if (filings->n == 0) return NULL;
    const enum court_filing_state state = court_state_of_first_filing(filings);
    const enum filing_state       delivery = filings->all[0].row.context.state;
    const char                   *number = filings->all[0].status.case_number;
    return JSON_OBJECT_OF(
        PUT("state", state != 0 ? court_filing_state_name(state) : filing_state_name(delivery)),
        PUT("label", state != 0 ? court_filing_state_label(state) : filing_state_label(delivery)),
        PUT_IF(number[0] != 0, "case_number", number),
        PUT("stage",
            name_of_suit_stage_shown_in_api(filed_suit_stage_as_shown_in_api(status->progress))));
}

/* Returns true if the suit is pending at a court. Only then are the bank's limitation and guarantee
 * periods suspended. */
static bool is_pending_at_court(const struct suit_filings *filings, const json_t *row)
{
    return court_filing_state_bars_new_suit(court_state_of_first_filing(filings)) &&
           !spaced_list_contains_word(BYTES_LIT(SUIT_ENDS), json_member_bytes(row, "entered_end"));
}

static enum gz_err set_limitation_expiry_in_suit_row(const struct litigation_context *l,
                                                     struct last_loaded_suit         *s,
                                                     enum suit_route route, json_t *row)
{
    const enum gz_err e = last_loaded_suit_build_history(l, s);
    if (e != GZ_OK) return e == GZ_CORRUPT ? GZ_OK : e;
    const struct loan_history    *history = s->history;
    const struct suit_in_history *suit = loan_history_suit_by_reference(history, s->row.reference);
    if (suit_route_is_told_by_staff(route)) {
        json_object_set_new(row, "is_at_counter", json_true());
        json_member_set(row, "case_number", bytes_str(suit->case_number));
        json_member_set(row, "court", bytes_str(suit->court));
    }
    if (suit->is_entered) json_member_set(row, "borrower", bytes_str(history->borrower));
    return set_first_limitation_or_guarantee_expiry(row, history, date_in_beijing(clock_now()));
}

/* Sets the list row's field "sub_branch" to the name of the loan's sub-branch. The name comes from
 * a cache; the contract is decrypted only if the cached name may be truncated. */
static enum gz_err set_sub_branch_in_row(const struct litigation_context *l, const struct matter *m,
                                         json_t *row)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    struct loan_branch                       kept;
    TRY(loan_branch_of(l->bank, l->db, m->id, &kept));
    if (strlen(kept.sub_branch) < LOAN_BRANCH_MAX)
        return json_put(row, "sub_branch", json_string(kept.sub_branch));
    TRY(loan_facts_read_contract(l->bank, l->db, false, bytes_str(m->handle), &f));
    set_sub_branch_from_loan_records(row, &f);
    return GZ_OK;
}

/* Flags a suit in its list row if the loan's records have changed since the suit was drafted. The
 * row then gets the borrower's current name, because staff search by that name. */
static enum gz_err flag_suit_if_loan_changed_since_draft(const struct litigation_context *l,
                                                         struct loaded_suit *s, json_t *row)
{
    DEFER(suit_changes_fini) struct suit_changes c = {0};
    TRY(suit_changes_find_since_draft(l, s, &c));
    if (c.rows != NULL) json_object_set_new(row, "is_changed", json_true());
    if (c.borrower != NULL) json_object_set(row, "borrower", c.borrower);
    return loaded_suit_check_loan_changes(l, s, &c);
}

/* Runs the screening rules again on a draft suit that awaits approval; other suits are skipped.
 * Sets two fields of the list row: "lacks_facts" if a rule blocks the draft, and "review", which
 * holds the data for the review queue. */
static enum gz_err rescreen_draft_awaiting_approval(const struct litigation_context *l,
                                                    struct loaded_suit *s, const json_t *suit,
                                                    json_t *row)
{
    DEFER(screening_results_fini) struct screening_results f = {0};
    unsigned                                               marks = 0;
    if (s->row->state != SUIT_DRAFTED) return GZ_OK;
    TRY(suit_gate_rescreen(l, s, &f));
    TRY(stored_suit_validate_documents(s, &f));
    if (f.blocking_n > 0) json_object_set_new(row, "lacks_facts", json_true());
    TRY(find_reasons_to_review_draft_closely(s, &f, &marks));
    if (json_object_get(suit, "supplement") != NULL) marks |= REVIEW_OWN_TEXT;
    json_t *review =
        json_pack("{s:I, s:i}", "version", (json_int_t)s->row->version, "marks", marks);
    return json_put(row, "review", review);
}

static enum gz_err decrypt_suit_json(struct loaded_suit *s, json_t **out)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(s->bank->gate);
    return loaded_suit_get_json(s, out);
}

static enum gz_err encrypt_suit_overview(const struct litigation_context *l, const struct matter *m,
                                         struct last_loaded_suit *last, struct cached_list_entry *o)
{
    struct loaded_suit        *s = &last->loaded;
    DEFER(json_unref) json_t  *row = json_object();
    const struct suit_filings *filings;
    struct suit_status         at;
    json_t                    *suit;
    TRY(decrypt_suit_json(s, &suit));
    suit_copy_summary_fields(row, suit);
    json_object_set(row, "overdue_since", json_object_get(suit, "overdue_since"));
    TRY(set_suit_summary_total_to_amended_claim(s, row));
    TRY(set_sub_branch_in_row(l, m, row));
    TRY(rescreen_draft_awaiting_approval(l, s, suit, row));
    if (!suit_reference_is_entered(s->row->reference))
        TRY(flag_suit_if_loan_changed_since_draft(l, s, row));
    TRY(copy_staff_entered_suit_outcome(l, last, row));
    /* Read the suit's filings again, because they may have changed while the loan's records were
     * being read. */
    loaded_suit_clear_cached_filings(s);
    TRY(loaded_suit_get_filings_of_kinds(s, SUIT_STATUS_KINDS, &filings));
    TRY(suit_status_of(l->db, s->row->state, filings, &at));
    override_suit_status_with_staff_entries(&at, row);
    if (at.is_version_unknown) json_object_del(row, "total");
    if (at.route == SUIT_ROUTE_ONLINE &&
        json_object_set_new(row, "filed", suit_filing_status_json(filings, &at)) != 0)
        return GZ_MEMORY;
    if (!is_pending_at_court(filings, row))
        TRY(set_limitation_expiry_in_suit_row(l, last, at.route, row));
    return list_summary_encrypt(l->bank, l->db, row, NULL, o);
}

static enum gz_err make_suit_overview(const struct litigation_context *l,
                                      struct last_loaded_suit *last, struct cached_list_entry *o)
{
    struct matter m;
    last_loaded_suit_fini(last);
    TRY(matter_get_id(l->db, o->matter_id, &m));
    TRY(suit_get_by_id(l->db, o->suit_id, &last->row));
    last->loaded = loaded_suit_init(l->bank, l->db, &last->row);
    const enum gz_err e = encrypt_suit_overview(l, &m, last, o);
    if (e != GZ_OK) last_loaded_suit_fini(last);
    return e == GZ_ERASED || e == GZ_CORRUPT || e == GZ_MISSING ? GZ_OK : e;
}

/* --- rebuilding outdated list summaries of suits ---------------------------------------------- */

static size_t count_overviews(const struct unstored_list_summaries *o)
{
    return o->entries.n / sizeof(struct cached_list_entry);
}

static struct cached_list_entry *overview_at(struct unstored_list_summaries *o, size_t index)
{
    return (struct cached_list_entry *)(void *)o->entries.p + index;
}

void unstored_list_summaries_fini(struct unstored_list_summaries *o)
{
    for (size_t i = 0; i < count_overviews(o); i++) cached_list_entry_fini(overview_at(o, i));
    buf_fini(&o->entries);
}

static enum gz_err add_stale_overview(void *ctx, const struct cached_list_entry *stale)
{
    struct unstored_list_summaries *o = ctx;
    return buf_add(&o->entries, (struct bytes){(const uint8_t *)stale, sizeof *stale});
}

/* Builds one suit's overview. A suit with faulty data is logged and left unlisted, so that it does
 * not block the others. */
static enum gz_err build_overview_or_skip(const struct litigation_context *l,
                                          struct last_loaded_suit         *last,
                                          struct cached_list_entry        *o)
{
    const enum gz_err e = make_suit_overview(l, last, o);
    if (e == GZ_OK || e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    log_line(LOG_WARNING, "screening", "not listed: %s matter=%lld suit=%lld", err_name(e),
             (long long)o->matter_id, (long long)o->suit_id);
    o->encrypted_entry.n = 0;
    return GZ_OK;
}

enum gz_err list_summaries_build_for_loan(const struct litigation_context *l, int64_t loan_id,
                                          struct last_loaded_suit        *last,
                                          struct unstored_list_summaries *out)
{
    const size_t first = count_overviews(out);
    TRY(list_cache_visit_stale_suits_of_loan(l->db, loan_id, add_stale_overview, out));
    for (size_t i = first; i < count_overviews(out); i++)
        TRY(build_overview_or_skip(l, last, overview_at(out, i)));
    return GZ_OK;
}

enum gz_err list_summaries_store(struct db *db, struct unstored_list_summaries *o)
{
    for (size_t i = 0; i < count_overviews(o); i++)
        TRY(list_cache_put_unless_concurrently_updated(db, overview_at(o, i)));
    return GZ_OK;
}

/* Stores the overviews in one transaction, so that other writers wait only once. */
static enum gz_err store_overviews_and_commit(struct db *db, struct unstored_list_summaries *o)
{
    DEFER(db_rollback) struct db *open = NULL;
    if (count_overviews(o) == 0) return GZ_OK;
    TRY(db_begin_early(db));
    open = db;
    TRY(list_summaries_store(db, o));
    open = NULL;
    return db_commit(db);
}

enum gz_err list_summaries_rebuild_for_stale_suits(const struct litigation_context *l, size_t max,
                                                   struct list_summary_rebuild_result *out)
{
    DEFER(unstored_list_summaries_fini) struct unstored_list_summaries built = {0};
    DEFER(last_loaded_suit_fini) struct last_loaded_suit               last = {0};
    size_t                                                             all = 0;
    TRY(list_cache_visit_stale_suits(l->db, max, add_stale_overview, &built, &all));
    out->remaining_n = all - count_overviews(&built);
    for (size_t i = 0; i < count_overviews(&built); i++)
        TRY(build_overview_or_skip(l, &last, overview_at(&built, i)));
    return store_overviews_and_commit(l->db, &built);
}

enum gz_err list_summaries_rebuild_for_loan(const struct litigation_context *l, int64_t loan_id)
{
    DEFER(unstored_list_summaries_fini) struct unstored_list_summaries built = {0};
    DEFER(last_loaded_suit_fini) struct last_loaded_suit               last = {0};
    TRY(list_summaries_build_for_loan(l, loan_id, &last, &built));
    return store_overviews_and_commit(l->db, &built);
}
