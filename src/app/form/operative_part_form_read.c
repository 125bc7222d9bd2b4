/* Converts the judge's or officer's form input to an operative part, and
 * checks that the fields agree with each other. */
#include "app/form/operative_part_form.h"
#include "app/operative_part_fields.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"

#define USUAL_RATE  "须为折合年利率不超过 24% 的利率，如 4.35%、月利率16.1‰、日万分之五、LPR的1.5倍"
#define HIGHER_RATE "文书确定的利率更高的，请写明年、月或日，如 年利率27%，最高 100%"
#define RATE_ADVICE USUAL_RATE "；" HIGHER_RATE

struct operative_part_form_reader {
    struct form                      *form;
    const struct operative_part_form *definition;
    struct memory_pool               *pool;
    struct operative_part             part;
};

/* Sets the field's error message, unless the field already has one. */
static void set_form_field_error(const struct operative_part_form_reader *r, const char *key,
                                 const char *message)
{
    if (json_object_get(r->form->errors, key) == NULL &&
        json_object_set_new(r->form->errors, key, json_string(message)) != 0)
        r->form->failure = GZ_MEMORY;
}

static const char *form_field_text(const struct operative_part_form_reader *r, const char *key)
{
    return json_member_str(r->form->values, key);
}

static int64_t form_amount_in_fen(const struct operative_part_form_reader *r, const char *key)
{
    return money_fen(json_member_money(r->form->values, key));
}

static bool field_has_error(const struct operative_part_form_reader *r, const char *key)
{
    return json_object_get(r->form->errors, key) != NULL;
}

/* --- reading the awarded sums and payment periods --------------------------------------------- */

static void read_court_fee(struct operative_part_form_reader *r)
{
    struct operative_part *p = &r->part;
    p->fee_total =
        form_field_text(r, "fee_total")[0] != 0 ? form_amount_in_fen(r, "fee_total") : p->sums.fee;
    p->is_fee_paid_to_plaintiff = strcmp(form_field_text(r, "fee_direct"), FEE_TO_COURT) != 0;
    if (p->sums.fee > p->fee_total)
        set_form_field_error(r, "fee", "“被告负担的诉讼费”多于诉讼费总额：请对照文书核对");
}

/* Checks the cutoff dates for interest and repayments.
 * Only a settlement may count interest beyond its own date, since it may fix the interest up to its
 * last instalment. */
static void check_cutoff_dates(const struct operative_part_form_reader *r)
{
    const int32_t counted = r->part.counted_until;
    const int32_t deducted = r->part.deducted_until;
    const int32_t decided = r->definition->decided_on;
    if (counted > decided && r->definition->document_kind == DECIDED_BY_JUDGMENT)
        set_form_field_error(r, "counted_until",
                             "“计息截止日”晚于判决日：请对照文书核对日期；"
                             "利息计至此后某日的，请在“后续利息计至”中选择");
    if (deducted != 0 && ((deducted < counted && counted <= decided) || deducted > decided))
        set_form_field_error(
            r, "deducted_until",
            "“还款扣减截止日”须在计息截止日与文书作出日之间：不属于此情形的，请留空");
}

/* --- reading the interest that continues to accrue -------------------------------------------- */

static bool add_interest_accrual(struct operative_part_form_reader *r,
                                 enum interest_base_kind base_kind, int64_t base_fen,
                                 const char *rate)
{
    struct continuing_interest a = {.base_kind = base_kind, .base = base_fen};
    if (!continuing_interest_parse_rate(&a, rate, r->part.day_base, r->pool)) return false;
    if (base_fen > 0 || base_kind == ACCRUES_ON_PRINCIPAL)
        POOL_APPEND(r->pool, r->part.continuing_interest, &a);
    return true;
}

