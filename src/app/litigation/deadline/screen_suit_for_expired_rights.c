#include "app/litigation/deadline/screen_suit_for_expired_rights.h"

#include <string.h>

#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/suit/loan_obligations.h"
#include "app/litigation/suit/suit_manual_edits.h"
#include "app/litigation/suit/rebuild_suit_from_filing.h"
#include "base/chinese_date.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static const struct right_expiry_screening_rule {
    enum deadline_code          code;
    enum deadline_state         state;
    enum screening_finding_code result_code;
} rules[] = {
    {LAST_DAY_LIMITATION, DEADLINE_EXPIRED, SCREENING_SCREEN_LIMITATION_OVER},
    {LAST_DAY_LIMITATION, DEADLINE_DOUBTFUL, SCREENING_SCREEN_LIMITATION},
    {LAST_DAY_GUARANTOR_LIMITATION, DEADLINE_EXPIRED, SCREENING_SCREEN_LIMITATION_OVER},
    {LAST_DAY_GUARANTOR_LIMITATION, DEADLINE_DOUBTFUL, SCREENING_SCREEN_LIMITATION},
    {LAST_DAY_GUARANTEE, DEADLINE_EXPIRED, SCREENING_SCREEN_GUARANTEE_OVER},
    {LAST_DAY_GUARANTEE, DEADLINE_DOUBTFUL, SCREENING_SCREEN_GUARANTEE_DOUBTFUL},
    {LAST_DAY_GUARANTEE, DEADLINE_RUNNING,
     /* This warning is given only when the end of the guarantee period is near. */
     SCREENING_SCREEN_GUARANTEE_SOON},
};

bool rule_is_superseded_by_deadline_check(enum screening_finding_code rule)
{
    return rule == SCREENING_PAPER_GUARANTEE_OVER || rule == SCREENING_PAPER_GUARANTEE_SOON ||
           rule == SCREENING_PAPER_LIMITATION;
}

/* --- calculating the deadlines ---------------------------------------------------------------- */

/* Adds the guarantee's terms from the drafted suit to the events from which deadlines are
 * calculated, because staff may have typed in terms that the loan's records lack. A demand for
 * payment that staff report has no receipt, so it counts as unproved. */
static void add_guarantee_event_from_draft(json_t *drafted, const char *party_key, struct date day,
                                           struct loan_event_list *events)
{
    const struct guarantee_terms terms = loan_obligations_decode_terms(drafted);
    struct loan_event            e = {EVENT_GUARANTEE, day, .party = bytes_str(party_key)};
    struct loan_event            demand = {EVENT_DEMAND, terms.demanded_on, .party = e.party};
    POOL_EACH(known, *events)
        if (known->kind == EVENT_GUARANTEE && bytes_equal_c_string(known->party, party_key))
            e = *known;
    if (terms.mode == GUARANTEE_MODE_JOINT || terms.mode == GUARANTEE_MODE_GENERAL)
        e.choice = terms.mode;
    if (terms.has_months) e.number = terms.months;
    e.has_number |= terms.has_months;
    e.has_max_amount |= terms.has_max;
    loan_event_list_add(events, e);
    if (demand.on.year != 0) loan_event_list_add(events, demand);
}

/* Calculates when the bank's rights expire, ignoring any waivers. Also fills `guarantors` with the
 * names of the sued guarantors, by party identifier. */
static enum gz_err calculate_expiry_deadlines(const struct loan_history *history,
                                              const json_t *suit, struct date day,
                                              json_t *guarantors, struct deadline_rows *rows)
{
    DEFER(loan_history_free) struct loan_history *asked = loan_history_new();
    if (asked == NULL) return GZ_MEMORY;
    POOL_EACH(e, history->events)
        if (e->kind != EVENT_WAIVED) loan_event_list_add(&asked->events, *e);
    const json_t *defendants = json_object_get(suit, "defendants");
    JSON_EACH(d, defendants) {
        const struct note_asset_or_party_key own =
            note_asset_or_party_key_from_name(bytes_str(defendant_id_number_or_name(d)));
        const char *key =
            loan_history_find_party_key(history, bytes_str(defendant_id_number_or_name(d)));
        if (key == NULL) key = own.text;
        if (key[0] == 0 || !json_member_is(d, "role", "guarantor")) continue;
        json_object_set_new(guarantors, key, defendant_unique_display_name(defendants, d));
        add_guarantee_event_from_draft(json_object_get(d, "guarantee"), key, day, &asked->events);
    }
    TRY(loan_history_check_out_of_memory(asked));
    return deadline_rows_calculate(asked, day, NULL, rows);
}

