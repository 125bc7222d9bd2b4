/* Who may do what: the table behind every entry point (docs/reference/permissions.md). The router
 * checks the role before a handler runs; code that opens an object checks the reach. Pure. */
#pragma once
#include "base/bytes.h"
#include "compliance/act.h"
#include "compliance/role.h"

/* Which things of an act somebody reaches. Whoever is of the house reaches all; a program only its
 * own, unless it is ANY. */
enum reach {
    REACH_ANY,
    REACH_HOUSE, /* nobody else */
    REACH_UNIT,  /* those of his sub-branch, or his court */
    REACH_OWN,   /* those that he has made himself */
    REACH_TIER   /* those of his court and of the courts below it */
};
/* Which one-time code an action needs. */
enum code_rule {
    CODE_NOT_NEEDED,
    CODE_RECENT, /* one of the last ten minutes */
    CODE_FRESH   /* one that comes with the request */
};
/* How much personal data an action shows. */
enum shows { SHOWS_NOTHING, SHOWS_MASKED, SHOWS_CLEAR, SHOWS_OWN };
struct permission {
    const char    *name, *what; /* "suit.draft", and its description for the reference page */
    uint32_t       roles;       /* a bit for each, by its number */
    enum reach     reach;
    enum act       other_than; /* whoever did that act of the thing may not do this one */
    enum code_rule code;
    bool           needs_reason;
    enum shows     shows;
    const char    *refusal; /* for another role, where more can be said than PERMISSION_REFUSAL */
};
#define PERMISSION_REFUSAL "当前角色无权办理此操作"

const struct permission *permission_of(enum act act);
bool                     permission_names(enum act act, enum role role);
/* ACT_NONE if no action has this name. */
enum act                 permission_find(struct bytes name);
/* The first role that the row names, for words about whose turn it is. */
enum role                permission_first_role(enum act act);
/* What another role is told. */
const char              *permission_refusal(enum act act);

/* Somebody who wants to do an act. A plain value, but for house and closed. */
enum { PERMIT_UNIT_MAX = 96 };
struct closed_units;
struct permit {
    enum act     act;
    enum role    role;
    int64_t      account;
    char         unit[PERMIT_UNIT_MAX + 1]; /* sub-branch; of a court its code */
    struct bytes house;       /* where he has signed in; he is of it if his unit ends this name */
    bool         is_of_house; /* he is of the house by his role, whatever his unit is called */
    const struct closed_units *closed; /* may be NULL */
};
/* What it is done to. All zero: one that only the house reaches. */
struct thing {
    struct bytes house; /* whose it is, such as a loan's lender; empty: the permit's */
    struct bytes unit;
    bool         is_of_all_units;
    bool         is_about_asker; /* the customer or party who asks is one of its people */
    int64_t      owner;          /* an account; 0: none */
    int64_t      did;            /* the account that did the row's other_than; 0: none */
};

/* The first refusal that fits, in this order. permit_ask gives the first three, and
 * compliance/safeguard.h the others. */
enum verdict {
    VERDICT_ALLOWED,
    VERDICT_ROLE,
    VERDICT_REACH,
    VERDICT_SAME_PERSON,
    VERDICT_TRAINING,
    VERDICT_REASON,
    VERDICT_CODE,
    VERDICT_LIMIT
};
/* thing NULL: a list, or something new; then only REACH_HOUSE refuses. */
enum verdict permit_ask(const struct permit *p, const struct thing *thing);
/* The single questions, for whoever comes after the router. */
bool         permit_reaches(const struct permit *p, const struct thing *thing);
bool         permit_is_same_person(const struct permit *p, const struct thing *thing);
enum shows   permit_shows(const struct permit *p);
/* The unit to which the query of a list is narrowed, for somebody who is not of the house. */
struct bytes permit_unit(const struct permit *p);
