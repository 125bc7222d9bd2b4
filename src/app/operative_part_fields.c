#include "app/operative_part_fields.h"

#include <stdlib.h>

#include "app/operative_part_json.h"
#include "host/json_path.h"
#include "host/json_type_conversions.h"
#include "litigation/json_value_parsers.h"
#include "litigation/loan_event.h"

#define SUM                .type = TYPED_MONEY, .may_be_zero = true
#define OPTIONAL           .is_optional = true
#define RATE               .type = TYPED_TEXT, .max = JUDGED_RATE_TEXT_MAX
#define MEMBER(kind, name) .type = MEMBER_##kind, offsetof(struct operative_part, name)
#define FORM(place, ...)   .section = SECTION_##place, .form = {__VA_ARGS__}

static const struct form_field_display_condition if_named = {"runs", {"按另定的年利率"}},
                                                 if_plan = {"instalments", {NULL}};
static const struct form_field                   dated_columns[] = {
    {"on", "日期", .type = TYPED_ANY_DAY}, {"amount", "金额", .type = TYPED_MONEY}, {0}};

/* A first day or base may be a word, so app/form/interest_period_form.c reads their texts. */
static const struct form_field period_columns[] = {
    {"on", "计息对象", TYPED_CHOICE, .choices = FORM_CHOICES({"本金", NULL}, {"利息", NULL}),
     .error_message = "须为“本金”或“利息”"},
    {"from", "起算日", .type = TYPED_TEXT},
    {"base", "基数", .type = TYPED_TEXT},
    {"rate", "利率", TYPED_TEXT, .max = 2 * JUDGED_RATE_TEXT_MAX},
    {0}};

static const char *const presence_labels[] = {"", "有", NULL};

