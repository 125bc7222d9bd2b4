/* Builds the warning or blocking result for a value on which the bank's records and another system
 * disagree. It lists each source's value, with personal data masked, as a sentence and as rows for
 * the web UI. */
#pragma once
#include "app/litigation/screening_results.h"
#include "app/loan/loan_facts_from_records.h"
#include "app/record/robot_collected_data.h"
#include "compliance/masking.h"

struct data_conflict {
    enum screening_finding_code id;
    bool       is_warning_only; /* only warn, even if such a conflict normally blocks the suit */
    enum mask  mask;
    /* The message about the conflict. The caller starts it by naming what differs. */
    struct buf message;
    struct buf facts; /* as in struct screening_result */
    /* The conflicting values as [{"value","source"}]; NULL until one is added. */
    json_t    *values;
    struct buf first_masked; /* The masked value from the first system compared. */
    /* The conflicting values still look different once personal data is masked. */
    bool       differs_after_masking;
};
void data_conflict_fini(struct data_conflict *c); /* Frees the conflict. Use with DEFER. */

/* Notes what the conflict is about, such as a field's key, a note's number or a day. Whatever the
 * message names besides the values belongs here too. */
enum gz_err data_conflict_add_fact(struct data_conflict *c, struct bytes fact);
/* Adds one source's value to the conflict; an empty value means that the source has none. Takes
 * ownership of `source`. The value is masked. An address stays out of the message, and the web UI
 * gets it in full, because staff must choose the right one. */
enum gz_err data_conflict_add_source_value(struct data_conflict *c, struct bytes value,
                                           json_t *source);
enum gz_err data_conflict_add_amount(struct data_conflict *c, int64_t fen, json_t *source);
/* Adds the conflict to `out` as a screening result. `remedy` is advice such as "请…"; NULL uses the
 * rule's default. */
enum gz_err data_conflict_add_to_screening(struct screening_results *out, struct data_conflict *c,
                                           const char *remedy);

typedef bool (*conflict_equality_test)(struct bytes recorded, struct bytes external);

/* Whether `external`, a value from another system, differs only because that system has missed a
 * correction of the recorded field. Always true if the correction filled in an empty field. */
bool external_value_is_outdated(const struct loan_facts *f, const struct voucher_record *r,
                                const char *field, struct bytes external,
                                conflict_equality_test is_same);

/* The advice to staff when another system still has a value from before a correction. Such a
 * conflict gives only a warning. */
extern const char conflict_outdated_remedy[];

/* Returns new JSON that names one of the loan's records as the source of a conflicting value, for
 * display to staff. */
json_t      *describe_record_as_source_of_value(const struct loan_facts     *f,
                                                const struct voucher_record *r);
/* Returns the named value from one set of values collected from another system or a scan. The
 * result is empty if the value is missing or `name` is NULL. */
struct bytes collected_value_by_name(const json_t *value_set, const char *name);

/* Compares the loan's amount, terms, guarantors, files and state with the data that
 * robots have collected from the bank's other systems. */
enum gz_err compare_loan_with_robot_data(const struct loan_facts *f, const json_t *suit,
                                         const json_t *collected, struct screening_results *out);
/* Compares the loan notes' amounts and dates in the records with those in the bank's loan ledger,
 * and reports notes that only one of the two has. */
enum gz_err compare_notes_with_loan_ledger(const struct loan_facts *f, const json_t *suit,
                                           const json_t             *collected_value_sets,
                                           struct screening_results *out);
/* Compares the kinds of security (guarantee, mortgage, pledge) in the records with those in the
 * bank's loan ledger. Call this last: it skips guarantees if a conflict about the guarantors' names
 * is already reported. */
enum gz_err compare_security_with_loan_ledger(const struct loan_facts *f, const json_t *suit,
                                              const json_t             *collected,
                                              struct screening_results *out);
