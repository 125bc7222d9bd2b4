#include "app/litigation/history/views/suit_papers.h"

#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/history/views/entered_suit.h"
#include "app/litigation/suit/suit_as_filed.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/words.h"
#include "litigation/trial_court.h"
#include "store/people/user_account.h"

enum gz_err filed_claim_read(const struct litigation_context *l, struct loaded_suit *s,
                             const struct loan_history *history, struct memory_pool *pool,
                             struct filed_claim *out)
{
    DEFER(claim_papers_fini) struct claim_papers papers = {0};
    TRY(entered_suit_complete(l, s, history));
    TRY(claim_papers_read(s, &papers));
    return filed_claim_of_papers(&papers, history, s->row->reference, pool, out);
}

static enum gz_err name_author(struct db *db, const struct judgment_entry *e, const char *role,
                               struct buf *out)
{
    struct account a;
    const bool     is_known = account_get(db, bytes_str(e->entered.account), &a) == GZ_OK;
    return buf_add_all(out, role, is_known ? a.person : e->entered.account);
}

enum gz_err confirmed_balance_name_authors(struct db *db, const struct confirmed_balance *b,
                                           struct buf *out)
{
    TRY(name_author(db, b->entry, "经办人", out));
    return b->approval == NULL ? GZ_OK : name_author(db, b->approval, "，复核人", out);
}

/* --- checking an uploaded paper --------------------------------------------------------------- */

/* No reason excuses another court's paper, because later papers would name the wrong court. Only
 * OCR may have misread the name. `heading` is the outcome of the other checks. */
static enum gz_err check_court_of_paper(const struct suit_in_history *suit, const char *reason,
                                        enum gz_err heading, struct decision_paper *paper,
                                        struct buf *why)
{
    DEFER(buf_fini) struct buf doubt = {0};
    if (heading != GZ_MALFORMED) TRY(heading);
    TRY(trial_court_add_doubt((struct trial_court){suit->court, suit->case_number},
                              buf_bytes(&paper->text), &paper->heading.number, &doubt));
    if (doubt.n == 0) return heading;
    if (paper->is_recognised && reason != NULL && text_says_something(bytes_str(reason))) {
        paper->needs_reason = true;
        return heading;
    }
    if (heading != GZ_OK) TRY(buf_add_str(why, "。"));
    TRY(buf_add(why, buf_bytes(&doubt)));
    return refuse_all(why, GZ_MALFORMED, TRANSFER_ADVICE,
                      paper->is_recognised ? "；扫描件识别有误的，请填写“" PAPER_REASON_LABEL "”"
                                           : "");
}

enum gz_err received_decision_check(const struct decision_shelf *shelf, struct expected_paper step,
                                    struct decision_paper *paper, struct buf *why)
{
    DEFER(pool_fini) struct memory_pool            pool = {0};
    DEFER(suit_fini) struct suit                   row = {0};
    DEFER(suit_as_filed_fini) struct suit_as_filed on_file = {0};
    DEFER(loaded_suit_fini) struct loaded_suit     loaded =
        loaded_suit_init(shelf->reader.bank, shelf->reader.db, &row);
    const struct suit_in_history *suit =
        loan_history_suit_by_reference(shelf->history, shelf->suit);
    struct {
        const char **all;
        size_t       n;
    } names = {0};
    enum gz_err e = suit_get(shelf->reader.db, bytes_str(shelf->suit), &row);
    if (e == GZ_OK) e = suit_as_filed_read(&loaded, &on_file);
    if (e != GZ_MISSING) TRY(e);
    POOL_EACH(party, shelf->history->parties) POOL_APPEND(&pool, names, &party->name);
    TRY(pool_check_for_failed_allocation(&pool));
    step.case_number = suit->case_number;
    step.appeal_number = suit->course.appeal_number;
    step.docket = e == GZ_OK ? &on_file.status.progress.docket : NULL;
    step.defendants = names.all;
    step.defendants_n = names.n;
    return check_court_of_paper(suit, step.reason, decision_paper_check(paper, &step, why), paper,
                                why);
}

static bool is_proof_of_service(const struct judgment_heading *head)
{
    return head->title == TITLE_OTHER &&
           (head->other_title[0] == 0 ||
            words_any_in(bytes_str(head->other_title),
                         WORDS("送达", "回证", "公告", "证明", "笔录")));
}

enum gz_err received_decision_check_proof(const struct decision_shelf *shelf,
                                          enum loan_event_kind event, struct bytes proof,
                                          const char *reason, struct buf *why)
{
    DEFER(decision_paper_fini) struct decision_paper paper = {0};
    const struct entry_with_paper                   *row = find_entry_with_paper(event);
    if (row == NULL || proof.n == 0) return GZ_OK;
    TRY(decision_paper_read(proof, &paper, why));
    if (is_proof_of_service(&paper.heading)) return GZ_OK;
    const bool may_be_of_appeal = row->instance == DECIDED_IN_SECOND_INSTANCE ||
                                  (row->instance == DECIDED_IN_UNKNOWN_INSTANCE &&
                                   suit_judgment_is_appealed(shelf->history, shelf->suit));
    const struct expected_paper step = {may_be_of_appeal ? DOCKET_APPEAL_DECISION : DOCKET_DECISION,
                                        row->title, .reason = reason};
    return received_decision_check(shelf, step, &paper, why);
}
