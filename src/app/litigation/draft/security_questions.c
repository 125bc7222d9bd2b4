#include "app/litigation/draft/security_questions.h"

#include "app/litigation/suit/stated_security.h"
#include "app/loan/party_classification.h"
#include "document/imported_record.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/security_wording.h"

static enum gz_err ask_if(bool is_open, struct bytes subject, const char *predicate, json_t *list)
{
    if (!is_open) return GZ_OK;
    return json_append(list,
                       json_sprintf("%.*s%s", (int)subject.n, (const char *)subject.p, predicate));
}

static struct bytes number_of(const struct suit_party *p)
{
    return p->credit_code.n > 0 ? p->credit_code : p->id_number;
}

/* Returns NULL for a guarantee that staff have entered themselves. */
static const struct voucher_record *find_guarantors_record(const struct loan_facts *f,
                                                           const struct suit_party *p)
{
    const struct voucher_record *newest = NULL;
    LOAN_RECORD_EACH(r, f)
        if (record_is_current_and_of_kind(f, r, "loan.party") &&
            loan_field_value(f, r, "guarantee.mode").n > 0 &&
            id_numbers_match(party_id_or_credit_code(f, r), number_of(p)))
            newest = r;
    return newest;
}

static enum gz_err ask_about_guarantee(const struct loan_facts *f, const struct suit_facts *s,
                                       const struct suit_party *p, json_t *list)
{
    const struct voucher_record *r = find_guarantors_record(f, p);
    const struct suit_guarantee *g = p->guarantee;
    TRY(ask_if(g->lacks_max, p->label, "提供最高额保证，最高债权额不详", list));
    if (r == NULL) return GZ_OK;
    TRY(ask_if(stated_security_is_denial(loan_field_value(f, r, "guarantee.title")), p->label,
               "已签订书面保证（记录写作没有保证合同）", list));
    const bool is_unlimited = !g->lacks_max && money_fen(g->max) == 0;
    const bool has_contracts_day = !voucher_is_imported(r) &&
                                   loan_field_value(f, r, "guarantee.signed_on").n == 0 &&
                                   date_is_same(g->signed_on, s->contract->signed_on);
    TRY(ask_if(g->in_contract && stated_security_in_contract(f, r) == STATED_NOTHING, p->label,
               "的保证载于借款合同", list));
    TRY(ask_if(!g->in_contract && has_contracts_day, p->label, "的保证合同与借款合同同日签订",
               list));
    return ask_if(is_unlimited && stated_security_has_maximum(f, r) == STATED_NOTHING, p->label,
                  "的保证不是最高额保证", list);
}

static enum gz_err ask_about_collateral(const struct suit_collateral_item *item, json_t *list)
{
    const struct bytes unknown = BYTES_LIT(SECURITY_UNKNOWN);
    TRY(ask_if(bytes_eq(item->registered, unknown), item->object, "的登记情况不详，仍请求优先受偿",
               list));
    TRY(ask_if(bytes_eq(item->is_max, unknown), item->object,
               "是否最高额担保不详，请求优先受偿不设限额", list));
    TRY(ask_if(bytes_eq(item->is_max, BYTES_LIT("是")), item->object,
               "是最高额担保，最高债权额不详", list));
    return ask_if(item->is_max_shared, item->object, "共用一个最高债权额", list);
}

static enum gz_err ask_if_separate(struct bytes one, struct bytes other, json_t *list)
{
    return json_append(list,
                       json_sprintf("%.*s与%.*s的最高债权额分别计算，不共用", (int)one.n,
                                    (const char *)one.p, (int)other.n, (const char *)other.p));
}

static bool is_same_maximum(struct money a, struct money b)
{
    return money_fen(a) > 0 && money_cmp(a, b) == 0;
}

/* A sheet's row has one maximum for all guarantors and one for all things, which they may share.
 * Each of several claims takes the whole amount. LAW 民法典#420 */
static enum gz_err ask_about_repeated_maximums(const struct suit_derived *d, json_t *list)
{
    const struct suit_guarantors      *groups = d->guarantees.first;
    const struct suit_collateral_item *things = d->priorities.first;
    for (size_t i = 0; i < d->guarantees.n; i++)
        for (size_t k = i + 1; k < d->guarantees.n; k++) {
            const struct suit_party *one = groups[i].members.first,
                                    *other = groups[k].members.first;
            if (is_same_maximum(groups[i].max, groups[k].max))
                TRY(ask_if_separate(one->label, other->label, list));
        }
    for (size_t i = 0; i < d->priorities.n; i++)
        for (size_t k = i + 1; k < d->priorities.n; k++)
            if (is_same_maximum(things[i].max, things[k].max))
                TRY(ask_if_separate(things[i].object, things[k].object, list));
    return GZ_OK;
}

enum gz_err security_questions_add(const struct loan_facts *f, const struct suit_facts *s,
                                   json_t *list)
{
    const struct suit_party           *defendants = s->defendants.first;
    const struct suit_collateral_item *priorities = s->derived->priorities.first;
    for (const struct suit_party *p = defendants; p < defendants + s->defendants.n; p++) {
        const struct security_scans scans = stated_security_scans(f, number_of(p));
        if (p->guarantee != NULL) TRY(ask_about_guarantee(f, s, p, list));
        TRY(ask_if(p->things.n > 0 && scans.has_unnamed && !scans.has_contract, p->label,
                   "的抵押或质押材料中有担保的书面约定", list));
    }
    for (size_t i = 0; i < s->derived->priorities.n; i++)
        TRY(ask_about_collateral(&priorities[i], list));
    if (!voucher_is_imported(loan_first_contract(f))) return GZ_OK;
    return ask_about_repeated_maximums(s->derived, list);
}
