#include "api/litigation/record_edit_actions.h"

#include <assert.h>
#include <string.h>

#include "api/litigation/principal_interest_split_actions.h"
#include "api/ui_action_button.h"
#include "api/page_form_upload.h"
#include "app/litigation/collected/ledger_balance.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/loan/loan_claim_calculation.h"
#include "app/record/robot_collected_data.h"
#include "app/check_upload_can_be_opened.h"
#include "app/form/input_form.h"
#include "app/litigation/deadline/enter_deadline_event.h"
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/acts/manual_event_forms.h"
#include "app/litigation/suit/records_cited_by_exhibit.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/loan/ledger_conflict.h"
#include "app/loan/party_named_in_record.h"
#include "app/record/corrected_field.h"
#include "app/record/mistaken_status.h"
#include "app/record/intake_closed.h"
#include "base/beijing.h"
#include "base/identity_document.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "intake/kind_field.h"
#include "intake/masked_text.h"
#include "litigation/suit_field_schema.h"

enum { ADDED_FIELDS_MAX = 20 };

/* The forms with which staff add a record to a loan. `fields` lists the record's field names,
 * separated by spaces. A name may have these suffixes:
 * ! the form requires the field, although the record type does not
 * 0 the field is an amount that defaults to zero
 * =LABEL the form shows the field under this label */
static const struct new_record_form_definition {
    const char *key, *kind, *name, *explanation, *fields;
    const char *channel; /* The payment channel to store in the new record; NULL if none. */
} additions[] = {
    {"loan.repayment", "loan.repayment", "还款",
     "核心系统未报送的一笔还款。已有裁判的，欠款按判项抵充。",
     "note_no occurred_at=还款日"
     " principal0 interest0 penalty0 compound0 balance=还款后本金余额"
     " transaction_no party.name=还款人（非借款人时填写） party.id_number",
     NULL},
    {"waiver", "loan.repayment", "减免",
     "本行放弃的金额。尚无裁判的，与还款同样从欠款中扣除；"
     "已有裁判的，欠款标为待核定，请随后核定余额。",
     "note_no occurred_at=减免日 principal0=本金 interest0=利息 penalty0=罚息 compound0=复利",
     "减免"},
    {"reversal", "loan.repayment", "冲正", "四项金额按原还款填写，两笔均不再计入。",
     "note_no reverses! occurred_at=冲正日 principal0 interest0 penalty0 compound0", NULL},
    {"loan.balance", "loan.balance", "录入账面余额",
     "按核心系统的余额填写，复核人同意后生效。罚息、复利不单列的，合计填入“欠息”。"
     "欠息含表外欠息、罚息和复利且计至余额日的，才算完整。",
     "note_no occurred_at=余额日 balance balance.interest!=欠息 balance.penalty=罚息"
     " balance.compound=复利 balance.overdue overdue_since interest_complete! file/1",
     NULL},
    {"loan.rate", "loan.rate", "利率调整", "自生效日起按该利率计息；未选择借据时适用于全部借据。",
     "note_no rate=年利率（%） from", NULL},
    {"loan.repayment_plan", "loan.repayment_plan", "还款计划", "还款计划中的一期。",
     "note_no plan_version instalment due_date principal0 interest0", NULL},
    {"loan.notice", "loan.notice", "通知", "已发出的催收或提前到期通知及其回执。",
     "notice_kind notice_no channel party.name party.id_number note_no amount deadline"
     " occurred_at=发出日 delivery delivered_at=送达日 file/1 file/2",
     NULL},
    {"loan.drawdown", "loan.drawdown", "放款", "核心系统未报送的一笔借据。",
     "note_no amount occurred_at=放款日 payee.account rate=年利率（%） term.end repayment_method"
     " transaction_no file/1",
     NULL},
    {"loan.party", "loan.party", "当事人", "借款人、共同借款人或担保人。",
     "role name id_type id_number credit_code person.name phone address service_address"
     " guarantee.mode guarantee.months guarantee.signed_on file/1",
     NULL},
    {"loan.status", "loan.status", "贷款状态",
     "破产受理、死亡、注销的主体不是借款人的，请写明其名称。债权转让和核销须经复核人同意。",
     "status occurred_at=发生日 party.name party.id_number file/1", NULL},
    {"loan.contract", "loan.contract", "借款合同",
     "该合同号下尚无合同记录。只有起草起诉状和提前到期通知才须补录。",
     "borrower.kind borrower.name borrower.id_type borrower.id_number borrower.credit_code"
     " borrower.phone amount rate=年利率（%） penalty_rate=罚息年利率（%） term.start term.end"
     " repayment_method occurred_at=签订日 lender! sub_branch! template_id template_version file/1",
     NULL},
};

