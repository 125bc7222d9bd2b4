#include "litigation/judged/decision_number.h"

#include "base/refusal.h"
#include "litigation/remand_for_retrial.h"

#define FIRST_DECISIONS                                                                            \
    (DOCKET_BIT(DECISION) | DOCKET_BIT(DISMISSED) | DOCKET_BIT(JURISDICTION_DECIDED))
#define APPEAL_DECISIONS (DOCKET_BIT(APPEAL_DECISION) | DOCKET_BIT(JURISDICTION_FINAL))

/* Staff may have left out a number's brackets, or written words around it. */
static bool is_numbered_in(const struct judgment_heading *head, const char *text)
{
    return case_number_is_same(head->number.printed, text) ||
           case_number_is_cited(head->number.printed, text);
}

static bool names_defendant(const struct judgment_heading *head, const struct expected_paper *c)
{
    for (size_t i = 0; i < c->defendants_n; i++)
        if (judgment_heading_names_party(head, c->defendants[i])) return true;
    return false;
}

/* The appeal court's number is the text of the step 二审立案, or a member of its decision. */
static enum gz_err check_appeal_number(const struct judgment_heading *head,
                                       const struct expected_paper *c, struct buf *why)
{
    const struct docket_entry *registered = NULL;
    DOCKET_EACH(e, c->docket) {
        if (docket_entry_has_code(e, FIRST_DECISIONS) && e->result != RESULT_RULING)
            registered = NULL;
        if (e->code == DOCKET_APPEAL_DECISION && is_numbered_in(head, e->case_number)) return GZ_OK;
        if (e->code != DOCKET_APPEAL_ACCEPTED) continue;
        if (is_numbered_in(head, e->text)) return GZ_OK;
        if (case_number_type_is_cited(CASE_TYPE_APPEAL, e->text)) registered = e;
    }
    if (registered != NULL)
        return refuse_all(why, GZ_MISMATCH, "文书的案号", head->number.printed,
                          "与“二审立案”登记的“", registered->text,
                          "”不符：请核对文件；登记有误的，请先撤销该记录");
    if (c->appeal_number[0] != 0 && !is_numbered_in(head, c->appeal_number))
        return refuse_all(why, GZ_MISMATCH, "文书的案号是", head->number.printed, "，二审案号是",
                          c->appeal_number, "：请核对文件和案号");
    const bool cites_first =
        c->case_number[0] != 0 && case_number_type_is_cited(CASE_TYPE_TRIAL, head->opening);
    if (cites_first ? case_number_is_cited(c->case_number, head->opening)
                    : c->appeal_number[0] != 0 || names_defendant(head, c))
        return GZ_OK;
    return refuse_all(why, GZ_MISSING, "文书", head->number.printed,
                      cites_first ? "所列的一审案号不是本案的" : "未写明本案的被告或案号",
                      c->case_number, "：请核对文件");
}

static bool is_of_freeze_or_enforcement(const struct case_number *number)
{
    return number->type == CASE_TYPE_FREEZE || number->type == CASE_TYPE_ENFORCEMENT ||
           number->type == CASE_TYPE_RESUMPTION;
}

static bool may_have_unknown_number(const struct judgment_heading *head,
                                    const struct expected_paper   *c)
{
    DOCKET_EACH(e, c->docket)
        if (docket_entry_is_remand(e) || docket_entry_orders_transfer(e)) return true;
    return c->case_number[0] == 0 ||
           (head->title == TITLE_RULING && is_of_freeze_or_enforcement(&head->number));
}

enum gz_err decision_number_check(const struct judgment_heading *head,
                                  const struct expected_paper *expected, struct buf *why)
{
    const struct docket   no_docket = {0};
    struct expected_paper c = *expected;
    if (c.case_number == NULL) c.case_number = "";
    if (c.appeal_number == NULL) c.appeal_number = "";
    if (c.docket == NULL) c.docket = &no_docket;
    if (!head->number.is_known || is_numbered_in(head, c.case_number)) return GZ_OK;
    const bool is_appealed =
        (DOCKET_BIT_OF(c.code) & APPEAL_DECISIONS) != 0 || c.appeal_number[0] != 0 ||
        docket_count_entries(c.docket, DOCKET_BIT(APPEAL) | DOCKET_BIT(APPEAL_ACCEPTED)) > 0;
    if (is_appealed && head->number.type == CASE_TYPE_APPEAL)
        return check_appeal_number(head, &c, why);
    if (!may_have_unknown_number(head, &c))
        return refuse_all(why, GZ_MISMATCH, "文书的案号是", head->number.printed, "，本案的案号是",
                          c.case_number, "：请核对文件，选择本案的文书");
    if (names_defendant(head, &c) || case_number_is_cited(c.case_number, head->opening))
        return GZ_OK;
    return refuse_all(why, GZ_MISSING, "文书", head->number.printed,
                      "未写明本案的案号或被告：请核对文件，选择本案的文书");
}
