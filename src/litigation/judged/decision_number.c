#include "litigation/judged/decision_number.h"

#include "base/refusal.h"
#include "litigation/remand_for_retrial.h"

#define FIRST_DECISIONS                                                                            \
    (DOCKET_BIT(DECISION) | DOCKET_BIT(DISMISSED) | DOCKET_BIT(JURISDICTION_DECIDED))
#define APPEAL_DECISIONS (DOCKET_BIT(APPEAL_DECISION) | DOCKET_BIT(JURISDICTION_FINAL))

#define ENDING_RULINGS (DOCKET_BIT(REFUSED) | DOCKET_BIT(WITHDRAWN) | DOCKET_BIT(DEEMED_WITHDRAWN))

static bool is_step_among(enum docket_entry_code code, docket_code_set codes)
{
    return docket_entry_has_code(&(struct docket_entry){.code = code}, codes);
}

/* A number says its kind of case: 初 first instance, 终 appeal, 保 freeze, 执 enforcement. */
static bool is_number_of_kind(const struct judgment_heading *head, const char *kind)
{
    return strstr(head->case_number, kind) != NULL;
}

/* The appeal court's number is the text of the step 二审立案. */
static enum gz_err check_appeal_number(const struct judgment_heading     *head,
                                       const struct decision_number_case *c, struct buf *why)
{
    const struct docket_entry *registered = NULL;
    DOCKET_EACH(e, c->docket) {
        if (docket_entry_has_code(e, FIRST_DECISIONS) && e->result != RESULT_RULING)
            registered = NULL;
        if (e->code != DOCKET_APPEAL_ACCEPTED) continue;
        if (judgment_heading_is_numbered_in(head, e->text)) return GZ_OK;
        if (judgment_heading_text_has_number(e->text, "终")) registered = e;
    }
    if (registered != NULL)
        return refuse_all(why, GZ_MALFORMED, "文书的案号", head->case_number, "与“二审立案”登记的“",
                          registered->text, "”不符：请核对文件；登记有误的，请先撤销该记录");
    const bool cites_first =
        c->case_number[0] != 0 && judgment_heading_text_has_number(head->opening, "初");
    if (cites_first ? judgment_heading_mentions(head, c->case_number) : c->is_defendant_named)
        return GZ_OK;
    return refuse_all(why, GZ_MALFORMED, "文书", head->case_number,
                      cites_first ? "所列的一审案号不是本案的" : "未写明本案的被告或案号",
                      c->case_number,
                      "：请核对文件；确属本案的，请先登记“二审立案”，在说明中填写二审案号");
}

static bool may_have_unknown_number(const struct judgment_heading     *head,
                                    const struct decision_number_case *c)
{
    DOCKET_EACH(e, c->docket)
        if (docket_entry_is_remand(e) || docket_entry_orders_transfer(e)) return true;
    return c->case_number[0] == 0 ||
           (head->title == TITLE_RULING &&
            (is_number_of_kind(head, "保") || is_number_of_kind(head, "执")));
}

enum gz_err decision_number_check(const struct judgment_heading *head, enum docket_entry_code code,
                                  const struct decision_number_case *c, struct buf *why)
{
    if (head->case_number[0] == 0 || judgment_heading_is_numbered_in(head, c->case_number))
        return GZ_OK;
    if (head->title == TITLE_OTHER &&
        !is_step_among(code, FIRST_DECISIONS | APPEAL_DECISIONS | ENDING_RULINGS))
        return GZ_OK;
    const bool is_appealed =
        is_step_among(code, APPEAL_DECISIONS) ||
        docket_count_entries(c->docket, DOCKET_BIT(APPEAL) | DOCKET_BIT(APPEAL_ACCEPTED)) > 0;
    if (is_appealed && is_number_of_kind(head, "终")) return check_appeal_number(head, c, why);
    if (!may_have_unknown_number(head, c))
        return refuse_all(why, GZ_MALFORMED, "文书的案号是", head->case_number, "，本案的案号是",
                          c->case_number, "：请核对文件，选择本案的文书");
    if (c->is_defendant_named || judgment_heading_mentions(head, c->case_number)) return GZ_OK;
    return refuse_all(why, GZ_MALFORMED, "文书", head->case_number,
                      "未写明本案的案号或被告：请核对文件，选择本案的文书");
}
