/* The record kinds and fields that a claim depends on. All others are ignored. Pure. */
#pragma once
#include "base/date.h"

enum loan_record_kind {
    LOAN_KIND_CONTRACT,
    LOAN_KIND_PARTY,
    LOAN_KIND_DRAWDOWN,
    LOAN_KIND_PLAN,
    LOAN_KIND_REPAYMENT,
    LOAN_KIND_NOTICE,
    LOAN_KIND_RATE,
    LOAN_KIND_STATUS,
    LOAN_KIND_BALANCE,
    LOAN_KIND_CORRECTION,
    LOAN_KINDS, /* the number of kinds; also stands for any kind not listed here */
};

/* The record fields that a claim reads. They are sorted by name, because the digest of the records
 * lists the fields in this order. */
enum loan_field {
    LOAN_ADDRESS,
    LOAN_ALLOCATION,
    LOAN_AMOUNT,
    LOAN_BALANCE,
    LOAN_BALANCE_AS_OF,
    LOAN_BALANCE_COMPOUND,
    LOAN_BALANCE_INTEREST,
    LOAN_BALANCE_OVERDUE,
    LOAN_BALANCE_PENALTY,
    LOAN_BORROWER_CREDIT_CODE,
    LOAN_BORROWER_ID_NUMBER,
    LOAN_BORROWER_NAME,
    LOAN_CHANNEL,
    LOAN_COMPOUND,
    LOAN_COMPOUND_RULE,
    LOAN_CORRECTS,
    LOAN_CREDIT_CODE,
    LOAN_DAY_BASE,
    LOAN_DELIVERED_AT,
    LOAN_DELIVERY,
    LOAN_DUE_DATE,
    LOAN_FIELD,
    LOAN_FROM,
    LOAN_GRACE_DAYS,
    LOAN_ID_NUMBER,
    LOAN_INSTALMENT,
    LOAN_INTEREST,
    LOAN_INTEREST_COMPLETE,
    LOAN_INTEREST_DAY,
    LOAN_NAME,
    LOAN_NOTE_NO,
    LOAN_NOTICE_KIND,
    LOAN_OCCURRED_AT,
    LOAN_OVERDUE_DAYS,
    LOAN_OVERDUE_SINCE,
    LOAN_PARTY_NAME,
    LOAN_PARTY_NUMBER,
    LOAN_PENALTY,
    LOAN_PENALTY_RATE,
    LOAN_PHONE,
    LOAN_PLAN_VERSION,
    LOAN_PRINCIPAL,
    LOAN_RATE,
    LOAN_RATE_TYPE,
    LOAN_REPAYMENT_METHOD,
    LOAN_REST_DAYS,
    LOAN_REVERSES,
    LOAN_ROLE,
    LOAN_SERVICE_ADDRESS,
    LOAN_STATUS,
    LOAN_TERM_END,
    LOAN_TERM_FIRST_END,
    LOAN_TERM_START,
    LOAN_TRANSACTION_NO,
    LOAN_UNSPLIT,
    LOAN_VALUE,
    LOAN_FIELDS_N, /* the number of fields; also stands for any field not listed here */
};
enum { LOAN_OVERDUE_DAYS_MAX = 20000 };
#define LOAN_FIELD_BIT(field) (UINT64_C(1) << (field))

struct loan_record_kind_schema {
    const char *name;
    /* Bit masks of the fields that this kind of record must have and may have. */
    uint64_t    required_fields, optional_fields;
};
extern const struct loan_record_kind_schema loan_kinds[LOAN_KINDS];

enum loan_record_kind loan_record_kind_from_name(struct bytes name);
/* Returns the field with this name, or LOAN_FIELDS_N if it is unknown or not read for this kind. */
enum loan_field       loan_field_from_name(enum loan_record_kind kind, struct bytes name);
const char           *loan_field_name(enum loan_field field);
/* Parses a field into fen, 10⁻¹², days since 1970-01-01 or a number of days, according to its type.
 * A text field gives 0. Returns false if the value is invalid. */
bool                  loan_field_decode(enum loan_field field, struct bytes text, int64_t *out);
/* Parses a recorded date or time into its Beijing day. GZ_MALFORMED: the text is neither. */
enum gz_err           loan_parse_beijing_date(struct bytes text, struct date *out);
