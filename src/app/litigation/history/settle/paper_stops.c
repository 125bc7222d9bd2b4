#include "app/litigation/history/settle/paper_stops.h"

#include <stdio.h>

#include "app/litigation/history/course/confirmed_balance.h"
#include "app/litigation/history/course/operative_part_from_court.h"
#include "app/litigation/history/course/paper_doubts.h"
#include "app/litigation/history/course/received_decision.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/debt/claim_beside_paper.h"
#include "app/litigation/history/debt/filed_claim.h"
#include "app/litigation/history/state/upgrade_mark.h"
#include "app/paper_outcome_json.h"
#include "base/wiped_buf.h"
#include "litigation/suit_field_schema.h"

static struct correcting_ruling *find_reported_ruling(struct correcting_rulings list,
                                                      struct date               on)
{
    POOL_EACH(one, list)
        if (one->record[0] == 0 && days_since_1970_or_zero(one->on) == days_since_1970_or_zero(on))
            return one;
    return NULL;
}

void later_papers_add_entered(struct loan_history *h, struct suit_in_history *suit)
{
    POOL_EACH(e, suit->entries) {
        if (!judgment_entry_is_in_force(e, ENTRY_IS_CORRECTION)) continue;
        /* An earlier ruling has gone with its judgment, which was struck or remanded. */
        if (days_since_1970_or_zero(e->on) <
            days_since_1970_or_zero(later_papers_first_day(h, suit->reference)))
            continue;
        const struct correcting_ruling own = {e->on, time_to_ms(e->entered.at), .key = e->record,
                                              .pdf_hash = "", .record = e->record};
        struct correcting_ruling *reported = find_reported_ruling(suit->course.corrections, e->on);
        if (reported != NULL) reported->record = e->record;
        else POOL_APPEND(&h->pool, suit->course.corrections, &own);
    }
}

static bool is_named_or_answered(const struct suit_in_history *suit,
                                 const struct judgment_entry *part, const char *key)
{
    const struct debt_stop stop = {STOP_CORRECTION, .source = key};
    return debt_stop_is_answered(suit, &stop) ||
           (part != NULL && spaced_list_contains_word(bytes_str(part->answered_stops),
                                                      bytes_str(debt_stop_key_of(&stop).text)));
}

/* A balance that stands in for the orders, and the orders of a later appeal decision, allow for the
 * rulings that were known when they were entered. */
static bool is_overtaken(const struct suit_in_history *suit, const struct judgment_entry *part,
                         const struct correcting_ruling *ruling)
{
    if (part != NULL && days_since_1970_or_zero(part->on) <= days_since_1970_or_zero(ruling->on))
        return false;
    if (part == NULL && suit->judged.balance != NULL) part = suit->judged.balance->entry;
    return part != NULL && ruling->recorded_ms < time_to_ms(part->entered.at);
}

/* Whether the court's data were accepted, or can be and so stop the sum themselves. Accepted data
 * may no longer be offered, for example after an appeal whose result is not stated. */
static bool are_court_data_heeded(const struct suit_in_history *suit)
{
    POOL_EACH(e, suit->entries)
        if (judgment_entry_is_in_force(e, ENTRY_IS_OPERATIVE_PART) &&
            suit->built->court_part != NULL &&
            strcmp(e->court_file_digest, suit->built->court_part->digest) == 0)
            return true;
    return court_operative_part_if_ready(suit) != NULL;
}

static bool is_ruling_covered(const struct suit_in_history *suit, const struct judgment_entry *part,
                              const struct correcting_ruling *ruling)
{
    if (ruling->is_in_court_part && are_court_data_heeded(suit)) return true;
    if (is_overtaken(suit, part, ruling)) return true;
    return is_named_or_answered(suit, part, ruling->key) ||
           (ruling->record[0] != 0 && is_named_or_answered(suit, part, ruling->record));
}

/* A ruling's key grows when its PDF arrives, so a beginning of it names the ruling too. */
static bool names_standing_ruling(const struct suit_in_history *suit, struct bytes name)
{
    POOL_EACH(one, suit->course.corrections) {
        const struct debt_stop reported = {STOP_CORRECTION, .source = one->key},
                               entered = {STOP_CORRECTION, .source = one->record};
        if (bytes_starts(bytes_str(debt_stop_key_of(&reported).text), name) ||
            bytes_equal_c_string(name, debt_stop_key_of(&entered).text))
            return true;
    }
    return false;
}

