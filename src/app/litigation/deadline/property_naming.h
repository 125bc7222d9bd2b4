/* Gives a new entry about a case's property its identifiers, and checks it against the case's list.
 * Every way in which staff enter such a thing passes here (docs/dev/deadlines.md).
 *
 * The input's `pick` names a known thing, freeze or measure (property_pick.h), or says that the
 * thing is new. Without it the name decides, unless the case has a namesake that leaves a doubt. */
#pragma once
#include "app/form/input_form.h"
#include "app/litigation/deadline/property_pick.h"
#include "app/litigation/history/acts/manual_entries.h"

struct property_naming {
    const struct loan_history *history;
    struct date                today;
    const json_t              *input;
    const struct manual_entry *old; /* the entry that is corrected, or NULL */
    struct buf                *why;
    /* A batch also takes a revoked entry for a sign that its row is known. */
    bool                       counts_revoked;
    const char *repeated; /* output: the evidence number of the entry that says the same, or NULL */
};
/* Completes the parsed `entry`, unless it is about no property. GZ_CONFLICT: it repeats another, or
 * a person must say what it is about. */
enum gz_err property_naming_complete(struct property_naming *x, json_t *entry);

/* Returns what the field `pick` of this form offers: a set of PICK_…, or 0 if it has none. */
unsigned property_naming_picks_of(const char *event);
/* Declares a field for each freeze that a ruling or 以物抵债 of the whole thing may release.
 * `record` is that entry's own evidence number, or "" for a new one. The page shows the fields
 * while the JSON condition `when` holds, or without one while the whole thing is chosen. */
void     property_naming_declare_ends(struct form *form, const struct loan_history *h,
                                      const struct property *row, const char *record, json_t *when);
