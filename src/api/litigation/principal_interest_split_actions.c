#include "api/litigation/principal_interest_split_actions.h"

#include <stdlib.h>
#include <string.h>

#include "api/ui_action_button.h"
#include "app/form/input_form.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/loan/repayment_allocation.h"
#include "base/beijing.h"
#include "base/chinese_date.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define BY_CONTRACT "按合同顺序"
#define BY_BOOKS    "按账面"
#define PART        .type = TYPED_MONEY, .is_optional = true, .may_be_zero = true

enum { PARTS = 4 };
static const struct form_field part_fields[PARTS + 1] = {{"interest", "利息", PART},
                                                         {"penalty", "罚息", PART},
                                                         {"compound", "复利", PART},
                                                         {"principal", "本金", PART}};
static const struct form_field total_field = {"total", "还款金额", TYPED_MONEY,
                                              .is_marked_required = true};
static const struct form_field split_field = {
    "split", "本息拆分", TYPED_CHOICE, .initial_value = BY_CONTRACT,
    .choices = FORM_CHOICES({BY_CONTRACT, NULL}, {BY_BOOKS, NULL})};

/* Returns the i-th of the four parts (principal, interest and so on) into which a repayment is
 * split, in the order of the table part_fields. */
static int64_t repayment_component_at_index(struct loan_sums s, size_t i)
{
    return (const int64_t[PARTS]){s.interest, s.penalty, s.compound, s.principal}[i];
}

static enum gz_err append_yuan_sum(const char *prefix, int64_t amount_fen, struct buf *out)
{
    TRY(buf_add_all(out, prefix, " "));
    TRY(money_add_grouped(money_of_fen(amount_fen), out));
    return buf_add_str(out, " 元");
}

static enum gz_err describe_repayment_split(struct loan_sums s, struct buf *out)
{
    const size_t start = out->n;
    for (size_t i = 0; i < PARTS; i++) {
        if (repayment_component_at_index(s, i) == 0) continue;
        if (out->n > start) TRY(buf_add_str(out, "，"));
        TRY(append_yuan_sum(part_fields[i].label, repayment_component_at_index(s, i), out));
    }
    return GZ_OK;
}

/* --- splitting a newly entered repayment into principal and interest -------------------------- */

static bool can_split_by_contract(const struct loan_facts *f)
{
    return loan_first_contract(f) != NULL &&
           loan_newest_record_of_kind(f, "loan.drawdown", 0) != NULL;
}

void repayment_form_add_total_and_split_fields(const struct loan_facts *f,
                                               struct form_field *fields, size_t n)
{
    static const struct form_field_display_condition by_books = {"split", {BY_BOOKS}};
    size_t                                           first = n;
    for (size_t i = 0; i < n; i++)
        for (size_t k = 0; k < PARTS; k++) {
            if (strcmp(fields[i].key, part_fields[k].key) != 0) continue;
            fields[i].when = &by_books;
            if (i < first) first = i;
        }
    memmove(fields + first + 2, fields + first, (n - first) * sizeof *fields);
    fields[first] = total_field;
    fields[first + 1] = split_field;
    if (!can_split_by_contract(f)) fields[first + 1].initial_value = BY_BOOKS;
}

static struct bytes answer_to(const struct form *form, const char *key)
{
    return json_member_bytes(form->values, key);
}

static int64_t form_amount_in_fen(const struct form *form, const char *key)
{
    struct money sum = {0};
    (void)(money_decode(answer_to(form, key), &sum) == GZ_OK);
    return money_fen(sum);
}

static struct loan_sums typed_split(const struct form *form)
{
    return (struct loan_sums){
        form_amount_in_fen(form, "principal"), form_amount_in_fen(form, "interest"),
        form_amount_in_fen(form, "penalty"), form_amount_in_fen(form, "compound")};
}

static enum gz_err leave_unsplit(int64_t amount_fen, json_t *body)
{
    for (size_t i = 0; i < PARTS; i++) json_object_del(body, part_fields[i].key);
    return json_put(body, "unsplit", json_of_money(money_of_fen(amount_fen)));
}

static enum gz_err put_split(struct loan_sums split, json_t *body)
{
    for (size_t i = 0; i < PARTS; i++)
        TRY(json_put(body, part_fields[i].key,
                     json_of_money(money_of_fen(repayment_component_at_index(split, i)))));
    return GZ_OK;
}