static const struct operative_part_field fields[] = {
    {MEMBER(TEXT, case_number), "case_number", WRITTEN_ALWAYS},
    {MEMBER(TEXT, pdf_hash), "judgment"},

    {MEMBER(FEN, sums.principal), "principal", REQUIRED_IN_FILE,
     FORM(SUMS, "principal", "本金", SUM)},
    {MEMBER(FEN, sums.interest), "interest", REQUIRED_IN_FILE,
     FORM(SUMS, "interest", "利息", SUM,
          .hint = "文书将利息、罚息、复利合并列示的，请填入“罚息”，此处填 0。")},
    {MEMBER(FEN, sums.penalty), "penalty", REQUIRED_IN_FILE, FORM(SUMS, "penalty", "罚息", SUM)},
    {MEMBER(FEN, sums.compound), "compound", REQUIRED_IN_FILE, FORM(SUMS, "compound", "复利", SUM)},
    {MEMBER(FEN, sums.damages), "damages",
     FORM(SUMS, "damages", "违约金", SUM, OPTIONAL,
          .hint = "只填固定金额的违约金。按利率计算、代替罚息的，请填入“罚息”。")},
    {MEMBER(FEN, sums.costs), "costs", REQUIRED_IN_FILE, FORM(SUMS, "costs", "律师费等费用", SUM)},
    {MEMBER(FEN, not_due), "not_due",
     FORM(JUDGMENT, "not_due", "未到期本金", SUM, OPTIONAL,
          .hint = "判决因尚未到期而未处理的本金，仍按合同履行。其余本金被驳回的，请填 0。")},
    {MEMBER(FLAG, is_not_due_asked), .form.key = "not_due_asked", .labels = presence_labels},

    {MEMBER(FEN, fee_total), "fee/total", REQUIRED_IN_FILE},
    {MEMBER(FEN, sums.fee), "fee/defendants", REQUIRED_IN_FILE, .form.key = "fee"},
    {MEMBER(FLAG, is_fee_paid_to_plaintiff), "fee/direct", REQUIRED_IN_FILE},
    {MEMBER(FEN, fee_part_to_plaintiff), "fee/to_plaintiff"},
    {MEMBER(FEN, preservation_fee), "fee/preservation"},
    {MEMBER(FEN, publication_fee), "fee/publication"},
    {MEMBER(FEN, outlays_to_plaintiff), "fee/outlays", .form.key = "fee_outlays"},
    {MEMBER(FEN, own_fee), .form.key = "own_fee"},
    {MEMBER(FEN, named_fees.acceptance), .form.key = "fee_acceptance"},
    {MEMBER(FEN, named_fees.preservation), .form.key = "fee_freeze"},
    {MEMBER(FEN, named_fees.appeal), .form.key = "fee_appeal"},

    {MEMBER(DAY, counted_until), "counted_until",
     FORM(INTEREST, "counted_until", "计息截止日", TYPED_ANY_DAY, OPTIONAL,
          .hint = "上述利息算到哪一天。文书未写明的，请留空。")},
    /* Only stored files and records have this day. */
    {MEMBER(DAY, deducted_until), "deducted_until", .form.key = "deducted_until"},
    {MEMBER(DATED_SUMS, repayments), "repayments"},
    {MEMBER(DATED_SUMS, declined), "declined"},
    {MEMBER(FLAG, has_all_repayments), "all_repayments"},
    {FORM(INTEREST, "runs", "后续利息",
          .hint = "文书未判复利的，请选“不含复利”。"
                  "文书写明起算日、基数或利率的，请选“按另定的年利率”。"),
     later_interest_labels},
    {FORM(INTEREST, "periods", "计息分段", TYPED_ROWS, OPTIONAL, .when = &if_named,
          .columns = period_columns, .lines_max = INTEREST_PERIODS_MAX,
          .hint =
              "每段一行：本金或利息、起算日、基数、利率，文书未写明的填“合同”。如：本金 2025-12-22 "
              "300000 月利率3‰上浮50%，或 利息 合同 合同 5.4%。")},
    {MEMBER(CHOICE, interest_end),
     FORM(INTEREST, "runs_until", "后续利息计至", OPTIONAL,
          .hint = "有后续利息的须选择。文书未写明的，计至实际清偿之日。"),
     interest_end_labels},
    {MEMBER(DAY, interest_until),
     FORM(INTEREST, "runs_until_day", "指定日期", TYPED_ANY_DAY, OPTIONAL)},
    {MEMBER(COUNT, day_base), "day_base", REQUIRED_IN_FILE,
     FORM(INTEREST, "day_base", "一年的计息天数", TYPED_CHOICE, OPTIONAL,
          .choices = FORM_CHOICES({"360", NULL}, {"365", NULL}))},
    {MEMBER(COUNT, days_to_pay), "days",
     FORM(INTEREST, "days", "履行天数", TYPED_WHOLE, OPTIONAL, .max = OPERATIVE_DAYS_MAX,
          .hint = "文书限定的付款天数，自生效次日起算。")},

    {MEMBER(DATED_SUMS, instalments), "instalments", WRITTEN_ALWAYS,
     FORM(SETTLEMENT, "instalments", "分期", TYPED_ROWS, OPTIONAL, .columns = dated_columns,
          .lines_max = OWED_INSTALMENTS_MAX,
          .hint =
              "每期一行，先填日期，再填金额：2027-03-31 50000。限某日前一次付清的，只填一行。")},
    {MEMBER(CHOICE, on_default),
     FORM(SETTLEMENT, "on_default", "任一期未付", OPTIONAL, .when = &if_plan), on_default_labels},
    {MEMBER(CHOICE, delay),
     FORM(SETTLEMENT, "delay", .label = "迟延履行加倍利息",
          .hint = "违约时才计的利息是违约责任，请展开其余栏目，填在“逾期利率”，不要填作后续利息。"),
     delay_labels},
    {MEMBER(FEN, late_sum), "late_sum",
     FORM(SETTLEMENT, "late_sum", "逾期违约金", SUM, OPTIONAL,
          .hint = "调解书约定逾期时另付的固定金额。不再主张违约责任的，请填 0。")},
    {MEMBER(TEXT, late_rate), "late_rate",
     FORM(SETTLEMENT, "late_rate", "逾期利率", RATE, OPTIONAL,
          .hint = "调解书约定逾期时另计利息的，请照文书填写。")},
    {MEMBER(DAY, late_from), "late_from",
     FORM(SETTLEMENT, "late_from", "逾期利息起算日", TYPED_ANY_DAY, OPTIONAL,
          .hint = "一旦逾期，全部未还本金自该日起计息。不填的，仅就逾期的本金自逾期之日起计息。")},

    {MEMBER(FLAG, is_collateral_first), "collateral_first",
     FORM(COLLATERAL, "recourse", "实现担保的顺序", OPTIONAL), recourse_labels},
    {MEMBER(FLAG, is_fee_on_debtors_only), "fee/debtors_only",
     FORM(SURETIES, "fee_bearers", "诉讼费的负担人", OPTIONAL,
          .hint = "文书只判令借款人负担的，请选“仅借款人”。"),
     fee_bearer_labels},
    {MEMBER(FLAG, is_limit_shared), "shared_limit",
     FORM(SURETIES, "limit_use", "相同的最高额", OPTIONAL,
          .hint = "几名担保人共用一个最高额的，请各填该金额，并选“合计适用”。"),
     limit_use_labels},
    {MEMBER(FLAG, terminates_contract), "terminates"},
    {MEMBER(FLAG, dismisses_rest), "dismisses_rest"},
    {MEMBER(TEXT, other), "other", WRITTEN_ALWAYS, .form.key = "other"},
    {MEMBER(CHOICE, payment_order), .form.key = "payment_order", .labels = payment_order_labels},
    {MEMBER(TEXT, grounds), .form.key = "grounds"},
    {MEMBER(FLAG, is_compared), "compared", WRITTEN_ALWAYS},
    {MEMBER(FLAG, is_text_compared), "text_compared"},
    {MEMBER(TEXT, further_orders), "further_orders", .form.key = "further_orders"},
    {MEMBER(TEXT, reason), "reason"}};
static_assert(COUNT_OF(fields) <= OPERATIVE_FIELDS_MAX, "raise OPERATIVE_FIELDS_MAX");
const struct operative_part_fields operative_part_fields = {fields, COUNT_OF(fields)};

