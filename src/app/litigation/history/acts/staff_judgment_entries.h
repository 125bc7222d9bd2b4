/* What staff have entered about a decided suit: the loan's records of the kind case.judgment. An
 * entry is stored as a JSON object with the record's fields as texts, and these fields: *
 * - event: "part" (the operative part), "transfer" (money received), "lead", "agreement", "same" or
 * "apart" (whether the repayment `about` is the same money as `transfer`, or without that field, as
 * any transfer). With `voucher_no` these are about all of its parts (whole_payments.h), as is a
 * transfer that confirms the booked payment `about`. For "stop", "no_change", "balance" and
 * "balance_approved", see balance_entry.h, and for "deducted", deduction_question.h. A "paper" only
 * stores the decision's file.
 * - liable: [{"key", "part", "max"?, "max_principal"?}], the liable parties.
 * - instalments: [{"on", "amount"}].
 * - placements: what staff have said about deducted payments (placements_json.h). Older answers
 * have `day` and `deducted` instead.
 * - periods: how interest accrues (app/operative_part_json.h). Parts of older releases have `rate`,
 * `compound_rate`, `rate_text`, `accrues` and `bases` instead (staff_judgment_entries.c).
 * - operative: the SM3 of the court's file that the officer saw (operative_part_from_court.h).
 * - stops: in a part, the correcting rulings that it was confirmed against (paper_doubts.h).
 * - check: the outcome of holding the part against its paper (app/paper_outcome_json.h).
 * - record, by, at: the entry's evidence number, the account that entered it, and when.
 * - scan: the same evidence number, if the record has a scan.
 * - state: "counts", "replaced" or "taken_back"; the last adds `answer`: {"by", "at", "reason"}. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts_from_records.h"
#include "litigation/judged/operative_part.h"

enum deciding_court_instance {
    DECIDED_IN_UNKNOWN_INSTANCE,
    DECIDED_IN_FIRST_INSTANCE,
    DECIDED_IN_SECOND_INSTANCE
};
/* Records store these labels of the instances, so they must not be reworded. */
extern const char *const court_instance_labels[];

#define ONE_LIMIT_WORD "计入" /* Records store it. */

enum judgment_entry_kind {
    ENTRY_IS_OTHER,
    ENTRY_IS_OPERATIVE_PART,
    ENTRY_IS_MONEY_RECEIVED,
    ENTRY_IS_NOT_DUPLICATE,
    ENTRY_IS_FOR_REMAINDER, /* the payer named the repayment `about` for what is not judged */
    ENTRY_IS_STOP,
    ENTRY_IS_NO_CHANGE,
    ENTRY_IS_BALANCE,
    ENTRY_IS_BALANCE_APPROVAL,
    ENTRY_IS_DUPLICATE,
    ENTRY_IS_AGREEMENT,
    ENTRY_IS_CORRECTION, /* a correcting ruling of the day `on`, with its scan */
    ENTRY_IS_PAPER,
    ENTRY_IS_DEDUCTION, /* which payments the part or balance `about` has deducted */
    ENTRY_IS_ASSET_LEAD
};
/* An entry's reason is free text, except for these. Records store them, so they must not be
 * reworded. */
#define JUDGMENT_UPHELD_REASON "驳回上诉，维持原判"
#define BALANCE_FROM_SHEET     "依据本行案件台账"
#define AGREEMENT_STOP         "台账记载执行和解：请在“期限”中登记和解日期，再登记和解条款"
#define MONEY_FOR_LOAN         "先抵充本笔贷款"
#define MONEY_FOR_CASE         "本案各笔贷款" /* as any other reason of a transfer */
enum judgment_entry_ground {
    GROUND_OTHER,
    GROUND_UPHELD,             /* The part repeats the first judgment, which the appeal upheld. */
    GROUND_SHEET,              /* An import brought the balance. */
    GROUND_AGREEMENT_IN_SHEET, /* The stop is a ledger's word that there is an 执行和解. */
    GROUND_FOR_LOAN            /* The transfer goes to this loan before its case's others. */
};
/* Who made or revoked a staff entry about a judgment, when and why. */
struct judgment_entry_authorship {
    const char *title, *account, *record, *reason;
    struct time at;
};
/* One decoded entry that staff have made about a decided suit. An absent text is "". */
struct judgment_entry {
    enum judgment_entry_kind kind;
    bool                     is_in_force, has_scan, is_revoked;
    bool is_void; /* The court has struck or contradicted its decision, so it is not in force. */
    const char                      *record, *related_record, *court_file_digest;
    const char                      *answered_stops; /* keys (debt_stop.h), separated by spaces */
    struct judgment_entry_authorship entered, revoked;
    enum judgment_entry_ground       ground; /* what entered.reason means */
    struct date                      on, seized_on;
    int64_t                          amount; /* in fen */
    const char                      *party_name, *payment_channel, *voucher_no, *asset_lead;
    const char                      *transfer_record;
    /* The identifiers of a payment's measure and thing (judged/payment_source.h). Earlier releases
     * stored none. */
    const char                      *source, *source_thing;
    bool has_one_limit; /* The paper gives the payer's guarantee and this security one limit. */
    /* The terms of an 执行和解. The days are moved off rest days. */
    struct dated_sums instalments;
    const char       *after_instalments;
    const json_t     *placements; /* of a part or an ENTRY_IS_DEDUCTION; NULL in older ones */
    enum deciding_court_instance instance;
    enum decision_document_kind  paper_kind;
    /* The next members are set for ENTRY_IS_OPERATIVE_PART only. */
    struct operative_part       *part;
    const char                  *papers_seen;  /* keys (received_decision.h), separated by spaces */
    const char                  *paper_reason; /* why a doubted paper is the right one */
    const char   *statement;     /* Set if the officer has only taken over the claim or the plan. */
    bool          is_unreadable; /* one of the part's rates cannot be parsed */
    const json_t *stored;        /* the entry's JSON, to prefill the form for a correction */
};
/* Decodes one stored staff entry about a decided suit, such as the judgment's orders or a payment
 * received. The result's texts point into `stored`. */
struct judgment_entry judgment_entry_decode(const json_t *stored, struct memory_pool *pool);
static inline bool    judgment_entry_is_in_force(const struct judgment_entry *e,
                                                 enum judgment_entry_kind     kind)
{
    return e->is_in_force && e->kind == kind;
}

struct judgment_entries {
    struct judgment_entry *all; /* oldest first */
    size_t                 n;
};
/* Decodes an array of stored entries, whose texts the result borrows. */
struct judgment_entries judgment_entries_decode(const json_t *stored, struct memory_pool *pool);

/* Returns what staff have entered about the suit's judgment as a new JSON array, oldest first. */
json_t *judgment_entries_of_suit(const struct loan_facts *f, const char *suit);
/* Returns a new JSON object with the fields of the case.judgment record that stores this entry. */
json_t *judgment_entry_to_record_fields(const json_t *entry);

/* An operative part as the bank stores it, in a record of the kind case.judgment. The
 * record's `fee` is only what the defendants pay to the bank. */

/* Decodes a stored operative part. Its texts are borrowed from `stored`, and its lists are in the
 * pool. Returns false if a rate cannot be parsed; the other members of *out are still set. */
bool        operative_part_record_decode(const json_t *stored, struct memory_pool *pool,
                                         struct operative_part *out);
/* Converts the form's `answers` in place to the stored format. `p` is what was read from them,
 * with a key for each liable party. */
enum gz_err operative_part_record_encode(const struct operative_part *p, json_t *answers);
