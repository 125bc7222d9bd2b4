#include "app/litigation/draft/suit_omissions.h"

#include "app/litigation/draft/render_suit_documents.h"
#include "app/litigation/draft/security_questions.h"
#include "app/litigation/settings/contract_title.h"
#include "app/litigation/settings/electronic_service.h"
#include "app/litigation/suit/mentioned_securities.h"
#include "app/loan/loan_paper.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/suit_derived_values.h"

static enum gz_err describe_security(struct bytes owners, struct bytes kind, struct buf *out)
{
    TRY(buf_add(out, owners));
    TRY(buf_add_str(out, owners.n > 0 ? "提供的" : ""));
    TRY(buf_add(out, kind));
    return buf_add_str(out, "担保");
}

/* If no borrower at all can be sued, the complaint's validation says so. */
static bool has_other_borrower(const struct loan_obligations *o, const struct loan_person *p)
{
    POOL_EACH(one, o->obligations)
        if (one->ground == GROUND_BORROWER && one->person != p && !one->person->is_omitted)
            return true;
    return false;
}

/* The reviewer confirms each omission by its reason. A successor is the reason for leaving out his
 * predecessor. */
static enum gz_err require_reason_for_omission(const struct loan_obligations *o,
                                               const struct loan_person      *p,
                                               struct screening_results      *out)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    if (!p->is_omitted || text_says_something(bytes_str(p->omitted_because)) ||
        loan_obligations_is_succeeded(o, p))
        return GZ_OK;
    TRY(buf_add_all(&text, "不起诉", p->label,
                    "须写明理由：请在 --answers 或设置文件 matters 的 defendants 中填写 why"));
    const struct bytes problem = buf_bytes(&text);
    return screening_results_add(out, SCREENING_SCREEN_SETTINGS, &problem);
}

enum gz_err suit_omissions_screen(const struct loan_obligations *o, struct screening_results *out)
{
    POOL_EACH(s, o->securities) {
        DEFER(wiped_buf_fini) struct buf text = {0};
        if (s->state != SECURITY_UNDESCRIBED) continue;
        TRY(describe_security(bytes_str(s->owners), bytes_str(security_wording_kinds[s->kind]),
                              &text));
        const struct bytes security = buf_bytes(&text);
        TRY(screening_results_add(out, SCREENING_SCREEN_SECURITY, &security));
    }
    POOL_EACH(p, o->persons) {
        const struct bytes name = bytes_str(p->name);
        TRY(require_reason_for_omission(o, p, out));
        if (p->is_only_in_contract && !loan_obligations_is_succeeded(o, p) &&
            has_other_borrower(o, p))
            TRY(screening_results_add(out, SCREENING_SCREEN_BORROWER_OMITTED, &name));
    }
    return GZ_OK;
}

/* --- what the reviewer confirms --------------------------------------------------------------- */

static bool lists_kind(struct suit_struct_array list, enum loan_security_kind kind)
{
    const struct suit_collateral_item *all = list.first;
    for (size_t i = 0; i < list.n; i++)
        if (bytes_eq(all[i].kind, bytes_str(security_wording_kinds[kind]))) return true;
    return false;
}

static bool states_kind(const struct suit_facts *s, enum loan_security_kind kind)
{
    if (kind == SECURED_BY_GUARANTEE && s->derived->signed_guarantors.n > 0) return true;
    return lists_kind(s->collateral, kind) || lists_kind(s->reserved, kind);
}

/* An earlier release may have drafted the suit without a kind that the contract names. */
static enum gz_err ask_about_securities(const struct loan_facts *f, const struct suit_facts *s,
                                        json_t *list)
{
    const struct security_overview said = mentioned_securities_of_contracts(f);
    bool                           has_any = false;
    for (enum loan_security_kind kind = 0; kind < SECURED_KINDS; kind++) {
        has_any |= states_kind(s, kind);
        if (kind != SECURED_OTHERWISE && said.mentions[kind] && !states_kind(s, kind))
            TRY(json_append(
                list, json_sprintf("合同记录载明的%s担保并不存在", security_wording_kinds[kind])));
    }
    if (said.is_complete) return GZ_OK;
    const char *claim = has_any ? "除起诉状所列以外，该笔贷款没有其他担保" : "该笔贷款没有担保";
    const struct bytes words =
        loan_field_value(f, loan_newest_record_of_kind(f, "loan.contract", 0), "guarantee");
    return json_append(list, words.n == 0 ? json_string(claim)
                                          : json_sprintf("%s（合同记录的担保概况为“%.*s”）", claim,
                                                         (int)words.n, (const char *)words.p));
}

