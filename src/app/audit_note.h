/* Collects, per thread, what the audit log needs to know about the current HTTP request: who made
 * it, and which loans or filings it opened. api/audit_request.h then writes the log lines. Outside
 * a request these functions do nothing. */
#pragma once
#include "app/audit_entry.h"

void audit_note_set_account(const struct account *who);
/* Notes the account of a sign-in attempt, before the caller has proved to own it. */
void audit_note_set_account_before_sign_in(const struct account *claimed);
void audit_note_program(const char *name, enum role role);
/* Notes that the request has passed all access checks. Its audit log lines will then be written as
 * part of its next database transaction. */
void audit_note_mark_access_granted(void);

/* Notes an object, such as a loan, that the current request accesses. Each noted object gets its
 * own audit log line. A request that only lists loans does not note them. */
void audit_note_add_accessed_object(struct bytes number);
void audit_note_loan(int64_t matter_id);
/* Notes which suit the request concerns, so that the audit log line for the next loan access names
 * that suit. Call this before loan_check_user_access_and_audit. */
void audit_note_set_suit_for_next_loan(struct bytes reference);
/* Records, for the audit log, that the request accesses a filing at a court. The ID is needed
 * because two filers may use the same reference. */
void audit_note_add_accessed_filing(const char *reference, int64_t id);
/* Records in the audit log that a certificate was issued for this loan, but only if the user asked
 * for certificates. Certificates that other actions issue internally are not logged. */
void audit_note_certificate(int64_t matter_id);
/* For a request on several loans or filings, marks the most recently noted one as refused in the
 * audit log. If it is noted again, it gets another line. `error_code` must be a static string. */
void audit_note_mark_last_object_refused(const char *error_code);
/* Clears the list of loans or filings noted for the current request's audit log lines. A bulk
 * request calls this after its access checks and before its first transaction, and then notes each
 * item again when processing it. */
void audit_note_clear_accessed_objects(void);
/* Sets the `reason` field of the current request's audit log lines. `remark` is text written by the
 * program, not by the user. */
void audit_note_set_reason(struct bytes remark);
/* Notes for the audit log what the user has entered, drafted or downloaded, such as 收到判决书
 * (judgment received). `label` must be fixed program text, never user data, because the log is not
 * encrypted. */
void audit_note_set_item_description(const char *label);
/* Notes how many items a list or an export showed. */
void audit_note_set_number_of_items_listed(size_t item_count);

struct request_details_for_audit_log {
    /* The request's audit log entry. entry.object is the object that the request itself names. */
    struct audit_entry entry;
    struct buf         objects; /* array of struct audit_object */
    /* The 1-based index in `objects` of the accessed object, such as a loan, that was added most
     * recently. */
    size_t             latest;
    char               next_suit[AUDIT_REFERENCE_SIZE];
    bool               is_access_granted, is_list, wants_certificates;
    /* True once the caller is authenticated, and has not merely named an account. */
    bool               is_identified;
    enum gz_err        failure;
};
/* Sets where the calling thread collects the audit details of its request. NULL stops collecting
 * them. */
void audit_note_set_for_current_thread(struct request_details_for_audit_log *note);