static void check_interest_base_amounts(const struct operative_part_form_reader *r,
                                        enum interest_base_kind base_kind, const char *key)
{
    int64_t              bases = 0;
    struct judgment_rate weighed;
    POOL_EACH(a, r->part.continuing_interest) bases += a->base_kind == base_kind ? a->base : 0;
    if (bases > awarded_principal_or_interest(base_kind, r->part.sums) && !field_has_error(r, key))
        set_form_field_error(r, "rates",
                             "“分笔计息”的基数合计多于上述本金或利息：请核对；"
                             "分笔填写的，请删除对应的另定利率或欠息的利率");
    if (!continuing_interest_average_rate(r->part.continuing_interest, base_kind, r->part.sums,
                                          &weighed))
        set_form_field_error(r, "rates",
                             "“分笔计息”不能同时使用一年期和五年期以上 LPR：请对照文书核对");
}

static void read_court_ordered_rates(struct operative_part_form_reader *r)
{
    const char *rate = form_field_text(r, "rate"),
               *on_interest = form_field_text(r, "interest_rate");
    const json_t *rows = json_object_get(r->form->values, "rates");
    const bool    has_other = on_interest[0] != 0 || rows != NULL || field_has_error(r, "rates");
    if ((rate[0] != 0 || !has_other) &&
        !add_interest_accrual(r, ACCRUES_ON_PRINCIPAL, r->part.sums.principal, rate))
        set_form_field_error(r, "rate", "“另定利率”" RATE_ADVICE);
    JSON_EACH(row, rows)
        if (!add_interest_accrual(
                r, index_in_string_list(accrual_base_labels, json_member_str(row, "on")),
                money_fen(json_member_money(row, "amount")), json_member_str(row, "rate")))
            set_form_field_error(r, "rates", "“分笔计息”的利率" RATE_ADVICE);
    if (on_interest[0] != 0 &&
        !add_interest_accrual(r, ACCRUES_ON_INTEREST, r->part.sums.interest, on_interest))
        set_form_field_error(r, "interest_rate", "“欠息的利率”" RATE_ADVICE);
    check_interest_base_amounts(r, ACCRUES_ON_PRINCIPAL, "principal");
    check_interest_base_amounts(r, ACCRUES_ON_INTEREST, "interest");
}

static void reject_any_filled_in_custom_rate(const struct operative_part_form_reader *r)
{
#define UNFIT(key, label)                                                                          \
    {                                                                                              \
        key, "“" label "”不适用：请删除，或将后续利息选为按另定的年利率"  \
    }
    static const char *const fields[][2] = {UNFIT("rate", "另定利率"),
                                            UNFIT("interest_rate", "欠息的利率"),
                                            UNFIT("rates", "分笔计息")};
#undef UNFIT
    for (size_t i = 0; i < COUNT_OF(fields); i++)
        if (json_object_get(r->form->values, fields[i][0]) != NULL)
            set_form_field_error(r, fields[i][0], fields[i][1]);
}

static void read_when_interest_stops_accruing(struct operative_part_form_reader *r,
                                              enum continuing_interest_rate_kind rule)
{
    struct operative_part *p = &r->part;
    const int32_t          day = p->interest_until;
    if (p->interest_end == UNTIL_PAID && day != 0) p->interest_end = UNTIL_NAMED_DAY;
    if (rule == CONTINUING_NONE && p->interest_end != UNTIL_PAID)
        set_form_field_error(
            r, "runs_until",
            "“后续利息计至”不适用：不再计息的，请选择实际清偿之日，并删除指定日期");
    else if ((p->interest_end == UNTIL_NAMED_DAY) != (day != 0))
        set_form_field_error(
            r, "runs_until_day",
            "“指定日期”与“后续利息计至”不一致：计至指定日期的须填写，其他情形请留空");
    else if (day != 0 && day <= p->counted_until)
        set_form_field_error(r, "runs_until_day", "“指定日期”须晚于计息截止日：请对照文书核对日期");
}

