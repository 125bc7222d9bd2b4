#include "app/court/party/settlement_reply_check.h"

#include "app/court/filing/settlement_request_filing.h"
#include "base/chinese_date.h"
#include "base/refusal.h"

enum gz_err settlement_reply_check(const struct case_with_defendants       *c,
                                   const struct case_defendant             *d,
                                   const struct submitted_document_content *content,
                                   struct date given_on, struct buf *why)
{
    DEFER(settlement_filing_fini) struct settlement_filing s = {0};
    const struct court_case_progress                      *progress = &c->decoded.status.progress;
    const char *obstacle = settlement_why_reply_barred(progress, given_on);
    if (!d->is_served)
        return refuse(why, GZ_CONFLICT, "起诉状尚未送达该被告：法院登记送达后方可办理");
    if (!court_case_has_party(progress, d->position))
        return refuse(why, GZ_CONFLICT, "原告已撤回对该被告的起诉，无需表态");
    if (obstacle != NULL) return refuse(why, GZ_CONFLICT, obstacle);
    TRY(settlement_filing_find_newest(&c->decoded, &s));
    if (strcmp(s.row.reference, content->request) != 0)
        return refuse(why, GZ_CONFLICT, "原告已经提出新的方案：请刷新页面，看过以后再表态");
    if (s.row.state == COURT_REFUSED)
        return refuse(why, GZ_CONFLICT, "法院已决定不按该方案调解，案件继续审理");
    if (given_on.year != 0 ||
        settlement_count_party_replies(&progress->docket, d->position) < SETTLEMENT_REPLIES_MAX)
        return GZ_OK;
    return refuse(why, GZ_LIMIT, "同一方案最多在网上表态 20 次：再要改变的，请到法院窗口办理");
}

static enum gz_err append_settlement_terms(const struct case_with_defendants *c,
                                           const struct operative_part *t, struct buf *out)
{
    TRY(buf_addf(out, "\n分%zu期归还共计", t->instalments.n));
    TRY(money_add_grouped(money_of_fen(settlement_instalments_total_fen(t)), out));
    TRY(buf_add_str(out, "元："));
    POOL_EACH(one, t->instalments) {
        TRY(buf_add_all(out, date_in_chinese(date_of_days(one->day)).text, "前"));
        TRY(money_add_grouped(money_of_fen(one->amount), out));
        TRY(buf_add_str(out, one + 1 < t->instalments.all + t->instalments.n ? "元；" : "元。"));
    }
    for (const struct case_defendant *d = c->defendants; d < c->defendants + c->defendants_n; d++) {
        if (!court_case_has_party(&c->decoded.status.progress, d->position)) continue;
        TRY(buf_add_all(out, "\n", d->participant->label));
        TRY(liable_party_append_liability_text(settlement_liability_of_party(t, d->position), out));
        TRY(buf_add_str(out, "。"));
    }
    TRY(buf_add_all(out, "\n", settlement_missed_instalment_clause(t), "。"));
    return t->other[0] == 0 ? GZ_OK : buf_add_all(out, "\n其他条款：", t->other);
}

enum gz_err settlement_reply_append_terms(const struct case_with_defendants *c, struct buf *out)
{
    DEFER(settlement_filing_fini) struct settlement_filing s = {0};
    TRY(settlement_filing_load_newest_with_content(&c->decoded, &s));
    TRY(buf_add_all(out, "原告调解申请书（编号", s.row.reference, "）所载的方案"));
    return s.has_plan ? append_settlement_terms(c, &s.plan.terms, out) : GZ_OK;
}
