/* The choices by which staff name a thing, a freeze or a measure of a case. A form shows the
 * labels, and a request may give a label or an identifier. No two labels of a list are equal, and
 * none depends on its place, so a stale page picks nothing rather than the wrong item. */
#pragma once
#include <jansson.h>

#include "app/litigation/history/state/case_property.h"

#define PICK_LABEL     "已登记项目"
#define PICK_NEW       "new"
#define PICK_NEW_LABEL "另一项财产"

enum {
    PICK_THINGS = 1,
    PICK_FREEZES = 2,  /* that are not released */
    PICK_LIFTABLE = 4, /* the measures that may yet fall through or bring money */
    PICK_SOURCES = 8,  /* the seizures and sales from which money may come */
    PICK_IN_KIND = 16,
};
/* One of the three items is set. */
struct property_pick {
    const char                    *id, *label;
    const struct property         *thing;
    const struct property_freeze  *freeze;
    const struct property_measure *measure;
};
struct property_picks {
    struct property_pick *all;
    size_t                n;
};
/* `kinds` is a set of PICK_…. */
struct property_picks property_picks_list(const struct loan_history *h, unsigned kinds,
                                          struct date today, struct memory_pool *pool);
/* Finds the item with this label among the picks, or with this identifier in the whole case. The
 * result's `id` is NULL if there is none. */
struct property_pick  property_picks_find(const struct loan_history *h, struct property_picks picks,
                                          const char *text);
/* Returns a new array. */
json_t               *property_picks_labels(struct property_picks picks);

/* Describes a freeze's term, such as 冻结至 2027-01-31. The text is in the pool. */
const char *property_pick_describe_term(const struct property_freeze *f, struct memory_pool *pool);
/* Returns what staff call the measure: 成交 for a sale, and otherwise its kind. */
const char *property_pick_measure_word(const struct property_measure *m);
