#include "litigation/judged/appeal_paper.h"

#include "base/refusal.h"
#include "base/text.h"
#include "base/words.h"
#include "litigation/case_decisions.h"
#include "litigation/judged/decision_reading.h"

/* 维持原判 leaves the judgment whole, so it sets nothing aside and names no single order. */
static bool deals_with_single_orders(const struct decision_reading *r)
{
    const bool names_order =
        words_any_in(r->orders, WORDS("项")) &&
        words_any_in(r->orders, WORDS("判决第", "原判第", "主文第", "书第", "的第", "中第"));
    return !decision_reading_is_whole(r) &&
           (names_order || words_any_in(r->orders, WORDS("撤销", "变更", "发回")));
}

static enum docket_entry_outcome result_of_reading(const struct decision_reading *r)
{
    const enum paper_title title = r->heading.title;
    if (title == TITLE_MEDIATION) return RESULT_SETTLED;
    if (title == TITLE_JUDGMENT && r->orders.n > 0 && !r->is_of_appeal &&
        r->heading.number.type == CASE_TYPE_TRIAL)
        return RESULT_ORDINARY;
    switch (r->appeal_result) {
    case READ_CHANGED: return RESULT_CHANGED;
    case READ_SETTLED: return RESULT_SETTLED;
    case READ_REMANDED: return RESULT_REMANDED;
    case READ_SET_ASIDE: return RESULT_SUIT_DISMISSED;
    case READ_SUIT_WITHDRAWN: return RESULT_SUIT_WITHDRAWN;
    case READ_APPEAL_WITHDRAWN: return RESULT_WITHDRAWN;
    case READ_UPHELD:
    case READ_NO_RESULT: break;
    }
    if (title != TITLE_RULING && deals_with_single_orders(r)) return RESULT_PARTLY;
    if (r->appeal_result == READ_UPHELD)
        return words_any_in(r->orders, WORDS("原裁定")) ? RESULT_REJECTED : RESULT_UPHELD;
    if (title == TITLE_OTHER) return RESULT_ABSENT;
    return title == TITLE_JUDGMENT ? RESULT_JUDGMENT : RESULT_RULING;
}

enum gz_err appeal_paper_read(struct bytes pages, struct memory_pool *pool,
                              struct appeal_paper *out)
{
    struct decision_reading reading;
    TRY(decision_reading_make(pages, &(struct reading_case){0}, pool, &reading));
    *out = (struct appeal_paper){result_of_reading(&reading), reading.orders};
    return GZ_OK;
}

bool appeal_paper_contradicts(enum docket_entry_outcome says, enum docket_entry_outcome result)
{
    if (says == RESULT_ABSENT || !case_decisions_is_appeal_result(result)) return false;
    if (says == RESULT_JUDGMENT) return result != RESULT_UPHELD && result != RESULT_CHANGED;
    if (says == RESULT_RULING)
        return result != RESULT_REMANDED && !case_decisions_ends_suit(result);
    return result != (says == RESULT_PARTLY ? RESULT_CHANGED : says);
}

const char *appeal_paper_label(enum docket_entry_outcome says)
{
    switch (says) {
    case RESULT_JUDGMENT: return "判决书";
    case RESULT_RULING: return "裁定书";
    case RESULT_PARTLY: return "对原判逐项处理";
    case RESULT_WITHDRAWN: return "撤回上诉";
    case RESULT_REJECTED: return "维持原裁定";
    case RESULT_ORDINARY: return "一审判决";
    default: return docket_outcome_label(says);
    }
}

enum gz_err appeal_paper_check(enum docket_entry_outcome says, enum docket_entry_outcome result,
                               struct bytes reason, struct buf *why)
{
    if (!appeal_paper_contradicts(says, result) || text_says_something(reason)) return GZ_OK;
    return refuse_all(why, GZ_MALFORMED, "文书是“", appeal_paper_label(says), "”，与所选的“",
                      docket_outcome_label(result),
                      "”不符：请按文书更正；系统读错的，请填写“" RESULT_REASON_LABEL "”");
}

enum gz_err appeal_paper_check_withdrawal(enum docket_entry_outcome says, struct buf *why)
{
    if (!case_decisions_is_appeal_result(says) && says != RESULT_PARTLY) return GZ_OK;
    return refuse_all(why, GZ_MALFORMED, "文书是“", appeal_paper_label(says),
                      "”，不是撤回上诉：请核对文件，或改为登记二审裁判");
}

bool appeal_paper_unsettles_orders(enum docket_entry_outcome says, enum docket_entry_outcome result)
{
    return result == RESULT_UNKNOWN && appeal_paper_contradicts(says, RESULT_UPHELD);
}

enum docket_entry_outcome appeal_paper_prefer(enum docket_entry_outcome newer,
                                              enum docket_entry_outcome older)
{
    const bool is_bare =
        newer == RESULT_ABSENT || newer == RESULT_JUDGMENT || newer == RESULT_RULING;
    return is_bare && older != RESULT_ABSENT ? older : newer;
}

/* --- the entries of one decision -------------------------------------------------------------- */

/* Staff and the case system may each report the decision, and only one of them its paper. */
static void apply_to_entries(struct docket_entry *from, const struct docket_entry *end)
{
    enum docket_entry_outcome says = RESULT_ABSENT;
    for (const struct docket_entry *e = from; e < end; e++)
        if (e->code == DOCKET_APPEAL_DECISION && !e->is_struck)
            says = appeal_paper_prefer(e->paper_says, says);
    for (struct docket_entry *e = from; e < end; e++) {
        if (e->code != DOCKET_APPEAL_DECISION || e->is_struck) continue;
        e->paper_says = appeal_paper_prefer(e->paper_says, says);
        e->is_contradicted =
            !e->has_result_reason && appeal_paper_contradicts(e->paper_says, e->result);
        if (e->is_contradicted) e->result = RESULT_UNKNOWN;
    }
}

void appeal_paper_apply_to_docket(struct docket_entry *stored, size_t n)
{
    const docket_code_set first_decisions = DOCKET_BIT(DECISION) | DOCKET_BIT(DISMISSED);
    struct docket_entry  *from = stored;
    for (struct docket_entry *e = stored; e < stored + n; e++) {
        if (e->is_struck || e->result == RESULT_RULING) continue;
        if (!docket_entry_has_code(e, first_decisions)) continue;
        apply_to_entries(from, e);
        from = e;
    }
    apply_to_entries(from, stored + n);
}
