#include "app/litigation/filing/defendant_deadlines.h"

#include <string.h>

#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/history/gather/docket_to_history_events.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "litigation/case/ruling_status_for_party.h"
#include "litigation/json_value_parsers.h"

#define HIS_KEY "his/"

/* Returns true if `number` is this defendant's identity number. Bit n of `defendant_bits` is set if
 * the defendant is number n in the suit's newest participant list. */
static bool is_defendants_id_number(const struct suit_as_filed *suit, uint64_t defendant_bits,
                                    const char *number)
{
    const struct participant_list_as_filed *last = suit_as_filed_participants_at(suit, NULL);
    for (size_t i = 0; i < last->n && i < PARTY_PLACE_MAX; i++)
        if ((defendant_bits >> (i + 1) & 1) != 0 && strcmp(last->all[i].id_number, number) == 0)
            return true;
    return false;
}

static enum gz_err assign_viewer_or_other_keys_to_defendants(struct suit_as_filed *suit,
                                                             uint64_t              defendant_bits)
{
    POOL_EACH(participant_list, suit->participant_lists) {
        POOL_EACH(p, *participant_list) {
            DEFER(wiped_buf_fini) struct buf key = {0};
            if (p->role != ON_FILE_DEFENDANT) continue;
            TRY(buf_add_all(&key,
                            is_defendants_id_number(suit, defendant_bits, p->id_number) ? HIS_KEY
                                                                                        : "other/",
                            p->id_number));
            p->key = pool_copy_string(&suit->pool, buf_bytes(&key));
        }
    }
    return pool_check_for_failed_allocation(&suit->pool);
}

/* Returns true if the deadline applies to this defendant. After a decision there is no complaint to
 * answer, so only the deadlines for appeals and for complying remain. */
static bool deadline_applies_to_defendant(const struct deadline    *row,
                                          enum defendant_case_stage stage)
{
    if (row->code == LAST_DAY_PERFORM) return stage != PARTY_DROPPED;
    if (!bytes_starts(bytes_str(row->party), BYTES_LIT(HIS_KEY))) return false;
    return stage <= PARTY_HEARD || row->code == LAST_DAY_APPEAL ||
           row->code == LAST_DAY_APPEAL_ANSWER;
}

/* LAW 民事诉讼法#130
 * A defendant who answers the complaint waives the right to challenge jurisdiction. Returns true if
 * `row` is the deadline for that challenge and the defendant has answered, as shown by the absence
 * of a deadline to answer. */
static bool is_jurisdiction_challenge_waived(const struct deadline_rows *rows,
                                             const struct deadline      *row)
{
    POOL_EACH(other, *rows)
        if (other->code == LAST_DAY_ANSWER && strcmp(other->party, row->party) == 0) return false;
    return row->code == LAST_DAY_JURISDICTION;
}

/* Returns the defendant's deadline for evidence, unless it has passed. The court may set it for all
 * parties or for one. */
static struct working_day_date defendant_evidence_deadline(const struct docket *d,
                                                           uint64_t             defendant_bits,
                                                           struct date          today)
{
    struct date until = {0};
    DOCKET_EACH(e, d)
        if (e->code == DOCKET_PROOF_DUE &&
            (e->party == 0 || docket_entry_names_party_in_mask(e, defendant_bits)))
            until = e->until;
    if (until.year == 0 || !input_date_is_in_accepted_years(until))
        return (struct working_day_date){0};
    const struct working_day_date last = first_working_day_on_or_after(until);
    return days_since_1970_or_zero(last.date) < days_since_1970_or_zero(today)
               ? (struct working_day_date){0}
               : last;
}

/* A publication is no event yet, so the general calculation has no last day for it. */
static bool is_decision_published(const struct court_case_progress *c, uint64_t defendant_bits)
{
    DOCKET_EACH(e, &c->docket)
        if (e->code == DOCKET_PUBLISHED && docket_entry_names_party_in_mask(e, defendant_bits) &&
            e == court_case_find_publication(c, e->party))
            return true;
    return false;
}

