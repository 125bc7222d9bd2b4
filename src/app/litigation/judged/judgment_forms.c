#include "app/litigation/judged/judgment_forms.h"

#include <string.h>

#include "app/litigation/deadline/property_pick.h"
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/course/received_decision.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/judged/payment_source.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define SUM        .type = TYPED_MONEY, .may_be_zero = true
#define OPTIONAL   .is_optional = true
#define TEXT       .type = TYPED_TEXT, .max = JUDGED_LINE_MAX
#define FIELD(...) ((struct form_field){__VA_ARGS__})

static const struct form_field proof_field = {"proof", "扫描件", TYPED_FILE, OPTIONAL};

struct date decided_suit_day_of_entry(const struct decided_suit_context *s)
{
    const struct decision_shelf        shelf = decided_suit_shelf(s);
    const struct suit_decision_summary j = suit_summarise_decision(s->history, s->reference);
    return received_decision_instance(&shelf) == DECIDED_IN_SECOND_INSTANCE ? j.latest_on
                                                                            : j.orders_on;
}

static void add_prefilled_field(struct form *form, struct form_field f, const char *prefill)
{
    form_declare_and_read_field(form, &f, prefill[0] == 0 ? NULL : prefill);
}

/* Adds a multiple-choice field to the form, and takes ownership of its array of options. */
static void add_prefilled_choice(struct form *form, struct form_field f, const char *prefill,
                                 json_t *options)
{
    f.type = TYPED_CHOICE;
    f.options = options;
    add_prefilled_field(form, f, prefill);
    json_decref(options);
}

/* Returns the debtors' names: from the operative part if it is entered, or else all defendants. */
static json_t *debtor_names(const struct decided_suit_context *s)
{
    json_t *names = json_array();
    POOL_EACH(one, s->debt->liable)
        if (one->judged.liability != LIABLE_NONE)
            json_array_append_new(names, json_string(one->name));
    if (s->debt->operative_part != NULL) return names;
    POOL_EACH(one, s->debt->claim.liable) json_array_append_new(names, json_string(one->name));
    return names;
}

static void add_division_field(struct form *form)
{
    add_prefilled_choice(form,
                         FIELD("reason", "抵充的贷款", OPTIONAL,
                               .hint =
                                   "付款人指定归还本笔贷款，或款项来自其担保物的，先抵充本笔贷款。"
                                   "担保人的款项须选择付款人。"),
                         MONEY_FOR_CASE, json_pack("[s, s]", MONEY_FOR_CASE, MONEY_FOR_LOAN));
}

void define_money_received_form(struct form *form, const struct decided_suit_context *s)
{
    add_prefilled_field(form, FIELD("on", "到账日", .type = TYPED_DAY), "");
    add_prefilled_field(form, FIELD("amount", "金额", SUM), "");
    payment_source_declare_fields(
        form,
        (struct payment_source_form){s->history, s->today, .kinds = PICK_SOURCES | PICK_IN_KIND});
    add_prefilled_choice(
        form, FIELD("way", "款项类型", .hint = "以物抵债的，到账日填裁定生效日，金额填抵债金额。"),
        MONEY_FROM_COURT, json_pack("[s, s, s]", MONEY_FROM_COURT, COSTS_FROM_PAYER, PAID_IN_KIND));
    add_prefilled_choice(form, FIELD("party", "付款人", OPTIONAL), "", debtor_names(s));
    if (shared_case_of_suit(s->history, s->reference) != NULL) add_division_field(form);
    add_prefilled_field(form,
                        FIELD("voucher_no", "核心交易流水号", TEXT, OPTIONAL,
                              .hint = "已入账的请填写，以准确对应该笔款项。"),
                        "");
    form_declare_and_read_field(form, &proof_field, NULL);
}

json_t *judgment_form_court_money_fields(const struct decided_suit_context *s,
                                         const struct received_payment     *booked)
{
    DEFER(form_fini) struct form form = {0};
    char                         sum[MONEY_TEXT_SIZE];
    json_t                      *names = debtor_names(s);
    const char                  *payer = "";
    JSON_EACH(name, names)
        if (strcmp(json_string_value(name), booked->payer) == 0) payer = booked->payer;
    add_prefilled_field(&form, FIELD("on", "到账日", .type = TYPED_DAY),
                        iso_date_text_of(booked->on).text);
    add_prefilled_field(&form,
                        FIELD("amount", "法院划转的金额", SUM,
                              .hint = "按法院的凭证填写。含加倍利息或诉讼费的，可能多于入账金额。"),
                        money_encode(money_of_fen(booked->amount), sum));
    payment_source_declare_fields(
        &form, (struct payment_source_form){s->history, s->today, .kinds = PICK_SOURCES});
    add_prefilled_choice(&form, FIELD("party", "付款人", OPTIONAL), payer, names);
    if (shared_case_of_suit(s->history, s->reference) != NULL) add_division_field(&form);
    form_declare_and_read_field(&form, &proof_field, NULL);
    return json_incref(form.fields);
}

void define_value_in_kind_form(struct form *form, const struct decided_suit_context *s)
{
    add_prefilled_field(form, FIELD("on", "裁定生效日", .type = TYPED_DAY), "");
    add_prefilled_field(form, FIELD("amount", "抵债金额", SUM), "");
    add_prefilled_choice(
        form, FIELD("party", "财产所有人", OPTIONAL, .hint = "财产已登记所有人的，不必选择。"), "",
        debtor_names(s));
    if (shared_case_of_suit(s->history, s->reference) != NULL) add_division_field(form);
    form_declare_and_read_field(form, &proof_field, NULL);
}

void define_tip_on_debtor_assets_form(struct form *form, const struct decided_suit_context *s)
{
    json_t     *names = debtor_names(s);
    const char *only =
        json_array_size(names) == 1 ? json_string_value(json_array_get(names, 0)) : "";
    add_prefilled_choice(form, FIELD("party", .label = "财产所有人"), only, names);
    add_prefilled_field(
        form,
        FIELD("lead", "财产线索", TEXT,
              .hint = "请填写法院可据以查找的信息：开户行和账号、房屋坐落、车牌号。"),
        "");
}

void define_reason_only_form(struct form *form, const struct decided_suit_context *)
{
    add_prefilled_field(form, FIELD("reason", "理由", TEXT), "");
}

json_t *judgment_form_fields_json(judgment_form_builder             *define_fields,
                                  const struct decided_suit_context *s)
{
    DEFER(form_fini) struct form form = {0};
    define_fields(&form, s);
    return json_incref(form.fields);
}

enum gz_err judgment_form_read(judgment_form_builder             *define_fields,
                               const struct decided_suit_context *s, const json_t *submitted,
                               json_t *entry, struct buf *why)
{
    DEFER(form_fini) struct form form = {.body = submitted, .today = s->today};
    define_fields(&form, s);
    TRY(form_finish_and_report_errors(&form, why));
    return json_object_update(entry, form.values) == 0 ? GZ_OK : GZ_MEMORY;
}
