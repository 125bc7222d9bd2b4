#include "app/litigation/judged/judgment_forms.h"

#include <stdlib.h>
#include <string.h>

#include "app/form/interest_period_form.h"
#include "app/litigation/history/operative_part_from_court.h"
#include "app/litigation/history/suit_progress.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/court_fee.h"
#include "litigation/json_value_parsers.h"

#define SUM        .type = TYPED_MONEY, .may_be_zero = true
#define OPTIONAL   .is_optional = true
#define TEXT       .type = TYPED_TEXT, .max = JUDGED_LINE_MAX
#define FIELD(...) ((struct form_field){__VA_ARGS__})

static const struct form_field proof_field = {"proof", "扫描件", TYPED_FILE, OPTIONAL};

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

/* --- the form for entering what a judgment or settlement orders ------------------------------- */

static const struct form_field fee_fields[] = {
    {"fee", "被告负担的诉讼费", SUM,
     .hint = "受理费、保全费中由被告直接向本行支付的部分，不含法院退还本行的部分。"
             "简易程序和调解结案的，受理费减半。"},
    {"own_fee", "本行负担的诉讼费", SUM, OPTIONAL, .hint = "用于估算法院应退还的金额。"},
    {0}};

/* Returns true if the court charged the full fee rather than half. The fee may be based on the
 * original claim or the amended one, so `charged` is compared with the full and half fee of both,
 * and the nearest decides. */
static bool is_full_court_fee(const struct filed_claim *claim, int64_t charged)
{
    const int64_t totals[] = {claim->original_total, claim->total};
    int64_t       off_full = INT64_MAX, off_half = INT64_MAX;
    for (size_t i = 0; i < COUNT_OF(totals); i++) {
        if (totals[i] <= 0) continue;
        const int64_t full = (int64_t)court_fee_for_claim_amount(totals[i]).full_fee;
        if (llabs(charged - full) < off_full) off_full = llabs(charged - full);
        if (llabs(charged - full / 2) < off_half) off_half = llabs(charged - full / 2);
    }
    return off_full < off_half;
}

/* Returns half of the court fee. The court halves the fee before it rounds, so the result may be
 * one fen less than half of the rounded fee. */
static int64_t halve_court_fee(const struct filed_claim *claim, int64_t charged)
{
    const int64_t totals[] = {claim->total, claim->original_total};
    for (size_t i = 0; i < COUNT_OF(totals); i++)
        if (totals[i] > 0 && (int64_t)court_fee_for_claim_amount(totals[i]).full_fee == charged)
            return (int64_t)court_fee_for_claim_amount(totals[i]).halved_fee;
    return (charged + 1) / 2;
}

/* Returns the court fee to prefill. A settlement or the simplified procedure halves the fee, but
 * only once.
 * LAW 诉讼费用交纳办法#15, #16 */
static int64_t court_fee_to_prefill(const struct decided_suit_context *s,
                                    enum decision_document_kind        document_kind)
{
    const struct filed_claim *asked = &s->debt->claim;
    const struct loan_event  *accepted =
        suit_last_event_of_kinds(s->history, s->reference, ON(ACCEPTED));
    const int64_t charged = asked->sums.fee;
    const bool    is_halved = document_kind == DECIDED_BY_SETTLEMENT ||
                           loan_event_has_choice_value(accepted, PROCEDURE_TYPE_SUMMARY) ||
                           loan_event_has_choice_value(accepted, PROCEDURE_TYPE_SMALL_CLAIM);
    return is_halved && is_full_court_fee(asked, charged) ? halve_court_fee(asked, charged)
                                                          : charged;
}

static struct liable_party liable_party_from_sued_party(const struct sued_party *sued)
{
    struct money max = {0};
    if (sued->max_liability != NULL) (void)input_money_decode(bytes_str(sued->max_liability), &max);
    return (struct liable_party){sued->key, sued->liability, money_fen(max), false, 0};
}

/* How the form prefills the liability of a defendant whom the operative part does not name: as the
 * bank claimed it, or blank. */
