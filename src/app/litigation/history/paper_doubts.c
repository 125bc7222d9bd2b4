#include "app/litigation/history/paper_doubts.h"

#include <stdio.h>

#include "app/litigation/history/claim_beside_paper.h"
#include "app/litigation/history/operative_part_diff.h"
#include "app/litigation/history/operative_part_from_court.h"
#include "app/litigation/history/received_decision.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "app/paper_outcome_json.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "litigation/suit_field_schema.h"

#define CORRECTION_ADVICE "请对照文书更正判项；登记无误的，由复核人确认。"
/* Begins the source of a stop for an appeal's paper that does not uphold the judgment. */
#define SOURCE_APPEAL "appeal/"

bool paper_doubts_is_shown(const struct operative_part *p)
{
    if (p->outcome.mark == MARK_UNSTATED) return p->is_compared && p->is_text_compared;
    return p->outcome.mark != MARK_UNCOMPARED;
}

/* Returns the part whose mark applies to the entry: the court's, if the entry only repeats it. */
static const struct operative_part *find_marked_part(const struct suit_in_history *suit,
                                                     const struct judgment_entry  *entry)
{
    if (entry == NULL) return &suit->court_part->part;
    const struct operative_part *sent = court_operative_part_if_ready(suit);
    const bool repeats_court = sent != NULL && suit->court_part->differences[0] == 0;
    return repeats_court && paper_doubts_is_shown(sent) ? sent : entry->part;
}

/* Whether every paper beside which the entry was made has been taken back or struck. */
static bool has_lost_its_papers(const struct decision_shelf *shelf,
                                const struct judgment_entry *entry)
{
    DEFER(pool_fini) struct memory_pool scratch = {0};
    if (entry->has_scan || entry->papers_seen[0] == 0) return false;
    for (enum deciding_court_instance instance = DECIDED_IN_FIRST_INSTANCE;
         instance <= DECIDED_IN_SECOND_INSTANCE; instance++) {
        const struct received_decisions papers = received_decision_list(shelf, instance, &scratch);
        POOL_EACH(paper, papers)
            if (spaced_list_contains_word(bytes_str(entry->papers_seen), bytes_str(paper->key)))
                return false;
    }
    return true;
}

/* A check holds only for the papers that the person saw, and until one of them is found to differ.
 * The court's waiting part is newer than the entry for which the sum may be stopped. */
static bool is_check_outdated(const struct decision_shelf *shelf,
                              const struct judgment_entry *entry)
{
    const struct suit_in_history *suit =
        loan_history_suit_by_reference(shelf->history, shelf->suit);
    if (court_operative_part_has_unseen_warning(suit, entry)) return true;
    if (debt_stop_has_cause(suit, STOP_CORRECTION)) return true;
    if (entry == NULL) return false;
    if (debt_stop_has_cause(suit, STOP_PAPER_CONTRADICTS)) return true;
    if (debt_stop_has_cause(suit, STOP_NEWER_DATA)) return true;
    return find_marked_part(suit, entry) == entry->part && has_lost_its_papers(shelf, entry);
}

/* The oldest platforms set is_compared if they found each figure somewhere in the paper. */
const char *paper_doubts_label(const struct decision_shelf *shelf,
                               const struct judgment_entry *entry)
{
    struct operative_part marked =
        *find_marked_part(loan_history_suit_by_reference(shelf->history, shelf->suit), entry);
    marked.is_compared &= paper_doubts_is_shown(&marked);
    return is_check_outdated(shelf, entry) ? "未经比对" : paper_outcome_label(&marked);
}

bool paper_doubts_are_none(const struct decision_shelf *shelf, const struct judgment_entry *entry)
{
    const struct operative_part *p =
        find_marked_part(loan_history_suit_by_reference(shelf->history, shelf->suit), entry);
    POOL_EACH(remark, p->outcome.remarks)
        if (remark->kind != REMARK_HELD && remark->kind != REMARK_HARMLESS) return false;
    return paper_doubts_is_shown(p) && !is_check_outdated(shelf, entry);
}