static void check_interest_periods(const struct operative_part_form_reader *r,
                                   enum continuing_interest_rate_kind       rule)
{
    int32_t before = r->part.counted_until;
    POOL_EACH(base, r->part.bases) {
        if (rule == CONTINUING_NONE)
            set_form_field_error(r, "bases", "“分段计息”不适用：不再计息的，请删除");
        if (base->day <= before)
            set_form_field_error(r, "bases", "“分段计息”的日期须晚于计息截止日，并按先后填写");
        before = base->day;
    }
}

static void read_continuing_interest(struct operative_part_form_reader *r)
{
    const enum continuing_interest_rate_kind runs = r->part.interest_rule;
    if (runs == CONTINUING_AT_NAMED_RATE) read_court_ordered_rates(r);
    else if (runs != CONTINUING_UNSTATED) reject_any_filled_in_custom_rate(r);
    read_when_interest_stops_accruing(r, runs);
    check_interest_periods(r, runs);
}

/* --- reading the terms of a settlement -------------------------------------------------------- */

/* Reads a settlement's penalty for late payment. LAW 调解规定#15: such a penalty excludes the
 * statutory double interest for delay. */
static void read_late_penalty(struct operative_part_form_reader *r)
{
    struct operative_part     *p = &r->part;
    const char                *typed = form_field_text(r, "late_rate");
    struct continuing_interest late = {.rate_text = ""};
    if ((typed[0] != 0 || p->late_sum > 0) && p->delay != DELAY_INTEREST_REPLACED)
        set_form_field_error(r, "delay",
                             "“迟延履行加倍利息”不能与调解书的违约责任同时主张：请选择不计");
    if (typed[0] == 0 && p->late_from != 0)
        set_form_field_error(r, "late_rate",
                             "“逾期利率”未填写：填写了逾期利息起算日的，请一并填写");
    if (typed[0] != 0 && !continuing_interest_parse_rate(&late, typed, p->day_base, r->pool))
        set_form_field_error(r, "late_rate", "“逾期利率”" RATE_ADVICE);
    p->late_rate = late.rate_text;
}

static enum gz_err describe_instalment_error(const struct operative_part *p, struct buf *out)
{
    const int64_t total = awarded_sums_total(p->sums);
    int64_t       sum = 0;
    POOL_EACH(one, p->instalments) {
        sum += one->amount;
        if (one > p->instalments.all && one[-1].day >= one->day)
            return buf_addf(out, "“分期”的第 %td 期不晚于前一期：请按日期先后填写",
                            one - p->instalments.all + 1);
    }
    if (sum == total || (p->is_fee_paid_to_plaintiff && sum == total + p->sums.fee)) return GZ_OK;
    TRY(buf_add_str(out, "“分期”合计"));
    TRY(money_add_grouped(money_of_fen(sum), out));
    TRY(buf_add_str(out, "元，不等于上述各项的合计"));
    TRY(money_add_grouped(money_of_fen(total), out));
    return buf_add_all(out, "元", p->is_fee_paid_to_plaintiff ? "（可含诉讼费）" : "",
                       "：请对照调解书核对");
}

static bool has_invalid_awarded_amount(const struct operative_part_form_reader *r)
{
    POOL_EACH(f, operative_part_fields)
        if (f->section == SECTION_SUMS && field_has_error(r, f->form.key)) return true;
    return field_has_error(r, "fee");
}

/* Reads and checks a settlement's instalments. If there are any, their due dates replace the number
 * of days allowed for payment. */
static void read_instalment_plan(struct operative_part_form_reader *r)
{
    DEFER(wiped_buf_fini) struct buf wrong = {0};
    struct operative_part           *p = &r->part;
    if (p->instalments.n == 0) {
        p->on_default = DEFAULT_UNSTATED;
        return;
    }
    p->days_to_pay = -1;
    if (!has_invalid_awarded_amount(r) && describe_instalment_error(p, &wrong) != GZ_OK)
        r->form->failure = GZ_MEMORY;
    if (wrong.n > 0)
        set_form_field_error(r, "instalments", pool_copy_string(r->pool, buf_bytes(&wrong)));
    if (p->on_default == DEFAULT_UNSTATED)
        set_form_field_error(r, "on_default", "“任一期未付”未选择：分期履行的，请对照调解书选择");
}