enum gz_err defendant_deadlines_calculate(struct suit_as_filed *suit, uint64_t defendant_bits,
                                          const struct defendant_case_status *status,
                                          struct date today, struct defendant_deadlines *out)
{
    DEFER(loan_history_free) struct loan_history  *history = loan_history_new();
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    TRY(assign_viewer_or_other_keys_to_defendants(suit, defendant_bits));
    TRY(history == NULL ? GZ_MEMORY
                        : docket_events_add_for_suit(suit, VIEWPOINT_OF_PARTY, history));
    TRY(deadline_rows_calculate(history, today, NULL, &rows));
    *out = (struct defendant_deadlines){0};
    POOL_EACH(row, rows)
        if (deadline_applies_to_defendant(row, status->stage) &&
            !is_jurisdiction_challenge_waived(&rows, row) &&
            out->by_deadline_code[row->code].date.year == 0)
            out->by_deadline_code[row->code] =
                (struct working_day_date){row->last, row->is_provisional};
    /* So far, the deadline for answering the complaint is the statutory one. Use the court's date
     * instead if a judge has extended it. */
    struct working_day_date *answer = &out->by_deadline_code[LAST_DAY_ANSWER];
    if (answer->date.year != 0 ? days_since_1970_or_zero(answer->date) <
                                     days_since_1970_or_zero(status->answer_by.date)
                               : status->may_answer && status->is_service_date_certain)
        *answer = status->answer_by;
    /* The general deadline calculation gives a deadline for appealing against a dismissal only to
     * the bank. So the defendant's deadline for that appeal is added here. */
    const struct party_ruling_status ruling =
        ruling_find_newest_visible_to_party(&suit->status.progress, defendant_bits);
    if (ruling.kind == RULING_DISMISSAL && ruling.appealed_on.year == 0 &&
        days_since_1970_or_zero(ruling.appeal_by) >= days_since_1970_or_zero(today))
        out->by_deadline_code[LAST_DAY_APPEAL] = first_working_day_on_or_after(ruling.appeal_by);
    if (status->appeal_by.year != 0 &&
        is_decision_published(&suit->status.progress, defendant_bits))
        out->by_deadline_code[LAST_DAY_APPEAL] = first_working_day_on_or_after(status->appeal_by);
    if (status->stage <= PARTY_HEARD)
        out->by_deadline_code[LAST_DAY_PROOF] =
            defendant_evidence_deadline(&suit->status.progress.docket, defendant_bits, today);
    return GZ_OK;
}

enum gz_err defendant_deadlines_from_court_status(const struct court_status *status,
                                                  json_t *participant_list, int defendant_position,
                                                  const struct defendant_case_status *party_status,
                                                  struct date                         today,
                                                  struct defendant_deadlines         *out)
{
    DEFER(suit_as_filed_fini) struct suit_as_filed held = {.reference = "suit",
                                                           .received_on = status->received_on};
    TRY(court_status_decode(status->stored, participant_list, &held.status));
    TRY(suit_as_filed_add_participants(&held, "", json_incref(participant_list)));
    return defendant_deadlines_calculate(&held, UINT64_C(1) << defendant_position, party_status,
                                         today, out);
}

json_t *defendant_deadlines_to_json(const struct defendant_deadlines *deadlines)
{
    json_t *list = json_array();
    int32_t listed[LAST_DAY_CODES];
    for (size_t code = 0, n = 0; code < LAST_DAY_CODES; code++) {
        const struct working_day_date last = deadlines->by_deadline_code[code];
        size_t                        place = 0;
        if (last.date.year == 0) continue;
        for (size_t i = 0; i < n; i++) place += listed[i] <= days_since_1970_or_zero(last.date);
        listed[n++] = days_since_1970_or_zero(last.date);
        json_array_insert_new(list, place,
                              JSON_OBJECT_OF(PUT("code", deadline_wording(code)->api_name),
                                             PUT("last", last.date),
                                             PUT("is_provisional", last.is_provisional)));
    }
    return list;
}
