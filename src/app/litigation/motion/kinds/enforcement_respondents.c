#include "app/litigation/motion/kinds/enforcement_respondents.h"

#include <string.h>

#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/motion/kinds/corrected_defendants.h"
#include "app/litigation/suit/loan_parties.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* Nothing is enforced against a party who has died or been deregistered. A draft becomes outdated
 * when that happens to another debtor. LAW 变更追加规定#10 */
static enum gz_err check_somebody_is_left(struct motion_builder *d)
{
    DEFER(json_unref) json_t *gone = json_array();
    POOL_EACH(one, d->debt.left->debtors)
        if (outstanding_debtor_owes(one) && !one->is_respondent)
            json_array_append_new(gone, json_string(one->named->name));
    const bool has_gone = json_array_size(gone) > 0;
    motion_watch_fact_for_changes(d, "被申请人",
                                  has_gone ? motion_join_texts(gone, NULL, "、") : NULL);
    if (d->debt.left->respondents_n > 0 || d->debt.liable.n == 0) return GZ_OK;
    return refuse(
        d->why, GZ_CONFLICT,
        has_gone
            ? "被执行人已死亡或注销：须以其遗产管理人、继承人或权利义务承受人为被申请人，请由律师起草"
            : "各被告在文书确定的责任范围内已无应付款项，没有可列的被申请人：请核对判项、回款和财产");
}

/* The decision and staff's mark contradict each other, and only staff know which is wrong. */
static enum gz_err check_no_respondent_is_mistaken(struct motion_builder *d)
{
    POOL_EACH(one, d->debt.left->debtors)
        if (one->is_respondent && one->party->is_mistaken)
            return refuse_all(d->why, GZ_CONFLICT, "判项载明", one->named->name,
                              "承担责任，但其已标为录入有误：请对照文书更正判项；"
                              "其确为当事人的，请在“当事人和担保”中点击“仍列为被告”");
    return GZ_OK;
}

enum gz_err enforcement_respondents_check(struct motion_builder *d)
{
    TRY(check_no_respondent_is_mistaken(d));
    return check_somebody_is_left(d);
}

/* --- what the reviewer is told ---------------------------------------------------------------- */

const char *enforcement_respondents_reason(const struct motion_builder *d,
                                           enum debtor_standing         standing)
{
    static const char *const reasons[] = {[DEBTOR_OWES] = "",
                                          [DEBTOR_OWES_SECURITIES] = "仅以担保物承担责任",
                                          [DEBTOR_IS_FREED] = "按判项不承担责任",
                                          [DEBTOR_PAID_LIMIT] = "已付足最高额",
                                          [DEBTOR_PAID_SHARE] = "已付清其应承担的部分",
                                          [DEBTOR_GAVE_SECURITIES] = "提供的担保物已全部处置",
                                          [DEBTOR_IS_STRUCK_OUT] = "已标为录入有误",
                                          [DEBTOR_IS_UNNAMED] = "不在判项之中"};
    return standing == DEBTOR_IS_UNNAMED && d->debt.operative_part->is_stand_in ? "未登记为本案被告"
                                                                                : reasons[standing];
}

/* Appends the reason that staff gave when they took the party out. */
static enum gz_err append_reason_of_staff(const struct motion_builder   *d,
                                          const struct party_in_history *party, struct buf *out)
{
    DEFER(loan_obligations_fini) struct loan_obligations o = {0};
    const struct motion_suit_context                    *m = d->context;
    TRY(loan_parties_read(m->l->bank, m->l->db, m->facts, &o));
    POOL_EACH(p, o.persons) {
        const char *key = loan_history_find_party_key(m->history, bytes_str(p->key));
        if (key != NULL && strcmp(key, party->key) == 0 && p->omitted_because[0] != 0)
            return buf_add_all(out, "（经办人的理由：", p->omitted_because, "）");
    }
    return GZ_OK;
}

static enum gz_err warn_of_absence(struct motion_builder *d, const struct outstanding_debtor *one)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    const bool                       has_ceased = outstanding_debtor_owes(one);
    TRY(buf_add_all(&text, one->party->label,
                    has_ceased ? "已死亡或注销"
                               : enforcement_respondents_reason(d, one->standing)));
    if (one->named == NULL && one->party->is_omitted)
        TRY(append_reason_of_staff(d, one->party, &text));
    TRY(buf_add_all(&text, d->contract_no == NULL ? "，未" : "，未就该合同", "列为被申请人",
                    has_ceased ? "：请另行申请变更、追加其遗产管理人、继承人或权利义务承受人。"
                               : "。"));
    motion_add_reviewer_warning(d, json_of_bytes(buf_bytes(&text)));
    return GZ_OK;
}

static void warn_of_special_respondent(struct motion_builder           *d,
                                       const struct outstanding_debtor *one)
{
    const struct judgment_debtor *named = one->named;
    if (one->party->is_omitted)
        motion_add_reviewer_warning(
            d, json_sprintf("%s已标为不列为被告，但按登记的%s仍列为被申请人：请对照文书核对。",
                            named->name, d->debt.operative_part->is_stand_in ? "被告" : "判项"));
    if (named->bankrupt_on.year != 0)
        motion_add_reviewer_warning(
            d, json_sprintf("%s已进入破产程序：对其的执行应当中止，请向管理人申报债权。",
                            named->name));
    if (one->standing == DEBTOR_OWES_SECURITIES && named->judged.liability != LIABLE_COLLATERAL)
        motion_add_reviewer_warning(d,
                                    json_sprintf("保证人%s已付足最高额，仅就其担保物列为被申请人："
                                                 "请对照文书，核对保证和担保物是否共用一个限额。",
                                                 named->name));
    else if (named->is_mode_unknown)
        motion_add_reviewer_warning(
            d, json_sprintf("%s的保证方式不详：请对照文书核对。", named->name));
    else if (named->judged.liability == LIABLE_GENERAL)
        motion_add_reviewer_warning(
            d, json_sprintf("%s为一般保证人：先执行借款人的财产，不能清偿的部分方由其承担。",
                            named->name));
}

/* --- the list --------------------------------------------------------------------------------- */

/* A respondent who is missing from the court's data, such as a defendant who was added on paper,
 * has only a name. */
static json_t *details_of(const struct motion_builder *d, const json_t *defendants,
                          const struct judgment_debtor *named)
{
    JSON_EACH(p, defendants) {
        const char *key = corrected_defendants_key(d, p);
        if (key != NULL && strcmp(key, named->judged.key) == 0) return json_incref(p);
    }
    return json_pack("{s:s, s:s}", "type", "person", "name", named->name);
}

enum gz_err enforcement_respondents_list(struct motion_builder *d, struct enforcement_claim *out)
{
    DEFER(json_unref) json_t *defendants = motion_defendants_for_template(d);
    out->names = json_array();
    out->respondents = json_array();
    out->numbers = json_array();
    POOL_EACH(one, d->debt.left->debtors) {
        if (!one->is_respondent) {
            TRY(warn_of_absence(d, one));
            continue;
        }
        const char *number = one->party->number;
        warn_of_special_respondent(d, one);
        TRY(json_append(out->names, json_string(one->named->name)));
        TRY(json_append(out->respondents, details_of(d, defendants, one->named)));
        TRY(json_append(out->numbers, json_string(number == NULL ? "" : number)));
    }
    return GZ_OK;
}
