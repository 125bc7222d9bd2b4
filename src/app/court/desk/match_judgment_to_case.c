#include "app/court/desk/match_judgment_to_case.h"

#include "app/court/desk/judicial_findings.h"
#include "app/court/filing_status.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "litigation/loan_event.h"

#define ENTER_IT_ALONE "或在该案中通过“补录流程节点”登记"

enum gz_err uploaded_judgment_find_case(const struct court_staff_context  *d,
                                        const struct cases_heard_together *s,
                                        const struct decision_paper       *judgment,
                                        struct decided_suit_context *out, struct buf *why)
{
    if (judgment->text.n == 0)
        return refuse(why, GZ_MALFORMED, "扫描件无法识别案号：请上传带文字的 PDF，" ENTER_IT_ALONE);
    if (judgment->heading.case_number[0] == 0)
        return refuse(why, GZ_MALFORMED, "文首未找到案号：请核对文件，" ENTER_IT_ALONE);
    for (size_t i = 0; i < s->n; i++) {
        DEFER(json_unref) json_t                    *stored = filing_status_load(&s->suits[i]);
        DEFER(court_status_fini) struct court_status status = {0};
        TRY(stored == NULL ? GZ_CORRUPT : court_status_decode(stored, NULL, &status));
        if (!judgment_heading_has_case_number(&judgment->heading, status.case_number)) continue;
        const struct docket       *docket = &status.progress.docket;
        const struct docket_entry *reported = docket_find_current_judgment(docket);
        const char                *known =
            docket_entry_file_hash(docket_find_entry_with_decision_pdf(stored, docket));
        if (known[0] != 0)
            return refuse_all(why, GZ_CONFLICT, status.case_number,
                              strcmp(judgment->sm3, known) == 0
                                  ? "已登记同一份判决书，无须再次上传"
                                  : "已有另一份裁判文书：如需更换，请先在该案中撤销原登记");
        *out = (struct decided_suit_context){.suit = &s->suits[i],
                                             .organisation = s->organisations[i]};
        out->is_unusual = case_is_assigned_to_other_judge(d, docket) ||
                          days_since_1970_or_zero(court_case_hearing_date(&status.progress)) >
                              days_since_1970_or_zero(date_in_beijing(d->now));
        if (reported != NULL) out->reported_on = docket_entry_event_date(reported);
        return GZ_OK;
    }
    return refuse_all(why, GZ_MALFORMED, "案号", judgment->heading.case_number,
                      "不在本批案件中：请核对案号，或选择该案后上传");
}
