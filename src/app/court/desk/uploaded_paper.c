#include "app/court/desk/uploaded_paper.h"

#include "app/court/desk/judicial_findings.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "litigation/loan_event.h"
#include "store/court/pending_acceptance_notices.h"

#define ENTER_JUDGMENT_ALONE "或在该案中通过“补录流程节点”登记"
#define SEND_NOTICE_ALONE    "或在该案中点击“发受理案件通知书”"

/* `other_way` ends a refusal with the way to enter a paper whose number cannot be read. */
static enum gz_err find_case_by_number(const struct cases_heard_together *s,
                                       const struct decision_paper *paper, const char *other_way,
                                       struct matched_case *out, struct buf *why)
{
    if (paper->text.n == 0)
        return refuse_all(why, GZ_MALFORMED, "扫描件无法识别案号：请上传带文字的 PDF，", other_way);
    if (!paper->heading.number.is_known)
        return refuse_all(why, GZ_MALFORMED, "文首未找到案号：请核对文件，", other_way);
    for (size_t i = 0; i < s->n; i++) {
        DEFER(court_status_fini) struct court_status status = {0};
        TRY(court_status_parse(buf_bytes(&s->suits[i].status), NULL, &status));
        if (!case_number_is_same(paper->heading.number.printed, status.case_number)) continue;
        *out = (struct matched_case){.suit = &s->suits[i], .organisation = s->organisations[i]};
        return GZ_OK;
    }
    return refuse_all(why, GZ_MALFORMED, "案号", paper->heading.number.printed,
                      "不在本批案件中：请核对案号，或选择该案后上传");
}

enum gz_err uploaded_paper_match_judgment(const struct court_staff_context  *d,
                                          const struct cases_heard_together *s,
                                          const struct decision_paper       *judgment,
                                          struct matched_case *out, struct buf *why)
{
    DEFER(court_status_fini) struct court_status status = {0};
    TRY(find_case_by_number(s, judgment, ENTER_JUDGMENT_ALONE, out, why));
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

/* A case system prints the summons and the other notices under the same case number. */
static bool is_acceptance_notice(const struct judgment_heading *head)
{
    const struct bytes title = bytes_str(head->other_title);
    return strstr(head->other_title, "不予") == NULL &&
           (bytes_ends(title, BYTES_LIT("受理案件通知书")) ||
            bytes_ends(title, BYTES_LIT("受理通知书")));
}

static bool names_defendant(const struct judgment_heading *head, const struct decoded_suit *c)
{
    POOL_EACH(party, c->filing.parties)
        if (party->role == CASE_DEFENDANT && judgment_heading_names_defendant(head, party->name))
            return true;
    return false;
}

/* A case system can print many notices into one file, which would all go to the first one's
 * plaintiff and into its case file. */
static enum gz_err check_no_other_case(const struct cases_heard_together *s,
                                       const struct judgment_heading     *head,
                                       const struct filing_row *own, struct buf *why)
{
    for (size_t i = 0; i < s->n; i++) {
        DEFER(court_status_fini) struct court_status status = {0};
        if (&s->suits[i] == own) continue;
        TRY(court_status_parse(buf_bytes(&s->suits[i].status), NULL, &status));
        if (case_number_is_cited(status.case_number, head->opening))
            return refuse_all(why, GZ_MALFORMED, "文件中还有", status.case_number,
                              "：请每案一个文件，" SEND_NOTICE_ALONE);
    }
    return GZ_OK;
}

enum gz_err uploaded_paper_match_notice(const struct court_staff_context  *d,
                                        const struct cases_heard_together *s,
                                        const struct decision_paper       *notice,
                                        struct matched_case *out, struct buf *why)
{
    DEFER(decoded_suit_fini) struct decoded_suit c = {0};
    bool                                         is_due = false;
    TRY(find_case_by_number(s, notice, SEND_NOTICE_ALONE, out, why));
    if (!is_acceptance_notice(&notice->heading))
        return refuse(why, GZ_MALFORMED, "标题不是受理案件通知书：请核对文件，" SEND_NOTICE_ALONE);
    if (notice->heading.is_draft)
        return refuse(why, GZ_MALFORMED, "文书仍有“草稿”等字样：请改传已盖章的正式文书");
    TRY(check_no_other_case(s, &notice->heading, out->suit, why));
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
