#include "app/litigation/deadline/entered_appeal_paper.h"

#include "app/form/paper_reasons.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/history/course/suit_decision.h"
#include "host/json_type_conversions.h"

static enum gz_err read_proof(const struct deadline_action_request *x, struct expected_paper step,
                              enum docket_entry_outcome *says)
{
    DEFER(decision_paper_fini) struct decision_paper paper = {0};
    const char                                      *names[ENTERED_LIST_MAX];
    step.defendants = names;
    POOL_EACH(party, x->deadlines->history->parties)
        if (step.defendants_n < COUNT_OF(names)) names[step.defendants_n++] = party->name;
    TRY(decision_paper_open(x->scan, &step, &paper, x->why));
    return decision_paper_appeal_result(&paper, says);
}

/* The proof of a withdrawal may be any file. */
static enum gz_err check_withdrawal(const struct deadline_action_request *x)
{
    DEFER(decision_paper_fini) struct decision_paper paper = {0};
    DEFER(buf_fini) struct buf                       why = {0};
    enum docket_entry_outcome                        says;
    const enum gz_err                                e = decision_paper_read(x->scan, &paper, &why);
    if (e == GZ_MALFORMED) return GZ_OK;
    if (e == GZ_BUSY) TRY(buf_add(x->why, buf_bytes(&why)));
    TRY(e);
    TRY(decision_paper_appeal_result(&paper, &says));
    return appeal_paper_check_withdrawal(says, x->why);
}

enum gz_err entered_appeal_paper_check(struct deadline_action_request *x,
                                       const struct manual_entry      *old,
                                       const struct loan_event        *event)
{
    if (event->kind == EVENT_APPEAL_WITHDRAWN && x->scan.n > 0) return check_withdrawal(x);
    if (event->kind != EVENT_APPEAL_DECIDED) return GZ_OK;
    const struct suit_in_history *suit = loan_history_suit_by_reference(
        x->deadlines->history, loan_event_text_as_c_string(event->suit));
    enum docket_entry_outcome says = old == NULL ? RESULT_ABSENT : old->paper_says;
    struct paper_reasons      reasons;
    TRY(paper_reasons_decode(x->input, &reasons, x->why));
    const struct expected_paper step = {DOCKET_APPEAL_DECISION, .case_number = suit->case_number,
                                        .appeal_number = json_member_str(x->entry, "case_no"),
                                        .reason = reasons.for_paper};
    if (x->scan.n > 0) TRY(read_proof(x, step, &says));
    if (says != RESULT_ABSENT)
        TRY(json_put(x->entry, PAPER_SAYS_KEY, json_string(docket_outcome_name(says))));
    const enum docket_entry_outcome result = reported_appeal_result_of(event);
    says = reported_appeal_paper_says(suit, event, says);
    /* A reason that answers nothing must not excuse a paper that comes later. */
    if (!appeal_paper_contradicts(says, result)) (void)json_object_del(x->entry, RESULT_REASON_KEY);
    return appeal_paper_check(says, result, bytes_str(reasons.for_result), x->why);
}
