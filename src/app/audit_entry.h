/* One action that is to be written to the audit log (docs/dev/audit-log.md). */
#pragma once
#include "base/time.h"
#include "store/people/user_account.h"
#include "store/people/audit_line.h"

enum { AUDIT_NAME_SIZE = 132, AUDIT_WORD_SIZE = 48, AUDIT_REASON_SIZE = 601 };
enum { AUDIT_REFERENCE_SIZE = 65 };

/* The thing that an audited action was performed on, such as a loan or a suit. */
struct audit_object {
    /* The object's ID or reference number, never a person's name. */
    char        number[AUDIT_NAME_SIZE];
    /* The ID of the loan that the object belongs to. 0 if there is none, or if the object is the
     * loan itself. */
    int64_t     matter_id;
    /* Set if a request on several objects was refused for this one: the error code, a static
     * string. */
    const char *refusal;
    /* On the bank's server: the reference of the loan's suit. May be empty. */
    char        suit[AUDIT_REFERENCE_SIZE];
    /* On a court's server: the ID of the filing, if the object is one. 0 if unknown. */
    int64_t     filing_id;
};
/* One line to be written to the audit log. The struct is safe to copy, because all its pointers
 * refer to static strings. */
struct audit_entry {
    struct time         at;
    const char         *act, *listener, *route;
    /* Distinguishes, in the audit log, different actions that use the same HTTP route. May be
     * NULL. */
    const char         *detail;
    /* A Chinese label of what the user entered or downloaded. */
    char                item_label[AUDIT_NAME_SIZE];
    char                actor[AUDIT_NAME_SIZE], unit[ACCOUNT_BRANCH_MAX + 1];
    enum role           role;
    char                body_action[AUDIT_WORD_SIZE]; /* the `act` field of the request's body */
    char                from[AUDIT_WORD_SIZE], request[AUDIT_WORD_SIZE], result[AUDIT_WORD_SIZE];
    char                reason[AUDIT_REASON_SIZE];
    struct audit_object object;
    bool                has_count;
    int64_t             count;
};
void audit_entry_set_account(struct audit_entry *entry, const struct account *who);
void audit_entry_set_reason(struct audit_entry *entry, struct bytes reason);
/* Copies as many whole UTF-8 characters as fit, and terminates the string. */
void audit_copy_text(struct bytes text, char *out, size_t size);

/* Appends the entries to the audit log. Call inside a transaction. */
enum gz_err audit_entries_write(struct db *db, const struct audit_entry *entries, size_t n);
/* Logs a command that works directly on the database. Call inside a transaction. `act` must be
 * static; `by`, `object` and `reason` may be NULL. */
enum gz_err audit_command(struct db *db, const char *by, const char *act, const char *object,
                          const char *reason);
