#include "api/litigation/progress/receipt_correction.h"

#include <stdio.h>
#include <string.h>

#include "api/ui_action_button.h"
#include "app/form/input_form.h"
#include "app/litigation/deadline/property_pick.h"
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/course/case_members.h"
#include "app/litigation/history/course/suit_progress.h"
#include "app/litigation/import/import_comparison.h"
#include "app/litigation/judged/payment_source.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { PARTS = 5, REASON_MAX = 100, VERSION_SIZE = 96 };
static const char *const part_fields[PARTS] = {"principal", "interest", "penalty", "compound",
                                               "unsplit"};

/* A payment as staff have entered it. It has a transfer or a repayment, or else it repays the
 * fees of a suit without a decision. */
struct entered_payment {
    const char                  *record;
    const struct judgment_entry *transfer;
    const struct voucher_record *repayment;
    struct date                  on;
    int64_t                      fen, parts[PARTS];
};
struct entered_payments {
    struct entered_payment *all;
    size_t                  n;
    struct memory_pool      pool;
};

static void entered_payments_fini(struct entered_payments *list)
{
    pool_fini(&list->pool);
}

/* --- finding the payments --------------------------------------------------------------------- */

/* What a system or a sheet has reported is corrected there, or among the loan's records. */
static void add_repayment_if_typed(const struct loan_facts *f, const char *record, struct date on,
                                   struct entered_payments *out)
{
    struct entered_payment p = {
        record, .repayment = loan_record_by_evidence_number(f, bytes_str(record)), .on = on};
    if (import_comparison_setter(p.repayment) != SET_BY_STAFF ||
        !bytes_eq(p.repayment->kind, BYTES_LIT("loan.repayment")))
        return;
    for (size_t i = 0; i < PARTS; i++) {
        struct money part;
        if (voucher_amount(&f->rows, p.repayment, part_fields[i], &part) != GZ_OK) return;
        p.fen += p.parts[i] = money_fen(part);
    }
    POOL_APPEND(&out->pool, *out, &p);
}

/* A repayment that both of the suit's lists have is listed twice. */
static enum gz_err list_entered_payments(const struct loan_deadlines *loan, const char *reference,
                                         const struct account *who, struct entered_payments *out)
{
    const struct suit_in_history *suit = loan_history_suit_by_reference(loan->history, reference);
    POOL_EACH(e, suit->entries) {
        const struct entered_payment p = {e->record, e, .on = e->on, .fen = e->amount};
        if (judgment_entry_is_in_force(e, ENTRY_IS_MONEY_RECEIVED) &&
            account_role_allows(who, ACT_SUIT_ENTER))
            POOL_APPEND(&out->pool, *out, &p);
    }
    if (account_role_allows(who, ACT_SUIT_AMEND)) {
        POOL_EACH(m, suit->receipts) {
            const struct entered_payment p = {m->record, .on = m->on,
                                              .fen = payment_breakdown_total(m->parts)};
            if (suit->entries.n == 0 && strcmp(m->way, COSTS_FROM_PAYER) == 0)
                POOL_APPEND(&out->pool, *out, &p);
        }
        POOL_EACH(m, suit->receipts) add_repayment_if_typed(&loan->facts, m->record, m->on, out);
        POOL_EACH(m, suit->received_payments)
            add_repayment_if_typed(&loan->facts, m->record, m->on, out);
    }
    return pool_check_for_failed_allocation(&out->pool);
}

/* A request names the payment as its page showed it, so that it undoes no colleague's work. */
static const char *version_of(const struct entered_payment *p, char out[VERSION_SIZE])
{
    (void)snprintf(out, VERSION_SIZE, "%s/%d/%lld", p->record, (int)days_since_1970_or_zero(p->on),
                   (long long)p->fen);
    return out;
}

/* --- the forms -------------------------------------------------------------------------------- */

struct correction {
    struct judgment_entry now; /* its day and its sum */
    const char           *reason;
};

static enum gz_err keep_answer(struct form_value *v)
{
    struct correction *c = v->form->ctx;
    if (v->field->type == TYPED_TEXT) c->reason = json_string_value(v->json);
    else if (v->field->type == TYPED_MONEY) c->now.amount = v->number;
    else c->now.on = date_of_days(v->number);
    return GZ_OK;
}

#define ASK(form, known, ...)                                                                      \
    form_declare_and_read_field(form, &(struct form_field){__VA_ARGS__, .check = keep_answer},     \
                                known)