/* --- converting a record's fields for display and for forms ----------------------------------- */

json_t *record_field_display_text_json(const struct kind_field *field, struct bytes text)
{
    char        moment[TIME_TEXT_SIZE];
    struct time t;
    if (field->type != FIELD_TIME || time_decode(text, &t) != GZ_OK) return json_of_bytes(text);
    (void)time_encode((struct time){.s = t.s}, BEIJING_MINUTES, moment);
    return json_sprintf("%.10s %.8s", moment, moment + sizeof "2026-01-05");
}

/* Gives ownership of a new value to the array `owner`, and returns it borrowed. */
static json_t *transfer_json_ownership_to_array(json_t *owner, json_t *value)
{
    return json_array_append_new(owner, value) == 0 ? value : NULL;
}

enum form_use { FORM_ADDS, FORM_CORRECTS };

/* Converts a field of a record type into a form field. The array `owner` takes ownership of the
 * form field's strings and options. */
static struct form_field form_field_from_record_field(const struct kind_field *f,
                                                      struct bytes label, enum form_use use,
                                                      json_t *owner)
{
    static const enum form_type types[] = {[FIELD_ENUM] = TYPED_CHOICE,
                                           [FIELD_MONEY] = TYPED_MONEY,
                                           [FIELD_DATE] = TYPED_ANY_DAY,
                                           [FIELD_FILE] = TYPED_FILE};
    json_t                     *choices = transfer_json_ownership_to_array(owner, json_array());
    for (size_t i = 0; i < f->choices_n; i++)
        if (use == FORM_CORRECTS || !bytes_eq(f->choices[i], BYTES_LIT(LOAN_STATUS_MISTAKEN)))
            json_array_append_new(choices, json_of_bytes(f->choices[i]));
    return (struct form_field){
        json_string_value(transfer_json_ownership_to_array(owner, json_of_bytes(f->name))),
        json_string_value(transfer_json_ownership_to_array(owner, json_of_bytes(label))),
        types[f->type], .options = choices};
}

/* --- correcting one field of a loan's record -------------------------------------------------- */

/* Returns whether staff may correct this field on the loan's page. Only the bank's own loan,
 * identity and credit records can be corrected there. Records from the program or a court are
 * generated again instead, and a scan is corrected on its own page. */
static bool is_correctable_on_page(const struct kind *kind, const struct kind_field *field,
                                   const struct loan_facts *f, const struct voucher_record *r)
{
    static const char *const fronts[] = {"loan.", "identity.", "credit."};
    bool                     is_the_banks = false;
    for (size_t i = 0; i < COUNT_OF(fronts); i++)
        is_the_banks |= bytes_starts(r->kind, bytes_str(fronts[i]));
    return is_the_banks && record_field_is_correctable(kind, field) &&
           !voucher_is_replaced(&f->rows, r);
}

json_t *correct_field_button_json(const struct kind *kind, const struct kind_field *field,
                                  const struct loan_facts *f, const struct voucher_record *r)
{
    if (!is_correctable_on_page(kind, field, f, r)) return NULL;
    DEFER(json_unref) json_t *owner = json_array();
    struct form_field         value =
        form_field_from_record_field(field, field->label, FORM_CORRECTS, owner);
    const char *name = value.key;
    if (name == NULL) return NULL;
    const struct bytes now = loan_field_value(f, r, name);
    value.key = "value";
    value.initial_value = json_string_value(
        transfer_json_ownership_to_array(owner, record_field_display_text_json(field, now)));
    if (field->type == FIELD_TIME) value.hint = "格式如 2026-01-05 09:30:00。";
    return ui_action_button_json(&(struct ui_action_button){
        .key = "correct",
        .extra_body_fields = json_pack("{s:o, s:s}", "record", json_of_bytes(r->id), "field", name),
        .name = now.n == 0 ? "补填" : "更正",
        .says = "原记录不变，另行登记一条更正记录，不可删除。"
                "欠款和此后的文书均按更正后的内容计算。",
        .fields =
            FORM_FIELDS(value, {"reason", "信息来源", .hint = "例如：对照合同原件；借款人来电。"},
                        {"proof", "证明材料", TYPED_FILE, .is_optional = true})});
}