/* --- stopping the sum ------------------------------------------------------------------------- */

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
    const struct litigation_context *litigation;
    struct loan_history             *history;
    struct suit_in_history          *suit;
    const struct judgment_entry     *entry;
    bool                             is_old_entry; /* It is from a release that read no paper. */
    bool                             is_done;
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
    const struct litigation_context           *l = x->litigation;
    DEFER(pool_fini) struct memory_pool        pool = {0};
    DEFER(suit_fini) struct suit               row = {0};
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &row);
    struct filed_claim                         claim;
    struct claim_beside_paper                  beside;
    const enum gz_err e = suit_get(l->db, bytes_str(x->suit->reference), &row);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(filed_claim_read(l, &loaded, x->history, &pool, &claim));
    claim_beside_paper_init(&beside, &claim, x->entry->part->document_kind, &pool);
    const struct decision_shelf shelf = {l->bank, l->db, x->history, x->suit->reference};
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
    const struct decision_shelf         shelf = {x->litigation->bank, x->litigation->db, x->history,
                                                 x->suit->reference};
    const enum deciding_court_instance  instance = x->entry->instance == DECIDED_IN_SECOND_INSTANCE
                                                       ? DECIDED_IN_SECOND_INSTANCE
                                                       : DECIDED_IN_FIRST_INSTANCE;
    const struct received_decisions     papers = received_decision_list(&shelf, instance, &scratch);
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
    const struct decision_shelf         shelf = {x->litigation->bank, x->litigation->db, x->history,
                                                 x->suit->reference};
    const bool                          is_unread =
        course->appeal_paper_says == RESULT_ABSENT || course->appeal_paper_says == RESULT_JUDGMENT;
    const bool is_stated = course->appeal_result == RESULT_UPHELD;
    const bool is_by_button = strcmp(x->entry->entered.reason, JUDGMENT_UPHELD_REASON) == 0;
    if (is_stated ? !is_unread : !is_by_button) return GZ_OK;
    const struct received_decisions papers =
        received_decision_list(&shelf, DECIDED_IN_SECOND_INSTANCE, &scratch);
    POOL_EACH(stored, papers) TRY(inspect_upholding_paper(x, &shelf, stored));
    return pool_check_for_failed_allocation(&scratch);
}

enum gz_err paper_doubts_stop_sum(const struct litigation_context *l, struct loan_history *h,
                                  struct suit_in_history *suit)
{
    const struct judgment_entry *entry = judgment_current_operative_part(h, suit->reference);
    const struct paper_outcome   outcome = entry->part->outcome;
    struct debt_stop stop = {STOP_PAPER_CONTRADICTS, entry->on, .source = entry->record};
    TRY(stop_for_remarks(h, suit, outcome, stop));
    stop.cause = STOP_SUPPLIED_VALUE;
    TRY(stop_for_remarks(h, suit, outcome, stop));
    struct paper_inspection x = {l, h, suit, entry, .is_old_entry = outcome.mark == MARK_UNSTATED};
    TRY(stop_unless_paper_upholds(&x));
    return stop_for_unseen_paper(&x);
}

/* --- what the reviewer reads ------------------------------------------------------------------ */

/* The remarks that stop the sum are shown with their stop. */
static enum gz_err describe_remarks(const char *author, struct paper_outcome outcome,
                                    struct buf *out)
{
    POOL_EACH(remark, outcome.remarks) {
        if (remark->kind == REMARK_UNEXPLAINED || remark->kind == REMARK_SUPPLIED) continue;
        TRY(buf_add_str(out, author));
        TRY(paper_outcome_add_remark(remark, out));
        author = "";
    }
    return GZ_OK;
}

enum gz_err paper_doubts_describe_for_reviewer(const struct suit_in_history *suit,
                                               const struct judgment_entry *entry, struct buf *out)
{
    const struct operative_part *sent = court_operative_part_if_ready(suit);
    if (sent != NULL) TRY(describe_remarks("法官核对文书时：", sent->outcome, out));
    if (entry == NULL) return GZ_OK;
    /* Values that the judge has confirmed keep his mark, but need no reviewer at the bank. */
    const bool is_from_court = sent != NULL && suit->court_part->differences[0] == 0;
    if (entry->statement[0] != 0 && !is_from_court && !paper_doubts_is_shown(entry->part))
        TRY(buf_add_str(out, "判项由经办人按本行的请求或和解方案填入，未经比对。"));
    if (entry->paper_reason[0] != 0)
        TRY(buf_add_all(out, PAPER_REASON_LABEL "：", entry->paper_reason, "。"));
    return describe_remarks("经办人核对文书时：", entry->part->outcome, out);
}