static bool rests_on_struck_ruling(const struct suit_in_history *suit,
                                   const struct judgment_entry  *part)
{
    for (const char *name = part->answered_stops; *name != 0; name += strspn(name, " ")) {
        const size_t n = strcspn(name, " ");
        if (!names_standing_ruling(suit, (struct bytes){(const uint8_t *)name, n})) return true;
        name += n;
    }
    return false;
}

/* Whether the court has sent, replaced or struck its data since `part` was entered. */
static bool has_unseen_court_data(const struct suit_in_history *suit,
                                  const struct judgment_entry  *part)
{
    const struct court_operative_part *sent = suit->built->court_part;
    if (part == NULL) return court_operative_part_if_ready(suit) != NULL;
    if (sent != NULL && sent->state == COURT_PART_NOT_DOWNLOADED)
        return part->court_file_digest[0] != 0 &&
               strcmp(part->court_file_digest, sent->digest) != 0;
    return suit->part_due_on.year != 0;
}

void later_papers_stop_sum(struct loan_history *h, struct suit_in_history *suit)
{
    const struct judgment_entry       *part = judgment_current_operative_part(h, suit->reference);
    const struct court_operative_part *sent = suit->built->court_part;
    POOL_EACH(one, suit->course.corrections) {
        const struct debt_stop stop = {STOP_CORRECTION, one->on, one->key,
                                       .detail = "请对照裁定核对判项。"};
        if (!is_ruling_covered(suit, part, one)) debt_stop_add(h, suit, stop);
    }
    if (part != NULL && rests_on_struck_ruling(suit, part))
        debt_stop_add(h, suit,
                      (struct debt_stop){STOP_CORRECTION, part->on, part->record,
                                         .detail = "判项所依据的补正裁定已撤销。请重新核对判项。"});
    if (!has_unseen_court_data(suit, part)) return;
    struct debt_stop stop = {STOP_NEWER_DATA, .detail = "请核对并重新登记判项。"};
    if (sent != NULL) {
        stop.since = sent->confirmed_on;
        stop.source = sent->digest;
    } else if (part != NULL) {
        stop.source = part->record;
    }
    debt_stop_add(h, suit, stop);
}

/* An unpaid entry stays in doubt until staff make a new one, even if the judge corrects first. */
void court_operative_part_heed_warning(struct loan_history *h, struct suit_in_history *suit)
{
    const struct court_operative_part *sent = suit->built->court_part;
    if (sent == NULL || sent->differing_digest[0] == 0 || suit->paid_on.year != 0) return;
    const struct judgment_entry *entry = judgment_current_operative_part(h, suit->reference);
    if (entry == NULL) return;
    if (!court_operative_part_has_unseen_warning(suit, entry) &&
        strcmp(entry->court_file_digest, sent->differing_digest) != 0)
        return;
    const struct discrepancy_to_verify doubt = {
        CHECK_PART_DIFFERS, suit->reference, entry->record,
        .since = sent->differs_since.year != 0 ? sent->differs_since : sent->confirmed_on};
    const struct debt_stop stop = {STOP_PAPER_DIFFERS, doubt.since, .source = entry->record};
    if (debt_stop_is_answered(suit, &stop)) return;
    debt_stop_add(h, suit, stop);
    discrepancy_add_to_history(h, doubt, BYTES_LIT(PART_DIFFERS_WORDS));
}

/* A reviewer's word covers only the entry that he saw, so whatever takes its place returns to him.
 * The court's own values need no reviewer. */
static bool replaces_confirmed_part(const struct loan_history    *h,
                                    const struct suit_in_history *suit,
                                    const struct judgment_entry  *entry)
{
    if (court_operative_part_if_ready(suit) != NULL && suit->built->court_part->differences[0] == 0)
        return false;
    POOL_EACH(e, suit->entries)
        if (e->kind == ENTRY_IS_OPERATIVE_PART && !e->is_in_force &&
            e->instance == entry->instance &&
            identifier_list_contains(h->built->verified_records, bytes_str(e->record)))
            return true;
    return false;
}

/* If staff typed in a judgment's operative part before the court's version arrived, they need not
 * look at it again if the two agree. */
