/* Limits what customers, defendants and strangers can do at the public pages. Each public route
 * names its budget in api/route_table.c, and docs/ops/limits.md lists the figures for operators.
 * Budgets are counted apart, so that whoever has used up one can still use the others. */
#pragma once
#include <stdbool.h>
#include <stdint.h>

enum budget_kind {
    BUDGET_NONE, /* routes of staff and of registered programs */
    BUDGET_STRANGER_READ,
    BUDGET_STRANGER_FILE,
    BUDGET_INVITATION, /* apart, so that strangers on the Internet cannot keep new staff out */
    BUDGET_SIGN_IN,    /* successful ones; failures are limited before the password is hashed */
    BUDGET_READ,
    BUDGET_FILE,
    BUDGET_ARCHIVE, /* a whole case or all of a customer's records in one file */
    BUDGET_PICTURE, /* reading or drawing a PDF for a view, besides the file's own budget */
    BUDGET_DRAFT,
    BUDGET_CHOICE, /* authorisations, requests about data, ways of service and agents */
    BUDGET_OFFER,
    BUDGET_GRIEVANCE, /* also claims for compensation, and answers to the notice of an exit */
    BUDGET_PAPER,
    BUDGET_UPLOAD, /* receiving a form with files, before its route's own budget is asked */
    BUDGET_STAFF_UPLOAD,
    BUDGET_KINDS
};

/* Accepted steps and the bytes of their files. The database keeps these counts. */
struct spending {
    int64_t steps, bytes;
};

/* A limit of 0 does not apply. */
struct budget {
    const char     *name;
    const char     *noun; /* for the refusal: 查看页面 */
    int             period_s;
    int             requests; /* of one person or address in a period, refused ones included */
    int             requests_of_all; /* in a period; it holds when a stranger changes his address */
    int             at_once;         /* of one person, or of all strangers together */
    int64_t         held_bytes;      /* in memory, of everybody's unfinished uploads or downloads */
    struct spending day, year;       /* of one person: a day in Beijing, and the last 365 days */
};
enum { BUDGET_YEAR_DAYS = 365 };

const struct budget *budget_of(enum budget_kind kind);
/* Whether a route with this budget answers with a file. */
bool                 budget_is_for_files(enum budget_kind kind);
