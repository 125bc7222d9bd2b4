#include "litigation/judged/expected_paper.h"

#include "base/refusal.h"
#include "base/text.h"
#include "litigation/judged/decision_number.h"

#define RULINGS                                                                                    \
    (DOCKET_BIT(DISMISSED) | DOCKET_BIT(REFUSED) | DOCKET_BIT(WITHDRAWN) |                         \
     DOCKET_BIT(DEEMED_WITHDRAWN) | DOCKET_BIT(CORRECTING_RULING) |                                \
     DOCKET_BIT(JURISDICTION_DECIDED) | DOCKET_BIT(JURISDICTION_FINAL))
#define DECISIONS (RULINGS | DOCKET_BIT(DECISION) | DOCKET_BIT(APPEAL_DECISION))

static bool is_step_among(const struct expected_paper *expected, docket_code_set codes)
{
    return (DOCKET_BIT_OF(expected->code) & codes) != 0;
}

/* Returns TITLE_OTHER if any decision will do. */
static enum paper_title expected_title(const struct expected_paper *expected)
{
    if (expected->kind == RESULT_JUDGMENT) return TITLE_JUDGMENT;
    if (expected->kind == RESULT_MEDIATION) return TITLE_MEDIATION;
    const bool is_ruling = expected->kind == RESULT_RULING || is_step_among(expected, RULINGS);
    return is_ruling ? TITLE_RULING : TITLE_OTHER;
}

static bool has_expected_title(const struct expected_paper   *expected,
                               const struct judgment_heading *head)
{
    const enum paper_title wanted = expected_title(expected);
    if (expected->kind == RESULT_UNKNOWN || !is_step_among(expected, DECISIONS)) return true;
    if (head->title == TITLE_OTHER) return head->other_title[0] == 0;
    return wanted == TITLE_OTHER || wanted == head->title;
}

static enum gz_err check_heading(const struct expected_paper   *expected,
                                 const struct judgment_heading *head, struct buf *why)
{
    const enum gz_err bundled = judgment_heading_check_one_case(head, why);
    if (bundled != GZ_OK) return bundled == GZ_MALFORMED ? GZ_MISMATCH : bundled;
    if (head->title == TITLE_OTHER && !is_step_among(expected, DECISIONS)) return GZ_OK;
    if (head->is_draft)
        return refuse(why, GZ_MISMATCH,
                      "文书仍有“草稿”或“【请补充】”等字样：请改传已盖章的正式文书");
    const enum gz_err e = decision_number_check(head, expected, why);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    if (has_expected_title(expected, head)) return e;
    /* A wrong title outweighs a doubt about the number. */
    const enum paper_title wanted = expected_title(expected);
    why->n = 0;
    return refuse_all(why, GZ_MISMATCH, "该文书是", head->other_title,
                      judgment_heading_title_label(head->title), "，不是",
                      wanted == TITLE_OTHER ? "裁判文书" : judgment_heading_title_label(wanted),
                      "：请核对文件和所登记的事项");
}

enum gz_err expected_paper_check(const struct expected_paper   *expected,
                                 const struct judgment_heading *head, bool is_recognised,
                                 bool *needs_reason, struct buf *why)
{
    DEFER(buf_fini) struct buf objection = {0};
    const enum gz_err          e = check_heading(expected, head, &objection);
    *needs_reason = e == GZ_MISSING || (e == GZ_MISMATCH && is_recognised);
    if (e != GZ_MISSING && e != GZ_MISMATCH) return e;
    if (*needs_reason && expected->reason != NULL &&
        text_says_something(bytes_str(expected->reason)))
        return GZ_OK;
    if (is_recognised) TRY(buf_add_str(why, "按扫描件的识别结果，"));
    TRY(buf_add(why, buf_bytes(&objection)));
    if (!*needs_reason) return GZ_MALFORMED;
    return refuse(why, GZ_MALFORMED, "；文件无误的，请填写“" PAPER_REASON_LABEL "”");
}