static void ask_for_reason(struct form *form)
{
    ASK(form, NULL, "reason", "理由", TYPED_TEXT, .max = REASON_MAX);
}

static void ask_optional(struct form *form, struct form_field field, const char *known)
{
    field.is_optional = true;
    form_declare_and_read_field(form, &field, known[0] == 0 ? NULL : known);
}

/* A transfer's correction offers every field that its entry had. */
static void define_transfer_fields(struct form *form, const struct loan_deadlines *loan,
                                   const char *reference, const struct judgment_entry *e)
{
    const struct loan_history *h = loan->history;
    DEFER(json_unref) json_t  *payers = receipt_entry_list_defendants(h, reference);
    const char                *payer = payment_source_names_payer(h, e) ? "" : e->party_name;
    bool                       is_listed = payer[0] == 0;
    JSON_EACH(one, payers) is_listed |= strcmp(json_string_value(one), payer) == 0;
    if (!is_listed) json_array_append_new(payers, json_string(payer));
    if (strcmp(e->payment_channel, COSTS_FROM_PAYER) != 0)
        payment_source_declare_fields(
            form, (struct payment_source_form){
                      h, loan->today,
                      strcmp(e->payment_channel, PAID_IN_KIND) == 0 ? PICK_IN_KIND : PICK_SOURCES,
                      .old = e});
    ask_optional(form,
                 (struct form_field){"party", "被执行人", TYPED_CHOICE, .options = payers,
                                     .hint = "款项来源的财产已登记所有人的，不必选择。"},
                 payer);
    if (shared_case_of_suit(h, reference) != NULL)
        ask_optional(form,
                     (struct form_field){
                         "division", "抵充的贷款", TYPED_CHOICE,
                         .choices = FORM_CHOICES({MONEY_FOR_CASE, NULL}, {MONEY_FOR_LOAN, NULL})},
                     e->ground == GROUND_FOR_LOAN ? MONEY_FOR_LOAN : MONEY_FOR_CASE);
    ask_optional(form, (struct form_field){"voucher_no", "核心交易流水号", TYPED_TEXT, .max = 40},
                 e->voucher_no);
}

static void define_correction(struct form *form, const struct loan_deadlines *loan,
                              const char *reference, const struct entered_payment *p)
{
    char sum[MONEY_TEXT_SIZE];
    ASK(form, iso_date_text_of(p->on).text, "on", "到账日", .type = TYPED_DAY);
    ASK(form, money_encode(money_of_fen(p->fen), sum), "amount", "金额", .type = TYPED_MONEY);
    if (p->transfer != NULL) define_transfer_fields(form, loan, reference, p->transfer);
    ask_for_reason(form);
    if (p->transfer != NULL && p->transfer->has_scan)
        form_declare_and_read_field(form,
                                    &(struct form_field){"proof", "扫描件", TYPED_FILE,
                                                         .is_optional = true,
                                                         .hint = "原扫描件留在原记录中。"},
                                    NULL);
}

static json_t *action_json(const struct entered_payment *p, const struct form *form,
                           struct ui_action_button act)
{
    char version[VERSION_SIZE];
    act.extra_body_fields = json_pack("{s:s}", "payment", version_of(p, version));
    act.fields_json = json_incref(form->fields);
    return ui_action_button_json(&act);
}

static json_t *actions_on_payment_json(const struct loan_deadlines *loan, const char *reference,
                                       const struct entered_payment *p)
{
    static const struct ui_action_button correct = {
        "correct_receipt", .name = "更正",
        .says = "原记录保留，欠款按更正后的内容计算。付款方有误的，请撤销后重新登记。"};
    static const struct ui_action_button take_back = {"take_back_receipt", .name = "撤销",
                                                      .says = "原记录保留，不再计入。"};
    DEFER(form_fini) struct form         correction = {0}, reason = {0};
    define_correction(&correction, loan, reference, p);
    if (p->transfer != NULL)
        return json_pack("[o]", action_json(p, &correction,
                                            (struct ui_action_button){
                                                correct.key, .name = correct.name,
                                                .says = "原记录保留，欠款按更正后的内容计算。"}));
    ask_for_reason(&reason);
    if (p->repayment == NULL) return json_pack("[o]", action_json(p, &reason, take_back));
    return json_pack("[o, o]", action_json(p, &correction, correct),
                     action_json(p, &reason, take_back));
}

