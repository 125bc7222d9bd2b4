#include "litigation/case/settlement_plan_check.h"

#include "base/money.h"
#include "litigation/case/settlement_request_replies.h"
#include "litigation/judged/defendant_liability.h"
#include "litigation/judged/instalment_plan_status.h"

static_assert((int)FILING_INSTALMENTS_MAX == OWED_INSTALMENTS_MAX, "the debt follows any plan");

static const struct json_location plan_place = {
    .name = {(const uint8_t *)"settlement", sizeof "settlement" - 1}};

static enum gz_err add_plan_field_error(struct filing_validation_errors *d, const char *field_name,
                                        const char *detail)
{
    const struct json_location at = {.parent = &plan_place, .name = bytes_str(field_name)};
    return filing_errors_add(d, &at, "format", detail, BLOCKS_RECEIPT);
}

static enum gz_err add_plan_list_item_error(struct filing_validation_errors *d,
                                            const char *list_name, size_t index,
                                            const char *field_name, const char *detail)
{
    const struct json_location of = {.parent = &plan_place, .name = bytes_str(list_name)};
    const struct json_location entry = {.parent = &of, .index = index};
    const struct json_location at = {.parent = &entry, .name = bytes_str(field_name)};
    return filing_errors_add(d, &at, "format", detail, BLOCKS_RECEIPT);
}

/* Returns the date in `text` as days since 1970, or 0 if the text is empty or invalid. */
static int64_t parse_plan_date_or_zero(struct bytes text)
{
    struct date day;
    return date_decode(text, &day) == GZ_OK ? date_to_days(day) : 0;
}

static enum gz_err check_plan_dates(const struct filing_settlement_plan *p, struct date today,
                                    struct filing_validation_errors *d)
{
    const int64_t agreed = parse_plan_date_or_zero(p->agreed_on),
                  counted = parse_plan_date_or_zero(p->counted_until);
    int64_t       earliest = counted;
    if (agreed > date_to_days(today))
        TRY(add_plan_field_error(d, "agreed_on", "达成协议的日期晚于今日：请核对"));
    if (agreed != 0 && counted > agreed)
        TRY(add_plan_field_error(d, "counted_until", "结算日晚于达成协议的日期：请核对"));
    for (size_t i = 0; i < p->instalments_n; i++) {
        const int64_t day = parse_plan_date_or_zero(p->instalments[i].due_on);
        if (day == 0) continue;
        if (day < earliest)
            TRY(add_plan_list_item_error(
                d, "instalments", i, "on",
                "各期须按日期先后排列，每日至多一期，且不早于 counted_until"));
        earliest = day + 1;
    }
    return GZ_OK;
}

/* Returns the amount in `text` in fen, or 0 if the text is empty or invalid. */
static int64_t parse_plan_fen_or_zero(struct bytes text)
{
    struct money sum;
    return money_decode(text, &sum) == GZ_OK ? money_fen(sum) : 0;
}

static enum gz_err check_principal_within_total(const struct filing_settlement_plan *p,
                                                struct filing_validation_errors     *d)
{
    int64_t rest = parse_plan_fen_or_zero(p->principal);
    for (size_t i = 0; i < p->instalments_n && rest > 0; i++)
        rest -= parse_plan_fen_or_zero(p->instalments[i].amount);
    return rest <= 0 ? GZ_OK : add_plan_field_error(d, "principal", "本金多于各期的合计：请核对");
}

static bool is_still_defendant_in_suit(const struct court_case_progress *suit,
                                       uint64_t                          party_number)
{
    return court_case_has_party(suit, (int)party_number) &&
           suit->roles[party_number - 1] == CASE_DEFENDANT;
}

/* Returns the index of participant number `party_number` in the plan's list of liable parties, or
 * the list's length if the party is not listed. */
static size_t find_liable_party_index(const struct filing_settlement_plan *p, uint64_t party_number)
{
    size_t i = 0;
    while (i < p->liable_n && p->liable[i].party_number != party_number) i++;
    return i;
}

static enum liability parse_liability_code(struct bytes code)
{
    for (enum liability l = LIABLE_NONE; l <= LIABLE_DEBTOR; l++)
        if (bytes_eq(code, bytes_str(liability_codes[l]))) return l;
    return LIABLE_UNNAMED;
}

static enum gz_err check_liable_party(const struct filing_settlement_plan  *p,
                                      const struct settlement_liable_party *party,
                                      const struct court_case_progress     *suit,
                                      struct filing_validation_errors      *d)
{
    const enum liability part = parse_liability_code(party->liability_type);
    if (party->liability_type.n > 0 && part == LIABLE_UNNAMED)
        TRY(add_plan_list_item_error(d, "liable", party->list_index, "part", FILING_LIABLE_HINT));
    if (party->max_amount.n > 0 && (part == LIABLE_NONE || part == LIABLE_DEBTOR))
        TRY(add_plan_list_item_error(d, "liable", party->list_index, "max",
                                     "只有担保人的责任有最高额：请删去"));
    if (party->party_number == 0) return GZ_OK;
    if (find_liable_party_index(p, party->party_number) != party->list_index)
        return add_plan_list_item_error(d, "liable", party->list_index, "party",
                                        "同一被告出现两次：请合并为一项");
    if (suit == NULL || is_still_defendant_in_suit(suit, party->party_number)) return GZ_OK;
    return add_plan_list_item_error(d, "liable", party->list_index, "party",
                                    "该序号不是本案现有的被告：请按起诉的 participants 核对");
}

/* Checks the settlement plan's list of liable parties. The list must name every defendant, because
 * one who is left out would be silently released from the debt. */
static enum gz_err check_liable_party_list(const struct filing_settlement_plan *p,
                                           const struct court_case_progress    *suit,
                                           struct filing_validation_errors     *d)
{
    bool has_payer = false, is_complete = true;
    if (p->liable_n == 0) return GZ_OK;
    for (size_t i = 0; i < p->liable_n; i++) {
        TRY(check_liable_party(p, &p->liable[i], suit, d));
        has_payer |= parse_liability_code(p->liable[i].liability_type) != LIABLE_NONE;
    }
    for (uint64_t party_number = 1; suit != NULL && party_number <= (uint64_t)suit->participants_n;
         party_number++)
        is_complete &= !is_still_defendant_in_suit(suit, party_number) ||
                       find_liable_party_index(p, party_number) < p->liable_n;
    if (!is_complete)
        return add_plan_field_error(d, "liable", "须写明每一名被告的责任：不承担责任的写 none");
    return has_payer ? GZ_OK : add_plan_field_error(d, "liable", "须至少有一名被告承担责任");
}

enum gz_err settlement_plan_check(const struct filing *f, const struct court_case_progress *suit,
                                  struct date today, struct filing_validation_errors *d)
{
    const struct filing_settlement_plan *p = &f->plan;
    bool                                 has_agreement = p->agreement == 0;
    if (!p->is_given) return GZ_OK;
    if (!bytes_eq(f->kind, BYTES_LIT(SETTLEMENT_KIND)))
        return filing_errors_add(d, &plan_place, "unknown_member",
                                 "这一种类的申请没有这个成员：请删去", BLOCKS_RECEIPT);
    for (size_t i = 0; i < f->evidence_n; i++)
        has_agreement |= f->evidence[i].number == p->agreement;
    if (!has_agreement)
        TRY(add_plan_field_error(d, "agreement", "本申请的 evidence 中没有该序号：请附上和解协议"));
    TRY(check_plan_dates(p, today, d));
    TRY(check_principal_within_total(p, d));
    return check_liable_party_list(p, suit, d);
}
