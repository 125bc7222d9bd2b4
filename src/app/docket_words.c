#include "app/docket_words.h"

#include <string.h>

#include "base/err.h"
#include "litigation/court_correction.h"

static const struct {
    const char *code, *words;
} steps[] = {{"received", "收件"},
             {"verified", "证据核验完毕"},
             {"supplement_due", "要求补正"},
             {"supplemented", "收到补正"},
             {"approved", "同意立案，等案号"},
             {"accepted", "登记立案"},
             {"returned", "退回"},
             {"fee_paid", "诉讼费到账"},
             {"assigned", "分案"},
             {"served", "送达被告"},
             {"service_failed", "没有送到"},
             {"hearing", "开庭"},
             {"decision", "作出裁判"},
             {"decision_served", "裁判文书送达"},
             {"appeal", "有人上诉"},
             {"appeal_decision", "二审裁判"},
             {"effective", "裁判生效"},
             {"enforcement", "强制执行"},
             {"enforcement_ended", "执行结束"},
             {"concluded", "结案"}};

const char *docket_words(const json_t *labels, const char *code)
{
    if (code == NULL) return "";
    for (size_t i = 0; i < COUNT_OF(steps); i++)
        if (strcmp(steps[i].code, code) == 0) return steps[i].words;
    const char *label = json_string_value(json_object_get(labels, code));
    return label == NULL ? "" : label;
}

const char *docket_entry_words(const json_t *labels, const json_t *entry)
{
    const char *code = json_string_value(json_object_get(entry, "code"));
    const char *words =
        court_correction_words(code, json_string_value(json_object_get(entry, "result")));
    return words != NULL ? words : docket_words(labels, code);
}