json_t *receipt_correction_actions_json(const struct loan_deadlines *loan, const char *reference,
                                        const struct account *who)
{
    DEFER(entered_payments_fini) struct entered_payments list = {0};
    DEFER(json_unref) json_t                            *actions = json_object();
    if (list_entered_payments(loan, reference, who, &list) != GZ_OK) return NULL;
    POOL_EACH(p, list)
        if (json_put(actions, p->record, actions_on_payment_json(loan, reference, p)) != GZ_OK)
            return NULL;
    return json_incref(actions);
}

/* --- storing ---------------------------------------------------------------------------------- */

static enum gz_err find_named_payment(const struct receipt_entry_context  *c,
                                      const struct judgment_entry_request *x,
                                      struct entered_payment              *out)
{
    DEFER(entered_payments_fini) struct entered_payments list = {0};
    char                                                 version[VERSION_SIZE];
    TRY(list_entered_payments(c->loan, c->reference, x->by.who, &list));
    POOL_EACH(p, list) {
        if (!judgment_request_names(x, "payment", version_of(p, version))) continue;
        *out = *p;
        return GZ_OK;
    }
    return refuse(x->why, GZ_CONFLICT, "该笔回款已被更正或撤销，或您无权更正：请核对后重新选择");
}

static enum gz_err store_changed_fields(struct judgment_entry_request *x,
                                        const struct entered_payment  *old,
                                        const struct entered_payment *now, const char *reason)
{
    struct entered_correction  list[PARTS + 1];
    char                       sums[PARTS][MONEY_TEXT_SIZE];
    const struct iso_date_text day = iso_date_text_of(now->on);
    size_t                     n = 0;
    for (size_t i = 0; i <= PARTS; i++) {
        if (i < PARTS ? now->parts[i] == old->parts[i]
                      : date_to_days(now->on) == date_to_days(old->on))
            continue;
        list[n++] = (struct entered_correction){
            old->repayment->id, bytes_str(i < PARTS ? part_fields[i] : "occurred_on"),
            bytes_str(i < PARTS ? money_encode(money_of_fen(now->parts[i]), sums[i]) : day.text),
            .reason = bytes_str(reason)};
    }
    return enter_corrections(&x->by, list, n, x->record, x->why);
}

/* Sets p->parts as 登记回款 would, if the loan did not have this repayment yet. */
static enum gz_err split_anew(const struct receipt_entry_context *c, struct entered_payment *p)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct loan_sums                    s = {0};
    TRY(due_by_complaint_apply(c->loan->history, &c->loan->facts));
    struct loan_facts      without = c->loan->facts;
    const size_t           size = without.rows.records_n * sizeof *without.rows.records;
    struct voucher_record *records = pool_alloc(&pool, size);
    if (records == NULL) return GZ_MEMORY;
    memcpy(records, without.rows.records, size);
    records[p->repayment - without.rows.records].is_outranked = true;
    without.rows.records = records;
    const struct bytes note = loan_field_value(&c->loan->facts, p->repayment, "note_no");
    TRY(receipt_entry_split(c, &without, (struct new_repayment){note, p->on, p->fen}, &s));
    memcpy(p->parts,
           (int64_t[PARTS]){s.principal, s.interest, s.penalty, s.compound,
                            p->fen - loan_sums_total(s)},
           sizeof p->parts);
    return GZ_OK;
}

static enum gz_err correct_repayment(const struct receipt_entry_context *c,
                                     struct judgment_entry_request      *x,
                                     const struct entered_payment       *old,
                                     const struct correction            *typed)
{
    struct entered_payment now = *old, by_contract = *old;
    now.on = typed->now.on;
    now.fen = typed->now.amount;
    TRY(split_anew(c, &by_contract));
    /* A split that staff have copied from the books holds as long as its sum does. */
    const bool is_by_books = memcmp(by_contract.parts, old->parts, sizeof old->parts) != 0;
    if (!is_by_books || now.fen != old->fen) TRY(split_anew(c, &now));
    return store_changed_fields(x, old, &now, typed->reason);
}

/* Returns the members of a transfer's entry as the correction leaves them. A field that the request
 * lacks keeps its value, and so does a source that is left unchosen. */
