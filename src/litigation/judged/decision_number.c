#include "litigation/judged/decision_number.h"

#include "base/refusal.h"
#include "litigation/remand_for_retrial.h"

#define FIRST_DECISIONS                                                                            \
    (DOCKET_BIT(DECISION) | DOCKET_BIT(DISMISSED) | DOCKET_BIT(JURISDICTION_DECIDED))
#define APPEAL_DECISIONS (DOCKET_BIT(APPEAL_DECISION) | DOCKET_BIT(JURISDICTION_FINAL))

/* A number says its kind of case: 初 first instance, 终 appeal, 保 freeze, 执 enforcement. */
static bool is_number_of_kind(const struct judgment_heading *head, const char *kind)
{
    return strstr(head->case_number, kind) != NULL;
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
        if (e->code == DOCKET_APPEAL_DECISION &&
            judgment_heading_is_numbered_in(head, e->case_number))
            return GZ_OK;
        if (e->code != DOCKET_APPEAL_ACCEPTED) continue;
        if (judgment_heading_is_numbered_in(head, e->text)) return GZ_OK;
        if (judgment_heading_text_has_number(e->text, "终")) registered = e;
    }
    if (registered != NULL)
        return refuse_all(why, GZ_MISMATCH, "文书的案号", head->case_number, "与“二审立案”登记的“",
                          registered->text, "”不符：请核对文件；登记有误的，请先撤销该记录");
    if (c->appeal_number[0] != 0 && !judgment_heading_is_numbered_in(head, c->appeal_number))
        return refuse_all(why, GZ_MISMATCH, "文书的案号是", head->case_number, "，二审案号是",
                          c->appeal_number, "：请核对文件和案号");
    const bool cites_first =
        c->case_number[0] != 0 && judgment_heading_text_has_number(head->opening, "初");
    if (cites_first ? judgment_heading_mentions(head, c->case_number)
                    : c->appeal_number[0] != 0 || names_defendant(head, c))
        return GZ_OK;
    return refuse_all(why, GZ_MISSING, "文书", head->case_number,
                      cites_first ? "所列的一审案号不是本案的" : "未写明本案的被告或案号",
                      c->case_number, "：请核对文件");
}

static bool may_have_unknown_number(const struct judgment_heading *head,
                                    const struct expected_paper   *c)
{
    DOCKET_EACH(e, c->docket)
        if (docket_entry_is_remand(e) || docket_entry_orders_transfer(e)) return true;
    return c->case_number[0] == 0 ||
           (head->title == TITLE_RULING &&
            (is_number_of_kind(head, "保") || is_number_of_kind(head, "执")));
}

enum gz_err decision_number_check(const struct judgment_heading *head,
                                  const struct expected_paper *expected, struct buf *why)
{
    const struct docket   no_docket = {0};
    struct expected_paper c = *expected;
    if (c.case_number == NULL) c.case_number = "";
    if (c.appeal_number == NULL) c.appeal_number = "";
    if (c.docket == NULL) c.docket = &no_docket;
    if (head->case_number[0] == 0 || judgment_heading_is_numbered_in(head, c.case_number))
        return GZ_OK;
    const bool is_appealed =
        (DOCKET_BIT_OF(c.code) & APPEAL_DECISIONS) != 0 || c.appeal_number[0] != 0 ||
        docket_count_entries(c.docket, DOCKET_BIT(APPEAL) | DOCKET_BIT(APPEAL_ACCEPTED)) > 0;
    if (is_appealed && is_number_of_kind(head, "终")) return check_appeal_number(head, &c, why);
    if (!may_have_unknown_number(head, &c))
        return refuse_all(why, GZ_MISMATCH, "文书的案号是", head->case_number, "，本案的案号是",
                          c.case_number, "：请核对文件，选择本案的文书");
    if (names_defendant(head, &c) || judgment_heading_mentions(head, c.case_number)) return GZ_OK;
    return refuse_all(why, GZ_MISSING, "文书", head->case_number,
                      "未写明本案的案号或被告：请核对文件，选择本案的文书");
}