enum gz_err read_form_field_upload(struct page_call *call, const char *key, struct bytes *out)
{
    if (page_call_get_uploaded_file(call, key, 2, out))
        return refuse(&call->why, GZ_MALFORMED, "每栏只能上传一个文件：多页请扫描为一个 PDF");
    *out = (struct bytes){0};
    if (!page_call_get_uploaded_file(call, key, 1, out) || out->n > 0)
        return uploaded_paper_check(*out, &call->why);
    return refuse(&call->why, GZ_MALFORMED, "所选文件为空：请重新扫描或导出");
}

/* Returns whether a loan status can be recorded without a reviewer. It must be spelt exactly as one
 * of the choices, so that no variant spelling of a sale or write-off bypasses the review. */
static bool loan_status_needs_no_review(const struct kind *kind, struct bytes entered_status)
{
    const struct bytes status = form_trim_whitespace(entered_status);
    return review_form_for_sale_or_write_off(status) == NULL &&
           kind_field_has_choice(kind_field_named(kind, BYTES_LIT("status")), status);
}

/* Returns whether this is the status, date or loan note number of a record that says the bank
 * bought back a sold debt. Correcting such a field could undo the buy-back. */
static bool may_undo_debt_buy_back(const struct loan_facts *f, const struct voucher_record *r,
                                   const struct kind_field *field)
{
    return bytes_eq(r->kind, BYTES_LIT("loan.status")) &&
           bytes_eq(loan_field_value(f, r, "status"), BYTES_LIT("债权转回")) &&
           spaced_list_contains_word(BYTES_LIT("status occurred_at occurred_on note_no"),
                                     field->name);
}

static enum gz_err run_record_correction_action(const struct manual_record_context *x,
                                                const struct loan_facts *f, struct page_call *call,
                                                char id[ENTRY_ID_SIZE + 1])
{
    struct entered_correction    c = {.record = json_member_bytes(call->body, "record"),
                                      .field = json_member_bytes(call->body, "field"),
                                      .value = json_member_bytes(call->body, "value"),
                                      .reason = json_member_bytes(call->body, "reason")};
    const struct voucher_record *r = loan_record_by_evidence_number(f, c.record);
    const struct kind           *kind = r == NULL ? NULL : catalog_kind(x->bank->catalog, r->kind);
    const struct kind_field     *field = kind_field_named(kind, c.field);
    if (r == NULL || field == NULL || !is_correctable_on_page(kind, field, f, r))
        return refuse(&call->why, GZ_MALFORMED, "该笔贷款无此可更正的项目：请刷新页面后重试");
    DEFER(json_unref) json_t *name = json_of_bytes(c.field), *value = json_of_bytes(c.value);
    if (name == NULL) return GZ_MEMORY;
    DEFER(json_unref) json_t *now =
        record_field_display_text_json(field, loan_field_value(f, r, json_string_value(name)));
    if (json_equal(now, value)) return refuse(&call->why, GZ_CONFLICT, "与当前内容相同，无需更正");
    if (bytes_eq(r->kind, BYTES_LIT("loan.status")) && bytes_eq(field->name, BYTES_LIT("status")) &&
        !loan_status_needs_no_review(kind, c.value))
        return refuse(&call->why, GZ_CONFLICT,
                      "不能更正为该状态：债权转让和核销须经复核，请通过“补录贷款状态”提交");
    if (may_undo_debt_buy_back(f, r, field))
        return refuse(&call->why, GZ_CONFLICT,
                      "该更正可能使债权转让未经复核即恢复：请通过“补录贷款状态”重新登记");
    TRY(read_form_field_upload(call, "proof", &c.proof));
    return enter_correction(x, &c, id, &call->why);
}

/* --- the forms with which staff add a record to a loan ---------------------------------------- */

struct new_record_form_field {
    const struct kind_field *field;
    struct bytes             label;
    bool                     is_required, defaults_to_zero;
};

/* Parses the next field name from `rest`, the field list of a form for adding a record. Returns
 * false at the end of the list. A field that this bank's definition of the record type lacks is
 * skipped. */