static json_t *members_after_correction(const struct form *form, const struct judgment_entry *old)
{
    static const char *const renamed[][2] = {{"on", "day"},
                                             {"party", "party.name"},
                                             {"voucher_no", "voucher_no"},
                                             {"seized_on", "seized_on"},
                                             {"one_limit", "one_limit"}};
    json_t                  *members = json_copy(form->values);
    json_object_del(members, "reason");
    JSON_EACH(field, form->fields) {
        const char   *key = json_member_str(field, "key");
        const json_t *answers = json_object_get(form->body, key) != NULL ? form->values : field;
        const char   *text = json_member_str(answers, answers == field ? "known" : key);
        for (size_t i = 0; i < COUNT_OF(renamed); i++)
            if (strcmp(key, renamed[i][0]) == 0)
                json_object_set_new(members, renamed[i][1],
                                    json_string(strcmp(text, ONE_LIMIT_NO) == 0 ? "" : text));
        if (strcmp(key, "division") == 0 && text[0] != 0 &&
            (strcmp(text, MONEY_FOR_LOAN) == 0) != (old->ground == GROUND_FOR_LOAN))
            json_object_set_new(members, "reason", json_string(text));
    }
    return members;
}

static enum gz_err correct_transfer(const struct receipt_entry_context *c,
                                    struct judgment_entry_request      *x,
                                    const struct entered_payment *old, const struct form *form)
{
    const struct correction    *typed = form->ctx;
    DEFER(json_unref) json_t   *members = members_after_correction(form, old->transfer);
    const struct judgment_entry now = judgment_entry_decode(members, NULL);
    const bool is_by_court = strcmp(old->transfer->payment_channel, MONEY_FROM_COURT) == 0;
    const struct receipt r = {{.day = now.on, .amount_fen = now.amount},
                              bytes_str(is_by_court ? RECEIPT_BY_COURT : ""),
                              bytes_str(now.voucher_no),
                              bytes_str(old->record),
                              old->fen};
    if (now.amount != old->fen || strcmp(now.voucher_no, old->transfer->voucher_no) != 0)
        TRY(receipt_entry_check_number(c, &r, x->why));
    TRY(correct_received_enforcement_money(x, old->transfer, members, typed->reason));
    return receipt_entry_add_warning(c, &r, x->why);
}

enum gz_err receipt_correction_correct(const struct receipt_entry_context *c,
                                       struct judgment_entry_request      *x)
{
    struct entered_payment       old = {0};
    struct correction            typed = {0};
    DEFER(form_fini) struct form form = {.body = x->form, .today = c->loan->today, .ctx = &typed};
    TRY(find_named_payment(c, x, &old));
    if (old.transfer == NULL && old.repayment == NULL)
        return refuse(x->why, GZ_CONFLICT, "该笔费用不能更正：请撤销后重新登记");
    define_correction(&form, c->loan, c->reference, &old);
    TRY(form_finish_and_report_errors(&form, x->why));
    if (old.transfer != NULL) return correct_transfer(c, x, &old, &form);
    if (typed.now.amount == old.fen && date_is_same(typed.now.on, old.on))
        return refuse(x->why, GZ_CONFLICT, "与当前内容相同，无需更正");
    const struct receipt r = {
        {.day = typed.now.on, .amount_fen = typed.now.amount},
        .voucher_no = loan_field_value(&c->loan->facts, old.repayment, "transaction_no"),
        bytes_str(old.record),
        old.fen};
    if (typed.now.amount != old.fen) TRY(receipt_entry_check_number(c, &r, x->why));
    TRY(receipt_entry_check_repayment(c, &r, x->why));
    TRY(correct_repayment(c, x, &old, &typed));
    return receipt_entry_add_warning(c, &r, x->why);
}

enum gz_err receipt_correction_take_back(const struct receipt_entry_context *c,
                                         struct judgment_entry_request      *x)
{
    DEFER(wiped_buf_fini) struct buf reason = {0};
    struct entered_payment           old = {0};
    struct correction                typed = {0};
    DEFER(form_fini) struct form     form = {.body = x->form, .ctx = &typed};
    TRY(find_named_payment(c, x, &old));
    if (old.transfer != NULL) return refuse(x->why, GZ_MALFORMED, "执行款请用 take_back 撤销");
    ask_for_reason(&form);
    TRY(form_finish_and_report_errors(&form, x->why));
    if (old.repayment == NULL) return revoke_repaid_fee(x, old.record, typed.reason);
    TRY(buf_add_all(&reason, "撤销登记：", typed.reason));
    TRY(buf_add_byte(&reason, 0));
    return store_changed_fields(x, &old, &(struct entered_payment){.on = old.on},
                                (const char *)reason.p);
}
