/* A trust policy as a list of members, so that the next policy can be made from the one in force
 * and one change. It covers the policies that the set-up commands write, in which all witnesses
 * form one group. Pure. */
#pragma once
#include "core/key.h"

enum { ROSTER_SEATS_MAX = 64 };

enum roster_form {
    ROSTER_CHAIN,     /* Each member also has a log key, listed with the member's address. */
    ROSTER_WITNESSED, /* The bank has the only log key. */
};
struct roster_seat {
    struct bytes label, url;
    struct key   witness; /* Its name is the member's. */
    struct key   log;     /* Only on a chain. */
};
/* All texts are borrowed, from the decoded policy or from a seat that was put. */
struct policy_roster {
    enum roster_form   form;
    struct key         log; /* This and log_url belong to a witnessed log. */
    struct bytes       log_url, group;
    size_t             quorum, n;
    struct roster_seat seats[ROSTER_SEATS_MAX];
};

/* How many of n members must cosign: more than two thirds of a chain, or more than half of a log's
 * witnesses, so that any two quorums have a witness in common. */
size_t      policy_roster_quorum(enum roster_form form, size_t n);
/* `text` must be a usable policy. GZ_MISMATCH: it was written by hand in another shape. */
enum gz_err policy_roster_decode(struct bytes text, enum roster_form form,
                                 struct policy_roster *out);
enum gz_err policy_roster_encode(const struct policy_roster *r, struct buf *out);

/* NULL: the policy does not name this member. */
const struct roster_seat *policy_roster_find(const struct policy_roster *r, const char *name);
/* Gives a member the seat's keys and address, or admits it and sets the quorum anew. The seat's
 * label is ignored. GZ_MALFORMED: the address is not one printable word. GZ_CONFLICT: another
 * member has the address. GZ_LIMIT: the roster is full. */
enum gz_err policy_roster_put(struct policy_roster *r, const struct roster_seat *seat);
/* Sets the quorum anew. GZ_MISSING: no such member. GZ_LIMIT: it is the last one. */
enum gz_err policy_roster_remove(struct policy_roster *r, const char *name);