static bool parse_next_field_of_new_record_form(const struct kind *kind, struct bytes *rest,
                                                struct new_record_form_field *out)
{
    while (rest->n > 0) {
        const struct bytes word = bytes_slice(*rest, 0, bytes_find(*rest, ' '));
        struct bytes       name = bytes_slice(word, 0, bytes_find(word, '='));
        const struct bytes label = bytes_slice(word, name.n + (name.n < word.n), word.n);
        const bool         is_needed = bytes_ends(name, BYTES_LIT("!"));
        const bool         is_zero = bytes_ends(name, BYTES_LIT("0"));
        *rest = bytes_slice(*rest, word.n + (word.n < rest->n), rest->n);
        name.n -= is_needed || is_zero;
        const struct kind_field *f = kind_field_named(kind, name);
        if (f == NULL) continue;
        *out = (struct new_record_form_field){f, label.n > 0 ? label : f->label,
                                              !is_zero && (is_needed || f->required), is_zero};
        return true;
    }
    return false;
}

/* The notes that records of this kind name, oldest first, but for another borrower's. */
static json_t *notes_named_in_records(const struct loan_facts *f, const char *kind)
{
    DEFER(ledger_conflict_fini) struct ledger_conflict conflict = ledger_conflict_find(f);
    json_t                                            *list = json_array();
    for (const struct voucher_record *r = f->rows.records; r < f->rows.records + f->rows.records_n;
         r++)
        if (record_is_current_and_of_kind(f, r, kind) && !ledger_conflict_excludes(&conflict, r))
            json_array_append_new(list, json_of_bytes(loan_field_value(f, r, "note_no")));
    return list;
}

/* A record of money needs a note's number. Where no drawdown gives one, the loan's last repayment
 * does, or else the contract's number stands in for it. */
static json_t *note_number_without_drawdown(const struct loan_facts *f)
{
    DEFER(json_unref) json_t *repaid = notes_named_in_records(f, "loan.repayment");
    const size_t              n = json_array_size(repaid);
    return n > 0 ? json_incref(json_array_get(repaid, n - 1))
                 : json_of_bytes(loan_field_value(f, loan_contract_or_ledger(f), "contract_no"));
}

json_t *record_edit_notes_to_repay(const struct loan_facts *f)
{
    json_t *notes = notes_named_in_records(f, "loan.drawdown");
    if (json_array_size(notes) == 0) json_array_append_new(notes, note_number_without_drawdown(f));
    return notes;
}

/* Builds one field of the form for adding a loan record. A timestamp field asks only for a date,
 * because people seldom know the exact time. A loan note number is chosen from a list, to avoid
 * typing errors. */
static struct form_field build_field_of_new_record_form(const struct new_record_form_definition *a,
                                                        const struct new_record_form_field      *x,
                                                        const struct loan_facts *f, json_t *owner)
{
    struct form_field input = form_field_from_record_field(x->field, x->label, FORM_ADDS, owner);
    const bool        is_note = bytes_eq(x->field->name, BYTES_LIT("note_no"));
    const json_t     *notes = NULL;
    if (is_note)
        notes = transfer_json_ownership_to_array(owner, notes_named_in_records(f, "loan.drawdown"));
    if (x->field->type == FIELD_TIME) input.type = TYPED_ANY_DAY;
    input.is_optional = !x->is_required;
    if (is_note && json_array_size(notes) == 0 && strcmp(a->kind, "loan.repayment") == 0) {
        input.initial_value = json_string_value(
            transfer_json_ownership_to_array(owner, note_number_without_drawdown(f)));
        input.hint = "该笔贷款没有放款记录。借据编号不详的，填合同编号。";
    }
    if (json_array_size(notes) == 0 || strcmp(a->kind, "loan.drawdown") == 0) return input;
    input.type = TYPED_CHOICE;
    input.options = notes;
    if (x->is_required && json_array_size(notes) == 1)
        input.initial_value = json_string_value(json_array_get(notes, 0));
    return input;
}

static bool is_balance_form(const struct new_record_form_definition *a)
{
    return strcmp(a->kind, "loan.balance") == 0;
}

/* Returns whether staff may add this kind of record to the loan. A loan exists once a contract or
 * a ledger names its borrower. Until then its number may be mistyped, and it takes only a contract.
 */
static bool can_add_record_to_loan(const struct new_record_form_definition *a,
                                   const struct loan_facts                 *f)
{
    if (strcmp(a->kind, "loan.contract") == 0) return loan_first_contract(f) == NULL;
    if (!is_balance_form(a)) return loan_contract_or_ledger(f) != NULL;
    DEFER(json_unref) json_t *notes = notes_named_in_records(f, "loan.drawdown");
    return json_array_size(notes) > 0;
}

