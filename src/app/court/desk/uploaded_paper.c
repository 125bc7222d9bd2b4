#include "app/court/desk/uploaded_paper.h"

#include "app/court/desk/judicial_findings.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "litigation/judged/delivered_paper.h"
#include "litigation/loan_event.h"
#include "store/court/pending_acceptance_notices.h"

#define SEND_NOTICE_ALONE "或在该案中点击“发受理案件通知书”"

struct upload_kind {
    enum loan_event_kind event;
    const char          *title;
    const char          *other_way; /* how to enter a paper whose heading cannot be read */
};
static const struct upload_kind of_judgment = {EVENT_DECIDED, "判决书",
                                               "或在该案中通过“补录流程节点”登记"};
static const struct upload_kind of_notice = {EVENT_ACCEPTED, "受理案件通知书", SEND_NOTICE_ALONE};
static_assert((int)PRETRIAL_CASES_MAX <= (int)DELIVERY_CASES_MAX);

/* A court knows its own numbers, so it lists no names. */
static enum gz_err list_cases(const struct cases_heard_together *s, struct memory_pool *pool,
                              struct delivery *out)
{
    for (size_t i = 0; i < s->n; i++) {
        DEFER(court_status_fini) struct court_status status = {0};
        TRY(court_status_parse(buf_bytes(&s->suits[i].status), NULL, &status));
        const struct delivery_case c = {.case_number =
                                            pool_copy_string(pool, bytes_str(status.case_number))};
        POOL_APPEND(pool, out->cases, &c);
    }
    return pool_check_for_failed_allocation(pool);
}

static enum gz_err find_case(const struct cases_heard_together *s,
                             const struct decision_paper *paper, const struct upload_kind *kind,
                             struct matched_case *out, struct buf *why)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct delivery                     delivery = {.event = kind->event};
    const struct judgment_heading      *head = &paper->heading;
    if (paper->text.n == 0)
        return refuse_all(why, GZ_MALFORMED, "扫描件无法识别案号：请上传带文字的 PDF，",
                          kind->other_way);
    if (!head->number.is_known)
        return refuse_all(why, GZ_MALFORMED, "文首未找到案号：请核对文件，", kind->other_way);
    TRY(judgment_heading_check_one_case(head, why));
    TRY(list_cases(s, &pool, &delivery));
    const struct delivery_match match = delivered_paper_match(head, &delivery);
    if (match.outcome == DELIVERY_UNUSED)
        return refuse_all(why, GZ_MALFORMED, "标题不是", kind->title,
                          "，或案号属于其他程序：请核对文件，", kind->other_way);
    for (size_t i = 0; i < s->n; i++) {
        if (!match.fits[i]) continue;
        *out = (struct matched_case){.suit = &s->suits[i], .organisation = s->organisations[i]};
        return GZ_OK;
    }
    return refuse_all(why, GZ_MALFORMED, "案号", head->number.printed,
                      "不在本批案件中：请核对案号，或选择该案后上传");
}

enum gz_err uploaded_paper_match_judgment(const struct court_staff_context  *d,
                                          const struct cases_heard_together *s,
                                          const struct decision_paper       *judgment,
                                          struct matched_case *out, struct buf *why)
{
    DEFER(court_status_fini) struct court_status status = {0};
    TRY(find_case(s, judgment, &of_judgment, out, why));
    TRY(court_status_parse(buf_bytes(&out->suit->status), NULL, &status));
    const struct docket       *docket = &status.progress.docket;
    const struct docket_entry *reported = docket_find_current_judgment(docket);
    const char                *known =
        docket_entry_file_hash(docket_find_entry_with_decision_pdf(status.stored, docket));
    if (known[0] != 0)
        return refuse_all(why, GZ_CONFLICT, status.case_number,
                          strcmp(judgment->sm3, known) == 0
                              ? "已登记同一份判决书，无须再次上传"
                              : "已有另一份裁判文书：如需更换，请先在该案中撤销原登记");
    out->is_unusual = case_is_assigned_to_other_judge(d, docket) ||
                      days_since_1970_or_zero(court_case_hearing_date(&status.progress)) >
                          days_since_1970_or_zero(date_in_beijing(d->now));
    if (reported != NULL) out->reported_on = docket_entry_event_date(reported);
    return GZ_OK;
}

static bool names_defendant(const struct judgment_heading *head, const struct decoded_suit *c)
{
    POOL_EACH(party, c->filing.parties)
        if (party->role == CASE_DEFENDANT && judgment_heading_names_defendant(head, party->name))
            return true;
    return false;
}

enum gz_err uploaded_paper_match_notice(const struct court_staff_context  *d,
                                        const struct cases_heard_together *s,
                                        const struct decision_paper       *notice,
                                        struct matched_case *out, struct buf *why)
{
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    bool                                         is_due = false;
    TRY(find_case(s, notice, &of_notice, out, why));
    if (notice->heading.is_draft)
        return refuse(why, GZ_MALFORMED, "文书仍有“草稿”等字样：请改传已盖章的正式文书");
    TRY(decoded_suit_init(&c, d, out->suit));
    /* A batch has consecutive numbers, so one misread digit names another of its cases. */
    if (notice->is_recognised && !names_defendant(&notice->heading, &c))
        return refuse_all(why, GZ_MALFORMED, "扫描件的案号识别为", c.status.case_number,
                          "，但未读到该案被告的名称：请核对文件，" SEND_NOTICE_ALONE);
    TRY(acceptance_notice_is_due(d->db, out->suit->id, &is_due));
    return is_due && c.status.progress.state <= COURT_CONCLUDED
               ? GZ_OK
               : refuse_all(why, GZ_CONFLICT, c.status.case_number,
                            "已发出通知书或已终结，无须再次上传");
}
