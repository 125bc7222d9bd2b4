#include "app/litigation/motion/kinds/enforcement_respondents.h"

#include <string.h>

#include "app/litigation/motion/kinds/corrected_defendants.h"
#include "base/refusal.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static const struct party_in_history *party_of(const struct motion_builder  *d,
                                               const struct judgment_debtor *debtor)
{
    return loan_history_party_by_key(d->context->history, debtor->judged.key);
}

static bool is_enforcement_respondent(const struct judgment_debtor *party)
{
    return party->judged.liability != LIABLE_NONE && !party_has_paid_liability_cap(party);
}

/* Refuses the application if every respondent has died or been deregistered, because nothing is
 * enforced against such a party. A draft becomes outdated when another respondent dies or is
 * deregistered. LAW 变更追加规定#10 */
static enum gz_err check_some_respondent_still_exists(struct motion_builder *d)
{
    DEFER(json_unref) json_t *gone = json_array();
    bool                      has_living = false;
    POOL_EACH(one, d->debt.liable) {
        if (!is_enforcement_respondent(one)) continue;
        if (one->ceased_on.year == 0) has_living = true;
        else json_array_append_new(gone, json_string(one->name));
    }
    const bool has_gone = json_array_size(gone) > 0;
    motion_watch_fact_for_changes(d, "被申请人",
                                  has_gone ? motion_join_texts(gone, NULL, "、") : NULL);
    if (has_living || !has_gone) return GZ_OK;
    return refuse(
        d->why, GZ_CONFLICT,
        "被执行人已死亡或注销：须以其遗产管理人、继承人或权利义务承受人为被申请人，请由律师起草");
}

bool enforcement_respondents_include(const struct judgment_debtor *party)
{
    return is_enforcement_respondent(party) && party->ceased_on.year == 0;
}

/* The decision and staff's mark contradict each other, and only staff know which is wrong. */
static enum gz_err check_no_respondent_is_mistaken(struct motion_builder *d)
{
    POOL_EACH(one, d->debt.liable)
        if (enforcement_respondents_include(one) && party_of(d, one)->is_mistaken)
            return refuse_all(d->why, GZ_CONFLICT, "判项载明", one->name,
                              "承担责任，但其已标为录入有误：请对照文书更正判项；"
                              "其确为当事人的，请在“当事人和担保”中点击“仍列为被告”");
    return GZ_OK;
}

enum gz_err enforcement_respondents_check(struct motion_builder *d)
{
    TRY(check_no_respondent_is_mistaken(d));
    return check_some_respondent_still_exists(d);
}

/* Returns a new array of the respondents' names, and adds warnings about special cases. */
static json_t *list_respondent_names(struct motion_builder *d)
{
    json_t *debtors = json_array();
    POOL_EACH(one, d->debt.liable) {
        if (!is_enforcement_respondent(one)) continue;
        if (one->ceased_on.year != 0) {
            motion_add_reviewer_warning(
                d, json_sprintf("%s已死亡或注销，未列为被申请人："
                                "请另行申请变更、追加其遗产管理人、继承人或权利义务承受人。",
                                one->name));
            continue;
        }
        json_array_append_new(debtors, json_string(one->name));
        if (party_of(d, one)->is_omitted)
            motion_add_reviewer_warning(
                d, json_sprintf("%s已标为不列为被告，但按登记的%s仍列为被申请人：请对照文书核对。",
                                one->name, d->debt.operative_part->is_stand_in ? "被告" : "判项"));
        if (one->bankrupt_on.year != 0)
            motion_add_reviewer_warning(
                d, json_sprintf("%s已进入破产程序：对其的执行应当中止，请向管理人申报债权。",
                                one->name));
        if (one->is_mode_unknown)
            motion_add_reviewer_warning(
                d, json_sprintf("%s的保证方式不详：请对照文书核对。", one->name));
        else if (one->judged.liability == LIABLE_GENERAL)
            motion_add_reviewer_warning(
                d, json_sprintf("%s为一般保证人：先执行借款人的财产，不能清偿的部分方由其承担。",
                                one->name));
    }
    return debtors;
}

/* Returns a new array of the respondents with their details. A respondent who is missing from the
 * court's data, such as a defendant who was added on paper, has only a name. */
static json_t *respondents_json(const struct motion_builder *d)
{
    DEFER(json_unref) json_t *defendants = motion_defendants_for_template(d);
    json_t                   *list = json_array();
    POOL_EACH(one, d->debt.liable) {
        json_t *found = NULL;
        if (!enforcement_respondents_include(one)) continue;
        JSON_EACH(p, defendants) {
            const char *key = corrected_defendants_key(d, p);
            if (found == NULL && key != NULL && strcmp(key, one->judged.key) == 0) found = p;
        }
        json_array_append_new(
            list, found != NULL ? json_incref(found)
                                : json_pack("{s:s, s:s}", "type", "person", "name", one->name));
    }
    return list;
}

static json_t *list_respondent_numbers(const struct motion_builder *d)
{
    json_t *numbers = json_array();
    POOL_EACH(one, d->debt.liable) {
        const char *number = party_of(d, one)->number;
        if (enforcement_respondents_include(one))
            json_array_append_new(numbers, json_string(number == NULL ? "" : number));
    }
    return numbers;
}

void enforcement_respondents_list(struct motion_builder *d, struct enforcement_claim *out)
{
    out->names = list_respondent_names(d);
    out->respondents = respondents_json(d);
    out->numbers = list_respondent_numbers(d);
}