/* LAW 民法典#546: for a sale of the debt, the form asks for the buyer and the date of notification
 * instead of a party. */
static void add_debt_sale_fields(struct form_field *fields, size_t n)
{
    static const struct form_field_display_condition of_party = {"status",
                                                                 {"破产受理", "死亡", "注销"}},
                                                     of_sale = {"status", {"债权转让"}};
    if (n == 0) return;
    for (size_t i = 0; i < n; i++)
        if (bytes_starts(bytes_str(fields[i].key), BYTES_LIT("party."))) fields[i].when = &of_party;
    fields[n + 1] = fields[n - 1]; /* The upload field stays last in the form. */
    fields[n - 1] = (struct form_field){"buyer", "受让人", .when = &of_sale};
    fields[n] = (struct form_field){
        "notified_on",
        "转让通知送达日",
        TYPED_ANY_DAY,
        .is_optional = true,
        .when = &of_sale,
        .hint = "未通知债务人的，转让对其不发生效力。尚未送达的，可日后在该记录中补填。"};
}

static const struct loan_person *first_borrower(const struct loan_obligations *o)
{
    POOL_EACH(debt, o->obligations)
        if (debt->ground == GROUND_BORROWER && !debt->is_inherited && !debt->person->is_mistaken)
            return debt->person;
    return NULL;
}

static void prefill_field(struct form_field *fields, const char *key, struct bytes value,
                          json_t *owner)
{
    for (; value.n > 0 && fields->key != NULL; fields++)
        if (strcmp(fields->key, key) == 0)
            fields->initial_value =
                json_string_value(transfer_json_ownership_to_array(owner, json_of_bytes(value)));
}

/* Nothing is guessed: a ledger does not tell a borrower's class, nor any term of the contract. */
static void prefill_contract_form(const struct litigation_context *l, const struct loan_facts *f,
                                  struct date today, struct form_field *fields, json_t *owner)
{
    static const char *const of_party[][2] = {{"borrower.id_type", "id_type"},
                                              {"borrower.id_number", "id_number"},
                                              {"borrower.credit_code", "credit_code"},
                                              {"borrower.phone", "phone"}};
    DEFER(loan_obligations_fini) struct loan_obligations o = {0};
    prefill_field(fields, "lender", loan_lender_or_sub_branch_name(f, "lender"), owner);
    prefill_field(fields, "sub_branch", loan_lender_or_sub_branch_name(f, "sub_branch"), owner);
    const struct loan_person *p =
        liable_parties_read(l, f, NULL, &o) == GZ_OK ? first_borrower(&o) : NULL;
    if (p == NULL) return;
    const struct bytes number = bytes_str(p->key);
    prefill_field(fields, "borrower.name", bytes_str(p->name), owner);
    if (identity_document_of(number, today) == DOCUMENT_RESIDENT_CARD) {
        prefill_field(fields, "borrower.id_type",
                      bytes_str(identity_document_name(DOCUMENT_RESIDENT_CARD)), owner);
        prefill_field(fields, "borrower.id_number", number, owner);
    } else if (check_digit_passes(credit_code_check(number))) {
        prefill_field(fields, "borrower.credit_code", number, owner);
    }
    for (size_t i = 0; i < f->rows.records_n; i++) {
        const struct voucher_record *r = &f->rows.records[i];
        for (size_t k = 0; k < COUNT_OF(of_party) && loan_obligations_is_record_of(f, r, p); k++)
            prefill_field(fields, of_party[k][0], loan_field_value(f, r, of_party[k][1]), owner);
    }
}

static void set_field_hint(struct form_field *fields, const char *key, json_t *text, json_t *owner)
{
    const char *hint = json_string_value(transfer_json_ownership_to_array(owner, text));
    for (; fields->key != NULL; fields++)
        if (strcmp(fields->key, key) == 0) fields->hint = hint;
}

/* Proposes what a robot has read in the ledger, while that is in conflict with the loan. The
 * officer states the interest, because a ledger's 欠息 is often only a part of it. */