/* --- turning deadlines into screening results ------------------------------------------------- */

static bool is_loan_note_claimed(const json_t *suit, const char *note)
{
    JSON_EACH(claimed, json_object_get(suit, "notes"))
        if (note[0] != 0 &&
            strcmp(note_asset_or_party_key_from_name(json_member_bytes(claimed, "no")).text,
                   note) == 0)
            return true;
    return false;
}

/* The expiry deadline of one of the bank's rights against one party. If several loan notes are
 * affected, this holds the first note's deadline and the number of other notes. */
struct expiry_deadlines_for_one_party {
    const struct deadline *first_deadline;
    size_t                 other_notes_n;
};

static enum gz_err add_expired_right_screening_result(
    const struct right_expiry_screening_rule *rule, struct expiry_deadlines_for_one_party rows,
    json_t *guarantor, struct screening_results *f)
{
    DEFER(wiped_buf_fini) struct buf day = {0}, notes = {0}, other = {0}, facts = {0};
    const struct date                latest = rows.first_deadline->latest;
    const struct date end = rule->state == DEADLINE_EXPIRED ? latest : rows.first_deadline->last;
    char              end_text[DATE_TEXT_SIZE];
    TRY(buf_add_str(&day, date_in_chinese(end).text));
    TRY(buf_add_all(&notes, "借据", rows.first_deadline->note));
    if (rows.other_notes_n > 0) TRY(buf_addf(&notes, "，另有%zu笔借据", rows.other_notes_n));
    if (latest.year == 0) TRY(buf_add_str(&other, "尚未届满"));
    else TRY(buf_add_all(&other, "至", date_in_chinese(latest).text));
    const struct bytes fill[] = {
        bytes_str(guarantor != NULL ? json_string_value(guarantor) : "借款人"), buf_bytes(&day),
        buf_bytes(&notes), buf_bytes(&other)};
    TRY(screening_results_add(f, rule->result_code, fill));
    TRY(buf_addf(&facts, "%s\t%s\t%zu\t%s\t", rows.first_deadline->party, rows.first_deadline->note,
                 rows.other_notes_n, date_encode(end, end_text)));
    struct screening_result *one = screening_results_last_added(f);
    one->facts = pool_copy_string(&f->pool, buf_bytes(&facts));
    if (guarantor != NULL) one->guarantor = one->party = pool_copy_string(&f->pool, fill[0]);
    return pool_check_for_failed_allocation(&f->pool);
}

static enum gz_err report_expired_rights_by_rule(const struct right_expiry_screening_rule *rule,
                                                 const struct deadline_rows               *rows,
                                                 const json_t *suit, const json_t *guarantors,
                                                 struct screening_results *f)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct {
        struct expiry_deadlines_for_one_party *all;
        size_t                                 n;
    } parties = {0};
    POOL_EACH(row, *rows) {
        if (row->code != rule->code || row->state != rule->state || row->level == DEADLINE_QUIET ||
            !is_loan_note_claimed(suit, row->note))
            continue;
        size_t i = 0;
        while (i < parties.n && strcmp(parties.all[i].first_deadline->party, row->party) != 0) i++;
        if (i < parties.n) parties.all[i].other_notes_n++;
        else
            POOL_APPEND(&pool, parties,
                        &(struct expiry_deadlines_for_one_party){.first_deadline = row});
    }
    POOL_EACH(party_deadlines, parties) {
        json_t *guarantor = json_object_get(guarantors, party_deadlines->first_deadline->party);
        if (guarantor != NULL || party_deadlines->first_deadline->party[0] == 0)
            TRY(add_expired_right_screening_result(rule, *party_deadlines, guarantor, f));
    }
    return pool_check_for_failed_allocation(&pool);
}