enum prefill_for_defendant_not_in_judgment { UNNAMED_AS_SUED, UNNAMED_LEFT_OPEN };
static void prefill_party_liabilities(const struct filed_claim *claim, struct liable_parties named,
                                      enum prefill_for_defendant_not_in_judgment unnamed,
                                      json_t                                    *answers)
{
    POOL_EACH(sued, claim->liable) {
        struct liable_party party = liable_party_from_sued_party(sued);
        if (unnamed == UNNAMED_LEFT_OPEN) party.liability = LIABLE_UNNAMED;
        POOL_EACH(one, named)
            if (strcmp(one->key, sued->key) == 0) party = *one;
        party.party_number = (int)(sued - claim->liable.all) + 1;
        operative_part_form_prefill_party_liability(&party, answers);
    }
}

static json_t *prefill_from_operative_part(const struct decided_suit_context *s,
                                           const json_t *stored, const struct operative_part *part,
                                           enum prefill_for_defendant_not_in_judgment unnamed)
{
    json_t *known = json_deep_copy(stored);
    operative_part_form_prefill_interest(part->periods, known);
    interest_period_form_prefill_undated(part, known);
    operative_part_form_prefill_priorities(part->priorities, known);
    prefill_party_liabilities(&s->debt->claim, part->liable, unnamed, known);
    return known;
}

/* Returns the default answers for the court settlement form, taken from the agreed repayment
 * plan. */
static json_t *prefill_from_repayment_plan(const struct decided_suit_context *s)
{
    struct operative_part planned = *s->debt->plan_terms;
    planned.liable.n = 0;
    json_t *known = operative_part_form_answers(&planned);
    interest_period_form_prefill_undated(&planned, known);
    prefill_party_liabilities(&s->debt->claim, s->debt->plan_terms->liable, UNNAMED_LEFT_OPEN,
                              known);
    return known;
}

/* Returns the judgment form's default answers, taken from the bank's claim. The contract's interest
 * rates are prefilled only if they are known. A suit that was recovered from the court after a
 * database restore may lack them. */
static json_t *prefill_from_claim(const struct decided_suit_context *s,
                                  enum decision_document_kind        document_kind)
{
    struct filed_claim asked = s->debt->granted;
    asked.sums.fee = court_fee_to_prefill(s, document_kind);
    json_t *known = filed_claim_encode(&asked);
    json_object_del(known, "rate");
    if (asked.penalty_rate[0] != 0)
        json_member_set(known, "runs",
                        bytes_str(later_interest_labels[CONTINUING_AT_CONTRACT_RATE]));
    prefill_party_liabilities(&asked, (struct liable_parties){0}, UNNAMED_AS_SUED, known);
    return known;
}

/* Returns the default answers for the form in which staff enter what the court ordered, as a new
 * object. The form for a settlement does not inherit the payment period of an earlier judgment. */
static json_t *prefill_operative_part_form(const struct decided_suit_context *s,
                                           enum decision_document_kind        document_kind)
{
    const struct court_operative_part *court_part = court_operative_part_to_prefill(s->debt->suit);
    const struct judgment_entry       *last =
        judgment_last_entered_operative_part(s->history, s->reference);
    const bool is_agreed = document_kind == DECIDED_BY_SETTLEMENT;
    if (court_part != NULL && court_part->part.document_kind == document_kind)
        return prefill_from_operative_part(s, court_part->entry_json, &court_part->part,
                                           UNNAMED_LEFT_OPEN);
    if (s->debt->operative_part == NULL && s->debt->suit->course.appeal_result == RESULT_CHANGED)
        last = NULL;
    if (is_agreed && s->debt->plan_terms != NULL) return prefill_from_repayment_plan(s);
    json_t *known = last != NULL
                        ? prefill_from_operative_part(s, last->stored, last->part, UNNAMED_AS_SUED)
                        : prefill_from_claim(s, document_kind);
    if (is_agreed && (last == NULL || last->part->document_kind != document_kind))
        json_object_del(known, "days");
    return known;
}

/* Adds the form field "reason" if staff are correcting the court's orders as entered earlier. If
 * the court has sent its orders as structured data, the reason is prefilled, so that one click
 * accepts the court's version. */
