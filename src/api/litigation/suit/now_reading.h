/* What the files behind suit_now.h share: one reading of where a suit stands for the person who
 * looks, and the list of its open items. */
#pragma once
#include "api/litigation/suit/suit_view.h"
#include "api/page_site.h"
#include "app/litigation/correction/next_draft.h"
#include "app/litigation/filing/suit_demands.h"

struct now {
    const struct litigation *l;
    const struct page_call  *call;
    struct suit_view        *v;
    struct suit_demands      demands;
    struct screened_loan     today;     /* what a new draft would meet; empty where none is made */
    json_t                  *decisions; /* reasons of the draft in hand that hold of it too */
    json_t                  *changes;   /* since the draft, that no answer has */
    bool                     is_at_court; /* it has the suit, and waits for nothing from the bank */
    bool                     is_waiting;  /* for better papers, and nobody has approved any yet */
    bool                     is_outdated, is_settled;
    bool                     wants_draft; /* that is the next step */
    struct next_draft        mended;
    bool                     has_mended;
    json_t                  *list;   /* of demands, as the page gets them */
    size_t                   open_n; /* of those, that hold up a draft */
};

void now_fini(struct now *n); /* for DEFER */

/* The caller has set l, call and v. */
enum gz_err now_read(struct now *n);
/* Whether the bank still has work to do on the suit's papers. */
bool        now_is_in_hand(const struct now *n);
/* A record that the courts have yet to sign does not count as a stop. */
size_t      now_count_stops(const struct suit_findings *findings);

/* These two are in now_demands.c. The first sets `list` and `open_n`. */
enum gz_err now_list_demands(struct now *n);
/* The whole member "now" after a person has said that the loan goes another way. */
json_t     *now_ended_json(const struct now *n, const struct demand_answer *end);
