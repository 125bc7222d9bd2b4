/* A loan HT-2 that can be imported, pushed, or both. It lends 100,000.00 at 3.6 % from 2024-03-01
 * to 06-01. The interest of April and May was paid, and 310.00 fell due with the principal, which
 * bears 15.00 a day since. At the end of 2024 it owes 3,520.00 of interest. */
#pragma once
#include "app/litigation/import/import_outcome.h"
#include "app/litigation/motion/cosigned_suit.h"
#include "app/text_pdf.h"

#define NOTE "JJ-2"

static inline struct import_records start_list(struct sued *x)
{
    return (struct import_records){x->l.bank, clock_now(), "HT-2", .author = "yu"};
}

#define PLAN_RECORD(list, kind, ...)                                                               \
    assert_ok(import_records_add(                                                                  \
        list, &(struct import_record){kind, .fields = IMPORT_FIELDS(__VA_ARGS__)}))

/* `more` overrides the contract's fields. */
static inline void plan_contract(struct import_records *list, const char *const *more)
{
    assert_ok(import_records_add(
        list, &(struct import_record){
                  "loan.contract", more,
                  IMPORT_FIELDS("borrower.kind", "小微企业主", "borrower.name", "林晓岚",
                                "borrower.id_type", "居民身份证", "borrower.id_number", LIN,
                                "amount", "100000.00", "rate", "3.6", "penalty_rate", "5.4",
                                "compound_rule", "不计收", "rest_days", "不顺延", "term.start",
                                "2024-03-01", "term.end", "2024-06-01", "repayment_method",
                                "按月付息，到期还本", "occurred_on", "2024-03-01"),
                  .files = {text_pdf_receipt()}}));
}

static const char *const instalments[][4] = {{"1", "2024-04-01", "0.00", "310.00"},
                                             {"2", "2024-05-01", "0.00", "300.00"},
                                             {"3", "2024-06-01", "100000.00", "310.00"}};

static inline void plan_note(struct import_records *list, const char *note)
{
    PLAN_RECORD(list, "loan.drawdown", "note_no", note, "amount", "100000.00", "rate", "3.6",
                "term.end", "2024-06-01", "occurred_on", "2024-03-01");
    for (size_t i = 0; i < COUNT_OF(instalments); i++)
        PLAN_RECORD(list, "loan.repayment_plan", "note_no", note, "due_date", instalments[i][1],
                    "principal", instalments[i][2], "interest", instalments[i][3]);
}

static inline void plan_borrower(struct import_records *list, struct bytes identity_card)
{
    assert_ok(import_records_add(
        list, &(struct import_record){"loan.party",
                                      IMPORT_FIELDS("role", "小微企业主", "name", "林晓岚",
                                                    "id_type", "居民身份证", "id_number", LIN,
                                                    "address", "同心路211号", "people", "汉族"),
                                      .files = {identity_card}}));
}

static inline void plan_interest_paid(struct import_records *list, const char *note)
{
    for (size_t i = 0; i < 2; i++)
        PLAN_RECORD(list, "loan.repayment", "note_no", note, "occurred_on", instalments[i][1],
                    "interest", instalments[i][3]);
}

static inline void plan_balance(struct import_records *list, const char *note, const char *day,
                                const char *principal, const char *interest)
{
    PLAN_RECORD(list, BALANCE_KIND, "note_no", note, "occurred_on", day, "balance", principal,
                "balance.interest", interest);
}

static inline void plan_whole_loan(struct import_records *list, const char *note)
{
    plan_contract(list, NULL);
    plan_borrower(list, text_pdf_receipt());
    plan_note(list, note);
    plan_interest_paid(list, note);
    plan_balance(list, note, "2024-12-31", "100000.00", "3520.00");
}

/* Writes the list, and empties it. */
static inline void write_list(struct sued *x, struct import_records *list)
{
    int64_t loan_id = 0;
    if (list->faults.n > 0) fail_msg("%s: %s", list->faults.all->field, list->faults.all->hint);
    assert_ok(db_begin(x->l.db));
    assert_ok(import_records_write(list, x->l.db, clock_now(), &loan_id));
    assert_ok(db_commit(x->l.db));
    assert_true(loan_id > 0);
    import_records_fini(list);
    *list = start_list(x);
}

static inline void screen_stored(struct sued *x, const char *day, struct screened_loan *s)
{
    DEFER(buf_fini) struct buf why = {0};
    publish_all(x);
    assert_ok(
        loan_screen_for_suit(&x->l,
                             &(struct loan_screening_request){BYTES_LIT("HT-2"), day_of_text(day),
                                                              .is_contract_number = true},
                             s, &why));
}
