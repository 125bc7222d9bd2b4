/* A loan's record, prepared for the claim calculation: corrections are applied, values are parsed,
 * and a flag says whether the record affects the claim. Pure. */
#pragma once
#include "base/arena.h"
#include "core/crypto/hash.h"
#include "litigation/loan/loan_record_fields.h"

struct loan_field_name_and_value {
    struct bytes name, value; /* UTF-8; an empty value counts as absent */
};
struct loan_record {
    struct bytes                            event_id, source, kind;
    size_t                                  fields_n;
    const struct loan_field_name_and_value *fields; /* if a name occurs twice, the later one wins */
    bool                                    is_typed; /* by staff; never in `calc loan` */
};

enum record_use_in_claim {
    LOAN_USE_NONE, /* irrelevant to the claim */
    LOAN_USE_COUNTS,
    LOAN_USE_UNREADABLE,
    LOAN_USE_DUPLICATE,   /* a duplicate of another record, which counts instead */
    LOAN_USE_CONTRADICTS, /* another borrower's contract, or a second drawdown of one note */
    LOAN_USE_UNMATCHED,   /* no drawdown has the loan note number that the record names */
    LOAN_USE_REVERSED,
    LOAN_USE_REVERSAL,
    LOAN_USE_UNMATCHED_REVERSAL,     /* a reversal whose repayment was not found */
    LOAN_USE_AFTER_CALCULATION_DATE, /* a repayment on or after the calculation date */
};

struct loan_note;
struct loan_entry {
    const struct loan_record *record;
    size_t                    record_index; /* the index in loan_calc_input.records */
    enum loan_record_kind     kind;
    enum record_use_in_claim  use;
    int32_t                   day;         /* the day of occurred_at, counted since 1970-01-01 */
    int32_t                   reversed_on; /* of a repayment that counted until a reversal; or 0 */
    const struct loan_note   *note; /* NULL: the record concerns all notes, or matches none */
    /* A bit mask of the record's fields that a correction has changed. */
    uint64_t                  corrected;
    struct parsed_loan_field {
        struct bytes text;
        int64_t      number;
    } *values; /* one value for each field of the record's kind */
};

/* Creates one entry per record, in the same order. GZ_MEMORY: the arena is full. */
enum gz_err loan_entries_from_records(const struct loan_record *records, size_t n,
                                      struct arena *arena, struct loan_entry **out);
/* Copies an entry together with its `values` array. GZ_MEMORY: the arena is full. */
enum gz_err loan_entry_copy(const struct loan_entry *e, struct arena *arena,
                            struct loan_entry *out);
/* Sets a field of a loan record; the field must exist for that kind of record. Returns false if the
 * text cannot be parsed. */
bool        loan_entry_set_field(struct loan_entry *e, enum loan_field field, struct bytes text);
/* Changes the value with which a field is calculated, and leaves its recorded text. */
void        loan_entry_set_number(struct loan_entry *e, enum loan_field field, int64_t number);

/* Returns a field's text, or an empty text if the field is absent. */
struct bytes loan_entry_text(const struct loan_entry *e, enum loan_field field);
int64_t      loan_entry_numeric_value(const struct loan_entry *e, enum loan_field field);
bool         loan_entry_has_field(const struct loan_entry *e, enum loan_field field);
bool    loan_entry_text_is(const struct loan_entry *e, enum loan_field field, const char *word);
/* Returns the date in this field as a day number. If the field is absent, returns the record's
 * date. */
int32_t loan_entry_day(const struct loan_entry *e, enum loan_field field);

/* Whether an import has made the record from a person's sheet. */
bool loan_entry_is_imported(const struct loan_entry *e);
/* Whether the entry is a notice that declares the loan due early or terminates the contract. */
bool loan_entry_is_acceleration(const struct loan_entry *e);
/* Whether the entry is a notice that neither accelerates the loan nor states a default date. */
bool loan_entry_is_payment_reminder(const struct loan_entry *e);

/* Computes the SM3 digest of all data that a claim can depend on, as docs/dev/claims.md specifies.
 * GZ_MEMORY: the arena is full. */
enum gz_err loan_hash_records_affecting_claim(const struct loan_entry *entries, size_t n,
                                              struct arena *arena, struct hash *out);