static enum gz_err ask_about_reason(const char *omission, struct bytes subject, struct bytes why,
                                    json_t *list)
{
    if (why.n == 0) return GZ_OK; /* The reason is with the stop that the officer overrode. */
    return json_append(list,
                       json_sprintf("%s%.*s，保留权利。理由：%.*s", omission, (int)subject.n,
                                    (const char *)subject.p, (int)why.n, (const char *)why.p));
}

static enum gz_err ask_about_omissions(const struct suit_facts *s, json_t *list)
{
    const struct suit_party           *signers = s->signers.first;
    const struct suit_collateral_item *reserved = s->reserved.first;
    for (size_t i = 0; i < s->signers.n; i++)
        TRY(ask_about_reason("本案不起诉", signers[i].name, signers[i].why, list));
    for (size_t i = 0; i < s->reserved.n; i++) {
        DEFER(wiped_buf_fini) struct buf text = {0};
        TRY(describe_security(reserved[i].owner, reserved[i].kind, &text));
        TRY(ask_about_reason("本案不主张", buf_bytes(&text), reserved[i].why, list));
    }
    return GZ_OK;
}

static enum gz_err ask_about_absences(const struct suit_facts *s, json_t *list)
{
    const struct suit_clauses *clauses = s->contract->clauses;
    if (s->plaintiff->agents.n == 0)
        TRY(json_append(list, json_string("本案不委托诉讼代理人，由负责人本人办理")));
    if (bytes_eq(s->plaintiff->service->e_service, BYTES_LIT(ELECTRONIC_SERVICE_UNSAID)))
        TRY(json_append(list, json_string("“设置”未选择是否同意电子送达：文书上留空，"
                                          "机器人立案时填“不同意”")));
    if (clauses->jurisdiction == NULL)
        TRY(json_append(list, json_string("合同没有管辖或仲裁条款")));
    if (clauses->service.n == 0 && !suit_has_agreed_service_address(s))
        TRY(json_append(list, json_string("合同没有送达地址条款")));
    return s->preserved != NULL ? GZ_OK : json_append(list, json_string("本行未申请诉前保全"));
}

/* Nothing reads an imported scan, so a wrong name puts another loan's paper into the evidence. */
static enum gz_err ask_about_scans(const struct loan_facts *f, json_t *list)
{
    if (loan_paper_next(f, LOAN_PAPER_CONTRACT, (struct bytes){0}, NULL) == NULL) return GZ_OK;
    return json_append(list, json_string("导入的扫描件确属本案（系统只按文件名对应，未核对内容）"));
}

enum gz_err suit_omissions_add_to_json(const json_t *settings, const struct loan_facts *f,
                                       struct loaded_suit *draft, json_t *answer)
{
    DEFER(parsed_suit_free) struct parsed_suit *parsed = NULL;
    DEFER(json_unref) json_t                   *list = json_array();
    struct bytes                                text;
    TRY(loaded_suit_get_json_text(draft, &text));
    TRY(suit_parse(text, &parsed));
    const struct suit_facts *s = parsed_suit_get_facts(parsed);
    if (s->derived == NULL) return GZ_OK; /* It has no papers, and cannot be approved. */
    TRY(ask_about_securities(f, s, list));
    TRY(security_questions_add(f, s, list));
    if (contract_title_is_of_other_text(settings, f))
        TRY(json_append(list, json_string("该笔贷款的合同条款与“设置”中个人合同的条款相同")));
    TRY(ask_about_omissions(s, list));
    TRY(ask_about_absences(s, list));
    TRY(ask_about_scans(f, list));
    return json_put(answer, "to_confirm", json_incref(list));
}