static void prefill_balance_form(const struct litigation_context *l, const struct loan_facts *f,
                                 struct date today, struct form_field *fields, json_t *owner)
{
    DEFER(json_unref) json_t                *collected = NULL;
    DEFER(loan_claim_fini) struct loan_claim claim = {0};
    char day[DATE_TEXT_SIZE], principal[MONEY_TEXT_SIZE], paid[MONEY_TEXT_SIZE];
    if (collected_data_load(l->bank, l->db, f->matter_id, &collected) != GZ_OK ||
        collected == NULL ||
        loan_claim_calculate(f, suit_settings_interest_rules(l->settings, f), today, &claim) !=
            GZ_OK)
        return;
    const struct ledger_balance b = ledger_balance_compare(&claim.calculation, collected);
    const bool differs = b.verdict == LEDGER_IS_LOWER || b.verdict == LEDGER_IS_HIGHER;
    if (date_is_known(b.default_on))
        prefill_field(fields, "overdue_since", bytes_str(date_encode(b.default_on, day)), owner);
    if (!differs && !(b.verdict == LEDGER_AGREES && date_is_known(b.default_on))) return;
    (void)money_encode(money_of_fen(b.principal), principal);
    (void)money_encode(money_of_fen(b.recent_payments), paid);
    prefill_field(fields, "occurred_at", bytes_str(date_encode(b.day, day)), owner);
    /* The ledger's figure is that of all notes together. */
    if (claim.calculation.notes_n == 1)
        prefill_field(fields, "balance", bytes_str(principal), owner);
    set_field_hint(
        fields, "balance",
        json_sprintf("机器人读到全部借据的本金余额为 %s 元；本系统已知的近期还款为 %s 元。%s",
                     principal, paid,
                     b.principal == 0 ? "已核销或转让的，请改为补录贷款状态。" : ""),
        owner);
    if (b.interest.n > 0)
        set_field_hint(
            fields, "balance.interest",
            json_sprintf("机器人读到的欠息为 %.*s 元，可能不含罚息、复利和表外欠息，请核实后填写。",
                         (int)b.interest.n, (const char *)b.interest.p),
            owner);
}

static json_t *button_for_adding_record_json(const struct litigation_context         *l,
                                             const struct new_record_form_definition *a,
                                             const struct loan_facts *f, struct date today)
{
    const struct kind        *kind = catalog_kind(l->bank->catalog, bytes_str(a->kind));
    DEFER(json_unref) json_t *owner = json_array(), *name = is_balance_form(a)
                                                                ? json_string(a->name)
                                                                : json_sprintf("补录%s", a->name);
    DEFER(json_unref) json_t *explanation = json_sprintf(
        "%s登记后即存证，不可删除。%s", a->explanation,
        intake_is_closed() && strcmp(a->kind, "loan.repayment") == 0 ? REPAYMENT_NOT_SENT : "");
    const bool                   is_repayment = strcmp(a->key, "loan.repayment") == 0;
    /* The array has three extra slots: two for form fields that are inserted below, and one for the
     * terminating {0}. */
    struct form_field            fields[ADDED_FIELDS_MAX + 3] = {0};
    size_t                       n = 0;
    struct new_record_form_field x;
    for (struct bytes rest = bytes_str(a->fields);
         parse_next_field_of_new_record_form(kind, &rest, &x);) {
        if (bytes_eq(x.field->name, BYTES_LIT(PARTY_NUMBER_FIELD)) &&
            !loan_has_parties_with_same_name(f))
            continue;
        assert(n < ADDED_FIELDS_MAX);
        fields[n] = build_field_of_new_record_form(a, &x, f, owner);
        if (fields[n++].key == NULL) return NULL;
    }
    if (strcmp(a->key, "loan.contract") == 0) prefill_contract_form(l, f, today, fields, owner);
    if (is_balance_form(a)) prefill_balance_form(l, f, today, fields, owner);
    if (is_repayment) repayment_form_add_total_and_split_fields(f, fields, n);
    if (strcmp(a->key, "loan.status") == 0) add_debt_sale_fields(fields, n);
    return ui_action_button_json(&(struct ui_action_button){
        a->key, "add", json_pack("{s:s}", "what", a->key), .name = json_string_value(name),
        .says = json_string_value(explanation), .has_preview = is_repayment, .fields = fields});
}

json_t *buttons_for_adding_records_json(const struct litigation_context *l,
                                        const struct loan_facts *f, struct date today)
{
    json_t *acts = json_array();
    for (const struct new_record_form_definition *a = additions;
         a < additions + COUNT_OF(additions); a++)
        if (can_add_record_to_loan(a, f))
            json_array_append_new(acts, button_for_adding_record_json(l, a, f, today));
    json_array_append_new(acts, correct_repayment_splits_button_json(l, f, today));
    return acts;
}