enum gz_err screen_expired_rights(const struct loan_history *history, const json_t *suit,
                                  struct date day, struct screening_results *f)
{
    DEFER(json_unref) json_t                      *guarantors = json_object();
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    const enum gz_err e = calculate_expiry_deadlines(history, suit, day, guarantors, &rows);
    if (e == GZ_MALFORMED) /* A failed calculation must not keep the bank from suing. */
        return screening_results_add_with_reason(
            f, SCREENING_SCREEN_LIMITATION, bytes_str("无法计算诉讼时效和保证期间"), "请人工核对");
    TRY(e);
    for (size_t i = 0; i < COUNT_OF(rules); i++)
        TRY(report_expired_rights_by_rule(&rules[i], &rows, suit, guarantors, f));
    return GZ_OK;
}

/* --- rechecking a stored draft ---------------------------------------------------------------- */

bool screening_code_is_of_time_limit(enum screening_finding_code id)
{
    for (size_t i = 0; i < COUNT_OF(rules); i++)
        if (rules[i].result_code == id) return true;
    return false;
}

/* Sets *out to the suit's JSON (borrowed) if the suit has a draft that is not sent yet. *out stays
 * NULL if the suit was sent, dropped, rebuilt from a filing at the court, or not drafted yet; its
 * limitation periods then need no recheck. */
static enum gz_err load_suit_json_if_unsent(struct loaded_suit *s, json_t **out)
{
    const struct suit_filings *filings;
    json_t                    *suit;
    TRY(loaded_suit_get_filings_of_kinds(s, 0, &filings));
    POOL_EACH(f, *filings)
        if (hash_eq(f->row.approved, s->row->content_hash) && !filing_is_unsent(&f->row))
            return GZ_OK;
    if (s->row->state == SUIT_DROPPED || s->row->state == SUIT_DRAFTING) return GZ_OK;
    TRY(loaded_suit_get_json(s, &suit));
    if (!suit_is_rebuilt_from_filing(suit)) *out = suit;
    return GZ_OK;
}

/* If an officer overrode a screening result of the draft, applies that override to today's result
 * too, provided that the text is unchanged. */
static void keep_override_if_finding_unchanged(const struct screening_results *stored,
                                               struct screening_result        *todays,
                                               struct screening_results       *f)
{
    POOL_EACH(then, *stored) {
        if (then->override_reason == NULL || then->id != todays->id ||
            strcmp(then->reason, todays->reason) != 0)
            continue;
        screening_result_make_warning(f, todays);
        todays->override_reason = pool_copy_string(&f->pool, bytes_str(then->override_reason));
    }
}

enum gz_err rescreen_draft_for_expired_rights(const struct litigation_context *l,
                                              struct loaded_suit *s, struct date today,
                                              struct screening_results *out)
{
    DEFER(screening_results_fini) struct screening_results kept = {0};
    DEFER(loan_history_free) struct loan_history          *history = NULL;
    json_t                                                *suit = NULL;
    TRY(loaded_suit_read_pre_filing_checks(s, &kept));
    TRY(load_suit_json_if_unsent(s, &suit));
    POOL_EACH(one, kept)
        if (suit == NULL || !screening_code_is_of_time_limit(one->id))
            TRY(screening_results_add_stored(out, one->stored_json));
    if (suit == NULL) return GZ_OK;
    const size_t first = out->n;
    TRY(loan_history_build_for_suit(l, s, NULL, today, &history));
    TRY(screen_expired_rights(history, suit, today, out));
    for (size_t i = first; i < out->n; i++)
        keep_override_if_finding_unchanged(&kept, &out->all[i], out);
    return pool_check_for_failed_allocation(&out->pool);
}
