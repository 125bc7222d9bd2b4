#include "app/form/operative_part_form.h"

#include <stdio.h>

#include "app/operative_part_json.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

#define SUM      .type = TYPED_MONEY, .may_be_zero = true
#define OPTIONAL .is_optional = true
#define RATE     .type = TYPED_TEXT, .max = JUDGED_RATE_TEXT_MAX
#define IF_NAMED                                                                                   \
    .when = &(const struct form_field_display_condition)                                           \
    {                                                                                              \
        "runs",                                                                                    \
        {                                                                                          \
            "按另定的年利率"                                                                \
        }                                                                                          \
    }

struct party_form_field_key operative_part_form_key(const char *name, int party_position)
{
    struct party_form_field_key field;
    (void)snprintf(field.key, sizeof field.key, "%s.%d", name, party_position);
    return field;
}

/* --- the form's field definitions ------------------------------------------------------------- */

static const struct form_field dated_columns[] = {
    {"on", "日期", .type = TYPED_ANY_DAY}, {"amount", "金额", .type = TYPED_MONEY}, {0}};
static const struct form_field rate_columns[] = {
    {"on", "计息对象", TYPED_CHOICE, .choices = FORM_CHOICES({"本金", NULL}, {"利息", NULL}),
     .error_message = "须为“本金”或“利息”"},
    {"amount", "基数", .type = TYPED_MONEY},
    {"rate", "利率", RATE},
    {0}};

static const struct form_field sum_fields[] = {
    {"principal", "本金", SUM},
    {"interest", "利息", SUM, .hint = "文书将利息、罚息、复利合并列示的，请填入“罚息”，此处填 0。"},
    {"penalty", "罚息", SUM},
    {"compound", "复利", SUM},
    {"damages", "违约金", SUM, OPTIONAL},
    {"costs", "律师费等费用", SUM},
    {0}};
static const struct form_field counted_fields[] = {
    {"counted_until", "计息截止日", TYPED_ANY_DAY, .hint = "该日之后的还款，从上述金额中扣除。"},
    {"deducted_until", "还款扣减截止日", TYPED_ANY_DAY, OPTIONAL,
     .hint = "文书已扣除此后还款的，请填写最后一笔的日期。"},
    {0}};
static const struct form_field rate_fields[] = {
    {"rate", "另定利率", RATE, OPTIONAL, IF_NAMED,
     .hint = "请照文书填写，如 4.35%、月利率16.1‰、日万分之五、LPR的1.5倍。"},
    {"interest_rate", "欠息的利率", RATE, OPTIONAL, IF_NAMED,
     .hint = "文书对上述“利息”继续计收复利的，请填写其利率。不填的，不计复利。"},
    {"rates", "分笔计息", TYPED_ROWS, OPTIONAL, IF_NAMED, .columns = rate_columns,
     .lines_max = OPERATIVE_ACCRUALS_MAX,
     .hint = "各笔利率不同或仅部分金额计息的，改填此项，每笔一行：本金 100000 6.525%，"
             "或 利息 3000 6.525%。"},
    {0}};
static const struct form_field period_fields[] = {
    {"runs_until_day", "指定日期", TYPED_ANY_DAY, OPTIONAL},
    {"bases", "分段计息", TYPED_ROWS, OPTIONAL, .columns = dated_columns,
     .lines_max = OWED_BASES_MAX,
     .hint = "计息本金先后不同的，每段一行，填该段的最后一日和本金：2026-03-01 100000。"
             "此后按上述本金计息。不填的，按文书已扣除的还款自动分段。"},
    {"day_base", "一年的计息天数", TYPED_CHOICE, OPTIONAL,
     .choices = FORM_CHOICES({"360", NULL}, {"365", NULL})},
    {"days", "履行天数", TYPED_WHOLE, OPTIONAL, .max = OPERATIVE_DAYS_MAX,
     .hint = "文书限定的付款天数，自生效次日起算。"},
    {0}};
static const struct form_field plan_fields[] = {
    {"instalments", "分期", TYPED_ROWS, OPTIONAL, .columns = dated_columns,
     .lines_max = OWED_INSTALMENTS_MAX,
     .hint = "每期一行，先填日期，再填金额：2027-03-31 50000。限某日前一次付清的，只填一行。"},
    {0}};
static const struct form_field late_fields[] = {
    {"late_sum", "逾期违约金", SUM, OPTIONAL,
     .hint = "调解书约定逾期时另付的固定金额。不再主张违约责任的，请填 0。"},
    {"late_rate", "逾期利率", RATE, OPTIONAL, .hint = "调解书约定逾期时另计利息的，请照文书填写。"},
    {"late_from", "逾期利息起算日", TYPED_ANY_DAY, OPTIONAL,
     .hint = "一旦逾期，全部未还本金自该日起计息。不填的，仅就逾期的本金自逾期之日起计息。"},
    {0}};

/* --- declaring the form's fields -------------------------------------------------------------- */

/* Writes the field's initial value from `initial_values` as a C string. A value that is an array of
 * rows becomes one line per row, with spaces between the columns. */