static enum gz_err check_total_of_typed_split(const struct form *form, struct buf *why)
{
    const int64_t total = loan_sums_total(typed_split(form));
    if (total == form_amount_in_fen(form, total_field.key)) return GZ_OK;
    TRY(append_yuan_sum("各项合计", total, why));
    return refuse(why, GZ_MALFORMED, "，与“还款金额”不符：请按账面填写各项金额");
}

static enum gz_err describe_balance(struct repayment_on_books books,
                                    struct repayment_effect  *effect)
{
    if (books.including_balance == NULL)
        return buf_add_str(effect->says,
                           "当日或次日的账面余额已计入该笔的，不重复扣减；未计入的，照常扣减。");
    effect->balance_record = books.including_balance->id;
    return buf_add_all(effect->says, date_in_chinese(books.balance_day).text,
                       "的账面余额视为已计入该笔还款，欠款不再扣减。"
                       "该余额其实未计入的，请在补录后更正账面余额；已起诉的，再变更诉讼请求。");
}

/* Checks that the principal and interest amounts that staff typed in add up to the repayment's
 * total, and describes that split. `by_contract` is the split that the loan contract prescribes, or
 * NULL. */
static enum gz_err check_typed_repayment_split(const struct form      *form,
                                               const struct loan_sums *by_contract,
                                               struct buf *preview, struct buf *why)
{
    const struct loan_sums books = typed_split(form);
    TRY(check_total_of_typed_split(form, why));
    TRY(buf_add_str(preview, "按账面登记："));
    TRY(describe_repayment_split(books, preview));
    const int64_t more = by_contract == NULL ? 0 : books.principal - by_contract->principal;
    if (by_contract == NULL || llabs(more) <= LOAN_LITTLE_FEN) return buf_add_str(preview, "。");
    TRY(buf_add_str(preview, "。欠款仍按合同顺序计算："));
    TRY(describe_repayment_split(*by_contract, preview));
    TRY(append_yuan_sum(more > 0 ? "。账面多还本金" : "。账面少还本金", llabs(more), preview));
    return buf_add_str(preview, "，起诉前须统一。");
}

enum gz_err repayment_split_into_principal_interest(const struct litigation_context *l,
                                                    const struct loan_facts         *f,
                                                    struct page_call *call, json_t *body,
                                                    struct repayment_effect *effect)
{
    struct buf                  *preview = effect->says;
    struct repayment_on_books    books;
    const struct form_field      fields[] = {{"note_no", "借据编号", .type = TYPED_TEXT},
                                             {"occurred_at", "还款日", .type = TYPED_DAY},
                                             total_field,
                                             split_field,
                                             {0}};
    DEFER(form_fini) struct form form = {.body = call->body, .today = date_in_beijing(call->now)};
    DEFER(buf_fini) struct buf   obstacle = {0};
    struct loan_sums             split = {0};
    TRY(form_read(&form, fields, &call->why));
    struct new_repayment paid = {.note = answer_to(&form, "note_no"),
                                 .amount_fen = form_amount_in_fen(&form, total_field.key)};
    TRY(date_decode(answer_to(&form, "occurred_at"), &paid.day));
    const bool is_by_books = bytes_eq(answer_to(&form, split_field.key), BYTES_LIT(BY_BOOKS));
    if (is_by_books) TRY(form_read(&form, part_fields, &call->why));
    if (!can_split_by_contract(f)) {
        if (loan_sums_total(typed_split(&form)) == 0) {
            TRY(leave_unsplit(paid.amount_fen, body));
            return buf_add_str(preview, "依次抵充费用、利息、本金。");
        }
        TRY(check_typed_repayment_split(&form, NULL, preview, &call->why));
        return buf_add_str(preview, "欠款仍依次抵充费用、利息、本金。");
    }
    const struct interest_rules rules = suit_settings_interest_rules(l->settings, f);
    TRY(repayment_find_on_books(f, rules, form.today, paid, &books));
    if (books.including_balance != NULL || books.is_next_to_balance) {
        TRY(is_by_books ? check_total_of_typed_split(&form, &call->why)
                        : leave_unsplit(paid.amount_fen, body));
        return describe_balance(books, effect);
    }
    const enum gz_err e = repayment_split_unrecorded_payment(f, rules, paid, &split, &obstacle);
    if (is_by_books)
        return check_typed_repayment_split(&form, e == GZ_OK ? &split : NULL, preview, &call->why);
    if (e == GZ_CONFLICT) {
        TRY(buf_add(&call->why, buf_bytes(&obstacle)));
        TRY(buf_add_str(&call->why, "：请核对；无误的，请选择“" BY_BOOKS "”并填写各项金额"));
    }
    TRY(e);
    TRY(books.is_left_unsplit ? leave_unsplit(paid.amount_fen, body) : put_split(split, body));
    TRY(buf_add_str(preview, BY_CONTRACT "抵充："));
    TRY(describe_repayment_split(split, preview));
    return buf_add_str(preview, "。");
}