enum gz_err compare_staff_and_court_operative_parts(struct loan_history    *h,
                                                    struct suit_in_history *suit)
{
    DEFER(wiped_buf_fini) struct buf   differences = {0};
    const struct suit_decision_summary j = suit_summarise_decision(h, suit->reference);
    const struct judgment_entry       *entry = judgment_current_operative_part(h, suit->reference);
    struct court_operative_part       *court_part = suit->built->court_part;
    if (court_part != NULL && court_part->is_of_first_judgment &&
        ((j.is_decided_on_appeal && j.appeal_result != RESULT_UPHELD) ||
         j.document_kind == DECIDED_BY_SETTLEMENT))
        court_part->state = COURT_PART_SUPERSEDED;
    if (entry == NULL) suit->part_due_on = j.latest_on;
    if (entry == NULL || court_operative_part_is_in_state(suit, COURT_PART_NOT_DOWNLOADED) ||
        suit_lacks_appeal_result(h, suit->reference))
        return GZ_OK;
    if (court_part != NULL && court_part->state == COURT_PART_READY) {
        TRY(operative_part_describe_differences(h, suit, &differences));
        court_part->differences = pool_copy_string(&h->pool, buf_bytes(&differences));
    }
    const struct date            since = court_part != NULL ? court_part->confirmed_on : entry->on;
    /* An older release may have accepted the court's file without its further orders. */
    const struct operative_part *sent = court_operative_part_if_ready(suit);
    const bool                   is_seen =
        (strcmp(entry->court_file_digest, court_operative_part_digest(suit)) == 0 ||
         strcmp(entry->court_file_digest, court_operative_part_file_digest(suit)) == 0) &&
        (sent == NULL || sent->further_orders[0] == 0 || entry->part->further_orders[0] != 0);
    if (!is_seen && (entry->court_file_digest[0] != 0 || differences.n > 0))
        suit->part_due_on = since;
    if (is_seen) TRY(paper_doubts_describe_for_reviewer(suit, entry, &differences));
    if (is_seen && replaces_confirmed_part(h, suit, entry))
        TRY(buf_add_str(&differences, "判项在复核确认之后有更正。"));
    if (is_seen && differences.n > 0)
        discrepancy_add_to_history(h,
                                   (struct discrepancy_to_verify){CHECK_OPERATIVE_PART,
                                                                  suit->reference, entry->record,
                                                                  .since = since},
                                   buf_bytes(&differences));
    return GZ_OK;
}

#define CORRECTION_ADVICE "请对照文书更正判项；登记无误的，由复核人确认。"
/* Begins the source of a stop for an appeal's paper that does not uphold the judgment. */
#define SOURCE_APPEAL "appeal/"

static enum gz_err stop_for_remarks(struct loan_history *h, struct suit_in_history *suit,
                                    struct paper_outcome outcome, struct debt_stop stop)
{
    DEFER(wiped_buf_fini) struct buf detail = {0};
    const enum paper_remark_kind     kind =
        stop.cause == STOP_SUPPLIED_VALUE ? REMARK_SUPPLIED : REMARK_UNEXPLAINED;
    POOL_EACH(remark, outcome.remarks)
        if (remark->kind == kind) TRY(paper_outcome_add_remark(remark, &detail));
    if (detail.n == 0) return GZ_OK;
    TRY(buf_add_str(&detail, CORRECTION_ADVICE));
    stop.detail = pool_copy_string(&h->pool, buf_bytes(&detail));
    debt_stop_add(h, suit, stop);
    return GZ_OK;
}

struct paper_inspection {
    const struct loan_sources   *sources;
    struct loan_history         *history;
    struct suit_in_history      *suit;
    const struct judgment_entry *entry;
    bool                         is_old_entry; /* It is from a release that read no paper. */
    bool                         is_done;
};

/* Returns the entry as it was typed: with the form's numbers for its defendants, and without what
 * the contract has added to the paper's periods. */
static struct operative_part part_as_typed(const struct operative_part     *entered,
                                           const struct claim_beside_paper *c)
{
    struct operative_part typed = *entered;
    typed.liable = (struct liable_parties){0};
    typed.priorities = claim_beside_paper_priorities(c, entered);
    if (typed.days_to_pay < 0) typed.days_to_pay = c->asked->days_to_pay;
    POOL_EACH(d, c->definition.defendants)
        POOL_EACH(one, entered->liable) {
            struct liable_party numbered = *one;
            numbered.party_number = d->party_position;
            if (strcmp(one->key, d->key) == 0) POOL_APPEND(c->pool, typed.liable, &numbered);
        }
    if (operative_part_follows_periods(c->standing.reading.part.periods, entered->periods))
        typed.periods = c->standing.reading.part.periods;
    return typed;
}