/* --- reading the defendants' liabilities and the remaining fields ----------------------------- */

static void read_defendant_liabilities(struct operative_part_form_reader *r)
{
    bool has_any = r->definition->defendants.n == 0 || awarded_sums_total(r->part.sums) == 0;
    POOL_EACH(d, r->definition->defendants) {
        const struct party_form_field_key max = operative_part_form_key("max", d->party_position);
        const int64_t                     principal =
            form_amount_in_fen(r, operative_part_form_key("max_principal", d->party_position).key);
        struct liable_party one = {
            d->key,
            liability_of_label(
                form_field_text(r, operative_part_form_key("liable", d->party_position).key)),
            .party_number = d->party_position};
        if (one.liability != LIABLE_NONE) {
            one.limit = principal + form_amount_in_fen(r, max.key);
            one.is_principal_limit = principal > 0;
            has_any = true;
        }
        if (one.is_principal_limit && one.limit != principal)
            set_form_field_error(r, max.key,
                                 "同一被告的最高额和本金最高额只能填写一项：请对照文书删除另一项");
        POOL_APPEND(r->pool, r->part.liable, &one);
    }
    if (!has_any)
        set_form_field_error(r, "liable", "无任何被告承担责任：请求被全部驳回的，各项金额请填 0");
}

static void read_priorities(struct operative_part_form_reader *r)
{
    for (int item = 1; (size_t)item <= r->definition->collateral.n; item++) {
        const char *label = form_field_text(r, operative_part_form_key("priority", item).key);
        const struct collateral_priority one = {item, strcmp(label, priority_labels[true]) == 0};
        if (label[0] != 0) POOL_APPEND(r->pool, r->part.priorities, &one);
    }
}

/* Joins the lines of a text with Chinese semicolons, because a text in a record must be a single
 * line. */
static enum gz_err join_lines_with_semicolons(struct bytes text, struct buf *out)
{
    for (struct bytes line; form_next_line(&text, &line);) {
        const size_t       mark = strlen("。");
        const struct bytes end = bytes_slice(line, line.n < mark ? 0 : line.n - mark, line.n);
        if (bytes_eq(end, BYTES_LIT("。")) || bytes_eq(end, BYTES_LIT("；"))) line.n -= mark;
        if (out->n > 0) TRY(buf_add_str(out, "；"));
        TRY(buf_add(out, line));
    }
    return GZ_OK;
}

struct operative_part operative_part_form_read(struct form                      *form,
                                               const struct operative_part_form *f,
                                               struct memory_pool               *pool)
{
    DEFER(wiped_buf_fini) struct buf  other = {0};
    struct operative_part_form_reader r = {form, f, pool,
                                           operative_part_make_empty(f->document_kind)};
    r.part.day_base = f->day_base;
    (void)operative_part_fields_decode(form->values, OPERATIVE_AS_ANSWERS, pool, &r.part);
    read_court_fee(&r);
    check_cutoff_dates(&r);
    read_continuing_interest(&r);
    if (f->document_kind == DECIDED_BY_SETTLEMENT) {
        read_late_penalty(&r);
        read_instalment_plan(&r);
    }
    read_defendant_liabilities(&r);
    read_priorities(&r);
    const enum gz_err e = join_lines_with_semicolons(bytes_str(r.part.other), &other);
    r.part.other = pool_copy_string(pool, buf_bytes(&other));
    if (e != GZ_OK || pool_check_for_failed_allocation(pool) != GZ_OK) form->failure = GZ_MEMORY;
    return r.part;
}
