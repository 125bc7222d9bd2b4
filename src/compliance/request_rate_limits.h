/* Rate and size limits for customers, defendants and anonymous visitors on the public pages. A
 * budget is the set of limits for one kind of request, and each budget is counted separately.
 * api/route_table.c assigns each public route its budget; docs/ops/limits.md lists the figures. */
#pragma once
#include <stdint.h>

enum budget_kind {
    BUDGET_NONE, /* No limit applies. Used by the routes of staff and of registered programs. */
    BUDGET_STRANGER_READ,
    BUDGET_STRANGER_FILE,
    /* Staff invitations have their own limit, so that anonymous traffic cannot lock new staff
     * out. */
    BUDGET_INVITATION,
    /* Limits successful sign-ins. Failures are limited separately, before the password is
     * hashed. */
    BUDGET_SIGN_IN,
    BUDGET_READ,
    BUDGET_FILE,
    /* Limits downloads of a whole case, or all of a customer's records, as one file. */
    BUDGET_ARCHIVE,
    /* Limits the parsing or rendering of PDFs for display. The limit on file downloads applies as
     * well. */
    BUDGET_PICTURE,
    BUDGET_DRAFT,
    /* Limits a user's changes to consents, personal data requests, the way legal documents are
     * served, and authorised agents. */
    BUDGET_CHOICE,
    BUDGET_OFFER,
    /* Limits complaints, compensation claims, and replies to a service shutdown notice. */
    BUDGET_GRIEVANCE,
    BUDGET_PAPER,
    /* Limits the upload of forms with files. It is checked before the route's own limit. */
    BUDGET_UPLOAD,
    BUDGET_STAFF_UPLOAD,
    BUDGET_KINDS
};

/* An amount of quota: a number of accepted user actions, and the total bytes of their files. The
 * database stores what each person has used. */
struct quota_usage {
    int64_t steps, bytes;
};

/* The rate and size limits for one kind of request. A value of 0 means no limit. */
struct budget {
    const char        *name;
    /* The activity's Chinese name, shown when a request is over the limit */
    const char        *noun;
    int                period_s;
    /* The most requests per period from one person or IP address, including refused requests. */
    int                requests;
    /* The most requests per period from everybody together, so that changing IP address does not
     * help. */
    int                requests_of_all;
    /* The most concurrent requests of one person, or of all anonymous visitors together. */
    int                at_once;
    int64_t            held_bytes; /* the memory limit for all unfinished transfers together */
    /* Each person's quota for one day (Beijing time), and for the last 365 days. */
    struct quota_usage day, year;
};
enum { BUDGET_YEAR_DAYS = 365 };

const struct budget *budget_of(enum budget_kind kind);
/* Returns true if the HTTP routes under this kind of rate limit respond with a file download. */
bool                 request_budget_covers_file_downloads(enum budget_kind kind);
