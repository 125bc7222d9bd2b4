#include "app/litigation/judged/correction_entry.h"

#include "app/decision_paper.h"
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/course/paper_doubts.h"
#include "base/chinese_date.h"
#include "base/refusal.h"
#include "host/json_ref.h"

void correction_entry_define_form(struct form *form, const struct decided_suit_context *)
{
    static const struct form_field fields[] = {
        {"on", "裁定日", TYPED_DAY, .hint = "填写裁定书落款的日期。"},
        {"proof", "补正裁定书", .type = TYPED_FILE},
        {"reason", PAPER_REASON_LABEL, TYPED_TEXT, .is_optional = true, .max = JUDGED_LINE_MAX,
         .hint = "系统提示文书可能不符时填写。"}};
    for (size_t i = 0; i < COUNT_OF(fields); i++)
        form_declare_and_read_field(form, &fields[i], NULL);
}

/* A ruling that the court has reported without its PDF may be entered for the sake of the paper. */
static enum gz_err check_day(const struct judgment_entry_request *x, struct date on)
{
    const struct date first = later_papers_first_day(x->suit.history, x->suit.reference);
    if (days_since_1970_or_zero(on) < days_since_1970_or_zero(first))
        return refuse_all(x->why, GZ_MALFORMED, "“裁定日”早于裁判日", date_in_chinese(first).text,
                          "：请对照裁定书核对日期");
    POOL_EACH(known, x->suit.debt->suit->course.corrections) {
        const bool has_paper = known->pdf_hash[0] != 0 || known->record[0] != 0;
        if (has_paper && days_since_1970_or_zero(known->on) == days_since_1970_or_zero(on))
            return refuse(
                x->why, GZ_CONFLICT,
                "该日的补正裁定已登记：本行登记有误的，请先撤销；同日有数份的，请合并上传");
    }
    return GZ_OK;
}

enum gz_err correction_entry_enter(struct judgment_entry_request *x)
{
    DEFER(json_unref) json_t                        *entry = NULL;
    DEFER(decision_paper_fini) struct decision_paper paper = {0};
    const struct suit_in_history                    *suit = x->suit.debt->suit;
    TRY(read_judgment_entry_form(x, correction_entry_define_form, &entry));
    const struct judgment_entry typed = judgment_entry_decode(entry, NULL);
    TRY(check_day(x, typed.on));
    if (x->scan.n == 0) return refuse(x->why, GZ_MALFORMED, "请上传“补正裁定书”");
    const struct expected_paper expected = {
        DOCKET_CORRECTING_RULING, .case_number = suit->case_number,
        .appeal_number = suit->course.appeal_number, .reason = typed.entered.reason};
    TRY(decision_paper_open(x->scan, &expected, &paper, x->why));
    return store_judgment_record(x, entry,
                                 (struct judgment_record_and_audit_labels){
                                     "correction", "登记补正裁定", "correction_entered", x});
}