/* Copies the form's values into the record's fields. If the form has amounts, at least one must be
 * non-zero. */
static enum gz_err copy_form_values_to_record(const struct kind                       *kind,
                                              const struct new_record_form_definition *a,
                                              const json_t *body, struct page_call *call,
                                              json_t *fields)
{
    size_t                       amounts = 0, filled = 0;
    struct new_record_form_field x;
    for (struct bytes rest = bytes_str(a->fields);
         parse_next_field_of_new_record_form(kind, &rest, &x);) {
        DEFER(json_unref) json_t *name = json_of_bytes(x.field->name);
        const char               *text = json_member_str(body, json_string_value(name));
        if (x.field->type == FIELD_FILE) continue;
        if (x.is_required && text[0] == 0) {
            TRY(buf_add(&call->why, x.label));
            return refuse(&call->why, GZ_MALFORMED, "：请填写");
        }
        amounts += x.defaults_to_zero;
        filled += x.defaults_to_zero && strspn(text, "0. ") < strlen(text);
        json_object_set_new(fields, json_string_value(name),
                            json_string(x.defaults_to_zero && text[0] == 0 ? "0.00" : text));
    }
    if (a->channel != NULL) json_object_set_new(fields, "channel", json_string(a->channel));
    filled += json_object_set(fields, "unsplit", json_object_get(body, "unsplit")) == 0;
    return amounts == 0 || filled > 0 ? GZ_OK
                                      : refuse(&call->why, GZ_MALFORMED, "请至少填写一项金额");
}

/* The result of an action: the new record's ID and the message for the user. */
struct record_edit_result {
    char                    record_id[ENTRY_ID_SIZE + 1];
    struct buf              message;
    struct repayment_effect repayment; /* It writes to `message`. */
};

static void record_edit_result_fini(struct record_edit_result *o)
{
    wiped_buf_fini(&o->message);
}

static struct manual_record_context manual_record_context_of(const struct litigation_context *l,
                                                             struct page_call                *call)
{
    return (struct manual_record_context){l->bank, l->db, &call->who, &call->permit, call->now};
}

static enum gz_err submit_record_for_review(const struct litigation_context *l,
                                            const struct loan_facts *f, struct page_call *call,
                                            const json_t *entry, struct record_edit_result *out)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines loan = {0};
    if (entry == NULL) return GZ_MEMORY;
    TRY(loan_deadlines_read(l, &call->permit, f->matter_id, date_in_beijing(call->now), &loan));
    DEFER(deadline_action_request_fini) struct deadline_action_request x = {
        .context = manual_record_context_of(l, call),
        .deadlines = &loan,
        .input = entry,
        .why = &call->why};
    TRY(read_form_field_upload(call, "file/1", &x.scan));
    TRY(request_loan_status_change(&x));
    memcpy(out->record_id, x.record, sizeof out->record_id);
    return buf_add_str(&out->message, "已提交复核，复核人同意后生效。");
}

static enum gz_err submit_balance_for_review(const struct litigation_context         *l,
                                             const struct new_record_form_definition *a,
                                             const struct loan_facts *f, struct page_call *call,
                                             struct record_edit_result *out)
{
    const struct kind           *kind = catalog_kind(l->bank->catalog, bytes_str(a->kind));
    DEFER(json_unref) json_t    *owner = json_array();
    DEFER(form_fini) struct form form = {.body = call->body, .today = date_in_beijing(call->now)};
    struct new_record_form_field x;
    for (struct bytes rest = bytes_str(a->fields);
         parse_next_field_of_new_record_form(kind, &rest, &x);) {
        struct form_field field = build_field_of_new_record_form(a, &x, f, owner);
        if (field.key == NULL) return GZ_MEMORY;
        if (field.type == TYPED_ANY_DAY) field.type = TYPED_DAY;
        field.may_be_zero = true;
        if (field.type != TYPED_FILE) form_read_field(&form, &field);
    }
    TRY(form_finish_and_report_errors(&form, &call->why));
    json_object_set(form.values, "on", json_object_get(form.values, "occurred_at"));
    json_member_set(form.values, "event", bytes_str(typed_balance_form.event));
    return submit_record_for_review(l, f, call, form.values, out);
}