static void add_correction_fields(struct form *form, const struct decided_suit_context *s)
{
    const bool has_court_data = court_operative_part_to_prefill(s->debt->suit) != NULL;
    if (judgment_part_to_correct(s->history, s->reference) != NULL)
        add_prefilled_field(form, FIELD("reason", "理由", TEXT),
                            has_court_data ? "按法院确认的判项更正" : "");
}

struct operative_part judgment_form_read_operative_part(struct form                       *form,
                                                        const struct decided_suit_context *s,
                                                        enum decision_document_kind document_kind,
                                                        struct memory_pool         *pool)
{
    const struct filed_claim  *asked = &s->debt->claim;
    DEFER(json_unref) json_t  *known = prefill_operative_part_form(s, document_kind);
    struct operative_part_form f = {document_kind,
                                    days_since_1970_or_zero(s->debt->decided_on),
                                    asked->days_per_year,
                                    .has_contract_rates = asked->penalty_rate[0] != 0,
                                    .fee_fields = fee_fields,
                                    .other_hint =
                                        "如优先受偿权。将原文写入执行申请书，未获支持的请删除。",
                                    .initial_values = known,
                                    .collateral = asked->collateral};
    POOL_EACH(sued, asked->liable) {
        const struct operative_part_form_defendant d = {(int)f.defendants.n + 1, sued->name,
                                                        sued->key, sued->liability};
        POOL_APPEND(pool, f.defendants, &d);
    }
    operative_part_form_declare_fields(form, &f);
    add_prefilled_field(
        form, FIELD("grounds", "裁判理由", TEXT, OPTIONAL, .hint = "与请求不一致的，请写明原因。"),
        json_member_str(known, "grounds"));
    form_declare_and_read_field(form, &proof_field, NULL);
    add_correction_fields(form, s);
    if (known == NULL) form->failure = GZ_MEMORY;
    return operative_part_form_read(form, &f, pool);
}

static void add_operative_part_fields(struct form *form, const struct decided_suit_context *s,
                                      enum decision_document_kind document_kind)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    (void)judgment_form_read_operative_part(form, s, document_kind, &pool);
}

void define_operative_part_form(struct form *form, const struct decided_suit_context *s)
{
    add_operative_part_fields(form, s, DECIDED_BY_JUDGMENT);
}

void define_court_settlement_form(struct form *form, const struct decided_suit_context *s)
{
    add_operative_part_fields(form, s, DECIDED_BY_SETTLEMENT);
}

/* --- forms for money received and leads to assets --------------------------------------------- */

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

void define_money_received_form(struct form *form, const struct decided_suit_context *s)
{
    add_prefilled_field(form, FIELD("on", "到账日", .type = TYPED_DAY), "");
    add_prefilled_field(form, FIELD("amount", "金额", SUM), "");
    add_prefilled_field(
        form,
        FIELD("seized_on", "划拨或成交裁定日", TYPED_DAY, OPTIONAL,
              .hint = "法院划拨存款或拍卖、变卖财产的，请填写。该笔款项的利息计至该日。"),
        "");
    add_prefilled_choice(
        form, FIELD("way", "款项类型", .hint = "以物抵债的，到账日填裁定生效日，金额填抵债金额。"),
        MONEY_FROM_COURT, json_pack("[s, s, s]", MONEY_FROM_COURT, COSTS_FROM_PAYER, PAID_IN_KIND));
    add_prefilled_choice(form, FIELD("party", "付款人", OPTIONAL), "", debtor_names(s));
    add_prefilled_field(form,
                        FIELD("voucher_no", "核心交易流水号", TEXT, OPTIONAL,
                              .hint = "已入账的请填写，以准确对应该笔款项。"),
                        "");
    form_declare_and_read_field(form, &proof_field, NULL);
}

void define_value_in_kind_form(struct form *form, const struct decided_suit_context *s)
{
    add_prefilled_field(form, FIELD("on", "裁定生效日", .type = TYPED_DAY), "");
    add_prefilled_field(form, FIELD("amount", "抵债金额", SUM), "");
    add_prefilled_choice(form, FIELD("party", "财产所有人", OPTIONAL), "", debtor_names(s));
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

void define_reason_only_form(struct form *form, const struct decided_suit_context *s)
{
    (void)s;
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
