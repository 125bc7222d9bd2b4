/* What a person does in a browser becomes a flow: acts of web/robot/record.js in, the flow's text
 * out. Pure, so that a recording can be tested without a browser. */
#pragma once
#include <jansson.h>

#include "robot/flow.h"

struct recorder;
/* values: what the flow will be given, by name, as the person has it now; borrowed by reference.
 * purpose: a flow that files never clicks for good by itself; one that collects reads what was
 * looked at. */
enum gz_err recorder_new(const json_t *values, enum flow_purpose purpose, struct recorder **out);
void        recorder_free(struct recorder **r); /* for DEFER */

/* One act {"act", "first", …}; first: in the window that was there first.
 *   click    {"name","near","over","login","text","agrees","isNotice","isReason","known","heads",
 *             "list"}. over: heads of the menus that the pointer opened on the way; text: of the
 *             sign-in page; known: names of the dictionary for its words; heads: of the table in
 *             whose row it is; list: {"as","isOnName"} where that is a list of customers
 *   fill     {"name","value","login"}; from: other values that would have filled in the same
 *   tick     {"near","isOnly","heads"}     captcha {"name"}     upload {"slot","files"}
 *   view     {"reads":[{"verb","names","must","same","isMasked","heads","model"}]}: see view.js
 *   signs    {"signs":[{"name","words"}]}: what would show that somebody is signed in
 *   lost     {"words","login"}: the page speaks of a session's end
 *   reveal   a masked value was shown
 *   download the click before brought a file
 *   remark   the click before was answered with a dialogue or in red
 *   undone   it only opened a part of a menu, was answered no, or was refused by the site;
 *            isRed: which it says in red
 *   picked   {"clicks"}: so many before only chose what stands in a field now
 *   back     by the browser's own button
 *   end      no more comes
 * Of clicks also submits and changes: their words sound like handing in, or like changing data.
 * Of clicks and fields also what tells them from others of the same name: page, its path; kind,
 * which is the same in each row of a table; says and beside, the words on a tab and on those
 * beside it. */
enum gz_err recorder_take(struct recorder *r, const json_t *act);

/* The first step that needs no log-in: {"name","isField","page"}, a new reference; NULL: none. */
json_t       *recorder_first(const struct recorder *r);
size_t        recorder_count(const struct recorder *r); /* steps so far */
/* Values that were typed and stand in the flow as they are: names of their fields. */
json_t       *recorder_literals(const struct recorder *r);
/* Does the flow need this one of the values? */
bool          recorder_uses(const struct recorder *r, const char *name);
/* What the flow wants to be given in a map of files, as {"起诉状": ["起诉状.pdf"]}; NULL: none. */
const json_t *recorder_papers(const struct recorder *r);

struct recorder_head {
    const char *name, *system;
    unsigned    minutes;
    const char *begin; /* what to open for the first step; NULL: it is in reach wherever one is */
};
enum gz_err recorder_write(const struct recorder *r, const struct recorder_head *h,
                           struct buf *out);
/* For the person: what was written as f, and what is left to look at. Whole lines. */
enum gz_err recorder_report(const struct recorder *r, const struct flow *f, struct buf *out);
/* Did pages have words that the dictionary lacks and that are like names which the bank needs? */
bool        recorder_has_guesses(const struct recorder *r);
/* What the log-in takes from an account: 用户, 密码, … A new reference. */
json_t     *recorder_account_names(const struct recorder *r);
