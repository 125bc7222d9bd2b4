/* Says in a few plain lines what the form will enter. Each line names the fields that it shows, so
 * that a page can fold them. */
#include "app/form/paper_form_fields.h"
#include "app/interest_period_words.h"
#include "base/chinese_date.h"
#include "base/money.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

struct summary {
    const struct paper_form     *f;
    const struct form           *form;
    const struct operative_part *part;
    json_t                      *lines;
    json_t                      *unsaid; /* the valid answers that no line has yet, by key */
    json_t                      *keys;   /* of the line that is being written */
    struct buf                   text;
};

static void summary_fini(struct summary *s)
{
    json_decref(s->lines);
    json_decref(s->unsaid);
    json_decref(s->keys);
    wiped_buf_fini(&s->text);
}

/* Returns whether the field has a valid answer, which the current line must then say. */
static bool take_field(struct summary *s, const char *key)
{
    return json_object_del(s->unsaid, key) == 0 && json_append(s->keys, json_string(key)) == GZ_OK;
}

static enum gz_err begin_clause(struct summary *s, const char *separator, const char *words)
{
    return buf_add_all(&s->text, s->text.n == 0 ? "" : separator, words);
}

static enum gz_err add_yuan(struct summary *s, int64_t amount)
{
    TRY(buf_add_str(&s->text, " "));
    TRY(money_add_grouped(money_of_fen(amount), &s->text));
    return buf_add_str(&s->text, " 元");
}

static enum gz_err add_day(struct summary *s, int32_t day)
{
    return date_append_in_chinese(date_of_days(day), &s->text);
}

static enum gz_err end_line(struct summary *s, const char *name)
{
    if (s->text.n == 0) return GZ_OK;
    TRY(json_append(s->lines, JSON_OBJECT_OF(PUT("name", name), PUT("says", buf_bytes(&s->text)),
                                             PUT("keys", json_copy(s->keys)))));
    s->text.n = 0;
    return json_array_clear(s->keys) == 0 ? GZ_OK : GZ_MEMORY;
}

/* --- the orders that have words of their own -------------------------------------------------- */

static enum gz_err describe_sums(struct summary *s)
{
    const struct awarded_sums sums = s->part->sums;
    const struct {
        const char *key, *name;
        int64_t     fen;
    } all[] = {{"principal", "本金", sums.principal}, {"interest", "利息", sums.interest},
               {"penalty", "罚息", sums.penalty},     {"compound", "复利", sums.compound},
               {"damages", "违约金", sums.damages},   {"costs", "律师费等费用", sums.costs}};
    for (size_t i = 0; i < COUNT_OF(all); i++) {
        if (all[i].fen == 0 || !take_field(s, all[i].key)) continue;
        TRY(begin_clause(s, "，", all[i].name));
        TRY(add_yuan(s, all[i].fen));
    }
    if (take_field(s, "counted_until")) {
        TRY(begin_clause(s, "，", "利息计至"));
        TRY(add_day(s, s->part->counted_until));
    }
    bool is_first = true;
    for (size_t i = 0; i < COUNT_OF(all); i++) {
        if (!take_field(s, all[i].key)) continue;
        TRY(is_first ? begin_clause(s, "；", "没有") : buf_add_str(&s->text, "、"));
        TRY(buf_add_str(&s->text, all[i].name));
        is_first = false;
    }
    return end_line(s, "金额");
}

static enum gz_err describe_later_interest(struct summary *s)
{
    static const char *const rules[CONTINUING_NONE + 1] = {
        [CONTINUING_AT_CONTRACT_RATE] = "按合同约定计算，含复利",
        [CONTINUING_AT_PENALTY_RATE] = "按合同约定计算，不含复利",
        [CONTINUING_NONE] = "不再计息"};
    const struct operative_part *p = s->part;
    if (json_object_get(s->form->errors, "periods") != NULL || !take_field(s, "runs")) return GZ_OK;
    const char *rule = rules[interest_periods_rule(p->periods)];
    (void)take_field(s, "periods");
    TRY(rule != NULL ? buf_add_str(&s->text, rule) : interest_period_words_add_all(p, 0, &s->text));
    (void)take_field(s, "runs_until");
    if (take_field(s, "runs_until_day")) {
        TRY(buf_add_str(&s->text, "，计至"));
        TRY(add_day(s, p->interest_until));
    } else if (p->periods.n > 0) {
        TRY(buf_add_all(&s->text, "，计至", interest_end_labels[p->interest_end]));
    }
    if (take_field(s, "day_base")) TRY(buf_addf(&s->text, "；一年按 %d 天计", p->day_base));
    return end_line(s, "后续利息");
}

