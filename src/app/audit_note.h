/* What the audit log learns about the request that the calling thread works on. Routers say who
 * asks, and code that opens an object says which. api/audit_request.h turns the note into lines.
 * Outside a request these functions do nothing. */
#pragma once
#include "app/audit_entry.h"

void audit_note_account(const struct account *who);
/* Somebody tries to sign in to this account, and has not proved to be its owner. */
void audit_note_claim(const struct account *claimed);
void audit_note_program(const char *name, enum role role);
/* All checks have passed, so the next transaction is the action's own and carries its lines. */
void audit_note_admitted(void);

/* Each thing gets a line. A list that merely filters loans does not note them. */
void audit_note_thing(struct bytes number);
void audit_note_loan(int64_t matter_id);
/* Notes the loan only if the request asks for certificates, which many actions issue in passing. */
void audit_note_certificate(int64_t matter_id);
/* Refuses only the thing that was noted last, with a static code. If that thing is noted again,
 * it gets another line. */
void audit_note_refusal(const char *code);
/* For a request that admits all its things first, and may then refuse single ones. It forgets them
 * before its first transaction, and notes each again at its turn. */
void audit_note_forget_things(void);
/* The program's own remark, which the lines show as their reason. */
void audit_note_reason(struct bytes remark);
/* How many things a list or an export showed. */
void audit_note_count(size_t n);

struct audit_note {
    struct audit_entry entry;  /* its thing is the one that the request itself names */
    struct buf         things; /* struct audit_thing */
    size_t             latest; /* the position, from 1, of the thing that was noted last */
    bool               is_admitted, is_list, wants_certificates;
    bool               is_identified; /* the entry names the caller, and not a claimed account */
    enum gz_err        failure;
};
void audit_note_use(struct audit_note *note); /* NULL ends it */
