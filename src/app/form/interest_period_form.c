#include "app/form/interest_period_form.h"

#include "app/form/operative_part_form.h"
#include "app/operative_part_fields.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

struct reader {
    struct form           *form;
    struct memory_pool    *pool;
    struct operative_part *part;
};

static bool has_error(const struct reader *r, const char *key)
{
    return json_object_get(r->form->errors, key) != NULL;
}

static void set_error(const struct reader *r, const char *key, const char *message)
{
    if (!has_error(r, key) && json_object_set_new(r->form->errors, key, json_string(message)) != 0)
        r->form->failure = GZ_MEMORY;
}

static const json_t *answer(const struct reader *r, const char *key)
{
    return json_object_get(r->form->values, key);
}

/* --- the rows of `periods` -------------------------------------------------------------------- */

static enum gz_err keep_number(struct form_value *v)
{
    *(int64_t *)v->form->ctx = v->number;
    return GZ_OK;
}

/* Reads a day or sum as a field of that type would. */
static bool read_number(const struct reader *r, enum form_type type, struct bytes text,
                        int64_t *out)
{
    DEFER(json_unref) json_t    *body = JSON_OBJECT_OF(PUT("value", text));
    DEFER(form_fini) struct form form = {.body = body, .today = r->form->today, .ctx = out};
    form_read_field(
        &form, &(struct form_field){"value", "", type, .may_be_zero = true, .check = keep_number});
    if (form.failure != GZ_OK) r->form->failure = form.failure;
    return json_object_size(form.values) > 0;
}

static void read_first_day(const struct reader *r, struct bytes text, struct interest_period *row)
{
    int64_t day = 0;
    if (!bytes_eq(text, BYTES_LIT(OPERATIVE_AS_CONTRACT)) &&
        !read_number(r, TYPED_ANY_DAY, text, &day))
        set_error(r, "periods",
                  "“计息分段”的“起算日”须为日期，如 2026-03-01；文书未写明的填“合同”");
    row->from = (int32_t)day;
}

/* "100000/320000" is a share with the principal of its time (struct interest_period). */
static void read_base(const struct reader *r, struct bytes text, struct interest_period *row)
{
    const size_t slash = bytes_find(text, '/');
    const bool   has_balance = slash < text.n;
    if (bytes_eq(text, BYTES_LIT(OPERATIVE_AS_CONTRACT))) return;
    if (!read_number(r, TYPED_MONEY, has_balance ? bytes_slice(text, 0, slash) : text,
                     &row->base) ||
        (has_balance &&
         !read_number(r, TYPED_MONEY, bytes_slice(text, slash + 1, text.n), &row->balance)))
        set_error(r, "periods", "“计息分段”的“基数”须为金额；文书未写明的填“合同”");
}

static struct interest_periods read_rows(const struct reader *r)
{
    const int32_t           counted = r->part->counted_until;
    struct interest_periods list = {0};
    JSON_EACH(typed, answer(r, "periods")) {
        struct interest_period row = interest_period_of_contract(
            index_in_string_list(accrual_base_labels, json_member_str(typed, "on")));
        read_first_day(r, json_member_bytes(typed, "from"), &row);
        read_base(r, json_member_bytes(typed, "base"), &row);
        if (row.from != 0 && row.from <= counted)
            set_error(r, "periods",
                      "“计息分段”的起算日须晚于计息截止日：文书未写计息截止日的，请将其留空");
        if (counted != 0 && row.from == counted + 1) row.from = 0;
        if (!interest_period_parse_rate(&row, json_member_str(typed, "rate"), r->part->day_base,
                                        r->pool))
            set_error(r, "periods",
                      "“计息分段”的利率" INTEREST_RATE_ADVICE
                      "；可写 合同，可续写 上浮50%、以年利率24%为限");
        POOL_APPEND(r->pool, list, &row);
    }
    interest_periods_sort(list);
    return list;
}

/* Returns the sum of the bases of the rows that run beside `row`, with its own. *n counts them. */
static int64_t total_beside(const struct operative_part *p, const struct interest_period *row,
                            size_t *n)
{
    int64_t total = 0;
    *n = 0;
    POOL_EACH(other, p->periods) {
        if (other->base_kind != row->base_kind || other->from != row->from) continue;
        total += interest_period_base(other, p->sums);
        ++*n;
    }
    return total;
}