static enum gz_err hold_paper_against_entry(struct paper_inspection     *x,
                                            const struct decision_paper *paper,
                                            struct debt_stop             stop)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct filed_claim                  claim;
    struct claim_beside_paper           beside;
    const enum gz_err                   e =
        filed_claim_of_sources(x->sources, x->history, x->suit->reference, &pool, &claim);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    claim_beside_paper_init(&beside, &claim, x->entry->part->document_kind, &pool);
    const struct decision_shelf shelf = {x->sources->papers, x->history, x->suit->reference};
    TRY(received_decision_gather(&shelf, SCANS_STAY_UNREAD, &pool, &beside.further));
    TRY(claim_beside_paper_read(&beside, paper));
    x->is_done = paper_form_is_readable(&beside.form);
    if (!x->is_done) return GZ_OK;
    const struct operative_part typed = part_as_typed(x->entry->part, &beside);
    const struct paper_outcome  found = paper_form_inspect(&beside.form, &typed, &pool);
    TRY(pool_check_for_failed_allocation(&pool));
    return stop_for_remarks(x->history, x->suit, found, stop);
}

static void stop_for_busy_reader(const struct paper_inspection *x, struct debt_stop stop)
{
    stop.detail = "文书暂时无法读取，未能核对。请稍后刷新页面。";
    debt_stop_add(x->history, x->suit, stop);
    x->history->look_again = date_of_days(date_to_days(x->history->day) + 1);
}

/* Recognising the scans of all older entries would hold up the lists for hours after an upgrade. */
static enum gz_err inspect_unseen_paper(struct paper_inspection        *x,
                                        const struct decision_shelf    *shelf,
                                        const struct received_decision *stored)
{
    DEFER(decision_paper_fini) struct decision_paper paper = {0};
    struct debt_stop_key                             source;
    (void)snprintf(source.text, sizeof source.text, "%s/%s", x->entry->record, stored->key);
    struct debt_stop stop = {STOP_PAPER_CONTRADICTS, x->entry->on, .source = source.text};
    enum gz_err      e = received_decision_read(
        shelf, stored, x->is_old_entry ? SCANS_STAY_UNREAD : SCANS_ARE_RECOGNISED, &paper);
    if (e == GZ_MISSING || (e == GZ_OK && paper.text.n == 0)) return GZ_OK;
    if (e == GZ_OK) e = hold_paper_against_entry(x, &paper, stop);
    if (e != GZ_BUSY) return e;
    stop_for_busy_reader(x, stop);
    x->is_done = true;
    return GZ_OK;
}

static bool has_seen_paper(const struct paper_inspection *x, const struct received_decision *stored)
{
    if (x->is_old_entry) return false;
    return strcmp(stored->key, x->entry->record) == 0 ||
           spaced_list_contains_word(bytes_str(x->entry->papers_seen), bytes_str(stored->key));
}

/* The court answers for data that it has compared, and itself warns if they prove wrong. */
static enum gz_err repeats_compared_court_part(const struct paper_inspection *x, bool *out)
{
    DEFER(wiped_buf_fini) struct buf differences = {0};
    const struct operative_part     *sent = court_operative_part_if_ready(x->suit);
    *out = sent != NULL && (sent->is_compared || paper_doubts_is_shown(sent));
    if (*out) TRY(operative_part_describe_differences(x->history, x->suit, &differences));
    *out = *out && differences.n == 0;
    return GZ_OK;
}