/* Returns NULL if the format lacks the member. Only a settlement's file has a settlement's terms.
 */
static const char *member_path(const struct operative_part_field *f, enum operative_format format,
                               const struct operative_part *p)
{
    if (format == OPERATIVE_AS_ANSWERS) return f->type == MEMBER_NONE ? NULL : f->form.key;
    return f->section != SECTION_SETTLEMENT || p->document_kind == DECIDED_BY_SETTLEMENT ? f->path
                                                                                         : NULL;
}

int64_t operative_part_field_number(const struct operative_part_field *f,
                                    const struct operative_part       *p)
{
    const void *member = (const char *)p + f->offset;
    switch (f->type) {
    case MEMBER_FEN: return *(const int64_t *)member;
    case MEMBER_DAY:
    case MEMBER_COUNT:
    case MEMBER_CHOICE: return *(const int *)member;
    case MEMBER_FLAG: return *(const bool *)member;
    case MEMBER_TEXT: return (int64_t)strlen(*(const char *const *)member);
    case MEMBER_DATED_SUMS: return (int64_t)((const struct dated_sums *)member)->n;
    case MEMBER_NONE: break;
    }
    return 0;
}

static json_t *encode_member(const struct operative_part_field *f, enum operative_format format,
                             const struct operative_part *p)
{
    const void   *member = (const char *)p + f->offset;
    const int64_t n = operative_part_field_number(f, p);
    const bool    is_file = format == OPERATIVE_AS_FILE;
    switch (f->type) {
    case MEMBER_FEN: return json_of_money(money_of_fen(n));
    case MEMBER_DAY: return n == 0 ? json_null() : json_of_date(date_of_days((int32_t)n));
    case MEMBER_COUNT: return is_file ? json_integer(n) : json_sprintf("%d", (int)n);
    case MEMBER_CHOICE: return json_string(f->labels[n]);
    case MEMBER_FLAG: return is_file ? json_boolean(n) : json_string(f->labels[n]);
    case MEMBER_TEXT: return json_string(*(const char *const *)member);
    case MEMBER_DATED_SUMS: return dated_amounts_encode(*(const struct dated_sums *)member);
    case MEMBER_NONE: break;
    }
    return NULL;
}

json_t *operative_part_fields_encode(const struct operative_part *p, enum operative_format format,
                                     json_t *json)
{
    const struct operative_part empty = operative_part_make_empty(p->document_kind);
    POOL_EACH(f, operative_part_fields) {
        const char *path = member_path(f, format, p);
        const bool  is_set =
            operative_part_field_number(f, p) != operative_part_field_number(f, &empty);
        if (json == NULL || path == NULL || (!is_set && f->presence == WRITTEN_IF_SET)) continue;
        if (json_path_set(json, path, encode_member(f, format, p)) == GZ_OK) continue;
        json_decref(json);
        return NULL;
    }
    return json;
}

static bool decode_member(const struct operative_part_field *f, enum operative_format format,
                          const json_t *value, struct memory_pool *pool, void *member)
{
    const char      *text = json_is_string(value) ? json_string_value(value) : "";
    const bool       is_file = format == OPERATIVE_AS_FILE;
    const json_int_t n = is_file ? json_integer_value(value) : strtol(text, NULL, 10);
    struct money     sum;
    struct date      day;
    switch (f->type) {
    case MEMBER_FEN:
        if (!input_money_decode(bytes_str(text), &sum)) return false;
        *(int64_t *)member = money_fen(sum);
        break;
    case MEMBER_DAY:
        if (!input_date_decode(bytes_str(text), &day)) return false;
        *(int32_t *)member = days_since_1970_or_zero(day);
        break;
    case MEMBER_COUNT:
        if (is_file && (!json_is_integer(value) || n < 0 || n > OPERATIVE_DAYS_MAX)) return false;
        *(int *)member = (int)n;
        break;
    case MEMBER_FLAG:
        *(bool *)member =
            is_file ? json_is_true(value) : index_in_string_list(f->labels, text) != 0;
        return json_is_boolean(value) || f->presence != REQUIRED_IN_FILE;
    case MEMBER_CHOICE: *(int *)member = index_in_string_list(f->labels, text); break;
    case MEMBER_TEXT: *(const char **)member = text; break;
    case MEMBER_DATED_SUMS: return dated_amounts_decode(value, pool, member);
    case MEMBER_NONE: break;
    }
    return true;
}

bool operative_part_fields_decode(const json_t *json, enum operative_format format,
                                  struct memory_pool *pool, struct operative_part *p)
{
    bool fits = true;
    POOL_EACH(f, operative_part_fields) {
        const char   *path = member_path(f, format, p);
        const json_t *value = path == NULL ? NULL : json_path_get(json, path);
        if (value != NULL) fits &= decode_member(f, format, value, pool, (char *)p + f->offset);
        else fits &= format != OPERATIVE_AS_FILE || f->presence != REQUIRED_IN_FILE;
    }
    return fits;
}
