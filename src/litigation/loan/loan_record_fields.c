#include "litigation/loan/loan_record_fields.h"

#include "base/beijing.h"
#include "base/text.h"
#include "litigation/json_value_parsers.h"
#include "litigation/loan_chain.h"
#include "litigation/working_day_calendar.h"

enum loan_field_type {
    AS_TEXT,
    AS_MONEY,
    AS_RATE,
    AS_DATE,
    AS_NUMBER_OF_DAYS,
    AS_DAYS_OVERDUE,
    AS_DAYS_PER_YEAR
};

static const struct {
    struct bytes         name;
    enum loan_field_type type;
} fields[LOAN_FIELDS_N] = {
#define FIELD(constant, text, as)                                                                  \
    [LOAN_##constant] = {{(const uint8_t *)(text), sizeof(text) - 1}, as}
    FIELD(ADDRESS, "address", AS_TEXT),
    FIELD(ALLOCATION, "allocation", AS_TEXT),
    FIELD(AMOUNT, "amount", AS_MONEY),
    FIELD(BALANCE, "balance", AS_MONEY),
    FIELD(BALANCE_AS_OF, "balance.as_of", AS_DATE),
    FIELD(BALANCE_COMPOUND, "balance.compound", AS_MONEY),
    FIELD(BALANCE_INTEREST, "balance.interest", AS_MONEY),
    FIELD(BALANCE_OVERDUE, "balance.overdue", AS_MONEY),
    FIELD(BALANCE_PENALTY, "balance.penalty", AS_MONEY),
    FIELD(BORROWER_CREDIT_CODE, "borrower.credit_code", AS_TEXT),
    FIELD(BORROWER_ID_NUMBER, "borrower.id_number", AS_TEXT),
    FIELD(BORROWER_NAME, "borrower.name", AS_TEXT),
    FIELD(CHANNEL, "channel", AS_TEXT),
    FIELD(COMPOUND, "compound", AS_MONEY),
    FIELD(COMPOUND_RULE, "compound_rule", AS_TEXT),
    FIELD(CORRECTS, "corrects", AS_TEXT),
    FIELD(CREDIT_CODE, "credit_code", AS_TEXT),
    FIELD(DAY_BASE, "day_base", AS_DAYS_PER_YEAR),
    FIELD(DELIVERED_AT, "delivered_at", AS_DATE),
    FIELD(DELIVERY, "delivery", AS_TEXT),
    FIELD(DUE_DATE, "due_date", AS_DATE),
    FIELD(FIELD, "field", AS_TEXT),
    FIELD(FROM, "from", AS_DATE),
    FIELD(GRACE_DAYS, "grace_days", AS_NUMBER_OF_DAYS),
    FIELD(ID_NUMBER, "id_number", AS_TEXT),
    FIELD(INSTALMENT, "instalment", AS_TEXT),
    FIELD(INTEREST, "interest", AS_MONEY),
    FIELD(INTEREST_COMPLETE, "interest_complete", AS_TEXT),
    FIELD(INTEREST_DAY, "interest_day", AS_NUMBER_OF_DAYS),
    FIELD(NAME, "name", AS_TEXT),
    FIELD(NOTE_NO, "note_no", AS_TEXT),
    FIELD(NOTICE_KIND, "notice_kind", AS_TEXT),
    FIELD(OCCURRED_AT, "occurred_at", AS_DATE),
    FIELD(OVERDUE_DAYS, "overdue_days", AS_DAYS_OVERDUE),
    FIELD(OVERDUE_SINCE, "overdue_since", AS_DATE),
    FIELD(PARTY_NAME, "party.name", AS_TEXT),
    FIELD(PARTY_NUMBER, "party.id_number", AS_TEXT),
    FIELD(PENALTY, "penalty", AS_MONEY),
    FIELD(PENALTY_RATE, "penalty_rate", AS_RATE),
    FIELD(PHONE, "phone", AS_TEXT),
    FIELD(PLAN_VERSION, "plan_version", AS_TEXT),
    FIELD(PRINCIPAL, "principal", AS_MONEY),
    FIELD(RATE, "rate", AS_RATE),
    FIELD(RATE_TYPE, "rate_type", AS_TEXT),
    FIELD(REPAYMENT_METHOD, "repayment_method", AS_TEXT),
    FIELD(REST_DAYS, "rest_days", AS_TEXT),
    FIELD(REVERSES, "reverses", AS_TEXT),
    FIELD(ROLE, "role", AS_TEXT),
    FIELD(SERVICE_ADDRESS, "service_address", AS_TEXT),
    FIELD(STATUS, "status", AS_TEXT),
    FIELD(TERM_END, "term.end", AS_DATE),
    FIELD(TERM_FIRST_END, "term.first_end", AS_DATE),
    FIELD(TERM_START, "term.start", AS_DATE),
    FIELD(TRANSACTION_NO, "transaction_no", AS_TEXT),
    FIELD(UNSPLIT, "unsplit", AS_MONEY),
    FIELD(VALUE, "value", AS_TEXT),
#undef FIELD
};

#define BIT(constant) LOAN_FIELD_BIT(LOAN_##constant)
const struct loan_record_kind_schema loan_kinds[LOAN_KINDS] = {
    [LOAN_KIND_CONTRACT] = {"loan.contract",
                            BIT(OCCURRED_AT) | BIT(AMOUNT) | BIT(RATE) | BIT(TERM_START) |
                                BIT(TERM_END),
                            BIT(REPAYMENT_METHOD) | BIT(RATE_TYPE) | BIT(PENALTY_RATE) |
                                BIT(DAY_BASE) | BIT(COMPOUND_RULE) | BIT(BORROWER_NAME) |
                                BIT(BORROWER_ID_NUMBER) | BIT(BORROWER_CREDIT_CODE) |
                                BIT(REST_DAYS) | BIT(GRACE_DAYS) | BIT(ALLOCATION)},
    [LOAN_KIND_PARTY] = {"loan.party", BIT(OCCURRED_AT) | BIT(NAME),
                         BIT(ROLE) | BIT(ID_NUMBER) | BIT(CREDIT_CODE) | BIT(ADDRESS) |
                             BIT(SERVICE_ADDRESS) | BIT(PHONE)},
    [LOAN_KIND_DRAWDOWN] = {"loan.drawdown",
                            BIT(OCCURRED_AT) | BIT(NOTE_NO) | BIT(AMOUNT) | BIT(RATE) |
                                BIT(TERM_END),
                            BIT(REPAYMENT_METHOD) | BIT(INTEREST_DAY) | BIT(TERM_FIRST_END)},
    [LOAN_KIND_PLAN] = {"loan.repayment_plan",
                        BIT(OCCURRED_AT) | BIT(NOTE_NO) | BIT(INSTALMENT) | BIT(DUE_DATE) |
                            BIT(PRINCIPAL) | BIT(INTEREST),
                        BIT(PLAN_VERSION)},
    [LOAN_KIND_REPAYMENT] = {"loan.repayment",
                             BIT(OCCURRED_AT) | BIT(NOTE_NO) | BIT(PRINCIPAL) | BIT(INTEREST) |
                                 BIT(PENALTY),
                             BIT(COMPOUND) | BIT(BALANCE) | BIT(BALANCE_INTEREST) |
                                 BIT(BALANCE_PENALTY) | BIT(BALANCE_COMPOUND) | BIT(BALANCE_AS_OF) |
                                 BIT(CHANNEL) | BIT(TRANSACTION_NO) | BIT(OVERDUE_SINCE) |
                                 BIT(REVERSES) | BIT(UNSPLIT)},
    [LOAN_KIND_NOTICE] = {"loan.notice", BIT(OCCURRED_AT) | BIT(NOTICE_KIND) | BIT(DELIVERY),
                          BIT(NOTE_NO) | BIT(DELIVERED_AT) | BIT(OVERDUE_SINCE) | BIT(PARTY_NAME) |
                              BIT(PARTY_NUMBER)},
    [LOAN_KIND_RATE] = {"loan.rate", BIT(OCCURRED_AT) | BIT(RATE) | BIT(FROM), BIT(NOTE_NO)},
    [LOAN_KIND_STATUS] = {"loan.status", BIT(OCCURRED_AT) | BIT(STATUS),
                          BIT(NOTE_NO) | BIT(PARTY_NAME) | BIT(PARTY_NUMBER)},
    [LOAN_KIND_BALANCE] = {"loan.balance", BIT(OCCURRED_AT) | BIT(NOTE_NO) | BIT(BALANCE),
                           BIT(BALANCE_INTEREST) | BIT(BALANCE_PENALTY) | BIT(BALANCE_COMPOUND) |
                               BIT(BALANCE_OVERDUE) | BIT(OVERDUE_SINCE) | BIT(OVERDUE_DAYS) |
                               BIT(INTEREST_COMPLETE)},
    [LOAN_KIND_CORRECTION] = {"evidence.correction", BIT(CORRECTS) | BIT(FIELD), BIT(VALUE)},
};

enum loan_record_kind loan_record_kind_from_name(struct bytes name)
{
    enum loan_record_kind kind = LOAN_KIND_CONTRACT;
    while (kind < LOAN_KINDS && !bytes_eq(name, bytes_str(loan_kinds[kind].name))) kind++;
    return kind;
}

bool record_kind_affects_claim(struct bytes kind)
{
    return loan_record_kind_from_name(kind) < LOAN_KIND_CORRECTION;
}

enum loan_field loan_field_from_name(enum loan_record_kind kind, struct bytes name)
{
    uint64_t left = kind == LOAN_KINDS
                        ? 0
                        : loan_kinds[kind].required_fields | loan_kinds[kind].optional_fields;
    /* A source that has no time of day sends date fields instead of time fields. They are treated
     * alike, because only the day is needed. */
    if (bytes_eq(name, BYTES_LIT("occurred_on"))) name = fields[LOAN_OCCURRED_AT].name;
    if (bytes_eq(name, BYTES_LIT("delivered_on"))) name = fields[LOAN_DELIVERED_AT].name;
    for (; left != 0; left &= left - 1) {
        const enum loan_field field = (enum loan_field)__builtin_ctzll(left);
        if (bytes_eq(name, fields[field].name)) return field;
    }
    return LOAN_FIELDS_N;
}

const char *loan_field_name(enum loan_field field)
{
    return (const char *)fields[field].name.p;
}

enum gz_err loan_parse_beijing_date(struct bytes text, struct date *out)
{
    struct time t;
    if (text.n == DATE_TEXT_SIZE - 1) return date_decode(text, out);
    TRY(time_decode(text, &t));
    /* Converting to Beijing time can move the date into the year 0 or 10000. */
    if (!date_is_real(date_in_beijing(t))) return GZ_MALFORMED;
    *out = date_in_beijing(t);
    return GZ_OK;
}

bool loan_field_decode(enum loan_field field, struct bytes text, int64_t *out)
{
    struct money money = {0};
    struct date  day = {0};
    uint64_t     days = 0;
    bool         is_read = true;
    switch (fields[field].type) {
    case AS_TEXT: *out = 0; break;
    case AS_MONEY:
        is_read = input_money_decode(text, &money);
        *out = money_fen(money);
        break;
    case AS_RATE:
        *out = 0;
        is_read = input_rate_decode(text, out);
        break;
    case AS_DATE:
        is_read =
            loan_parse_beijing_date(text, &day) == GZ_OK && input_date_is_in_accepted_years(day);
        *out = is_read ? date_to_days(day) : 0;
        break;
    case AS_DAYS_OVERDUE:
        is_read = text_to_u64(text, LOAN_OVERDUE_DAYS_MAX, &days) == GZ_OK;
        *out = (int64_t)days;
        break;
    case AS_NUMBER_OF_DAYS:
    case AS_DAYS_PER_YEAR:
        is_read = text_to_u64(text, PERIOD_DAYS_MAX, &days) == GZ_OK &&
                  (fields[field].type == AS_NUMBER_OF_DAYS || days == 360 || days == 365);
        *out = (int64_t)days;
        break;
    }
    return is_read;
}
