/* Which of the bank's staff opened a loan, and when a court received its records, according to the
 * audit log. */
#pragma once
#include "base/date.h"
#include "base/time.h"
#include "compliance/permission_table.h"
#include "store/db/db.h"

/* One access to a loan. The texts are valid until the visitor returns. */
struct audited_loan_access {
    struct date  date; /* The date in Beijing. */
    struct bytes sub_branch;
    enum role    role;
    enum act     act;
    struct bytes reason; /* Free text that may name people. Often empty. */
};
typedef enum gz_err (*audit_access_visitor)(void *ctx, const struct audited_loan_access *access);
/* Visits, newest first, the staff's successful accesses to the loan with this public identifier. */
enum gz_err audit_visit_accesses_to_loan(struct db *db, struct bytes loan_handle,
                                         audit_access_visitor visit, void *ctx);

/* The audit log's entry for sending one ZIP of a loan's records to a court. The texts are valid
 * until the visitor returns. */
struct audited_delivery_to_court {
    struct time  at;
    struct bytes suit_reference;
    /* A generated text that says that the loan's records were sent, and to which court. */
    struct bytes description;
};
typedef enum gz_err (*audit_delivery_visitor)(void *ctx, const struct audited_delivery_to_court *d);
/* Visits, newest first, the audit log entries that say that this loan's records were sent to a
 * court. */
enum gz_err audit_visit_court_deliveries_of_loan(struct db *db, struct bytes loan_handle,
                                                 audit_delivery_visitor visit, void *ctx);
