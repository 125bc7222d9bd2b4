#include "app/form/fee_fields.h"

#include <string.h>

#include "host/json_type_conversions.h"

#define SUM           TYPED_MONEY, .may_be_zero = true
#define OPTIONAL      .is_optional = true
#define OUTLAYS_LABEL "其中公告费、鉴定费等"
#define OUTLAYS_HINT  "这类费用法院不退。文书未写明向谁支付的，被告负担的部分也付给原告。"
#define COVERS        "照文书填写，文书未处理的填 0。留空的，视为已处理裁判日前所缴的该项费用。"

const struct form_field fee_fields_of_bank[] = {
    {"fee", "被告向本行支付的诉讼费", SUM,
     .hint = "文书未写明向本行支付的，只填被告负担的公告费、鉴定费等，其余由法院退还。"},
    {"fee_outlays", OUTLAYS_LABEL, SUM, OPTIONAL, .hint = OUTLAYS_HINT},
    {"own_fee", "本行负担的诉讼费", SUM, OPTIONAL, .hint = "用于计算法院应退还的金额。"},
    {"fee_acceptance", "文书所列的受理费", SUM, OPTIONAL, .hint = "减半收取的，填减半后的金额。"},
    {"fee_freeze", "文书所列的保全费", SUM, OPTIONAL, .hint = COVERS},
    {"fee_appeal", "文书所列的本行上诉费", SUM, OPTIONAL, .hint = COVERS},
    {0}};

enum { FEE_PARTS = 2 };
static const struct form_field court_fields[] = {
    {"fee_preservation", "保全费", SUM, OPTIONAL},
    {"fee_publication", "公告费", SUM, OPTIONAL},
    [FEE_PARTS] = {"fee_total", "诉讼费", SUM,
                   .hint = "本案应收的受理费、保全费、公告费合计。减半收取的，按减半后的金额计。"},
    {"fee", "被告负担的诉讼费", SUM},
    {"fee_to_bank", "其中直接付给原告", SUM,
     .hint = "文书未写明的，只填被告负担的公告费、鉴定费等。其余向法院交纳，由法院退还原告。"},
    {"fee_outlays", OUTLAYS_LABEL, SUM, OPTIONAL, .hint = OUTLAYS_HINT},
    {0}};

/* A 调解书 prints everything beyond the halved 受理费 as one sum. */
const struct form_field *fee_fields_of_court(enum decision_document_kind kind)
{
    return kind == DECIDED_BY_SETTLEMENT ? court_fields + FEE_PARTS : court_fields;
}

/* --- reading the answers ---------------------------------------------------------------------- */

static bool has_error(const struct form *form, const char *key)
{
    return json_object_get(form->errors, key) != NULL;
}

static void set_error(struct form *form, const char *key, const char *message)
{
    if (!has_error(form, key) && json_put(form->errors, key, json_string(message)) != GZ_OK)
        form->failure = GZ_MEMORY;
}

static int64_t sum_or(const struct form *form, const char *key, int64_t otherwise)
{
    return json_member_str(form->values, key)[0] == 0
               ? otherwise
               : money_fen(json_member_money(form->values, key));
}

void fee_fields_read(struct form *form, struct operative_part *p)
{
    const int64_t to_plaintiff = sum_or(form, "fee_to_bank", -1);
    p->fee_total = sum_or(form, "fee_total", p->sums.fee);
    p->preservation_fee = sum_or(form, "fee_preservation", 0);
    p->publication_fee = sum_or(form, "fee_publication", 0);
    p->is_fee_paid_to_plaintiff = true;
    if (to_plaintiff >= 0) operative_part_set_fee_to_plaintiff(p, to_plaintiff);
    if (p->sums.fee > p->fee_total)
        set_error(form, "fee", "“被告负担的诉讼费”多于诉讼费总额：请对照文书核对");
    if (p->preservation_fee + p->publication_fee > p->fee_total)
        set_error(form, "fee_total", "“诉讼费”少于保全费与公告费之和：请填写包含这两项的合计");
    if (has_error(form, "fee") || has_error(form, "fee_to_bank")) return;
    if (p->fee_part_to_plaintiff > p->sums.fee)
        set_error(form, "fee_to_bank", "“其中直接付给原告”多于被告负担的诉讼费：请对照文书核对");
    if (p->outlays_to_plaintiff > operative_part_fee_to_plaintiff(p))
        set_error(form, "fee_outlays", "“" OUTLAYS_LABEL "”多于上一项：请对照文书核对");
}

