#include "app/court/desk/ancillary_form.h"

#include "app/form/operative_part_form.h"
#include "host/json_type_conversions.h"

/* Each list has the label for yes, and then that for no. */
static const struct form_choice verdicts[] = {{"支持", NULL}, {"不予支持", NULL}, {0}};
static const struct form_choice dismissals[] = {
    {REST_DISMISSED, NULL}, {REST_NOT_DISMISSED, NULL}, {0}};

enum { FEE_PARTS = 2 };
static const struct form_field fee_fields[] = {
    {"fee_preservation", "保全费", TYPED_MONEY, true, .may_be_zero = true},
    {"fee_publication", "公告费", TYPED_MONEY, true, .may_be_zero = true},
    [FEE_PARTS] = {"fee_total", "诉讼费", TYPED_MONEY, .may_be_zero = true,
                   .hint = "本案应收的受理费、保全费、公告费合计。减半收取的，按减半后的金额计。"},
    {"fee", "被告负担的诉讼费", TYPED_MONEY, .may_be_zero = true},
    {"fee_to_bank", "其中直接付给原告", TYPED_MONEY, .may_be_zero = true,
     .hint = "文书未写明的填 0。其余部分向法院交纳，原告预交的该部分由法院退还。"},
    {0}};

/* A 调解书 prints everything beyond the halved 受理费 as one sum. */
const struct form_field *ancillary_form_fee_fields(enum decision_document_kind kind)
{
    return kind == DECIDED_BY_SETTLEMENT ? fee_fields + FEE_PARTS : fee_fields;
}

const struct form_field *ancillary_form_last_fields(enum decision_document_kind kind)
{
    static const struct form_field fields[] = {
        {"termination", "解除合同", TYPED_CHOICE, true, .choices = verdicts},
        {"other_claims", "其他诉讼请求", TYPED_CHOICE, true, .choices = dismissals},
        {0}};
    return kind == DECIDED_BY_JUDGMENT ? fields : NULL;
}

struct collateral_names ancillary_form_collateral(const struct case_with_defendants *c,
                                                  struct memory_pool                *pool)
{
    const struct filed_suit_defendant_view suit = case_data_for_defence_form(c, 0);
    struct filed_collateral_item           item;
    struct collateral_names                names = {0};
    for (size_t i = 0; filed_suit_collateral_item_at(&suit, i, &item); i++)
        POOL_APPEND(pool, names, &item.asset);
    return names;
}

static bool is_chosen(const struct form *form, const char *key, const struct form_choice *choice)
{
    return json_member_is(form->values, key, choice->word);
}

void ancillary_form_read(struct form *form, struct operative_part *p)
{
    p->terminates_contract = is_chosen(form, "termination", verdicts);
    p->dismisses_rest = is_chosen(form, "other_claims", dismissals);
    p->preservation_fee = money_fen(json_member_money(form->values, "fee_preservation"));
    p->publication_fee = money_fen(json_member_money(form->values, "fee_publication"));
    if (p->preservation_fee + p->publication_fee <= p->fee_total ||
        json_object_get(form->errors, "fee_total") != NULL)
        return;
    if (json_put(form->errors, "fee_total",
                 json_string("“诉讼费”少于保全费与公告费之和：请填写包含这两项的合计")) != GZ_OK)
        form->failure = GZ_MEMORY;
}
