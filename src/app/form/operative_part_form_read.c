/* Converts the judge's or officer's form input to an operative part, and
 * checks that the fields agree with each other. */
#include "app/form/interest_period_form.h"
#include "app/form/fee_fields.h"
#include "app/form/operative_part_form.h"
#include "app/form/unstated_priority.h"
#include "app/operative_part_fields.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"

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

/* Only a settlement may count interest beyond its own date, since it may fix the interest up to its
 * last instalment. */
static void check_day_of_sums(const struct operative_part_form_reader *r)
{
    const int32_t counted = r->part.counted_until;
    const int32_t decided = r->definition->decided_on;
    if (counted > decided && r->definition->document_kind == DECIDED_BY_JUDGMENT)
        set_form_field_error(r, "counted_until",
                             "“计息截止日”晚于判决日：请对照文书核对日期；"
                             "利息计至此后某日的，请在“后续利息计至”中选择");
}

/* --- reading the interest that continues to accrue -------------------------------------------- */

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

/* Interest that runs on after awarded interest must begin on a known day. */
static bool lacks_day_of_sums(const struct operative_part *p)
{
    return p->counted_until == 0 && p->sums.interest + p->sums.penalty + p->sums.compound > 0 &&
           p->periods.n > 0 && interest_periods_first_day(p->periods, 0) == 0;
}

static void read_interest(struct operative_part_form_reader *r)
{
    const struct operative_part *p = &r->part;
    interest_period_form_read(r->form, r->pool, &r->part);
    if (lacks_day_of_sums(p))
        set_form_field_error(
            r, "counted_until",
            "“计息截止日”未填写：请填写上述利息算到哪一天，或写明后续利息的起算日");
    read_when_interest_stops_accruing(
        r, index_in_string_list(later_interest_labels, form_field_text(r, "runs")));
    POOL_EACH(row, p->periods)
        if (p->interest_until != 0 && p->interest_until < row->from && row == p->periods.all)
            set_form_field_error(r, "runs_until_day", "“指定日期”早于起算日：请对照文书核对日期");
}

/* --- reading the terms of a settlement -------------------------------------------------------- */

/* Reads a settlement's penalty for late payment. LAW 调解规定#15: such a penalty excludes the
 * statutory double interest for delay. */
static void read_late_penalty(struct operative_part_form_reader *r)
{
    struct operative_part *p = &r->part;
    const char            *typed = form_field_text(r, "late_rate");
    struct interest_period late = {.rate_text = ""};
    if ((typed[0] != 0 || p->late_sum > 0) && p->delay != DELAY_INTEREST_REPLACED)
        set_form_field_error(r, "delay",
                             "“迟延履行加倍利息”不能与调解书的违约责任同时主张：请选择不计");
    if (typed[0] == 0 && p->late_from != 0)
        set_form_field_error(r, "late_rate",
                             "“逾期利率”未填写：填写了逾期利息起算日的，请一并填写");
    if (typed[0] != 0 &&
        (!interest_period_parse_rate(&late, typed, p->day_base, r->pool) ||
         !judgment_rate_decode(bytes_str(late.rate_text), p->day_base, &late.rate)))
        set_form_field_error(r, "late_rate", "“逾期利率”" INTEREST_RATE_ADVICE);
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
    if (sum == total || sum == total + operative_part_fee_to_plaintiff(p)) return GZ_OK;
    TRY(buf_add_str(out, "“分期”合计"));
    TRY(money_add_grouped(money_of_fen(sum), out));
    TRY(buf_add_str(out, "元，不等于上述各项的合计"));
    TRY(money_add_grouped(money_of_fen(total), out));
    return buf_add_all(out, "元", operative_part_fee_to_plaintiff(p) > 0 ? "（可含诉讼费）" : "",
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
    if (p->instalments.n > 1 && p->on_default == DEFAULT_UNSTATED)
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
        if (label[0] != 0 && strcmp(label, PRIORITY_UNSTATED) != 0)
            POOL_APPEND(r->pool, r->part.priorities, &one);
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
    fee_fields_read(form, &r.part);
    check_day_of_sums(&r);
    read_interest(&r);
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
