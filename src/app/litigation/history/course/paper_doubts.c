#include "app/litigation/history/course/paper_doubts.h"

#include "app/litigation/history/course/operative_part_from_court.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/course/unknown_days.h"
#include "app/paper_outcome_json.h"
#include "litigation/suit_field_schema.h"

bool paper_doubts_is_shown(const struct operative_part *p)
{
    if (p->outcome.mark == MARK_UNSTATED) return p->is_compared && p->is_text_compared;
    return p->outcome.mark != MARK_UNCOMPARED;
}

/* Returns the part whose mark applies to the entry: the court's, if the entry only repeats it. */
static const struct operative_part *find_marked_part(const struct suit_in_history *suit,
                                                     const struct judgment_entry  *entry)
{
    if (entry == NULL) return &suit->built->court_part->part;
    const struct operative_part *sent = court_operative_part_if_ready(suit);
    const bool repeats_court = sent != NULL && suit->built->court_part->differences[0] == 0;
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
    const bool is_from_court = sent != NULL && suit->built->court_part->differences[0] == 0;
    if (entry->statement[0] != 0 && !is_from_court && !paper_doubts_is_shown(entry->part))
        TRY(buf_add_str(out, "判项由经办人按本行的请求或和解方案填入，未经比对。"));
    if (entry->paper_reason[0] != 0)
        TRY(buf_add_all(out, PAPER_REASON_LABEL "：", entry->paper_reason, "。"));
    return describe_remarks("经办人核对文书时：", entry->part->outcome, out);
}

/* --- listing the rulings ---------------------------------------------------------------------- */

struct date later_papers_first_day(const struct loan_history *h, const char *suit)
{
    const bool is_unknown = (unknown_days_of(h, suit) & UNKNOWN_DECISION) != 0;
    return is_unknown ? (struct date){0} : suit_summarise_decision(h, suit).first_on;
}

enum gz_err later_papers_add_names(const struct suit_in_history *suit, struct buf *out)
{
    POOL_EACH(one, suit->course.corrections) {
        const struct debt_stop stop = {STOP_CORRECTION, .source = one->key};
        TRY(buf_add_all(out, out->n == 0 ? "" : " ", debt_stop_key_of(&stop).text));
    }
    return GZ_OK;
}