/* --- the proposed values ---------------------------------------------------------------------- */

static enum reading_state state_of(const struct decision_reading *r, enum reading_field field)
{
    return decision_reading_value(r, field, 0).state;
}

static bool names_no_payee(const struct decision_reading *r)
{
    return state_of(r, READ_FEE_TO_BANK) == READING_SILENT;
}

/* A paper may give only one sum for all fees. */
static bool names_each_fee(const struct decision_reading *r)
{
    return state_of(r, READ_FEE_TOTAL) == READING_STATED &&
           state_of(r, READ_PRESERVATION_FEE) != READING_EMPTY &&
           state_of(r, READ_PUBLICATION_FEE) != READING_EMPTY;
}

static void name_court_fees(struct operative_part *p)
{
    p->named_fees.acceptance = p->fee_total - p->preservation_fee - p->publication_fee;
    p->named_fees.preservation = p->preservation_fee;
}

void fee_fields_propose(const struct decision_reading *reading, const struct advanced_fees *bank,
                        struct operative_part *p)
{
    /* Each loan of a case answers only for the fees that were entered on it. */
    const bool    is_own_list = names_each_fee(reading) && (bank == NULL || !bank->is_case_shared);
    const int64_t advanced = bank == NULL ? 0 : bank->outlays;
    int64_t       outlays = names_each_fee(reading) ? p->publication_fee : advanced;
    if (!is_own_list && advanced < outlays) outlays = advanced;
    p->own_fee = p->fee_total - p->sums.fee;
    if (names_no_payee(reading))
        operative_part_set_fee_to_plaintiff(p, named_fees_share_of_outlays(outlays, p->sums.fee));
    p->outlays_to_plaintiff =
        named_fees_share_of_outlays(outlays, operative_part_fee_to_plaintiff(p));
    if (is_own_list && bank != NULL) name_court_fees(p);
}

void fee_fields_propose_in_full(struct advanced_fees bank, json_t *answers)
{
    json_object_set_new(answers, "fee", json_of_money(money_of_fen(bank.outlays)));
    if (bank.outlays > 0)
        json_object_set_new(answers, "fee_outlays", json_of_money(money_of_fen(bank.outlays)));
}

/* A settlement's file does not list its fees. */
void fee_fields_adopt(struct operative_part *p)
{
    p->own_fee = p->fee_total - p->sums.fee;
    if (p->outlays_to_plaintiff == 0)
        p->outlays_to_plaintiff =
            named_fees_share_of_outlays(p->publication_fee, operative_part_fee_to_plaintiff(p));
    if (p->document_kind == DECIDED_BY_JUDGMENT) name_court_fees(p);
}

static bool may_name_other_fee(int64_t typed, int64_t read)
{
    return typed == FEE_UNSTATED || read == FEE_UNSTATED;
}

/* A stored part may lack what the form now proposes, and keeps what the defendants owe. */
bool fee_fields_may_differ(const struct decision_reading *reading, const char *key,
                           struct reading_value value, const struct operative_part *typed,
                           const struct operative_part *read)
{
    if (strcmp(key, "own_fee") == 0) return typed->own_fee < 0;
    if (strcmp(key, "fee_acceptance") == 0)
        return may_name_other_fee(typed->named_fees.acceptance, read->named_fees.acceptance);
    if (strcmp(key, "fee_freeze") == 0)
        return may_name_other_fee(typed->named_fees.preservation, read->named_fees.preservation);
    if (strcmp(key, "fee_outlays") == 0)
        return !names_each_fee(reading) || typed->outlays_to_plaintiff <= read->publication_fee;
    return value.field == READ_FEE_TO_BANK && names_no_payee(reading) &&
           operative_part_fee_to_plaintiff(typed) == typed->outlays_to_plaintiff;
}
