#include "app/court/desk/ancillary_form.h"

#include "app/form/operative_part_form.h"
#include "base/refusal.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

/* Each list has the label for yes, and then that for no. */
static const struct form_choice verdicts[] = {{"支持", NULL}, {"不予支持", NULL}, {0}};
static const struct form_choice dismissals[] = {{"驳回", NULL}, {"无", NULL}, {0}};
static const struct form_choice payees[] = {{FEE_TO_COURT, NULL}, {FEE_TO_PLAINTIFF, NULL}, {0}};

enum { FEE_PARTS = 2 };
static const struct form_field fee_fields[] = {
    {"fee_preservation", "保全费", TYPED_MONEY, true, .may_be_zero = true},
    {"fee_publication", "公告费", TYPED_MONEY, true, .may_be_zero = true},
    [FEE_PARTS] = {"fee_total", "诉讼费", TYPED_MONEY, .may_be_zero = true,
                   .hint = "本案应收的受理费、保全费、公告费合计。减半收取的，按减半后的金额计。"},
    {"fee", "被告负担的诉讼费", TYPED_MONEY, .may_be_zero = true},
    {"fee_to_bank", "其中直接付给原告", TYPED_MONEY, .may_be_zero = true,
     .hint = "文书未写明的填 0。其余部分向法院交纳，原告预交的该部分由法院退还。"},
    {"fee_direct", "交纳方式", TYPED_CHOICE, .choices = payees,
     .hint = "已由“其中直接付给原告”取代；同时填写的，以此项为准。"},
    {0}};

/* A 调解书 prints everything beyond the halved 受理费 as one sum. */
const struct form_field *ancillary_form_fee_fields(enum decision_document_kind kind)
{
    return kind == DECIDED_BY_SETTLEMENT ? fee_fields + FEE_PARTS : fee_fields;
}

static void declare_choice(struct form *form, const char *key, const char *label,
                           const struct form_choice *choices, const json_t *known)
{
    form_declare_and_read_field(
        form, &(struct form_field){key, label, TYPED_CHOICE, true, .choices = choices},
        json_string_value(json_object_get(known, key)));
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

void ancillary_form_declare(struct form *form, const json_t *known)
{
    declare_choice(form, "termination", "解除合同", verdicts, known);
    declare_choice(form, "other_claims", "其他诉讼请求", dismissals, known);
}

static bool is_chosen(const struct form *form, const char *key, const struct form_choice *choice)
{
    return json_member_is(form->values, key, choice->word);
}

enum gz_err ancillary_form_read(const struct form *form, struct operative_part *p, struct buf *why)
{
    p->terminates_contract = is_chosen(form, "termination", verdicts);
    p->dismisses_rest = is_chosen(form, "other_claims", dismissals);
    p->preservation_fee = money_fen(json_member_money(form->values, "fee_preservation"));
    p->publication_fee = money_fen(json_member_money(form->values, "fee_publication"));
    if (p->preservation_fee + p->publication_fee <= p->fee_total) return GZ_OK;
    return refuse(why, GZ_MALFORMED, "“诉讼费”少于保全费与公告费之和：请填写包含这两项的合计");
}

enum gz_err ancillary_form_prefill(const struct operative_part *p, json_t *answers)
{
    DEFER(json_unref)
    json_t *values = JSON_OBJECT_OF(
        PUT_IF(p->preservation_fee > 0, "fee_preservation", money_of_fen(p->preservation_fee)),
        PUT_IF(p->publication_fee > 0, "fee_publication", money_of_fen(p->publication_fee)),
        PUT("recourse", recourse_labels[p->is_collateral_first]),
        PUT_IF(p->terminates_contract, "termination", verdicts->word),
        PUT("other_claims", dismissals[!p->dismisses_rest].word));
    operative_part_form_prefill_priorities(p->priorities, values);
    return json_object_update_missing(answers, values) == 0 ? GZ_OK : GZ_MEMORY;
}

bool ancillary_form_is_answered(const json_t *answers)
{
    return json_object_get(answers, "other_claims") != NULL;
}
