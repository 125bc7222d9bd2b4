/* The database schemas, as lists of migration steps. The lists are append-only: a released step
 * never changes, because existing databases have run it. schema_step.h says what a new step may
 * do. */
#pragma once
#include <stddef.h>
#include <stdint.h>

enum {                                 /* SQLite application IDs, stored in the file header. */
       DB_APPLICATION_ID = 0x475a4442, /* The bank's database. The bytes spell "GZDB". */
       DB_IDENTITY_APPLICATION_ID = 0x475a4944, /* The database for identity data: "GZID". */
       DB_COURT_APPLICATION_ID = 0x475a4354,    /* The courts' database: "GZCT". */
};

/* The schema of one database. */
struct schema {
    const char        *set_application_id; /* The SQL that stores application_id. */
    uint64_t           application_id;
    size_t             steps_n;
    const char *const *steps;
    /* How many of the first migration steps run only on SQLite, and may do more than add. This
     * number never changes. */
    size_t             early_n;
    uint64_t           format; /* STORED_FORMAT of schema.c, or 0 for the identity database. */
};
extern const char          schema_stored_format[]; /* The step that makes the table for `format`. */
extern const struct schema schema_bank, schema_court, schema_identity;
/* These migration steps are only for the courts' database, and are defined in
 * schema_court_filings.c. */
extern const char schema_filings_1[], schema_filings_2[], schema_filings_3[], schema_filings_4[];
extern const char schema_desk_steps[], schema_desk_indexes[];
extern const char schema_compared_suits[], schema_filing_list_texts[], schema_rechecked_parts[];
/* Migration steps for the exchange with the courts' case system
 * (schema_sync_with_court_case_system.c). */
extern const char schema_case_requests[], schema_case_exchange[], schema_case_troubles[];
extern const char schema_case_feed_marks[], schema_refused_papers[];
extern const char schema_staff[];
extern const char schema_record_deliveries[];
extern const char schema_parties[], schema_party_addresses[], schema_settlement_replies[];
extern const char schema_appeals[];
extern const char schema_record_parts[];
extern const char schema_spending[];
extern const char schema_tally_plans[];
/* The migration step that ensures that each contract number belongs to exactly one loan. It runs in
 * both the bank's and the courts' database (schema_loan_indexes_and_suit_edits.c). */
extern const char schema_one_loan[];
/* The bank's migration steps that create the tables for records that name an unknown contract, and
 * for the previous versions of suits (schema_loan_indexes_and_suit_edits.c). */
extern const char schema_unmatched_records[], schema_former_suits[];
extern const char schema_former_approvals[];
extern const char schema_loan_branches[], schema_loan_changes[], schema_screening_queue[];
extern const char schema_mendings[], schema_screening_order[];
/* The bank's migration step for documents with its official seal (schema_stamped_documents.c). */
extern const char schema_seals[];
extern const char schema_reminders[];
extern const char schema_audit_lines[];
extern const char schema_desk_batches[];
extern const char schema_file_lists[], schema_import_index[];
extern const char schema_hearing_attendees[];
extern const char schema_callers[];
extern const char schema_loan_index[], schema_setting_changes[];
extern const char schema_demand_answers[], schema_upgrade_mark[], schema_news_mark[];
extern const char schema_exports[], schema_case_numbers[];
extern const char schema_waivers[], schema_case_imports[], schema_suit_versions[];
extern const char schema_import_parts[], schema_sheet_presences[], schema_histories_before_70[];
extern const char schema_histories_before_75[];
extern const char schema_written_balances[], schema_robots[];
extern const char schema_customer_phone[], schema_kept_files[], schema_ledger_customers[];
extern const char schema_edited_customers[];
/* The bank's migration step for letters to debtors (schema_debtor_letters.c). */
extern const char schema_notice_letters[];
extern const char schema_procedures[], schema_loan_memos[], schema_memo_reminders[];
extern const char schema_branches_of_cases[];
extern const char schema_suit_handovers[], schema_sought_parties[];
/* The bank's migration step for to-do items (schema_todo_assignments.c). */
extern const char schema_todo_assignments[];
/* The bank's migration step for counters of table changes (schema_change_counters.c). */
extern const char schema_change_counts[];
extern const char schema_settlements[], schema_stand_in_counts[];
extern const char schema_privacy[];
extern const char schema_kept_lives[];
extern const char schema_journal_position[];
/* The bank's migration step for motions in suits (schema_suit_motions.c). */
extern const char schema_motions[];

/* SQL that creates a table in both the main database and the one for identity data. The table holds
 * the generation number of the master key that encrypts that database's data keys. */
#define CREATE_VAULT_STATE                                                                         \
    "CREATE TABLE vault_state ("                                                                   \
    " id INTEGER PRIMARY KEY CHECK (id IN (1, 2)),"                                                \
    " generation INTEGER NOT NULL CHECK (generation > 0),"                                         \
    " master_check BLOB NOT NULL CHECK (length(master_check) = 32),"                               \
    " sealed BLOB NOT NULL CHECK (length(sealed) BETWEEN 1 AND 1024),"                             \
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"                                          \
    ") STRICT;"
