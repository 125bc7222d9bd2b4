#include "app/court/desk/ancillary_form.h"

#include "app/form/operative_part_form.h"
#include "host/json_type_conversions.h"

/* Each list has the label for yes, and then that for no. */
static const struct form_choice verdicts[] = {{"支持", NULL}, {"不予支持", NULL}, {0}};
static const struct form_choice dismissals[] = {
    {REST_DISMISSED, NULL}, {REST_NOT_DISMISSED, NULL}, {0}};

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
}
