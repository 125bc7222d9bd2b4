#include "robot/duplicate_submission_report.h"

#include "host/json_type_conversions.h"

static enum gz_err append_duplicate_filing_numbers(const json_t *filing_numbers, struct buf *why)
{
    for (size_t i = 0; i < json_array_size(filing_numbers); i++)
        TRY(buf_add_all(why, i == 0 ? "" : "、",
                        json_string_value(json_array_get(filing_numbers, i))));
    return GZ_OK;
}

static enum gz_err describe_submission_duplicates(const json_t                      *submission,
                                                  enum duplicate_submission_outcome *outcome,
                                                  struct buf                        *why)
{
    const char   *proof = json_string_value(json_object_get(submission, "proof"));
    const char   *number = json_string_value(json_object_get(submission, "number"));
    const char   *unchecked = json_string_value(json_object_get(submission, "unchecked"));
    const json_t *others = json_object_get(submission, "others");
    *outcome = json_array_size(others) > 0 ? FLOW_DUPLICATE_FOUND
               : unchecked != NULL         ? FLOW_DUPLICATE_UNCHECKED
                                           : FLOW_DUPLICATE_NONE;
    if (proof == NULL || number == NULL) return GZ_MALFORMED;
    if (*outcome == FLOW_DUPLICATE_NONE) return GZ_OK;
    TRY(buf_add_all(why, why->n == 0 ? "" : "；", "已提交，", proof, " ", number));
    if (*outcome == FLOW_DUPLICATE_UNCHECKED)
        return buf_add_all(why, "；未能确认网站上是否另有相同的申请", *unchecked == 0 ? "" : "（",
                           unchecked, *unchecked == 0 ? "" : "）",
                           "。请登录网站核实：如有两件，请撤回多余的，保留 ", number);
    TRY(buf_add_str(why, "；但网站上另有相同的申请："));
    TRY(append_duplicate_filing_numbers(others, why));
    TRY(buf_add_str(why, "。请登录网站撤回 "));
    TRY(append_duplicate_filing_numbers(others, why));
    return buf_add_all(why, "，保留 ", number);
}

enum gz_err flow_report_duplicate_submissions(const json_t                      *submissions,
                                              enum duplicate_submission_outcome *worst,
                                              struct buf                        *why)
{
    *worst = FLOW_DUPLICATE_NONE;
    JSON_EACH(item, submissions) {
        enum duplicate_submission_outcome is;
        TRY(describe_submission_duplicates(item, &is, why));
        if (*worst != FLOW_DUPLICATE_FOUND && is != FLOW_DUPLICATE_NONE) *worst = is;
    }
    return GZ_OK;
}