static enum gz_err stop_for_unseen_paper(struct paper_inspection *x)
{
    DEFER(pool_fini) struct memory_pool scratch = {0};
    const struct decision_shelf        shelf = {x->sources->papers, x->history, x->suit->reference};
    const enum deciding_court_instance instance = x->entry->instance == DECIDED_IN_SECOND_INSTANCE
                                                      ? DECIDED_IN_SECOND_INSTANCE
                                                      : DECIDED_IN_FIRST_INSTANCE;
    const struct received_decisions    papers = received_decision_list(&shelf, instance, &scratch);
    TRY(pool_check_for_failed_allocation(&scratch));
    /* After a correcting ruling, the judgment's own figures prove nothing. */
    if (papers.n == 0 || x->suit->course.corrections.n > 0) return GZ_OK;
    if (x->is_old_entry && upgrade_mark_is_paid(&x->suit->upgrade)) return GZ_OK;
    TRY(repeats_compared_court_part(x, &x->is_done));
    POOL_EACH(stored, papers) {
        if (x->is_done) break;
        if (has_seen_paper(x, stored)) x->is_done = paper_doubts_is_shown(x->entry->part);
        else TRY(inspect_unseen_paper(x, &shelf, stored));
    }
    return GZ_OK;
}

static enum gz_err inspect_upholding_paper(const struct paper_inspection  *x,
                                           const struct decision_shelf    *shelf,
                                           const struct received_decision *stored)
{
    DEFER(decision_paper_fini) struct decision_paper paper = {0};
    enum docket_entry_outcome                        says = RESULT_ABSENT;
    const bool        is_own_scan = stored->filing_id == 0 && !x->is_old_entry;
    const enum gz_err e = received_decision_read(
        shelf, stored, is_own_scan ? SCANS_ARE_RECOGNISED : SCANS_STAY_UNREAD, &paper);
    struct debt_stop_key source;
    (void)snprintf(source.text, sizeof source.text, SOURCE_APPEAL "%s", stored->key);
    struct debt_stop stop = {STOP_PAPER_CONTRADICTS,
                             suit_summarise_decision(x->history, shelf->suit).latest_on,
                             source.text, "二审文书不是维持原判。请对照文书核对二审结果。"};
    if (e == GZ_BUSY) {
        stop_for_busy_reader(x, stop);
        x->suit->judged.is_upholding_contradicted |= !debt_stop_is_harmless(x->suit, &stop);
        return GZ_OK;
    }
    if (e == GZ_MISSING) return GZ_OK;
    TRY(e);
    TRY(decision_paper_appeal_result(&paper, &says));
    if (!appeal_paper_contradicts(says, RESULT_UPHELD)) return GZ_OK;
    debt_stop_add(x->history, x->suit, stop);
    x->suit->judged.is_upholding_contradicted |= !debt_stop_is_harmless(x->suit, &stop);
    return GZ_OK;
}

/* Nobody confirms an upheld judgment again. So the appeal's paper is read here, whichever entry
 * brings it, unless the result was entered beside orders that were read. */
static enum gz_err stop_unless_paper_upholds(const struct paper_inspection *x)
{
    DEFER(pool_fini) struct memory_pool scratch = {0};
    const struct docket_summary        *course = &x->suit->course;
    const struct decision_shelf shelf = {x->sources->papers, x->history, x->suit->reference};
    const bool                  is_unread =
        course->appeal_paper_says == RESULT_ABSENT || course->appeal_paper_says == RESULT_JUDGMENT;
    const bool is_stated = course->appeal_result == RESULT_UPHELD;
    const bool is_by_button = x->entry->ground == GROUND_UPHELD;
    if (is_stated ? !is_unread : !is_by_button) return GZ_OK;
    const struct received_decisions papers =
        received_decision_list(&shelf, DECIDED_IN_SECOND_INSTANCE, &scratch);
    POOL_EACH(stored, papers) TRY(inspect_upholding_paper(x, &shelf, stored));
    return pool_check_for_failed_allocation(&scratch);
}

enum gz_err paper_doubts_stop_sum(const struct loan_sources *s, struct loan_history *h,
                                  struct suit_in_history *suit)
{
    const struct judgment_entry *entry = judgment_current_operative_part(h, suit->reference);
    const struct paper_outcome   outcome = entry->part->outcome;
    struct debt_stop stop = {STOP_PAPER_CONTRADICTS, entry->on, .source = entry->record};
    TRY(stop_for_remarks(h, suit, outcome, stop));
    stop.cause = STOP_SUPPLIED_VALUE;
    TRY(stop_for_remarks(h, suit, outcome, stop));
    struct paper_inspection x = {s, h, suit, entry, .is_old_entry = outcome.mark == MARK_UNSTATED};
    TRY(stop_unless_paper_upholds(&x));
    return stop_for_unseen_paper(&x);
}