/* Only an earlier period's principal can exceed the awarded one, since some was repaid since. */
static bool has_excess_base(const struct reader *r)
{
    const struct operative_part *p = r->part;
    POOL_EACH(row, p->periods) {
        size_t        n;
        const bool    is_on_principal = row->base_kind == ACCRUES_ON_PRINCIPAL;
        const int64_t whole = awarded_principal_or_interest(row->base_kind, p->sums);
        if (has_error(r, is_on_principal ? "principal" : "interest") ||
            total_beside(p, row, &n) <= whole)
            continue;
        const bool is_earlier = is_on_principal && interest_period_next_day(p->periods, row) != 0;
        if (!is_earlier || (n > 1 && (whole == 0 || total_beside(p, row, &n) > 2 * whole)))
            return true;
    }
    return false;
}

static void check_rows(const struct reader *r)
{
    const struct operative_part *p = r->part;
    if (p->periods.n == 0) set_error(r, "periods", "“计息分段”未填写：请照文书每段填写一行");
    POOL_EACH(row, p->periods) {
        size_t n;
        (void)total_beside(p, row, &n);
        if (n > 1 && (row->source != RATE_IS_NAMED || row->base == INTEREST_BASE_UNPAID))
            set_error(r, "periods", "“计息分段”中同一起算日的几行，须各自写明基数和利率");
    }
    if (has_excess_base(r))
        set_error(r, "periods",
                  "“计息分段”的基数多于上述本金或利息：请核对；本金其后减少的，请另起一行");
}

static struct interest_periods periods_of_rule(enum continuing_interest_rate_kind rule,
                                               struct memory_pool                *pool)
{
    struct interest_periods list = {0};
    struct interest_period  principal = interest_period_of_contract(ACCRUES_ON_PRINCIPAL),
                            interest = interest_period_of_contract(ACCRUES_ON_INTEREST);
    if (rule == CONTINUING_AT_PENALTY_RATE)
        (void)interest_period_parse_rate(&principal, "合同罚息利率", 0, pool);
    else if (rule != CONTINUING_AT_CONTRACT_RATE) return list;
    POOL_APPEND(pool, list, &principal);
    if (rule == CONTINUING_AT_CONTRACT_RATE) POOL_APPEND(pool, list, &interest);
    return list;
}

void interest_period_form_read(struct form *form, struct memory_pool *pool,
                               struct operative_part *p)
{
    const struct reader                      r = {form, pool, p};
    const enum continuing_interest_rate_kind rule =
        index_in_string_list(later_interest_labels, json_member_str(form->values, "runs"));
    const struct interest_periods rows = read_rows(&r);
    if (rule == CONTINUING_AT_NAMED_RATE) {
        p->periods = rows;
        check_rows(&r);
    } else {
        p->periods = periods_of_rule(rule, pool);
        if (rows.n > 0 && rule != CONTINUING_UNSTATED)
            set_error(&r, "periods", "“计息分段”不适用：请删除，或将后续利息选为按另定的年利率");
    }
}

/* --- the inverse ------------------------------------------------------------------------------ */

static json_t *base_answer(const struct interest_period *row)
{
    char base[FEN_TEXT_SIZE], balance[FEN_TEXT_SIZE];
    if (row->base == INTEREST_BASE_UNPAID) return json_string(OPERATIVE_AS_CONTRACT);
    return json_sprintf("%s%s%s", fen_format_as_yuan(row->base, base), row->balance == 0 ? "" : "/",
                        row->balance == 0 ? "" : fen_format_as_yuan(row->balance, balance));
}

void operative_part_form_prefill_interest(struct interest_periods list, json_t *answers)
{
    const enum continuing_interest_rate_kind rule = interest_periods_rule(list);
    json_t                                  *rows = json_array();
    json_member_set(answers, "runs", bytes_str(later_interest_labels[rule]));
    if (rule != CONTINUING_AT_NAMED_RATE) list.n = 0;
    POOL_EACH(row, list) {
        json_t *from = row->from == 0 ? json_string(OPERATIVE_AS_CONTRACT)
                                      : json_of_date(date_of_days(row->from));
        json_array_append_new(rows, JSON_OBJECT_OF(PUT("on", accrual_base_labels[row->base_kind]),
                                                   PUT("from", from), PUT("base", base_answer(row)),
                                                   PUT("rate", row->rate_text)));
    }
    json_object_set_new(answers, "periods", rows);
}