/* --- correcting the split of recorded repayments ---------------------------------------------- */

static enum gz_err describe_repayment_split_corrections(const struct misallocated_repayment *list,
                                                        size_t n, struct buf *out)
{
    TRY(buf_add_str(out, "以下还款的本息拆分与合同顺序不同，因此账面本金与欠款计算不一致。"));
    for (const struct misallocated_repayment *r = list; r < list + n; r++) {
        TRY(buf_addf(out, "%s：", date_in_chinese(r->day).text));
        TRY(describe_repayment_split(r->recorded, out));
        TRY(buf_add_str(out, "，更正为"));
        TRY(describe_repayment_split(r->by_contract, out));
        TRY(buf_add_str(out, "。"));
    }
    TRY(buf_add_str(out, "还款总额不变，原记录保留，更正不可删除。请同时通知核心系统调整。"));
    return buf_add_byte(out, 0);
}

json_t *correct_repayment_splits_button_json(const struct litigation_context *l,
                                             const struct loan_facts *f, struct date today)
{
    DEFER(wiped_buf_fini) struct buf list = {0}, text = {0};
    if (repayment_list_misallocated(f, suit_settings_interest_rules(l->settings, f), today,
                                    &list) != GZ_OK ||
        list.n == 0 ||
        describe_repayment_split_corrections(
            (const void *)list.p, list.n / sizeof(struct misallocated_repayment), &text) != GZ_OK)
        return NULL;
    return ui_action_button_json(
        &(struct ui_action_button){.key = RESPLIT_KEY,
                                   .event = "add",
                                   .extra_body_fields = json_pack("{s:s}", "what", RESPLIT_KEY),
                                   .name = BY_CONTRACT "重新拆分",
                                   .says = (const char *)text.p});
}

enum gz_err repayment_correct_recorded_splits(const struct litigation_context *l,
                                              const struct loan_facts *f, struct page_call *call,
                                              char id[ENTRY_ID_SIZE + 1])
{
    DEFER(wiped_buf_fini) struct buf list = {0}, corrections = {0};
    /* This array owns the strings that the corrections point to, and frees them at the end. */
    DEFER(json_unref) json_t        *values = json_array();
    TRY(repayment_list_misallocated(f, suit_settings_interest_rules(l->settings, f),
                                    date_in_beijing(call->now), &list));
    if (list.n == 0)
        return refuse(&call->why, GZ_CONFLICT, "还款的本息拆分已与合同顺序一致：请刷新页面");
    const struct misallocated_repayment *all = (const void *)list.p;
    for (const struct misallocated_repayment *r = all; r < all + list.n / sizeof *r; r++)
        for (size_t i = 0; i < PARTS; i++) {
            if (repayment_component_at_index(r->recorded, i) ==
                repayment_component_at_index(r->by_contract, i))
                continue;
            json_t *value =
                json_of_money(money_of_fen(repayment_component_at_index(r->by_contract, i)));
            TRY(json_append(values, value));
            const struct entered_correction c = {
                .record = r->record->id,
                .field = bytes_str(part_fields[i].key),
                .value = bytes_str(json_string_value(value)),
                .reason = BYTES_LIT("按合同约定的抵充顺序重新拆分，还款总额不变")};
            TRY(buf_add(&corrections, (struct bytes){(const uint8_t *)&c, sizeof c}));
        }
    const struct manual_record_context x = {l->bank, l->db, &call->who, &call->permit, call->now};
    return enter_corrections(&x, (const void *)corrections.p, json_array_size(values), id,
                             &call->why);
}
