/* What the rows of one loan mean, before they are compared with its records. */
#pragma once
#include "app/litigation/import/imported_entry.h"
#include "app/litigation/import/imported_memos.h"

/* Among a repayment's values, it is the row's total. No record has this field. */
#define REPAYMENT_TOTAL "total"

struct imported_loan {
    struct import_item     *item;
    struct date             today;
    struct imported_entry  *contract; /* NULL: it has only balances, plans, repayments or scans */
    /* The main borrower is the first party. A provider has an entry for each thing. Each
     * note has its balance at the same index. */
    struct imported_entries parties, notes, balances, write_offs, instalments, repayments;
    struct imported_memos   memos;
};

/* Decodes item->rows, and notes each cell that is ambiguous or contradicts another. The caller sets
 * the first two members. An entry's note_no is as the row writes it, and may be absent. */
enum gz_err imported_loan_read(struct imported_loan *loan);
/* The part of that which reads one row's persons and securities. */
void        imported_loan_read_parties(struct imported_loan *loan, struct import_place at);
/* Whether the borrower in a row of loans is a firm, and not a person or a shop. */
bool        imported_loan_is_of_company(const struct import_row *row);
/* Whether a party's role is that of the contract's own borrower. */
bool        imported_loan_is_main_role(struct bytes role);
/* A firm's or a shop's credit code, or else the person's identity number, or "". */
const char *imported_loan_party_number(const struct imported_entry *party);
/* Whether the row says 冲正, names what it reverses, or has a negative amount. */
bool        repayment_reversal_is_row(const struct import_row *row);