static enum gz_err describe_time_to_pay(struct summary *s)
{
    const struct operative_part *p = s->part;
    if (p->days_to_pay >= 0 && take_field(s, "days"))
        TRY(p->days_to_pay == 0 ? buf_add_str(&s->text, "生效后立即付清")
                                : buf_addf(&s->text, "生效后 %d 日内付清", p->days_to_pay));
    if (!take_field(s, "instalments")) return end_line(s, "期限");
    POOL_EACH(one, p->instalments) {
        TRY(begin_clause(s, "，", ""));
        TRY(add_day(s, one->day));
        TRY(buf_add_str(&s->text, p->instalments.n == 1 ? "前一次付清" : "前付"));
        TRY(add_yuan(s, one->amount));
    }
    if (take_field(s, "on_default"))
        TRY(buf_add_all(&s->text, "；逾期的，", on_default_labels[p->on_default]));
    return end_line(s, "期限");
}

static enum gz_err describe_liability(struct summary                             *s,
                                      const struct operative_part_form_defendant *d)
{
    static const char *const   duties[] = {[LIABLE_UNNAMED] = "",
                                           [LIABLE_NONE] = "不承担责任",
                                           [LIABLE_COLLATERAL] = "以担保财产为限承担责任",
                                           [LIABLE_GENERAL] = "承担一般保证责任",
                                           [LIABLE_JOINT] = "承担连带责任",
                                           [LIABLE_DEBTOR] = "还款"};
    const int                  position = d->party_position;
    const struct liable_party *party = operative_part_find_liable_party(s->part, position);
    if (party == NULL || !take_field(s, operative_part_form_key("liable", position).key))
        return GZ_OK;
    TRY(begin_clause(s, "；", d->name));
    TRY(buf_add_str(&s->text, duties[party->liability]));
    const char *limit = party->is_principal_limit ? "max_principal" : "max";
    if (party->liability == LIABLE_NONE ||
        !take_field(s, operative_part_form_key(limit, position).key))
        return GZ_OK;
    if (party->limit == 0) return buf_add_str(&s->text, "，没有限额");
    TRY(buf_add_str(&s->text, party->is_principal_limit ? "，本金最高额" : "，最高额"));
    return add_yuan(s, party->limit);
}

/* --- all other fields, by their labels -------------------------------------------------------- */

static enum gz_err describe_field(struct summary *s, const json_t *declared, const char *key)
{
    const json_t *answer = json_object_get(s->form->values, key);
    if (!json_is_string(answer) || !take_field(s, key)) return GZ_OK;
    TRY(begin_clause(s, "；", json_member_str(declared, "label")));
    if (json_member_is(declared, "kind", "money"))
        return add_yuan(s, money_fen(json_member_money(s->form->values, key)));
    TRY(buf_add_str(&s->text, "："));
    return json_member_is(declared, "kind", "date")
               ? date_append_in_chinese(json_member_date(s->form->values, key), &s->text)
               : buf_add_str(&s->text, json_string_value(answer));
}

/* Writes a line of the remaining fields whose keys contain this word. */
static enum gz_err describe_fields(struct summary *s, const char *word, const char *name)
{
    JSON_EACH(declared, s->form->fields) {
        const char *key = json_member_str(declared, "key");
        if (strstr(key, word) != NULL) TRY(describe_field(s, declared, key));
    }
    return end_line(s, name);
}

static enum gz_err write_lines(struct summary *s)
{
    TRY(describe_sums(s));
    TRY(describe_later_interest(s));
    TRY(describe_time_to_pay(s));
    POOL_EACH(d, s->f->form->defendants) TRY(describe_liability(s, d));
    TRY(end_line(s, "责任"));
    TRY(describe_fields(s, "priority", "担保物"));
    TRY(describe_fields(s, "fee", "诉讼费"));
    return describe_fields(s, "", "其他");
}

json_t *paper_form_summary(const struct paper_form *f, const struct form *form,
                           const struct operative_part *part)
{
    DEFER(summary_fini) struct summary s = {
        f, form, part, json_array(), json_copy(form->values), .keys = json_array()};
    const char *key;
    json_t     *message;
    json_object_foreach(form->errors, key, message) (void)json_object_del(s.unsaid, key);
    return s.keys != NULL && write_lines(&s) == GZ_OK ? json_incref(s.lines) : NULL;
}