static enum gz_err submit_loan_sale_or_write_off_for_review(const struct litigation_context *l,
                                                            const struct loan_facts         *f,
                                                            struct page_call                *call,
                                                            struct record_edit_result       *out)
{
    const json_t                   *body = call->body;
    const struct manual_entry_form *form =
        review_form_for_sale_or_write_off(form_trim_whitespace(json_member_bytes(body, "status")));
    if (form == NULL) return refuse(&call->why, GZ_MALFORMED, "状态：请从列表中选择");
    DEFER(json_unref) json_t *request_body = json_pack(
        "{s:s, s:s, s:s, s:s}", "event", form->event, "on", json_member_str(body, "occurred_at"),
        "buyer", json_member_str(body, "buyer"), "until", json_member_str(body, "notified_on"));
    return submit_record_for_review(l, f, call, request_body, out);
}

static enum gz_err run_add_record_action(const struct litigation_context *l,
                                         const struct loan_facts *f, struct page_call *call,
                                         struct record_edit_result *out)
{
    const struct new_record_form_definition *a = additions;
    DEFER(json_unref) json_t *fields = json_object(), *body = json_deep_copy(call->body);
    while (a < additions + COUNT_OF(additions) && !json_member_is(body, "what", a->key)) a++;
    if (a == additions + COUNT_OF(additions) || !can_add_record_to_loan(a, f))
        return refuse(&call->why, GZ_MALFORMED, "不支持补录该类记录：请刷新页面后重试");
    const struct kind *kind = catalog_kind(l->bank->catalog, bytes_str(a->kind));
    if (strcmp(a->key, "loan.status") == 0 &&
        !loan_status_needs_no_review(kind, json_member_bytes(body, "status")))
        return submit_loan_sale_or_write_off_for_review(l, f, call, out);
    if (is_balance_form(a)) return submit_balance_for_review(l, a, f, call, out);
    TRY(buf_add_str(&out->message, "已补录。"));
    if (strcmp(a->key, "loan.repayment") == 0)
        TRY(repayment_split_into_principal_interest(l, f, call, body, &out->repayment));
    const struct manual_record_context x = manual_record_context_of(l, call);
    struct manual_loan_record added = {.loan_id = f->matter_id, .kind = a->kind, .fields = fields};
    TRY(copy_form_values_to_record(kind, a, body, call, fields));
    TRY(read_form_field_upload(call, "file/1", &added.files[0]));
    TRY(read_form_field_upload(call, "file/2", &added.files[1]));
    return enter_loan_record_by_hand(&x, &added, out->record_id, &call->why);
}

static enum gz_err dispatch_record_edit_action(const struct litigation_context *l,
                                               const struct loan_facts *f, struct page_call *call,
                                               struct record_edit_result *out)
{
    const struct manual_record_context x = manual_record_context_of(l, call);
    const char                        *act = json_member_str(call->body, "act");
    const bool                         is_addition = strcmp(act, "add") == 0;
    if (strcmp(act, "preview") == 0) {
        DEFER(json_unref) json_t *body = json_deep_copy(call->body);
        return repayment_split_into_principal_interest(l, f, call, body, &out->repayment);
    }
    if (is_addition && !json_member_is(call->body, "what", RESPLIT_KEY))
        return run_add_record_action(l, f, call, out);
    if (!is_addition && strcmp(act, "correct") != 0)
        return refuse(&call->why, GZ_MALFORMED, "请写明 act：correct 或 add");
    TRY(buf_add_str(&out->message, "已更正。"));
    return is_addition ? repayment_correct_recorded_splits(l, f, call, out->record_id)
                       : run_record_correction_action(&x, f, call, out->record_id);
}

enum gz_err record_edit_handle_request(const struct litigation_context *l,
                                       const struct loan_facts *f, struct page_call *call,
                                       json_t **answer)
{
    DEFER(record_edit_result_fini) struct record_edit_result done = {.repayment.says =
                                                                         &done.message};
    TRY(dispatch_record_edit_action(l, f, call, &done));
    const struct bytes notices = buf_bytes(&call->why);
    if (notices.n > 0) TRY(buf_add_str(&done.message, "请核对："));
    TRY(buf_add(&done.message, notices));
    const struct bytes balance = done.repayment.balance_record;
    *answer = JSON_OBJECT_OF(PUT("says", buf_bytes(&done.message)),
                             PUT("record", bytes_str(done.record_id)),
                             PUT("needs_review", (bool)(notices.n > 0 || balance.n > 0)),
                             PUT_IF(balance.n > 0, "balance_record", balance));
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}