static enum gz_err write_field_initial_value(const struct form_field *field,
                                             const json_t *initial_values, struct buf *out)
{
    TRY(buf_add_str(out, json_member_str(initial_values, field->key)));
    JSON_EACH(row, json_object_get(initial_values, field->key))
        for (const struct form_field *c = field->columns; c != NULL && c->key != NULL; c++) {
            const char *before = c == field->columns ? "\n" : " ";
            TRY(buf_add_all(out, out->n == 0 ? "" : before, json_member_str(row, c->key)));
        }
    return buf_add_byte(out, 0);
}

static void declare_prefilled_field(struct form *form, const struct form_field *field,
                                    const json_t *initial_values)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    if (write_field_initial_value(field, initial_values, &text) != GZ_OK) form->failure = GZ_MEMORY;
    else form_declare_and_read_field(form, field, text.n == 1 ? NULL : (const char *)text.p);
}

static void declare_prefilled_fields(struct form *form, const struct form_field *fields,
                                     const json_t *initial_values)
{
    for (const struct form_field *field = fields; field->key != NULL; field++)
        declare_prefilled_field(form, field, initial_values);
}

/* Adds a choice field whose options are the labels in `labels`, a list that ends with NULL. */
static void declare_choice_field(struct form *form, struct form_field field,
                                 const char *const *labels, const json_t *initial_values)
{
    DEFER(json_unref) json_t *options = json_array();
    for (; *labels != NULL; labels++) json_array_append_new(options, json_string(*labels));
    field.type = TYPED_CHOICE;
    field.options = options;
    declare_prefilled_field(form, &field, initial_values);
}

static void declare_interest_fields(struct form *form, const struct operative_part_form *f)
{
    const enum continuing_interest_rate_kind first =
        f->has_contract_rates ? CONTINUING_AT_CONTRACT_RATE : CONTINUING_AT_NAMED_RATE;
    declare_choice_field(form, (struct form_field){"runs", .label = "后续利息"},
                         later_interest_labels + first, f->initial_values);
    declare_prefilled_fields(form, rate_fields, f->initial_values);
    declare_choice_field(form,
                         (struct form_field){"runs_until", "后续利息计至", OPTIONAL,
                                             .hint = "不选的，计至实际清偿之日。"},
                         interest_end_labels, f->initial_values);
    declare_prefilled_fields(form, period_fields, f->initial_values);
}

/* Adds the fields that only a settlement has. The page shows the field `on_default` (what happens
 * if an instalment is missed) only when there are instalments, and then requires it. */
static void declare_settlement_fields(struct form *form, const json_t *initial_values)
{
    const struct form_field_display_condition has_plan = {"instalments", {NULL}};
    declare_prefilled_fields(form, plan_fields, initial_values);
    declare_choice_field(form,
                         (struct form_field){"on_default", "任一期未付",
                                             .is_optional = form->body != NULL, .when = &has_plan},
                         on_default_labels + 1, initial_values);
    declare_choice_field(form, (struct form_field){"delay", .label = "迟延履行加倍利息"},
                         delay_labels + 1, initial_values);
    declare_prefilled_fields(form, late_fields, initial_values);
}

static void declare_liability_limit_fields(struct form                                *form,
                                           const struct operative_part_form_defendant *d,
                                           const json_t *initial_values)
{
    static const struct {
        const char *name, *label, *hint;
    } limits[] = {
        {"max", "最高额", NULL},
        {"max_principal", "本金最高额", "最高额仅限本金、利息和费用另计的，请改填此项。"}};
    for (size_t i = 0; i < COUNT_OF(limits); i++) {
        DEFER(json_unref) json_t         *label = json_sprintf("%s的%s", d->name, limits[i].label);
        const struct party_form_field_key field =
            operative_part_form_key(limits[i].name, d->party_position);
        if (d->sued_as == LIABLE_DEBTOR && json_object_get(initial_values, field.key) == NULL)
            continue;
        if (label == NULL) form->failure = GZ_MEMORY;
        else
            declare_prefilled_field(form,
                                    &(struct form_field){field.key, json_string_value(label), SUM,
                                                         OPTIONAL, .hint = limits[i].hint},
                                    initial_values);
    }
}

/* Adds the fields for a defendant's liability and its limits. Kinds of liability that do not fit
 * his role in the suit are left out of the choices, unless already selected. */
static void declare_defendant_fields(struct form                                *form,
                                     const struct operative_part_form_defendant *d,
                                     const json_t                               *initial_values)
{
    const struct party_form_field_key field = operative_part_form_key("liable", d->party_position);
    const enum liability              unfit =
        d->sued_as == LIABLE_COLLATERAL ? LIABLE_GENERAL : LIABLE_COLLATERAL;
    const char *labels[LIABLE_DEBTOR + 1] = {0};
    size_t      n = 0;
    for (enum liability l = LIABLE_DEBTOR; l > LIABLE_UNNAMED; l--)
        if (l != unfit || d->sued_as == LIABLE_UNNAMED ||
            json_member_is(initial_values, field.key, liability_labels[l]))
            labels[n++] = liability_labels[l];
    declare_choice_field(form, (struct form_field){field.key, .label = d->name}, labels,
                         initial_values);
    declare_liability_limit_fields(form, d, initial_values);
}

void operative_part_form_declare_fields(struct form *form, const struct operative_part_form *f)
{
    declare_prefilled_fields(form, sum_fields, f->initial_values);
    declare_prefilled_fields(form, f->fee_fields, f->initial_values);
    declare_prefilled_fields(form, counted_fields, f->initial_values);
    declare_interest_fields(form, f);
    if (f->document_kind == DECIDED_BY_SETTLEMENT)
        declare_settlement_fields(form, f->initial_values);
    POOL_EACH(d, f->defendants) declare_defendant_fields(form, d, f->initial_values);
    declare_prefilled_field(form,
                            &(struct form_field){"other", "其他判项", TYPED_LONG, OPTIONAL,
                                                 .max = OPERATIVE_OTHER_MAX, .hint = f->other_hint},
                            f->initial_values);
}

/* --- converting an operative part to form answers --------------------------------------------- */

void operative_part_form_prefill_interest_rates(struct continuing_interest_list list,
                                                struct awarded_sums sums, json_t *answers)
{
    static const char *const keys[] = {"rate", "interest_rate"};
    json_t                  *rows = json_array();
    for (size_t i = 0; i < COUNT_OF(keys); i++) json_object_del(answers, keys[i]);
    POOL_EACH(a, list) {
        if (find_sole_interest_accruing_on_whole_award(list, a->base_kind, sums) != NULL)
            json_object_set_new(answers, keys[a->base_kind], json_string(a->rate_text));
        else
            json_array_append_new(rows, JSON_OBJECT_OF(PUT("on", accrual_base_labels[a->base_kind]),
                                                       PUT("amount", money_of_fen(a->base)),
                                                       PUT("rate", a->rate_text)));
    }
    json_object_set_new(answers, "rates", rows);
}

void operative_part_form_prefill_party_liability(const struct liable_party *party, json_t *answers)
{
    const char *limit = party->is_principal_limit ? "max_principal" : "max";
    json_object_del(answers, operative_part_form_key("max", party->party_number).key);
    json_object_del(answers, operative_part_form_key("max_principal", party->party_number).key);
    json_object_set_new(answers, operative_part_form_key("liable", party->party_number).key,
                        json_string(liability_labels[party->liability]));
    if (party->limit > 0)
        json_object_set_new(answers, operative_part_form_key(limit, party->party_number).key,
                            json_of_money(money_of_fen(party->limit)));
}

#define PUT_FEN(name, fen)        PUT(name, money_of_fen(fen))
#define PUT_DAY_IF_ANY(name, day) PUT_IF((day) != 0, name, date_of_days(day))

json_t *operative_part_form_answers(const struct operative_part *p)
{
    json_t *answers = JSON_OBJECT_OF(
        PUT_FEN("principal", p->sums.principal), PUT_FEN("interest", p->sums.interest),
        PUT_FEN("penalty", p->sums.penalty), PUT_FEN("compound", p->sums.compound),
        PUT_IF(p->sums.damages > 0, "damages", money_of_fen(p->sums.damages)),
        PUT_FEN("costs", p->sums.costs), PUT_FEN("fee", p->sums.fee),
        PUT_FEN("fee_total", p->fee_total),
        PUT("fee_direct", p->is_fee_paid_to_plaintiff ? FEE_TO_PLAINTIFF : FEE_TO_COURT),
        PUT_DAY_IF_ANY("counted_until", p->counted_until),
        PUT_DAY_IF_ANY("deducted_until", p->deducted_until),
        PUT("runs", later_interest_labels[p->continuing_interest.n > 0 ? CONTINUING_AT_NAMED_RATE
                                                                       : CONTINUING_NONE]),
        PUT_IF(p->interest_end != UNTIL_PAID, "runs_until", interest_end_labels[p->interest_end]),
        PUT_DAY_IF_ANY("runs_until_day", p->interest_until),
        PUT_IF(p->bases.n > 0, "bases", dated_amounts_encode(p->bases)),
        PUT("day_base", json_sprintf("%d", p->day_base)),
        PUT_IF(p->days_to_pay >= 0, "days", json_sprintf("%d", p->days_to_pay)),
        PUT_IF(p->instalments.n > 0, "instalments", dated_amounts_encode(p->instalments)),
        PUT("on_default", on_default_labels[p->on_default]), PUT("delay", delay_labels[p->delay]),
        PUT_IF(p->late_sum >= 0, "late_sum", money_of_fen(p->late_sum)),
        PUT("late_rate", p->late_rate), PUT_DAY_IF_ANY("late_from", p->late_from),
        PUT("other", p->other));
    if (answers == NULL) return NULL;
    operative_part_form_prefill_interest_rates(p->continuing_interest, p->sums, answers);
    POOL_EACH(party, p->liable) operative_part_form_prefill_party_liability(party, answers);
    return answers;
}
